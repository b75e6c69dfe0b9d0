/** The order of the work that follows a scan, a run or a change of settings, in the server and in commands. */
import { createNameReconciler, type NameReconciler } from '../features/names/index.ts';
import { clearAbandonedWork, type RecordedScan, type Replicator } from '../features/replication/index.ts';
import {
  createProblemTracker,
  recordStageFailure,
  recordStageSuccess,
  type Stage,
  type StageScope,
} from '../features/status/index.ts';
import { LeaseLostError, type JobEvents, type JobLogger, type JobService } from '../jobs/index.ts';
import type { Clock, Random } from '../lib/clock.ts';
import { coalesce } from '../lib/concurrency.ts';
import { isShutdown } from '../lib/shutdown.ts';
import type { Store } from '../store/store.ts';
import type { OptionalFeatures } from './optional-features.ts';

interface StageContext {
  readonly store: Store;
  /** Proxmox clients, keyed by cluster ID. */
  readonly clients: ReadonlyMap<string, unknown>;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: JobLogger;
  /** Whether a server runs the last stage. Default: true. */
  readonly tracksProblems?: boolean;
}

export interface Stages {
  /** Runs the stages up to `last`. A stage that fails does not stop the later ones, so this never rejects. */
  reconcile(last: 'families' | 'names' | 'problems'): Promise<void>;
  /** Reconciles after a change. A server does so in the background, and a command waits for the names. */
  afterChange(): Promise<void>;
  /** Adds the stages that act through these services: runs and names. Until then, only the database changes. */
  attach(services: StageServices): void;
  /** Reconciles after each scan and run, and when this process takes over a cluster. Also records each transfer. */
  follow(events: JobEvents): void;
  /** Called within a scan. What a command finds is planned only if a server is running. */
  readonly checkUpcomingWork: (scan: RecordedScan) => Promise<void>;
  /** Resolves when versions and channels are up to date. */
  settled(): Promise<void>;
  /** Makes this process a server, which runs all stages. */
  start(): void;
  /** Stops the job service, and then the stages, even if the former fails. */
  stop(): Promise<void>;
}

interface StageServices {
  readonly jobs: JobService;
  readonly replicator: Replicator;
}

interface AttachedStages extends StageServices {
  readonly runs: ReturnType<typeof coalesce>;
  readonly names: NameReconciler;
}

/** Creates the idle stages. They come before the services, whose scans and runs wait for them. */
export function createStages(context: StageContext, features: OptionalFeatures): Stages {
  const attempt = (stage: Stage) => (work: () => Promise<void>) =>
    runStage(context, { stage }, work).catch(() => undefined);
  const createStage = (stage: Stage, work: () => Promise<void>) => coalesce(() => attempt(stage)(work));
  const families = createStage('families', features.families.createFamilyReconciler(context));
  const problems = createProblemTracker({ ...context, settled: families.settled }, attempt('problems'));
  let attached: AttachedStages | undefined;

  /** A command that only scans or plans must not modify Proxmox. One that executes runs is a worker. */
  let role: 'reader' | 'worker' | 'server' = 'reader';
  const reconcile: Stages['reconcile'] = async (last) => {
    // 1. Versions and channels follow the inventory.
    await families.run();
    if (last === 'families') return;
    // 2. Outstanding work gets a run, or a start time. This comes before the names, because an outdated
    //    replica keeps its name only while its replacement is planned.
    if (last === 'problems' || role === 'server') await attached?.runs.run();
    // 3. Names and tags in Proxmox follow the channels. A slow cluster must not delay the last stage.
    if (last === 'names') {
      await attached?.names.flush();
      return;
    }
    attached?.names.trigger();
    // 4. Problems that have started or ended are recorded and announced.
    problems.trigger();
  };

  const afterChange = async () => (role === 'server' ? void reconcile('problems') : reconcile('names'));
  const afterWork = () => {
    if (role === 'reader') role = 'worker';
    void afterChange();
  };
  const stopping = new AbortController();
  let tracking: Promise<void> | undefined;
  return {
    reconcile,
    afterChange,
    checkUpcomingWork: async ({ store, observation }) => {
      if (role !== 'server') await clearAbandonedWork({ ...context, store }, observation.clusterId);
    },
    settled: families.settled,
    attach: ({ jobs, replicator }) => {
      attached = {
        jobs,
        replicator,
        runs: createStage('runs', replicator.startOutstandingWork),
        names: createNameReconciler(
          { ...context, jobs, replicator, inputs: features.families.createNamingInputs(context) },
          attempt('names'),
        ),
      };
    },
    follow: (events) => {
      events.on('scan', () => void reconcile(role === 'server' ? 'problems' : 'families'));
      events.on('poll', (clusterId) => attached?.names.retryInUse(clusterId));
      events.on('settings', () => {
        if (role === 'server') void afterChange();
      });
      events.on('assigned', afterWork);
      events.on('step', ({ phase, remoteClusterId }) => {
        if (phase !== 'DONE' || remoteClusterId === null) return;
        void attempt('runs')(async () => attached?.replicator.recordDelivery(remoteClusterId));
      });
      events.on('run', ({ status }) => {
        if (status === 'FINISHED') afterWork();
      });
    },
    start: () => {
      role = 'server';
      // Families may have changed since the last shutdown.
      void reconcile('problems');
      if (context.tracksProblems !== false) tracking = problems.run(stopping.signal);
    },
    stop: async () => {
      stopping.abort();
      if (role === 'worker') await reconcile('names');
      try {
        await attached?.jobs.stop();
      } finally {
        await families.settled();
        await Promise.all([attached?.runs.settled(), tracking]);
        await attached?.names.stop();
      }
    },
  };
}

/** Runs a stage and stores its result, so that status reports a lasting failure in any process. Rethrows its error. */
export async function runStage<Result>(
  { store, logger }: Pick<StageContext, 'store' | 'logger'>,
  { signal, ...scope }: StageScope & { signal?: AbortSignal },
  work: () => Promise<Result>,
): Promise<Result> {
  // A database that cannot be written is a problem of its own.
  const logUnrecorded = (err: unknown) =>
    logger.debug({ err, ...scope }, 'Failed to record the result of a stage');
  try {
    const result = await work();
    await recordStageSuccess(store, scope).catch(logUnrecorded);
    return result;
  } catch (error) {
    if (signal?.aborted || error instanceof LeaseLostError || isShutdown(error)) throw error;
    logger.error({ err: error, ...scope }, 'A stage failed and will be retried');
    await recordStageFailure(store, scope).catch(logUnrecorded);
    throw error;
  }
}
