import { clusterLeaseName, LeaseLostError, type EngineCluster } from '../../jobs/index.ts';
import type { Limiter } from '../../lib/concurrency.ts';
import { readPolicies, readPolicy } from './effective-policy.ts';
import type { ReplicationPolicy } from './policy/policy.ts';
import { findNextRunTime, findNextScanTime, findQuietEnd, inQuietHours } from './policy/timing.ts';
import { queueReplication } from './requests.ts';
import type { ReplicationRuntime } from './runtime.ts';
import { scanOnce } from './scan.ts';
import type { Schedule } from './types.ts';

/**
 * Asks for a run when the policy's schedule or the timer says so, and scans in between when that is wanted.
 *
 * @returns when there is something to be done by the timers again, epoch milliseconds; Infinity = never as things are.
 */
export async function runTimers(
  engine: ReplicationRuntime,
  cluster: EngineCluster,
  signal: AbortSignal,
): Promise<number> {
  const { runAt = Infinity, scanAt = Infinity } = await readDueTimes(engine, cluster.id);
  const now = engine.clock.now();
  if (runAt <= now && !(await hasUnfinishedRun(engine, cluster.id))) {
    await queueReplication(engine, { clusterId: cluster.id, request: { trigger: 'TIMER' } });
  } else if (scanAt <= now) await scanIfAssigned(engine, cluster, signal);
  return Math.min(runAt, scanAt);
}

async function hasUnfinishedRun({ store }: ReplicationRuntime, clusterId: string): Promise<boolean> {
  const last = await store.prisma.replicationRun.findFirst({
    where: { clusterId, kind: 'REPLICATION' },
    orderBy: { id: 'desc' },
    select: { status: true },
  });
  return last !== null && last.status !== 'FINISHED';
}

/**
 * Another server scans a cluster that went to it while this one waited for its turn to read, or read: what this one saw is not
 * written then.
 */
async function scanIfAssigned(
  engine: ReplicationRuntime,
  cluster: EngineCluster,
  signal: AbortSignal,
): Promise<void> {
  const assertOurs = async () => {
    if (!cluster.isAssigned()) throw new LeaseLostError(clusterLeaseName(cluster.id));
  };
  const limiter: Pick<Limiter, 'run'> = {
    run: (read, aborted) => engine.scanLimiter.run(() => assertOurs().then(read), aborted),
  };
  try {
    await scanOnce({ engine, cluster, limiter, lease: { guard: assertOurs }, signal });
  } catch (error) {
    if (!(error instanceof LeaseLostError)) throw error;
  }
}

const minute = 60_000;

/** A cluster as far as the timers look at it. */
interface TimedCluster {
  readonly id: string;
  readonly paused: boolean;
  readonly lastScanAt: Date | null;
  readonly lastErrorAt: Date | null;
}

const timerColumns = { id: true, paused: true, lastScanAt: true, lastErrorAt: true } as const;

/** When the timers begin something next on a cluster, epoch milliseconds; undefined = never as things are. */
export interface DueTimes {
  scanAt: number | undefined;
  runAt: number | undefined;
}

/** The same for one cluster that is configured here. In quiet hours it is worth a look each minute whether they are over. */
async function readDueTimes(engine: ReplicationRuntime, clusterId: string): Promise<DueTimes> {
  const [cluster, policy] = await Promise.all([
    engine.store.prisma.cluster.findUnique({ where: { id: clusterId }, select: timerColumns }),
    readPolicy(engine, clusterId),
  ]);
  const pass = await readNextRunTime(engine, clusterId, policy);
  const now = engine.clock.now();
  const isHeld = pass !== undefined && pass <= now && inQuietHours(policy, now);
  return {
    scanAt: cluster === null ? undefined : findNextClusterScan(engine, cluster),
    runAt: isHeld ? Math.floor(now / minute) * minute + minute : pass,
  };
}

/** When the timers begin something next on one of these clusters. */
export async function readSchedule(
  engine: ReplicationRuntime,
  clusterIds: readonly string[],
): Promise<Schedule> {
  const { store, intervals } = engine;
  const known = clusterIds.filter((id) => engine.clusters.has(id));
  const clusters = await store.prisma.cluster.findMany({
    where: { id: { in: known } },
    select: timerColumns,
  });
  return {
    scanMs: intervals.scanMs,
    runMs: intervals.runMs,
    nextScanAt: findEarliest(clusters.map((one) => findNextClusterScan(engine, one))),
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

/** Without what may hold it then: quiet hours, another run, a cluster that does not answer. A moment that is over means now. */
async function readNextRunTime(
  { store, clock, intervals, startedAt }: ReplicationRuntime,
  clusterId: string,
  policy: ReplicationPolicy,
): Promise<number | undefined> {
  if (policy.paused || (policy.schedule === undefined && intervals.runMs === 0)) return undefined;
  const last = await store.prisma.replicationRun.findFirst({
    where: { clusterId, kind: 'REPLICATION' },
    orderBy: { id: 'desc' },
    select: { createdAt: true },
  });
  const now = clock.now();
  const lastStartedAt = last?.createdAt.getTime() ?? startedAt;
  return findNextRunTime(policy, { lastStartedAt, now, intervalMs: intervals.runMs });
}

function findEarliest(moments: readonly (number | undefined)[]): number | undefined {
  const known = moments.filter((moment) => moment !== undefined);
  return known.length === 0 ? undefined : Math.min(...known);
}
