import type { Cluster } from '../../../prisma/types.ts';
import { clusterLeaseName, LeaseLostError, type EngineCluster } from '../../jobs/index.ts';
import type { Limiter } from '../../lib/concurrency.ts';
import { findNextScanTime, findQuietEnd } from '../placements/index.ts';
import { readRunHistory, startDueRun } from './automatic-runs.ts';
import { readPolicies } from './effective-policy.ts';
import { findPeriodicRunTime } from './plan/run-start.ts';
import { scanAndRefresh } from './refresh.ts';
import type { ReplicationRuntime } from './runtime.ts';
import type { Schedule } from './types.ts';

/**
 * Queues a replication run or scans the cluster if either is due. Also called while a run executes.
 *
 * @returns The next due time in epoch milliseconds, or Infinity if nothing is scheduled.
 */
export async function runTimers(
  engine: ReplicationRuntime,
  cluster: EngineCluster,
  signal: AbortSignal,
): Promise<number> {
  // A scan that is already in progress does not count, because it may have started before the request.
  if (engine.requestedScans.delete(cluster.id)) await scanWhileAssigned(engine, cluster, signal);
  const row = await engine.store.prisma.cluster.findUnique({
    where: { id: cluster.id },
    select: timerColumns,
  });
  const scanAt = (row && findNextClusterScan(engine, row)) ?? Infinity;
  const { trigger, changesAt } = await startDueRun(engine, cluster.id);
  // A run begins with a scan of its own.
  if (trigger === undefined && scanAt <= engine.clock.now()) await scanIfAssigned(engine, cluster, signal);
  return Math.min(scanAt, changesAt);
}

/**
 * Scans the cluster, unless a scan is in progress. Discards the scan if the cluster is reassigned to another server in
 * the meantime.
 */
export async function scanIfAssigned(
  engine: ReplicationRuntime,
  cluster: EngineCluster,
  signal: AbortSignal,
): Promise<void> {
  if (!cluster.reader.isScanning) await scanWhileAssigned(engine, cluster, signal);
}

async function scanWhileAssigned(
  engine: ReplicationRuntime,
  cluster: EngineCluster,
  signal: AbortSignal,
): Promise<void> {
  const assertAssigned = async () => {
    if (!cluster.isAssigned()) throw new LeaseLostError(clusterLeaseName(cluster.id));
  };
  const limiter: Pick<Limiter, 'run'> = {
    run: (read, aborted) => engine.scanLimiter.run(() => assertAssigned().then(read), aborted),
  };
  try {
    await scanAndRefresh({
      engine,
      cluster,
      limiter,
      lease: { guard: assertAssigned },
      signal,
    });
  } catch (error) {
    if (!(error instanceof LeaseLostError)) throw error;
  }
}

type TimedCluster = Pick<Cluster, keyof typeof timerColumns>;

const timerColumns = { id: true, paused: true, lastScanAt: true, lastErrorAt: true } as const;

/** Returns the scan and run intervals, and when the next periodic scan and run are due on any of the clusters. */
export async function readSchedule(
  engine: ReplicationRuntime,
  clusterIds: readonly string[],
): Promise<Schedule> {
  const { store, intervals } = engine;
  const configuredIds = clusterIds.filter((id) => engine.clusters.has(id));
  const clusters = await store.prisma.cluster.findMany({
    where: { id: { in: configuredIds } },
    select: timerColumns,
  });
  return {
    scanMs: intervals.scanMs,
    runMs: intervals.runMs,
    nextScanAt: findEarliest(clusters.map((cluster) => findNextClusterScan(engine, cluster))),
    nextRunAt: findEarliest(await findNextRuns(engine, clusters)),
  };
}

function findNextClusterScan(
  { clock, intervals }: ReplicationRuntime,
  { lastScanAt, lastErrorAt }: TimedCluster,
): number | undefined {
  if (intervals.scanMs === 0) return undefined;
  const last = Math.max(lastScanAt?.getTime() ?? 0, lastErrorAt?.getTime() ?? 0);
  const now = clock.now();
  return Math.max(now, findNextScanTime({ last, now, intervalMs: intervals.scanMs }));
}

async function findNextRuns(
  engine: ReplicationRuntime,
  clusters: readonly TimedCluster[],
): Promise<(number | undefined)[]> {
  const policies = await readPolicies(
    engine,
    clusters.filter(({ paused }) => !paused).map(({ id }) => id),
  );
  const now = engine.clock.now();
  return Promise.all(
    [...policies].map(async ([id, { policy }]) => {
      const next = findPeriodicRunTime({ ...(await readRunHistory(engine, id)), policy });
      return policy.paused || next === Infinity ? undefined : findQuietEnd(policy, Math.max(now, next));
    }),
  );
}

function findEarliest(times: readonly (number | undefined)[]): number | undefined {
  const known = times.filter((time) => time !== undefined);
  return known.length === 0 ? undefined : Math.min(...known);
}
