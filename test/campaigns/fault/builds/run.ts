import type { Stages } from '../../../../src/app/stages.ts';
import { createFamilyService, reconcileFamilies } from '../../../../src/features/families/index.ts';
import { createSimulatedImage } from '../../../../src/simulator/images.ts';
import { createMirror, type Mirror } from '../../../features/builds/support/mirror.ts';
import { createRandom } from '../../../features/replication/support/random.ts';
import { clusterId } from '../../../features/replication/support/small-world.ts';
import {
  createTestEnvironment,
  type TestEnvironment,
  type EnvironmentOptions,
  type TestServer,
} from '../../../support/environment/environment.ts';
import type { KillPoint } from '../../../support/environment/server-lifetime.ts';
import { startFamilyReconciler } from '../families/run.ts';
import { followAdvice, runCommand } from '../support/administrator.ts';
import { emptyViolations, isClean } from '../support/audit.ts';
import { createFaultInjector, type TaskTypes } from '../support/injector.ts';
import { waitForTasks, type FaultRunResult } from '../support/run-in-process.ts';
import { Disruptor, type Disruption } from './disruption.ts';
import { BuildOracle, type Requirements } from './oracle.ts';
import { buildImageWorld, family, readCluster } from './world.ts';

/** The publication of one image, and what happens until the cluster has converged again. */
export interface Stage {
  readonly image: 'good' | 'tampered' | 'hanging' | 'older' | 'unchanged';
  /** Whether the stage begins with an empty database. */
  readonly losesDatabase?: boolean;
  /** Kill points of successive servers. One more server then runs to completion. */
  readonly killAt: readonly KillPoint[];
  /** The time between a kill and the start of the next server. */
  readonly downtimeMs?: number;
  readonly disruption?: Disruption;
}

export interface BuildRun extends Requirements {
  readonly kind: 'builds';
  readonly seed: number;
  readonly nodes: number;
  /** Fraction of simulator responses that fail. */
  readonly share: number;
  readonly stages: readonly Stage[];
}

const buildTasks: TaskTypes = [
  [/\/download-url$/, 'download'],
  [/\/upload$/, 'imgcopy'],
  [/^DELETE .*\/content\//, 'imgdel'],
  [/^POST .*\/qemu$/, 'qmcreate'],
  [/^POST .*\/config$/, 'qmconfig'],
  [/\/resize$/, 'resize'],
  [/\/status\/start$/, 'qmstart'],
  [/\/status\/stop$/, 'qmstop'],
];

/** The fraction of reads that may fail. A build makes so many reads that their faults would hide all others. */
const readShare = 0.1;
/** A stage fails if it has not converged after this many rounds. */
const maxRounds = 8;
/** Faults are injected in this many rounds of a stage. They can make any single build fail. */
const faultyRounds = 3;
/** Matches the checkpoints of the writes that can change the result of a lookup. */
const lookupWrite = / (?:template|family\w*|imageBuild)\.(?:create|update|upsert|delete)/;
const preset = 'debian-13';
const dayMs = 86_400_000;

interface Experiment {
  readonly run: BuildRun;
  readonly environment: TestEnvironment;
  readonly oracle: BuildOracle;
  readonly mirror: Mirror;
  readonly result: FaultRunResult;
  readonly reconcilers: Map<TestServer, Stages>;
  /** The tokens of the steps whose warning about staging files has been acted on. */
  readonly handled: Set<string>;
  /** The number of times that the current stage's last server has been asked to build. */
  round: number;
}

/**
 * Publishes the image of each stage and lets crashing servers build it. Lookups are checked throughout, and
 * convergence and leftovers at the end of each stage.
 */
export async function runBuilds(
  run: BuildRun,
  { observe, logger }: Pick<EnvironmentOptions, 'observe' | 'logger'> = {},
): Promise<FaultRunResult> {
  const { seed, share } = run;
  const mirror = await createMirror();
  const violations = emptyViolations();
  const reconcilers = new Map<TestServer, Stages>();
  const environment = await createTestEnvironment({
    world: buildImageWorld(run.nodes),
    seed,
    mirror,
    logger,
    // Builds are recovered from signed notes, so the key must outlive the database.
    secretKeys: ['a key of the build campaign'],
    // Most of a build is spent waiting, and polls of the database would dominate the cost of a run.
    onRequest: (request, { status }) => {
      if (status === 200) oracle.note(request);
    },
    injectFaults: (transport) => {
      const faulty = injector.wrap(transport);
      return (request) => {
        const mayFail =
          experiment.round <= faultyRounds && (request.method !== 'GET' || random() < readShare);
        return (mayFail ? faulty : transport)(request);
      };
    },
    observe: (server) => {
      reconcilers.set(server, startFamilyReconciler(server, violations.lost));
      observe?.(server, environment);
    },
  });
  const oracle = new BuildOracle(environment, run);
  const { control } = environment.simulator;
  const random = createRandom(seed);
  const injector = createFaultInjector({ random, share, cluster: clusterId, control, tasks: buildTasks });
  const counters = { repeated: 0, passes: 0, faults: injector.counts };
  const result = { ...counters, violations, clean: false, notes: [], killedAt: [], points: [] };
  const experiment: Experiment = {
    round: 0,
    run,
    environment,
    oracle,
    mirror,
    result,
    reconcilers,
    handled: new Set<string>(),
  };
  try {
    for (const [index, stage] of run.stages.entries()) {
      await runStage(experiment, stage, index);
      if (!isClean(violations)) break;
    }
    violations.duplicates.push(...oracle.findDuplicates());
    violations.wrongResolutions.push(...oracle.unverified);
    violations.foreignDeleted.push(...oracle.findForeignDeleted());
    return { ...result, clean: isClean(violations) };
  } finally {
    await environment.close();
  }
}

async function runStage(experiment: Experiment, stage: Stage, index: number): Promise<void> {
  const { run, environment, oracle, result, reconcilers } = experiment;
  if (stage.image !== 'unchanged') await publish(experiment, stage, index);
  if (stage.losesDatabase) {
    await environment.forgetDatabase();
    oracle.forgetRevision();
  }
  if (index === 0 || stage.losesDatabase) await saveFamily(experiment);
  experiment.round = 0;
  let server: TestServer;
  const disruptor =
    stage.disruption &&
    new Disruptor(stage.disruption, {
      environment,
      oracle,
      boots: Number(run.customize) + Number(run.bootTest),
      cancel: () => void cancelBuilds(environment, server),
      log: (event) => result.notes.push(event),
    });
  const drive = (work: Promise<unknown>) => driveObserved(experiment, { work, server, disruptor });
  const build = async () => {
    await server.builds?.build({ family, trigger: 'COMMAND' });
    await server.jobs.settled();
    await reconcilers.get(server)?.settled();
  };
  for (const killAt of stage.killAt) {
    server = environment.boot({ killAt });
    const { jobs, lifetime } = server;
    await drive(jobs.start().then(build).then(jobs.stop));
    result.killedAt.push(lifetime.killed ? (lifetime.points.at(-1) ?? '') : 'not killed');
    await driveObserved(experiment, { work: environment.clock.sleep(stage.downtimeMs ?? 0), disruptor });
  }
  server = environment.boot();
  await drive(server.jobs.start());
  for (;;) {
    experiment.round += 1;
    await drive(build());
    if (disruptor) await drive(disruptor.settled());
    await waitForTasks(environment);
    await removeReportedLeftovers(experiment);
    const missing = await oracle.findMissing();
    const orphans = oracle.findOrphans();
    result.passes = Math.max(result.passes, experiment.round);
    if (missing.length + orphans.length === 0 || experiment.round === maxRounds) {
      result.violations.missing.push(...missing);
      result.violations.orphans.push(...orphans);
      break;
    }
    // Let Proxmox refresh its resource list, and then repeat the copies that an injected fault has rejected.
    await drive(environment.clock.sleep(20_000));
    await drive(server.replicator.request({ trigger: 'COMMAND', retry: true }));
  }
  await drive(server.jobs.stop().then(() => reconcilers.get(server)?.settled()));
}

/** Does what the messages of steps tell an administrator to do. Whatever remains has not been reported. */
async function removeReportedLeftovers({ environment, handled }: Experiment): Promise<void> {
  const { simulator, store } = environment;
  const access = { store, cluster: clusterId, control: simulator.control, state: () => simulator.state() };
  await followAdvice(access);
  for (const { token, targetNode, errorMessage } of await store.prisma.replicationStep.findMany()) {
    if (handled.has(token) || !errorMessage?.includes('Staging files may remain')) continue;
    handled.add(token);
    for (const { volid, content } of readCluster(environment).volumes)
      if (content !== 'images') await runCommand(access, `pvesm free ${volid}`, targetNode);
  }
}

/** Advances the clock until the work is done or the server is killed. The oracle sees every simulated instant. */
async function driveObserved(
  { environment, oracle }: Experiment,
  { work, server, disruptor }: { work: Promise<unknown>; server?: TestServer; disruptor?: Disruptor },
): Promise<void> {
  let seen = server?.lifetime.points.length ?? 0;
  const hasWritten = () =>
    server?.lifetime.points.slice(seen).some((name) => lookupWrite.test(name)) === true;
  for (let isPaused = true; isPaused;) {
    isPaused = false;
    await environment.drive(work, () => {
      const cluster = readCluster(environment);
      oracle.observe(cluster);
      disruptor?.observe(cluster);
      if (server?.lifetime.killed) return true;
      isPaused = hasWritten();
      seen = server?.lifetime.points.length ?? 0;
      return isPaused;
    });
    await oracle.checkLookups();
  }
}

/** The mirror has no signatures, because they are verified in real time, which would make runs unrepeatable. */
async function publish(
  { environment, mirror, oracle }: Experiment,
  { image: kind }: Stage,
  index: number,
): Promise<void> {
  const create = (name: string) =>
    createSimulatedImage({ name, behavior: kind === 'hanging' ? 'hangs' : 'boots' });
  const name = `${kind}-${index}`;
  const date = new Date(environment.clock.now() - (kind === 'older' ? 20 : 10 - index) * dayMs);
  const image = create(kind === 'tampered' ? 'authentic' : name);
  const publication = await mirror.publish(preset, { image, date });
  if (kind === 'tampered') mirror.files.set(publication.paths.image, create(name));
  if (kind === 'good') oracle.goodImages.push(name);
}

async function saveFamily({ environment, mirror, run }: Experiment): Promise<void> {
  const { bootTest, customize } = run;
  const packages = customize ? ['qemu-guest-agent'] : [];
  const source = {
    image: preset,
    mirror: mirror.url,
    cluster: clusterId,
    bootTest,
    packages,
    timeoutMinutes: 2,
  };
  const service = createFamilyService(environment, () => reconcileFamilies(environment));
  await service.save({ family: { name: family, source } });
}

/** Cancels the unfinished builds. The request is lost if the server is killed while handling it. */
async function cancelBuilds(environment: TestEnvironment, server: TestServer): Promise<void> {
  const { store, jobs, lifetime } = server.lifetime.killed ? environment.boot() : server;
  const where = { kind: 'BUILD', status: { not: 'FINISHED' } } as const;
  try {
    for (const { id } of await store.prisma.replicationRun.findMany({ where })) await jobs.cancel(id);
  } catch (error) {
    if (!lifetime.killed) throw error;
  }
}
