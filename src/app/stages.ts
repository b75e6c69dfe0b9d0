/** The order of the work that follows a scan, a run or a change of settings, in the server and in commands. */
import { listSources, restoreBuilds } from '../features/builds/index.ts';
import { reconcileUntrackedGuests, syncScannedMachines } from '../features/classes/index.ts';
import { createReadinessMonitor } from '../features/doctor/index.ts';
import {
  createAliasFollower,
  createFamilyReconciler,
  createRevokedCloneTracker,
  createTagReconciler,
} from '../features/families/index.ts';
import { refreshLinkBlockers, type LinkContext, type LinksOptions } from '../features/links/index.ts';
import { recordNamesakes, recordRoomAfterRollbacks } from '../features/placements/index.ts';
import { recordRecovery } from '../features/removals/index.ts';
import {
  createBlockerFollower,
  readPolicy,
  type RecordedScan,
  type ReplicationRuntime,
  type Replicator,
  type ReplicatorOptions,
} from '../features/replication/index.ts';
import {
  createProblemTracker,
  recordStageFailure,
  recordStageSuccess,
  type Stage,
  type StageScope,
} from '../features/status/index.ts';
import { updateLeftoverReports } from '../guests/index.ts';
import { unlessScanSuperseded } from '../inventory/record/recorder.ts';
import { LeaseLostError, type JobEvents, type JobLogger } from '../jobs/index.ts';
import type { Clock, Random } from '../lib/clock.ts';
import { coalesce } from '../lib/concurrency.ts';
import type { Store } from '../store/store.ts';

interface StageContext {
  readonly store: Store;
  /** Proxmox clients, keyed by cluster ID. */
  readonly clients: ReadonlyMap<string, unknown>;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: JobLogger;
}

export type ScanListener = (scan: RecordedScan) => Promise<void>;

export interface ScanStageOptions extends ReplicatorOptions, Partial<Pick<LinksOptions, 'links'>> {
  /** Without it, versions and channels do not change during a scan or run. */
  readonly reconcile?: Stages['reconcile'];
  /** Additional scan listeners, which are called after the built-in listeners. */
  readonly scanListeners?: readonly ScanListener[];
}

/** Creates the stages of one cluster's scan. A failure ends the scan, so that no plan uses incomplete records. */
export function createScanStages(
  options: ScanStageOptions,
  links: LinkContext,
): ReplicationRuntime['processScan'] {
  const { reconcile = async () => undefined } = options;
  const listeners = createScanListeners(options);
  return async (scan) => {
    const { client, observation, purpose, signal } = scan;
    const { clusterId } = observation;
    // 1. The inventory follows the scan. Its templates are skipped if nothing has changed (`inventory/early-stop.ts`).
    const summary = await scan.record();
    const hasNewFacts = summary.isRecorded && scan.isReached;
    // 2. The other features update their own records.
    if (hasNewFacts)
      await runStage(options, { stage: 'records', clusterId, signal }, () =>
        unlessScanSuperseded(scan.store, observation, async (store) => {
          for (const listener of listeners) await listener({ store, client, observation, signal });
        }),
      );
    // 3. A standalone scan updates families, then the blockers of replicas, then those of links.
    if (hasNewFacts && purpose === 'blockers') {
      await reconcile('families');
      await runStage(options, { stage: 'blockers', clusterId, signal }, async () => {
        await scan.refreshBlockers(() => reconcile('families'));
        await refreshLinkBlockers(links, { observation, signal });
      });
    }
    // 4. Only now is the scan announced, so nobody sees new facts with old blockers. This starts `reconcile` below.
    scan.announce(summary);
    // 5. A plan waits for families. A run also waits for names, so that it can remove replaced holders of aliases.
    if (purpose === 'preview') await reconcile('families');
    if (purpose === 'run') await reconcile('names');
    return summary;
  };
}

function createScanListeners(options: ScanStageOptions): ScanListener[] {
  const { store, clock, random } = options;
  const now = () => new Date(clock.now());
  return [
    (scan) => restoreBuilds(options, scan),
    (scan) => recordRecovery(scan, now()),
    (scan) => updateLeftoverReports(scan, now()),
    (scan) => reconcileUntrackedGuests(scan, now(), random),
    syncScannedMachines,
    recordNamesakes,
    recordRoomAfterRollbacks,
    createRevokedCloneTracker({ clock }),
    createReadinessMonitor({
      readPolicy: (clusterId) => readPolicy(options, clusterId),
      readUse: async (clusterId) => ({
        links: options.links?.some(({ from }) => from === clusterId) ?? false,
        builds: (await listSources(store.prisma, clusterId)).length > 0,
        classes:
          (await store.prisma.classMachine.count({
            where: { clusterId, managed: true, vmid: { not: null } },
          })) > 0,
      }),
    }),
    ...(options.scanListeners ?? []),
  ];
}

export interface Stages {
  /** Runs the stages up to `last`. A stage that fails does not stop the later ones, so this never rejects. */
  reconcile(last: 'families' | 'names' | 'problems'): Promise<void>;
  /** Reconciles after a change. A server does so in the background, and a command waits for the names. */
  afterChange(): Promise<void>;
  /** Reconciles after each scan and run, and when this process takes over a cluster. */
  follow(events: JobEvents): void;
  /** Resolves when versions and channels are up to date. */
  settled(): Promise<void>;
  /** Makes this process a server, which runs all stages. */
  start(): void;
  /** Stops the replicator, and then the stages. */
  stop(): Promise<void>;
}

/** Creates the idle stages. Without a replicator, they change only the database. */
export function createStages(context: StageContext, replicator?: Replicator): Stages {
  const attempt = (stage: Stage) => (work: () => Promise<void>) =>
    runStage(context, { stage }, work).catch(() => undefined);
  const createStage = (stage: Stage, work: () => Promise<void>) => coalesce(() => attempt(stage)(work));
  const families = createStage('families', createFamilyReconciler(context));
  const names = replicator && createTagReconciler({ ...context, replicator }, attempt('names'));
  const runs = replicator && createStage('runs', createRunStarter(context, replicator));
  const problems = createProblemTracker({ ...context, settled: families.settled }, attempt('problems'));

  const reconcile: Stages['reconcile'] = async (last) => {
    // 1. Versions and channels follow the inventory.
    await families.run();
    if (last === 'families') return;
    // 2. Names and tags in Proxmox follow the channels. A slow cluster must not delay the later stages.
    if (last === 'names') return names?.flush();
    names?.trigger();
    // 3. Work that should not wait for the timer gets a run.
    await runs?.run();
    // 4. Problems that have started or ended are recorded and announced.
    problems.trigger();
  };

  /** A command that only scans or plans must not modify Proxmox. One that executes runs is a worker. */
  let role: 'reader' | 'worker' | 'server' = 'reader';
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
    settled: families.settled,
    follow: (events) => {
      events.on('scan', () => void reconcile(role === 'server' ? 'problems' : 'families'));
      events.on('assigned', afterWork);
      events.on('run', ({ status }) => {
        if (status === 'FINISHED') afterWork();
      });
    },
    start: () => {
      role = 'server';
      // Families may have changed since the last shutdown.
      void reconcile('problems');
      tracking = problems.run(stopping.signal);
    },
    stop: async () => {
      stopping.abort();
      if (role === 'worker') await reconcile('names');
      await replicator?.stop();
      await families.settled();
      await Promise.all([runs?.settled(), tracking]);
      await names?.stop();
    },
  };
}

function createRunStarter(context: StageContext, replicator: Replicator): () => Promise<void> {
  const followAliases = createAliasFollower(context, replicator);
  const followBlockers = createBlockerFollower(context, replicator);
  return () => followAliases().then(followBlockers);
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
    if (signal?.aborted || error instanceof LeaseLostError) throw error;
    logger.error({ err: error, ...scope }, 'A stage failed and will be retried');
    await recordStageFailure(store, scope).catch(logUnrecorded);
    throw error;
  }
}
