import type { Engine } from './engine.ts';
import { findNextPass, findNextScan } from './policy/due.ts';
import { findQuietEnd, inQuietHours } from './policy/quiet-hours.ts';
import type { ReplicationPolicy } from './policy/policy.ts';
import { readPolicies, readPolicy } from './read-policy.ts';
import type { Schedule } from './schedule.ts';

const minute = 60_000;

/** A cluster as far as the timers look at it. */
interface TimedCluster {
  readonly id: string;
  readonly paused: boolean;
  readonly lastScanAt: Date | null;
  readonly lastErrorAt: Date | null;
}

const timed = { id: true, paused: true, lastScanAt: true, lastErrorAt: true } as const;

/** When the timers begin something next on a cluster, epoch milliseconds; undefined = never as things are. */
export interface NextTurns {
  scanAt: number | undefined;
  runAt: number | undefined;
}

/** The same for one cluster that is configured here. In quiet hours it is worth a look each minute whether they are over. */
export async function readNextTurns(engine: Engine, clusterId: string): Promise<NextTurns> {
  const [cluster, policy] = await Promise.all([
    engine.store.prisma.cluster.findUnique({ where: { id: clusterId }, select: timed }),
    readPolicy(engine, clusterId),
  ]);
  const pass = await readNextPass(engine, clusterId, policy);
  const now = engine.clock.now();
  const isHeld = pass !== undefined && pass <= now && inQuietHours(policy, now);
  return {
    scanAt: cluster === null ? undefined : findNextScanOf(engine, cluster),
    runAt: isHeld ? Math.floor(now / minute) * minute + minute : pass,
  };
}

/** When the timers begin something next on one of these clusters. */
export async function readSchedule(engine: Engine, clusterIds: readonly string[]): Promise<Schedule> {
  const { store, intervals } = engine;
  const known = clusterIds.filter((id) => engine.clusters.has(id));
  const clusters = await store.prisma.cluster.findMany({
    where: { id: { in: known } },
    select: timed,
  });
  return {
    scanMs: intervals.scanMs,
    runMs: intervals.runMs,
    nextScanAt: findFirst(clusters.map((one) => findNextScanOf(engine, one))),
    nextRunAt: findFirst(await findNextRuns(engine, clusters)),
  };
}

function findNextScanOf(
  { clock, intervals }: Engine,
  { lastScanAt, lastErrorAt }: TimedCluster,
): number | undefined {
  if (intervals.scanMs === 0) return undefined;
  const last = Math.max(lastScanAt?.getTime() ?? 0, lastErrorAt?.getTime() ?? 0);
  const now = clock.now();
  return Math.max(now, findNextScan({ last, now, intervalMs: intervals.scanMs }));
}

async function findNextRuns(
  engine: Engine,
  clusters: readonly TimedCluster[],
): Promise<(number | undefined)[]> {
  const policies = await readPolicies(
    engine,
    clusters.filter(({ paused }) => !paused).map(({ id }) => id),
  );
  const now = engine.clock.now();
  return Promise.all(
    [...policies].map(async ([id, { policy }]) => {
      const next = await readNextPass(engine, id, policy);
      return next === undefined ? undefined : findQuietEnd(policy, Math.max(now, next));
    }),
  );
}

/** Without what may hold it then: quiet hours, another run, a cluster that does not answer. A moment that is over means now. */
async function readNextPass(
  { store, clock, intervals, startedAt }: Engine,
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
  return findNextPass(policy, { lastStartedAt, now, intervalMs: intervals.runMs });
}

function findFirst(moments: readonly (number | undefined)[]): number | undefined {
  const known = moments.filter((moment) => moment !== undefined);
  return known.length === 0 ? undefined : Math.min(...known);
}
