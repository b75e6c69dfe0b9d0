import { countPlacements, readEvaluation } from '../../features/placements/index.ts';
import { listProblems } from '../../features/status/index.ts';
import type { Clock } from '../../lib/clock.ts';
import type { Store } from '../../store/store.ts';

export interface MetricSample {
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
}

export type ClusterScanState = Awaited<ReturnType<typeof readClusterScanStates>>[number];

const failureOutcomes = ['FAILED', 'PARTIAL'] as const;
const failureWindowMs = 3_600_000;

/**
 * Counts the failed runs of the last hour, including zero counts. A counter would miss a run that fails at
 * startup, before the first scrape.
 */
export async function countRecentFailures(
  prisma: Store['prisma'],
  clusters: readonly ClusterScanState[],
  now: number,
): Promise<MetricSample[]> {
  const groups = await prisma.replicationRun.groupBy({
    by: ['clusterId', 'outcome'],
    where: { finishedAt: { gt: new Date(now - failureWindowMs) } },
    _count: { _all: true },
  });
  return clusters.flatMap(({ id }) =>
    failureOutcomes.map((outcome) => ({
      labels: { cluster: id, outcome },
      value: groups.find((group) => group.clusterId === id && group.outcome === outcome)?._count._all ?? 0,
    })),
  );
}

/** Returns, for each cluster, the longest time in seconds that a replica has been outdated, or 0 if none is. */
export async function readReplicaLags(
  prisma: Store['prisma'],
  clusters: readonly ClusterScanState[],
  now: number,
): Promise<MetricSample[]> {
  const outdated = await prisma.template.findMany({
    // Students' linked clones can hold the replaced copy of a base for a whole term.
    where: { isReplica: true, isBaseCopy: false, state: 'OUTDATED' },
    select: {
      clusterId: true,
      updatedAt: true,
      changes: { where: { kind: 'OUTDATED' }, orderBy: { id: 'desc' }, take: 1, select: { at: true } },
    },
  });
  return clusters.map(({ id }) => {
    const since = outdated
      .filter(({ clusterId }) => clusterId === id)
      .map(({ updatedAt, changes: [change] }) => (change?.at ?? updatedAt).getTime());
    return { labels: { cluster: id }, value: (now - Math.min(now, ...since)) / 1000 };
  });
}

/** Reads the latest scan state of each configured cluster. */
export async function readClusterScanStates(prisma: Store['prisma']) {
  return prisma.cluster.findMany({
    where: { configured: true },
    select: {
      id: true,
      lastScanStartedAt: true,
      lastScanAt: true,
      lastErrorCode: true,
      status: true,
      statusSince: true,
      paused: true,
    },
    orderBy: { id: 'asc' },
  });
}

/** Time to cache placement and problem counts, which are slow to compute on large clusters. */
const statusCacheMs = 60_000;

export type StatusCounts = Readonly<
  Record<'placements' | 'uncloneable' | 'problems', readonly MetricSample[]>
>;

/** Creates a function that counts placements and problems, and caches the counts. */
export function createStatusCounter({ store, clock }: { store: Store; clock: Pick<Clock, 'now'> }) {
  let cached: { readonly at: number; readonly counts: StatusCounts } | undefined;
  return async (): Promise<StatusCounts> => {
    const at = clock.now();
    if (!cached || Math.abs(at - cached.at) >= statusCacheMs)
      cached = { at, counts: await countStatus(store, clock) };
    return cached.counts;
  };
}

async function countStatus(store: Store, clock: Pick<Clock, 'now'>): Promise<StatusCounts> {
  const placements = (await readEvaluation({ store, clock })).clusters.flatMap(countPlacements);
  const problems = (await listProblems(store, clock))
    .filter(({ acknowledged }) => !acknowledged)
    .map(({ clusterId, kind, severity }) => ({
      cluster: clusterId ?? '',
      kind,
      severity,
    }));
  const groups = Map.groupBy(problems, (labels) => JSON.stringify(labels));
  return {
    placements: placements.map(({ clusterId, status, count }) => ({
      labels: { cluster: clusterId, state: status },
      value: count,
    })),
    uncloneable: placements
      .filter(({ status }) => status !== 'UNKNOWN')
      .map(({ clusterId, status, required, cloneable }) => ({
        labels: { cluster: clusterId, state: status },
        value: required - cloneable,
      })),
    problems: [...groups.values()].map((group) => ({ labels: group[0] ?? {}, value: group.length })),
  };
}
