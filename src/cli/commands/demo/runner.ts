import { isDeepStrictEqual } from 'node:util';
import { measureStep, type StepRow } from '../../../jobs/index.ts';
import { startSimulator } from '../../../simulator/simulator.ts';
import type { Store } from '../../../store/store.ts';
import { waitForAbort, type CliContext } from '../../context.ts';
import { CommandFailed } from '../../errors.ts';
import { pluralize } from '../../output/format.ts';
import { createProgressView, formatStepTarget, type ProgressView } from '../../output/progress.ts';
import { writeBlocks, writeJson, writeLine } from '../../output/writer.ts';
import { createScaledClock } from './scaled-clock.ts';
import { openDemoDirectory, startDemoServer, type DemoDirectory, type DemoServer } from './server.ts';
import {
  countDemo,
  countBlocked,
  listReplicas,
  describeTransfers,
  type DemoCounts,
  type BlockedCounts,
} from './summary.ts';

export interface DemoOptions {
  /** The server's port; 0 for any free one. */
  readonly port: number;
  readonly exitWhenSettled?: boolean;
  readonly json?: boolean;
  readonly forgetDatabase?: boolean;
  readonly folder?: string;
}

/** How much faster time passes in the simulated clusters: for who watches, for who waits, and at the end. */
const speedFactors = { watched: 2.5, awaited: 50, ending: 5000 };

type RunningSimulator = Awaited<ReturnType<typeof startSimulator>>;

/** What all parts of a demo work with. */
interface Demo {
  readonly options: DemoOptions;
  readonly place: DemoDirectory;
  readonly running: RunningSimulator;
  readonly surroundings: CliContext;
  boot(): Promise<DemoServer>;
}

/** Starts the simulated clusters and the server on them, and stays until it is asked to end or everything is settled. */
export async function runDemo(options: DemoOptions, surroundings: CliContext): Promise<void> {
  const isAwaited = options.exitWhenSettled ?? false;
  const place = openDemoDirectory({
    folder: surroundings.folder,
    given: options.folder,
    temporary: isAwaited,
  });
  try {
    const world = await place.readWorld();
    const clock = createScaledClock(
      surroundings.clock,
      isAwaited ? speedFactors.awaited : speedFactors.watched,
    );
    const running = await startSimulator({
      world,
      host: '127.0.0.1',
      port: 0,
      clock,
      random: surroundings.random,
    });
    try {
      const { addresses } = running;
      const boot = () => startDemoServer({ place, world, addresses, port: options.port, surroundings });
      const demo = { options, place, running, surroundings, boot };
      await (isAwaited ? settleTwice(demo) : runInteractive(demo));
    } finally {
      // A task that is cut off leaves a lock behind that only root could take off, as in real life.
      clock.setSpeed(speedFactors.ending);
      await running.simulator.control({ do: 'wait-all-tasks' });
      place.saveWorld(running.simulator.snapshot());
      await running.close();
    }
  } finally {
    place.cleanUp();
  }
}

/** The demo for people: addresses, progress, and then it stays. */
async function runInteractive(demo: Demo): Promise<void> {
  const { stdout, clock, signal } = demo.surroundings;
  const started = await demo.boot();
  try {
    printIntroduction(demo, started.url);
    const view = createProgressView(stdout, clock);
    try {
      await settle(started, view, signal);
    } finally {
      view.end();
    }
    if (signal.aborted) return;
    demo.place.saveWorld(demo.running.simulator.snapshot());
    const outcome = { ...(await readOutcome(started)), clones: countClones(demo.running) };
    writeBlocks(demo.surroundings, [
      ...describeOutcome(outcome),
      'Stop with Ctrl-C; the next demo goes on from here.',
    ]);
    await waitForAbort(signal);
  } finally {
    await started.stop();
  }
}

/** The demo for programs: settles, boots again on the same clusters, and compares. */
async function settleTwice(demo: Demo): Promise<void> {
  const { stdout, stderr, clock } = demo.surroundings;
  const view = createProgressView(demo.options.json ? stderr : stdout, clock);
  const [first, second] = await bootTwice(demo, view).finally(() => view.end());
  if (!isDeepStrictEqual(second.replicas, first.replicas)) {
    throw new CommandFailed('DEMO_DIFFERS', 'the second boot does not show the replicas of the first');
  }
  if (demo.options.json)
    writeJson(stdout, { ...first.counts, clones: first.clones, restarted: { clones: second.clones } });
  else
    writeBlocks(demo.surroundings, [
      ...describeOutcome(first),
      `A second boot made ${second.clones} copies.`,
    ]);
}

async function bootTwice(demo: Demo, view: ProgressView) {
  const first = await settleOnce(demo, view);
  if (demo.options.forgetDatabase) demo.place.deleteDatabase();
  return [first, await settleOnce(demo, view)] as const;
}

async function settleOnce(demo: Demo, view: ProgressView) {
  const { signal } = demo.surroundings;
  const before = countClones(demo.running);
  const started = await demo.boot();
  try {
    await settle(started, view, signal);
    if (signal.aborted) throw new CommandFailed('INTERRUPTED', 'asked to end before everything was settled');
    const outcome = await readOutcome(started);
    const replicas = await listReplicas(started.hub);
    return { ...outcome, replicas, clones: countClones(demo.running) - before };
  } finally {
    await started.stop();
  }
}

/** Shows every step until nothing is left to do, or the demo is asked to end. */
async function settle({ hub }: DemoServer, view: ProgressView, signal: AbortSignal): Promise<void> {
  const show = (step: StepRow) =>
    view.show({ ...step, targetNode: formatStepTarget(step), percent: measureStep(step) });
  const loads = new Map<number, Promise<void>>();
  const offStep = hub.replicator?.events.on('step', show);
  const offRun = hub.replicator?.events.on('run', ({ id, stepsTotal }) => {
    if (stepsTotal > 0 && !loads.has(id)) loads.set(id, showPlanned(hub.store, id, show));
  });
  try {
    await hub.replicator?.settled({ signal });
    await Promise.all(loads.values());
  } catch (error) {
    if (!signal.aborted) throw error;
  } finally {
    offStep?.();
    offRun?.();
  }
}

/** What a run has yet to do belongs to the sum of all as well; nothing is told of it as it is planned. */
async function showPlanned({ prisma }: Store, runId: number, show: (step: StepRow) => void): Promise<void> {
  for (const step of await prisma.replicationStep.findMany({ where: { runId, phase: 'PLANNED' } }))
    show(step);
}

function countClones({ simulator }: RunningSimulator): number {
  return simulator.state().clusters.reduce((sum, cluster) => sum + cluster.counts.clones, 0);
}

function printIntroduction(demo: Demo, url: string): void {
  const lines = [
    `Template Hub demo: open ${url} and watch. Its clusters are simulated, none is real.`,
    `  GraphiQL   ${url}/graphql`,
    `  REST       curl '${url}/api/templates'`,
    `             curl '${url}/api/templates/stats'`,
    `  state      ${demo.place.folder} (log: demo.log)`,
    '',
  ];
  for (const line of lines) writeLine(demo.surroundings.stdout, line);
}

/** How the demo ended. */
interface Outcome {
  readonly counts: DemoCounts;
  readonly impossible: BlockedCounts;
  readonly arrivals: readonly string[];
  readonly clones: number;
}

async function readOutcome({ hub }: DemoServer): Promise<Omit<Outcome, 'clones'>> {
  const plan = (await hub.replicator?.plan({})) ?? [];
  return {
    counts: await countDemo(hub, plan),
    impossible: countBlocked(plan),
    arrivals: await describeTransfers(hub),
  };
}

/** Where everything is, and what is not, as it is. */
function describeOutcome({ counts, impossible, arrivals, clones }: Outcome): string[] {
  const { originals, replicas, clusters, nodes, missing } = counts;
  const isWhole = missing === 0 && impossible.size === 0;
  const possible = isWhole ? 'is where it should be' : 'is where it can be now';
  const first =
    missing === 0 ? `Every template ${possible}` : `${pluralize(missing, 'replica')} still missing`;
  const there = `${pluralize(originals, 'original')} and ${pluralize(replicas, 'replica')}`;
  const reasons = [...impossible].map(
    ([reason, places]) => `  ${pluralize(places, 'place')} not possible: ${reason}`,
  );
  return [
    `${first} (${clones} ${clones === 1 ? 'copy' : 'copies'} made):`,
    `  ${there} on ${pluralize(nodes, 'node')} of ${pluralize(clusters, 'cluster')}`,
    ...arrivals.map((arrival) => `  ${arrival}`),
    ...reasons,
  ];
}
