import { isDeepStrictEqual } from 'node:util';
import { measureStep, type StepRow } from '../../../jobs/index.ts';
import { HubError } from '../../../lib/hub-error.ts';
import { bypassProxyForLoopback } from '../../../lib/proxy.ts';
import { seedTime } from '../../../simulator/guests/seed-boot.ts';
import type { StartedSimulator } from '../../../simulator/simulator.ts';
import type { Store } from '../../../store/store.ts';
import { waitForAbort, type CliContext } from '../../context.ts';
import { CommandFailed } from '../../errors.ts';
import { formatStepTarget, pluralize } from '../../output/format.ts';
import { createProgressView, createResultView, type ProgressView } from '../../output/progress.ts';
import { writeBlocks, writeJson, writeLine } from '../../output/writer.ts';
import { addGoodBuild, describeUndo, makeBadBuild } from './bad-build.ts';
import { describeConversion, documentedSimulatorPort, startSimulatorOnPreferredPort } from './conversion.ts';
import { createExamples } from './examples.ts';
import { startDemoMirror } from './mirror.ts';
import { createScaledClock, type ScaledClock } from './scaled-clock.ts';
import { openDemoDirectory, startDemoServer, type DemoDirectory, type DemoServer } from './server.ts';
import {
  countDemo,
  groupBlocked,
  listReplicas,
  planRequiredCopies,
  describeBuilds,
  describeNextSteps,
} from './summary.ts';

export interface DemoOptions {
  /** Server port, or 0 for any free port. */
  readonly port: number;
  readonly exitWhenSettled?: boolean;
  readonly json?: boolean;
  readonly forgetDatabase?: boolean;
  readonly dataDir?: string;
  /** Called when the interactive demo has finished its work and waits for the user. */
  readonly onSettled?: (server: DemoServer, running: StartedSimulator) => void;
}

/** Simulated clock speed, as a multiple of real time. */
const speedFactors = { interactive: 10, examples: 50, unattended: 50, shutdown: 5000 };

interface Demo {
  readonly options: DemoOptions;
  readonly directory: DemoDirectory;
  readonly running: StartedSimulator;
  readonly simulatorClock: ScaledClock;
  readonly context: CliContext;
  boot(): Promise<DemoServer>;
}

/**
 * Runs the simulator, an image mirror and a server. The demo ends when the user interrupts it or, if `exitWhenSettled` is set,
 * when replication finishes.
 */
export async function runDemo(options: DemoOptions, context: CliContext): Promise<void> {
  const isUnattended = options.exitWhenSettled ?? false;
  const directory = openDemoDirectory({
    folder: context.folder,
    path: options.dataDir,
    temporary: isUnattended,
  });
  const mirror = await startDemoMirror(new Date(context.clock.now()));
  try {
    const stored = await directory.readWorld();
    const world = isUnattended || directory.isResumed ? stored : addGoodBuild(stored);
    const clock = createScaledClock(
      context.clock,
      isUnattended ? speedFactors.unattended : speedFactors.interactive,
    );
    bypassProxyForLoopback();
    const running = await startSimulatorOnPreferredPort({
      world,
      host: '127.0.0.1',
      port: options.port === 0 ? 0 : documentedSimulatorPort,
      clock,
      random: context.random,
      download: mirror.download,
    });
    try {
      const { addresses } = running;
      const boot = () =>
        startDemoServer({ directory, world, addresses, mirrorUrl: mirror.url, port: options.port, context });
      const demo = { options, directory, running, simulatorClock: clock, context, boot };
      await (isUnattended ? settleTwice(demo) : runInteractive(demo));
    } finally {
      // As in Proxmox, an interrupted task leaves a lock that only root can remove.
      clock.setSpeed(speedFactors.shutdown);
      await running.simulator.control({ do: 'wait-all-tasks' });
      // A guest that is saved during its boot test would never power off.
      await clock.sleep(2 * seedTime);
      directory.saveWorld(running.simulator.snapshot());
      await running.close();
    }
  } finally {
    await mirror.close();
    directory.cleanUp();
  }
}

/** Prints the URLs and replication progress, then keeps serving until interrupted. */
async function runInteractive(demo: Demo): Promise<void> {
  const { stdout, clock, signal } = demo.context;
  const started = await demo.boot();
  try {
    printIntroduction(demo, started.url);
    const restoreSpeed = speedUpAfterFirstCopies(started, demo.simulatorClock);
    const view = createProgressView(stdout, clock, createResultView);
    await settle(started, view, signal).finally(() => view.end());
    if (signal.aborted) return;
    writeBlocks(demo.context, describeOutcome(await readOutcome(started)));
    await rebuildExample(started, demo);
    if (signal.aborted) return;
    await deployExamples(started, demo.context);
    restoreSpeed();
    if (signal.aborted) return;
    demo.directory.saveWorld(demo.running.simulator.snapshot());
    const suggestions = [
      ...describeNextSteps(started.url),
      ...describeConversion(demo.running),
      ...describeUndo(demo.running, started.url),
    ];
    for (const line of ['', ...suggestions, '']) writeLine(stdout, line);
    for (const line of describeExit(demo.directory)) writeLine(stdout, line);
    demo.options.onSettled?.(started, demo.running);
    await waitForAbort(signal);
  } finally {
    await started.stop();
  }
}

/**
 * Speeds up the simulator after the first run. That run stays slow enough to watch in the dashboard, but the examples
 * that follow would only keep the user waiting. Returns a function that restores the interactive speed.
 */
function speedUpAfterFirstCopies({ hub }: DemoServer, clock: ScaledClock): () => void {
  const offRun = hub.jobs?.events.on('run', ({ status, stepsTotal }) => {
    if (status === 'FINISHED' && stepsTotal > 0) clock.setSpeed(speedFactors.examples);
  });
  return () => {
    offRun?.();
    clock.setSpeed(speedFactors.interactive);
  };
}

async function rebuildExample(server: DemoServer, { running, context }: Demo): Promise<void> {
  const { stdout, clock, signal } = context;
  if (!(await makeBadBuild(running, server.hub))) return;
  writeLine(stdout, 'Rebuilding noble, so that you have a bad build to undo.');
  const view = createProgressView(stdout, clock, createResultView);
  await settle(server, view, signal).finally(() => view.end());
}

async function deployExamples(server: DemoServer, { stdout, clock, signal }: CliContext): Promise<void> {
  const view = createProgressView(stdout, clock, createResultView);
  try {
    if (!(await createExamples(server.hub))) return;
    writeLine(stdout, 'Deploying an example class from ubuntu-22.04-template.');
    await settle(server, view, signal);
  } catch (error) {
    // The user may already have changed the templates, for example by revoking a version.
    if (!(error instanceof HubError)) throw error;
    writeLine(stdout, `The example class was not created: ${error.message}`);
  } finally {
    view.end();
  }
}

/** Runs replication, restarts the server, and verifies that the replicas are unchanged. */
async function settleTwice(demo: Demo): Promise<void> {
  const { stdout, stderr, clock } = demo.context;
  const view = createProgressView(demo.options.json ? stderr : stdout, clock, createResultView);
  const [first, second] = await bootTwice(demo, view).finally(() => view.end());
  if (!isDeepStrictEqual(second.replicas, first.replicas)) {
    throw new CommandFailed(
      'DEMO_DIFFERS',
      'Demo verification failed: the replicas differ after the restart.',
    );
  }
  if (demo.options.json)
    writeJson(stdout, { ...first.counts, clones: first.clones, restarted: { clones: second.clones } });
  else
    writeBlocks(demo.context, [
      ...describeOutcome(first),
      `Clones created after the restart: ${second.clones}.`,
    ]);
}

async function bootTwice(demo: Demo, view: ProgressView) {
  const first = await settleOnce(demo, view);
  if (demo.options.forgetDatabase) demo.directory.deleteDatabase();
  return [first, await settleOnce(demo, view)] as const;
}

async function settleOnce(demo: Demo, view: ProgressView) {
  const { signal } = demo.context;
  const before = countClones(demo.running);
  const started = await demo.boot();
  try {
    await settle(started, view, signal);
    if (signal.aborted) throw new CommandFailed('INTERRUPTED', 'Interrupted before replication finished.');
    const outcome = await readOutcome(started);
    const replicas = await listReplicas(started.hub);
    return { ...outcome, replicas, clones: countClones(demo.running) - before };
  } finally {
    await started.stop();
  }
}

/** Displays step progress until replication finishes or `signal` aborts. */
async function settle({ hub }: DemoServer, view: ProgressView, signal: AbortSignal): Promise<void> {
  const show = (step: StepRow) =>
    view.show({ ...step, targetNode: formatStepTarget(step), percent: measureStep(step) });
  const loads = new Map<number, Promise<void>>();
  const offStep = hub.jobs?.events.on('step', show);
  const offRun = hub.jobs?.events.on('run', ({ id, stepsTotal }) => {
    if (stepsTotal > 0 && !loads.has(id)) loads.set(id, showPlanned(hub.store, id, show));
  });
  try {
    await hub.jobs?.settled({ signal });
    await Promise.all(loads.values());
  } catch (error) {
    if (!signal.aborted) throw error;
  } finally {
    offStep?.();
    offRun?.();
  }
}

/**
 * Adds planned steps to the progress total. Reads the steps from the database, because planning emits no step
 * events.
 */
async function showPlanned({ prisma }: Store, runId: number, show: (step: StepRow) => void): Promise<void> {
  for (const step of await prisma.replicationStep.findMany({ where: { runId, phase: 'PLANNED' } }))
    show(step);
}

function countClones({ simulator }: StartedSimulator): number {
  return simulator.state().clusters.reduce((sum, cluster) => sum + cluster.counts.clones, 0);
}

function printIntroduction(demo: Demo, url: string): void {
  const lines = [
    `Template Hub demo: open ${url} in a browser.`,
    'All clusters are simulated. The examples are ready in about a minute.',
    `  GraphiQL   ${url}/graphiql`,
    `  state      ${demo.directory.folder} (log: demo.log)`,
    '',
  ];
  for (const line of lines) writeLine(demo.context.stdout, line);
}

function describeExit({ isResumed, folder }: DemoDirectory): string[] {
  if (!isResumed) return ['Press Ctrl-C to stop. The demo keeps its state for the next start.'];
  return [
    'The demo has kept its earlier state, so these mutations may change nothing.',
    'Press Ctrl-C to stop. To reset the demo afterwards, delete this directory:',
    `  ${folder}`,
  ];
}

type Outcome = Awaited<ReturnType<typeof readOutcome>>;

async function readOutcome({ hub }: DemoServer) {
  const plan = await planRequiredCopies(hub);
  return {
    counts: await countDemo(hub, plan),
    blocked: groupBlocked(plan),
    builds: await describeBuilds(hub),
  };
}

/** Summarizes how many replicas are synced, are missing or cannot be created. */
function describeOutcome({ counts, blocked, builds }: Outcome): string[] {
  const { originals, replicas, clusters, nodes, missing } = counts;
  const isComplete = missing === 0 && blocked.size === 0;
  const status = isComplete ? 'templates are synced' : 'possible copies are complete';
  const first = missing === 0 ? `All ${status}` : `${pluralize(missing, 'replica')} still missing`;
  const totals = `${pluralize(originals, 'original')} and ${pluralize(replicas, 'replica')}`;
  const reasons = [...blocked].map(
    ([reason, lines]) => `  ${pluralize(lines.length, 'placement')} blocked: ${reason}`,
  );
  return [
    `${first}:`,
    `  ${totals} on ${pluralize(nodes, 'node')} in ${pluralize(clusters, 'cluster')}`,
    ...builds.map((build) => `  ${build}`),
    ...reasons,
  ];
}
