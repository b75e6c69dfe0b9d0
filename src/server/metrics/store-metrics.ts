import { Gauge, type Registry } from 'prom-client';
import type { ClusterStatus } from '../../../prisma/types.ts';
import { isBuildFailing, readSourceHealth, type SourceHealth } from '../../features/status/index.ts';
import type { Clock } from '../../lib/clock.ts';
import { whereListed } from '../../store/clusters.ts';
import type { Store } from '../../store/store.ts';
import type { Logger } from '../../telemetry/logger.ts';
import {
  countRecentFailures,
  createStatusCounter,
  readClusterScanStates,
  readReplicaLags,
  type ClusterScanState,
  type MetricSample,
  type StatusCounts,
} from './store-statistics.ts';

export interface StoreMetricsOptions {
  readonly store: Store;
  readonly clock: Clock;
  readonly logger: Pick<Logger, 'warn'>;
  readonly registry: Registry;
}

/**
 * Registers the database gauges and returns a `refresh` function that updates them. The gauges are reset
 * while the database is unavailable.
 */
export function createStoreMetrics({ store, clock, logger, registry }: StoreMetricsOptions) {
  const createGauge = (name: string, help: string, labelNames: readonly string[]) =>
    new Gauge({ name: `template_hub_${name}`, help, labelNames: [...labelNames], registers: [registry] });
  const storeUp = createGauge('database_up', 'Whether the database is reachable (1) or not (0).', []);
  const gauges = storeGauges.map(({ name, help, labels, read }) => ({
    gauge: createGauge(name, help, labels),
    read,
  }));
  const countStatus = createStatusCounter({ store, clock });

  const fill = async () => {
    const { prisma } = store;
    const clusters = await readClusterScanStates(prisma);
    const ids = clusters.map(({ id }) => id);
    const sources = await readSourceHealth(store, ids, clock);
    const scrape = { prisma, now: clock.now(), clusters, sources, ...(await countStatus()) };
    // Nothing is set until every query has succeeded.
    const results = await Promise.all(
      gauges.map(async ({ gauge, read }) => ({ gauge, samples: await read(scrape) })),
    );
    for (const { gauge, samples } of results)
      for (const { labels, value } of samples) gauge.set({ ...labels }, value);
  };

  return {
    refresh: async (): Promise<void> => {
      for (const { gauge } of gauges) gauge.reset();
      try {
        await fill();
        storeUp.set(1);
      } catch (error) {
        if (!(error instanceof Error)) throw error;
        storeUp.set(0);
        logger.warn({ reason: error.message }, 'Failed to read metrics from the database');
      }
    },
  };
}

export function isClusterReachable(status: ClusterStatus): boolean {
  return status === 'ONLINE' || status === 'DEGRADED';
}

/** The data that the gauges share during one scrape. */
interface Scrape extends StatusCounts {
  readonly prisma: Store['prisma'];
  /** The current time in epoch milliseconds. */
  readonly now: number;
  readonly clusters: readonly ClusterScanState[];
  readonly sources: readonly SourceHealth[];
}

interface StoreGauge {
  /** Metric name without the `template_hub_` prefix. */
  readonly name: string;
  readonly help: string;
  readonly labels: readonly string[];
  read(scrape: Scrape): readonly MetricSample[] | Promise<readonly MetricSample[]>;
}

/** Produces one metric sample per cluster, skipping clusters for which the value is unknown. */
function perCluster(
  read: (cluster: ClusterScanState, now: number) => number | undefined,
): StoreGauge['read'] {
  return ({ clusters, now }) =>
    clusters.flatMap((cluster) => {
      const value = read(cluster, now);
      return value === undefined ? [] : [{ labels: { cluster: cluster.id }, value }];
    });
}

/** Produces one metric sample per family with a source, skipping families for which the value is unknown. */
function perSource(read: (source: SourceHealth) => number | undefined): StoreGauge['read'] {
  return ({ sources }) =>
    sources.flatMap((source) => {
      const value = read(source);
      return value === undefined
        ? []
        : [{ labels: { cluster: source.clusterId, family: source.family }, value }];
    });
}

/**
 * Returns the duration of the last successful scan, or undefined if a later scan is running or has failed.
 */
function scanDurationSeconds({ lastScanAt, lastScanStartedAt }: ClusterScanState): number | undefined {
  if (lastScanAt === null) return undefined;
  const seconds = (lastScanAt.getTime() - (lastScanStartedAt ?? lastScanAt).getTime()) / 1000;
  return seconds < 0 ? undefined : seconds;
}

const storeGauges: readonly StoreGauge[] = [
  {
    name: 'cluster_up',
    help: 'Whether the last scan reached the cluster (1) or not (0).',
    labels: ['cluster'],
    read: perCluster(({ status }) => Number(isClusterReachable(status))),
  },
  {
    name: 'cluster_status',
    help: 'Reports the status of the cluster after its last scan in a label. The value is always 1.',
    labels: ['cluster', 'status'],
    read: ({ clusters }) => clusters.map(({ id, status }) => ({ labels: { cluster: id, status }, value: 1 })),
  },
  {
    name: 'cluster_paused',
    help: 'Whether replication is paused (1) or not (0).',
    labels: ['cluster'],
    read: perCluster(({ paused }) => Number(paused)),
  },
  {
    name: 'scan_age_seconds',
    help: 'Seconds since the last successful scan.',
    labels: ['cluster'],
    read: perCluster(({ lastScanAt }, now) =>
      lastScanAt === null ? undefined : (now - lastScanAt.getTime()) / 1000,
    ),
  },
  {
    name: 'scan_duration_seconds',
    help: 'Duration of the last successful scan in seconds.',
    labels: ['cluster'],
    read: perCluster(scanDurationSeconds),
  },
  {
    name: 'templates',
    help: 'Number of templates in each state.',
    labels: ['cluster', 'state', 'replica'],
    read: async ({ prisma }) => {
      const groups = await prisma.template.groupBy({
        by: ['clusterId', 'state', 'isReplica'],
        where: whereListed,
        _count: true,
      });
      return groups.map(({ clusterId, state, isReplica, _count }) => ({
        labels: { cluster: clusterId ?? '', state, replica: String(isReplica) },
        value: _count,
      }));
    },
  },
  {
    name: 'placements',
    help: 'Number of template placements in each state.',
    labels: ['cluster', 'state'],
    read: ({ placements }) => placements,
  },
  {
    name: 'uncloneable_placements',
    help: 'Number of required placements that are known not to be cloneable.',
    labels: ['cluster', 'state'],
    read: ({ uncloneable }) => uncloneable,
  },
  {
    name: 'problems',
    help: 'Number of problems that are not acknowledged.',
    labels: ['cluster', 'kind', 'severity'],
    read: ({ problems }) => problems,
  },
  {
    name: 'replica_lag_seconds',
    help: 'The longest time, in seconds, that any currently outdated replica has been out of date.',
    labels: ['cluster'],
    read: ({ prisma, clusters, now }) => readReplicaLags(prisma, clusters, now),
  },
  {
    name: 'family_image_age_seconds',
    help: 'Seconds since the cloud image of the latest version of the family was published.',
    labels: ['cluster', 'family'],
    read: perSource(({ image }) => image && image.ageMs / 1000),
  },
  {
    name: 'family_image_stale',
    help: 'Whether the cloud image of the latest version of the family is older than staleAfterDays (1) or not (0).',
    labels: ['cluster', 'family'],
    read: perSource(({ image }) => image && Number(image.isStale)),
  },
  {
    name: 'family_build_failed',
    help: 'Whether the last check or build of the family failed and needs attention (1) or not (0).',
    labels: ['cluster', 'family'],
    read: perSource((source) => Number(isBuildFailing(source))),
  },
  {
    name: 'runs',
    help: 'Number of runs, by kind and state. The state is the outcome of a finished run or the status of an unfinished run.',
    labels: ['cluster', 'kind', 'state'],
    read: async ({ prisma }) => {
      const groups = await prisma.replicationRun.groupBy({
        by: ['clusterId', 'kind', 'status', 'outcome'],
        _count: true,
      });
      return groups.map(({ clusterId: cluster, kind, status, outcome, _count }) => ({
        labels: { cluster, kind, state: outcome ?? status },
        value: _count,
      }));
    },
  },
  {
    name: 'recent_failed_runs',
    help: 'Number of runs that failed completely or partially in the last hour.',
    labels: ['cluster', 'outcome'],
    read: ({ prisma, clusters, now }) => countRecentFailures(prisma, clusters, now),
  },
  {
    name: 'steps',
    help: 'Number of run steps in each phase.',
    labels: ['cluster', 'phase'],
    read: async ({ prisma }) => {
      const groups = await prisma.replicationStep.groupBy({ by: ['clusterId', 'phase'], _count: true });
      return groups.map(({ clusterId: cluster, phase, _count }) => ({
        labels: { cluster, phase },
        value: _count,
      }));
    },
  },
  {
    name: 'copied_bytes',
    help: 'Total bytes copied by the runs recorded in the database. The value decreases when old runs are pruned.',
    labels: ['cluster'],
    read: async ({ prisma }) => {
      const groups = await prisma.replicationRun.groupBy({ by: ['clusterId'], _sum: { bytesDone: true } });
      return groups.map(({ clusterId: cluster, _sum }) => ({
        labels: { cluster },
        value: Number(_sum.bytesDone ?? 0),
      }));
    },
  },
  {
    name: 'leases',
    help: 'Number of active leases across all servers that share the database.',
    labels: [],
    read: async ({ prisma, now }) => [
      { labels: {}, value: await prisma.lease.count({ where: { expiresAt: { gt: new Date(now) } } }) },
    ],
  },
  {
    name: 'webhook_deliveries',
    help: 'Number of pending and failed webhook deliveries.',
    labels: ['state'],
    read: async ({ prisma }) => {
      const pending = await prisma.webhookDelivery.count({ where: { deliveredAt: null, failedAt: null } });
      const failed = await prisma.webhookDelivery.count({ where: { failedAt: { not: null } } });
      return [
        { labels: { state: 'pending' }, value: pending },
        { labels: { state: 'failed' }, value: failed },
      ];
    },
  },
];
