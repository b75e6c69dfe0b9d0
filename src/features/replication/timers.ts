import type { Cluster } from '../../../prisma/generated/sqlite/client.ts';
import { clusterLeaseName, LeaseLostError, type EngineCluster } from '../../jobs/index.ts';
import { isInFuture } from '../../lib/clock.ts';
import type { Limiter } from '../../lib/concurrency.ts';
import {
  findNextRunTime,
  findNextScanTime,
  findQuietEnd,
  findRetryTime,
  inQuietHours,
  type ReplicationPolicy,
} from '../placements/index.ts';
import { readPolicies, readPolicy } from './effective-policy.ts';
import { startOutstandingWork } from './outstanding-work.ts';
import { readFailures } from './plan-input.ts';
import { queueReplication } from './requests.ts';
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
  const [row, policy] = await Promise.all([
    engine.store.prisma.cluster.findUnique({ where: { id: cluster.id }, select: timerColumns }),
    readPolicy(engine, cluster.id),
  ]);
  const nextRunAt = (await readNextRunTime(engine, cluster.id, policy)) ?? Infinity;
  const scanAt = (row && findNextClusterScan(engine, row)) ?? Infinity;
  const now = engine.clock.now();
  // During quiet hours, an overdue run is postponed one minute at a time.
  const isPostponed = nextRunAt <= now && inQuietHours(policy, now);
  const runAt = isPostponed ? Math.floor(now / minute) * minute + minute : nextRunAt;
  if (runAt <= now && ((await readLastRun(engine.store, cluster.id))?.status ?? 'FINISHED') === 'FINISHED') {
    await queueReplication(engine, { clusterId: cluster.id, request: { trigger: 'TIMER' } });
  } else if (scanAt <= now) await scanIfAssigned(engine, cluster, signal);
  return Math.min(runAt, scanAt, await startOutstandingWork(engine, cluster.id));
}

function readLastRun({ prisma }: ReplicationRuntime['store'], clusterId: string) {
  return prisma.replicationRun.findFirst({
    where: { clusterId, kind: 'REPLICATION' },
    orderBy: { id: 'desc' },
    select: { status: true, createdAt: true },
  });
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
  if (cluster.cache.activeScans > 0) return;
  const assertAssigned = async () => {
    if (!cluster.isAssigned()) throw new LeaseLostError(clusterLeaseName(cluster.id));
  };
  const limiter: Pick<Limiter, 'run'> = {
    run: (read, aborted) => engine.scanLimiter.run(() => assertAssigned().then(read), aborted),
  };
  try {
    await engine.stages.scanAndRefresh({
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

const minute = 60_000;

type TimedCluster = Pick<Cluster, keyof typeof timerColumns>;

const timerColumns = { id: true, paused: true, lastScanAt: true, lastErrorAt: true } as const;

/** Returns the scan and run intervals, and when the next scan and run are due on any of the clusters. */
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
      const next = await readNextRunTime(engine, id, policy);
      return next === undefined ? undefined : findQuietEnd(policy, Math.max(now, next));
    }),
  );
}

/**
 * Returns when the next run is due, which may be in the past. Ignores delays caused by quiet hours, other
 * runs or an unreachable cluster.
 */
async function readNextRunTime(
  { store, clock, intervals, startedAt }: ReplicationRuntime,
  clusterId: string,
  policy: ReplicationPolicy,
): Promise<number | undefined> {
  if (policy.paused || (policy.schedule === undefined && intervals.runMs === 0)) return undefined;
  const last = await readLastRun(store, clusterId);
  const now = clock.now();
  const lastStartedAt = last?.createdAt.getTime() ?? startedAt;
  const regular = findNextRunTime(policy, { lastStartedAt, now, intervalMs: intervals.runMs });
  if (policy.schedule !== undefined) return regular;
  return findEarliest([regular, await readNextRetryTime({ store, clock }, clusterId)]);
}

/** Returns the earliest end of a wait after a failure that no automatic run has followed, so each starts one run at most. */
async function readNextRetryTime(
  { store, clock }: Pick<ReplicationRuntime, 'store' | 'clock'>,
  clusterId: string,
): Promise<number | undefined> {
  const failures = await readFailures({ store, clock }, clusterId);
  const times = failures.filter(({ failedAt }) => !isInFuture(failedAt, clock.now())).map(findRetryTime);
  if (times.length === 0) return undefined;
  const last = await store.prisma.replicationRun.findFirst({
    where: { clusterId, kind: 'REPLICATION', trigger: { notIn: ['MUTATION', 'COMMAND'] } },
    orderBy: { id: 'desc' },
    select: { createdAt: true },
  });
  return findEarliest(times.filter((time) => time > (last?.createdAt.getTime() ?? 0)));
}

function findEarliest(times: readonly (number | undefined)[]): number | undefined {
  const known = times.filter((time) => time !== undefined);
  return known.length === 0 ? undefined : Math.min(...known);
}
