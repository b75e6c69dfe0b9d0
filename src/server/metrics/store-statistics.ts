import type { ClusterStatus } from '../../../prisma/generated/sqlite/enums.ts';
import {
  countPlacements,
  listProblems,
  readSourceHealth,
  type SourceHealth,
} from '../../features/status/index.ts';
import type { Clock } from '../../lib/clock.ts';
import type { Store } from '../../store/store.ts';

export interface MetricSample {
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
}

export interface StoreStatistics {
  readonly clusters: readonly ClusterScanState[];
  readonly templates: readonly MetricSample[];
  readonly placements: readonly MetricSample[];
  readonly problems: readonly MetricSample[];
  readonly runs: readonly MetricSample[];
  readonly recentFailures: readonly MetricSample[];
  readonly steps: readonly MetricSample[];
  /** Bytes copied per cluster. */
  readonly copied: readonly MetricSample[];
  readonly leases: number;
  readonly webhooks: readonly MetricSample[];
  /** For each cluster, the longest time that a replica has been outdated, in seconds (0 if none is). */
  readonly lags: readonly MetricSample[];
  readonly sources: readonly SourceHealth[];
}

export interface ClusterScanState {
  readonly id: string;
  readonly lastScanStartedAt: Date | null;
  readonly lastScanAt: Date | null;
  readonly lastErrorCode: string | null;
  readonly status: ClusterStatus;
  readonly statusSince: Date | null;
  readonly paused: boolean;
}

/** Reads aggregate statistics from the database as of `now` (epoch milliseconds). */
export async function readStoreStatistics(
  store: Store,
  now: number,
): Promise<Omit<StoreStatistics, keyof StatusCounts>> {
  const { prisma } = store;
  const counted = { _count: { _all: true as const } };
  const [clusters, templates, runs, steps, copied, leases, waiting, failed, outdated] = await Promise.all([
    readClusterScanStates(prisma),
    prisma.template.groupBy({ by: ['clusterId', 'state', 'isReplica'], ...counted }),
    prisma.replicationRun.groupBy({
      by: ['clusterId', 'kind', 'status', 'outcome'],
      ...counted,
    }),
    prisma.replicationStep.groupBy({ by: ['clusterId', 'phase'], ...counted }),
    prisma.replicationRun.groupBy({ by: ['clusterId'], _sum: { bytesDone: true } }),
    prisma.lease.count({ where: { expiresAt: { gt: new Date(now) } } }),
    prisma.webhookDelivery.count({ where: { deliveredAt: null, failedAt: null } }),
    prisma.webhookDelivery.count({ where: { failedAt: { not: null } } }),
    readOutdatedReplicas(prisma),
  ]);
  return {
    clusters,
    recentFailures: await countRecentFailures(prisma, clusters, now),
    sources: await readSourceHealth(
      store,
      clusters.map(({ id }) => id),
      { now: () => now },
    ),
    lags: clusters.map(({ id }) => ({
      labels: { cluster: id },
      value: replicaLagSeconds(outdated, id, now),
    })),
    templates: templates.map(({ clusterId, state, isReplica, _count }) => ({
      labels: { cluster: clusterId ?? '', state, replica: String(isReplica) },
      value: _count._all,
    })),
    runs: runs.map(({ clusterId: cluster, kind, status, outcome, _count }) => ({
      labels: { cluster, kind, state: outcome ?? status },
      value: _count._all,
    })),
    steps: steps.map(({ clusterId: cluster, phase, _count }) => ({
      labels: { cluster, phase },
      value: _count._all,
    })),
    copied: copied.map(({ clusterId: cluster, _sum }) => ({
      labels: { cluster },
      value: Number(_sum.bytesDone ?? 0),
    })),
    leases,
    webhooks: [
      { labels: { state: 'pending' }, value: waiting },
      { labels: { state: 'failed' }, value: failed },
    ],
  };
}

const failureOutcomes = ['FAILED', 'PARTIAL'] as const;
const failureWindowMs = 3_600_000;

/**
 * Counts the failed runs of the last hour, including zero counts. A counter would miss a run that fails at
 * startup, before the first scrape.
 */
async function countRecentFailures(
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

export interface OutdatedReplica {
  readonly clusterId: string | null;
  /** When the replica was marked as outdated. Falls back to the replica's last update time. */
  readonly since: Date;
}

async function readOutdatedReplicas(prisma: Store['prisma']): Promise<OutdatedReplica[]> {
  const rows = await prisma.template.findMany({
    where: { isReplica: true, state: 'OUTDATED' },
    select: {
      clusterId: true,
      updatedAt: true,
      changes: { where: { kind: 'OUTDATED' }, orderBy: { id: 'desc' }, take: 1, select: { at: true } },
    },
  });
  return rows.map(({ clusterId, updatedAt, changes: [change] }) => ({
    clusterId,
    since: change?.at ?? updatedAt,
  }));
}

/** Returns the longest time in seconds that a replica in the cluster has been outdated, or 0 if none is. */
function replicaLagSeconds(outdated: readonly OutdatedReplica[], cluster: string, now: number): number {
  const since = outdated
    .filter(({ clusterId }) => clusterId === cluster)
    .map((replica) => replica.since.getTime());
  return since.length === 0 ? 0 : Math.max(0, (now - Math.min(...since)) / 1000);
}

/** Reads the latest scan state of each configured cluster. */
export function readClusterScanStates(prisma: Store['prisma']): Promise<ClusterScanState[]> {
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

type StatusCounts = Pick<StoreStatistics, 'placements' | 'problems'>;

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
  const placements = await countPlacements(store.prisma);
  const problems = (await listProblems(store, clock)).map(({ clusterId, kind, severity }) => ({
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
    problems: [...groups.values()].map((group) => ({ labels: group[0] ?? {}, value: group.length })),
  };
}
