import { setImmediate as yieldToEventLoop } from 'node:timers/promises';
import type { JobService } from '../../jobs/index.ts';
import { createLimiter, createWakeSignal, type PassRunner, type Limiter } from '../../lib/concurrency.ts';
import { readDatabaseId } from '../../store/database-id.ts';
import type { Store } from '../../store/store.ts';
import { readEvaluation, type ClusterEvaluation } from '../placements/index.ts';
import type { Replicator } from '../replication/index.ts';
import { findDrift, hasWork, type FamilyTagLookup, type ManagedCluster } from './drift.ts';
import { syncNamesAndTags, type SyncContext } from './sync.ts';

/** Keeps the Proxmox names and tags of templates in sync with policies and family channels. */
export interface NameReconciler {
  /** Requests a reconciliation. If one is already running, another starts when it finishes. */
  trigger(): void;
  /** Requests a reconciliation if clones kept the last one from updating a template of this cluster. */
  retryInUse(clusterId: string): void;
  /** Resolves when the reconciler is idle. */
  settled(): Promise<void>;
  /** Requests a reconciliation and waits for it, but no longer than 15 seconds. */
  flush(): Promise<void>;
  /** Stops the reconciler. A running reconciliation is aborted if it does not finish in a few seconds. */
  stop(): Promise<void>;
}

/** The functions through which families contribute to names and tags. Their aliases are part of the evaluation. */
export interface NamingInputs {
  /** Brings versions and channels up to date with the inventory. */
  updateChannels(): Promise<void>;
  /** Loads the tags that each version's templates should have. */
  loadFamilyTags(): Promise<FamilyTagLookup>;
}

export interface NameReconcilerOptions extends Pick<SyncContext, 'clock' | 'random'> {
  readonly store: Store;
  /** Proxmox clients, keyed by cluster ID. */
  readonly clients: ReadonlyMap<string, unknown>;
  readonly replicator: Pick<Replicator, 'readPolicies'>;
  readonly jobs: Pick<JobService, 'withLease'>;
  readonly inputs: NamingInputs;
  readonly logger: SyncContext['logger'];
}

/** A comparison loads all templates of its cluster, and every cluster needs one after a start. */
const maxConcurrentComparisons = 2;

const stopTimeoutMs = 3000;
const flushTimeoutMs = 15_000;

/**
 * Retry delay if another server holds the lease. A retry is needed because that server may be working from
 * older data.
 */
const leaseRetryMs = 5000;

/**
 * Creates an idle reconciler. Any triggers that arrive during a reconciliation cause a single follow-up
 * reconciliation.
 */
export function createNameReconciler(
  options: NameReconcilerOptions,
  attempt: PassRunner = (work) => work(),
): NameReconciler {
  const stopping = new AbortController();
  const { signal } = stopping;
  const wakeSignal = createWakeSignal(options.clock);
  const inSync = new WeakSet<ClusterEvaluation>();
  const inUse = new Set<string>();
  const comparisons = createLimiter(maxConcurrentComparisons);
  let isPending = false;
  let isStopping = false;
  let running: Promise<void> | undefined;
  const runLoop = async () => {
    while (isPending && !signal.aborted) {
      isPending = false;
      let results: PromiseSettledResult<boolean>[] = [];
      await attempt(async () => {
        results = await reconcileClusters({ ...options, signal, inSync, inUse, comparisons });
        const failed = results.find((result) => result.status === 'rejected');
        if (failed && !signal.aborted) throw failed.reason;
      });
      if (results.every((result) => result.status === 'rejected' || result.value)) continue;
      // The wait rejects only on shutdown.
      await wakeSignal.wait(leaseRetryMs, signal).catch(() => undefined);
      isPending = !isStopping;
    }
    running = undefined;
  };
  const trigger = () => {
    isPending = true;
    wakeSignal.notify();
    running ??= runLoop();
  };
  const waitUntilIdle = async (timeoutMs: number) => {
    const timer = new AbortController();
    await Promise.race([running, options.clock.sleep(timeoutMs, timer.signal).catch(() => undefined)]);
    timer.abort();
  };
  return {
    trigger,
    retryInUse: (clusterId) => {
      if (inUse.delete(clusterId)) trigger();
    },
    flush: () => {
      trigger();
      return waitUntilIdle(flushTimeoutMs);
    },
    settled: async () => running,
    stop: async () => {
      isStopping = true;
      isPending = false;
      wakeSignal.notify();
      await waitUntilIdle(stopTimeoutMs);
      stopping.abort(new Error('The server is shutting down'));
      await running;
    },
  };
}

interface ReconcileContext extends NameReconcilerOptions {
  readonly signal: AbortSignal;
  /** The evaluations that are fully applied in Proxmox. A cluster is skipped until its evaluation changes. */
  readonly inSync: WeakSet<ClusterEvaluation>;
  /** The IDs of the clusters in which a running clone blocks an update. */
  readonly inUse: Set<string>;
  readonly comparisons: Limiter;
}

/** Reconciles the names and tags of all clusters, each regardless of whether another fails. */
async function reconcileClusters(options: ReconcileContext): Promise<PromiseSettledResult<boolean>[]> {
  const clusters = await readClusters(options, [...options.clients.keys()]);
  return Promise.allSettled(
    clusters.map((cluster) =>
      reconcileCluster(options, cluster).catch((cause: unknown) => {
        throw new Error(`Failed to update the templates of cluster ${cluster.evaluation.id}`, { cause });
      }),
    ),
  );
}

/** Corrects the template names and tags of one cluster. Returns false if another server holds the lease. */
async function reconcileCluster(options: ReconcileContext, cluster: ManagedCluster): Promise<boolean> {
  const { store, clock, random, logger, jobs, signal, inSync } = options;
  const clusterId = cluster.evaluation.id;
  const find = (candidate: ManagedCluster) => findDrift(store.prisma, candidate, clock.now());
  // SQLite returns synchronously, so the comparisons of all clusters would otherwise block every request.
  const drift = await options.comparisons.run(() => yieldToEventLoop(cluster).then(find), signal);
  if (!hasWork(drift)) {
    if (!drift.isWaiting) inSync.add(cluster.evaluation);
    return true;
  }
  const onInUse = () => void options.inUse.add(clusterId);
  return jobs.withLease({ clusterId, purpose: 'tags', signal }, (leased) =>
    syncNamesAndTags({ ...leased, clock, random, logger, onInUse }, async () => {
      const [reloaded] = await readClusters(options, [clusterId]);
      return reloaded && find(reloaded);
    }),
  );
}

/** Returns the clusters to reconcile, which are those that have changed and are not paused. */
async function readClusters(
  options: ReconcileContext,
  clusterIds: readonly string[],
): Promise<ManagedCluster[]> {
  const { store, replicator, inputs, inSync } = options;
  let { clusters } = await readEvaluation(options);
  // A cluster that was scanned after the last reconciliation may hold a newer `latest` than the database knows.
  if (clusters.some(({ formerLatest }) => formerLatest.length > 0)) {
    await inputs.updateChannels();
    const seen = new Set(clusters.flatMap(({ formerLatest }) => formerLatest));
    ({ clusters } = await readEvaluation(options));
    clusters = clusters.filter(({ formerLatest }) => formerLatest.every((build) => seen.has(build)));
  }
  const changed = clusters.filter((cluster) => clusterIds.includes(cluster.id) && !inSync.has(cluster));
  if (changed.length === 0) return [];
  const findFamily = await inputs.loadFamilyTags();
  const policies = await replicator.readPolicies(changed.map(({ id }) => id));
  const paused = await store.prisma.cluster.findMany({ where: { paused: true }, select: { id: true } });
  // Until its first scan after a restore, a cluster's inventory is that of the backup, and may lack conflicting guests.
  const restored = await store.prisma.recoveryState.findMany({
    where: { databaseId: { not: await readDatabaseId(store) } },
    select: { clusterId: true },
  });
  const skipped = new Set([...paused.map(({ id }) => id), ...restored.map(({ clusterId }) => clusterId)]);
  return changed
    .filter(({ id }) => !policies.get(id)?.policy.paused && !skipped.has(id))
    .map((evaluation) => ({ evaluation, findFamily }));
}
