import type { ClusterStatus } from '../../../prisma/generated/sqlite/enums.ts';
import { resolveAggregate } from '../../graphql/sql/aggregates.ts';
import { placementCounts } from '../../graphql/sql/reads/placement-counts.ts';
import type { Clock } from '../../lib/clock.ts';
import { isUnchanged, type TableVersions } from '../../store/revision.ts';
import { resolveTableNames } from '../../store/sql/tables.ts';
import type { Store } from '../../store/store.ts';

/** One figure: how many there are of these labels. */
export interface MetricSample {
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
}

/** What the store tells of the hub as a whole, for metrics. */
export interface StoreStatistics {
  readonly clusters: readonly ClusterScanState[];
  readonly templates: readonly MetricSample[];
  readonly placements: readonly MetricSample[];
  readonly runs: readonly MetricSample[];
  readonly steps: readonly MetricSample[];
  /** Bytes. */
  readonly copied: readonly MetricSample[];
  readonly leases: number;
  readonly webhooks: readonly MetricSample[];
  /** Seconds since the replica of each cluster was outdated that is so for longest; 0 where none is. */
  readonly lags: readonly MetricSample[];
}

/** A configured cluster. */
export interface ClusterScanState {
  readonly id: string;
  readonly lastScanStartedAt: Date | null;
  readonly lastScanAt: Date | null;
  readonly lastErrorCode: string | null;
  readonly status: ClusterStatus;
  readonly statusSince: Date | null;
  readonly paused: boolean;
}

/** Reads the figures that are counted by the database. `now` in epoch milliseconds. */
export async function readStoreStatistics(
  { prisma }: Store,
  now: number,
): Promise<Omit<StoreStatistics, 'placements'>> {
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
      { labels: { state: 'waiting' }, value: waiting },
      { labels: { state: 'given_up' }, value: failed },
    ],
  };
}

/** A replica of an older generation of its source. */
export interface OutdatedReplica {
  readonly clusterId: string | null;
  /** When a scan saw that it is; of rows without history when they were written last. */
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

/** How long the replica has been outdated that is so for longest, seconds; 0 where none is. Pure. */
function replicaLagSeconds(outdated: readonly OutdatedReplica[], cluster: string, now: number): number {
  const since = outdated.filter(({ clusterId }) => clusterId === cluster).map((one) => one.since.getTime());
  return since.length === 0 ? 0 : Math.max(0, (now - Math.min(...since)) / 1000);
}

/** The configured clusters and how their last scans ended. */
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

/** What is counted is kept at least so long, milliseconds: on a large cluster counting takes a while. */
const minPlacementCacheMs = 60_000;

interface CachedPlacementCounts {
  /** Epoch milliseconds. */
  readonly at: number;
  readonly versions: TableVersions;
  readonly figures: readonly MetricSample[];
}

/** Counts placements by cluster and status, as `placementCounts` does. */
export function createPlacementCounter({ store, clock }: { store: Store; clock: Pick<Clock, 'now'> }) {
  const tables = resolveTableNames(store.tables, placementCounts.cacheModels ?? []);
  let kept: CachedPlacementCounts | undefined;
  const isFresh = ({ at, versions }: CachedPlacementCounts) =>
    Math.abs(clock.now() - at) < minPlacementCacheMs ||
    isUnchanged(tables, versions, store.revision.current());
  return async (): Promise<readonly MetricSample[]> => {
    if (kept && isFresh(kept)) return kept.figures;
    const [at, versions] = [clock.now(), store.revision.current()];
    kept = { at, versions, figures: await countPlacements(store) };
    return kept.figures;
  };
}

async function countPlacements(store: Store): Promise<MetricSample[]> {
  const counts = await resolveAggregate(placementCounts, {}, store);
  return (counts ?? []).map(({ clusterId: cluster, status: state, count: value }) => ({
    labels: { cluster, state },
    value,
  }));
}
