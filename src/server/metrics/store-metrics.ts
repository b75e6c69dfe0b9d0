import { Gauge, type Registry } from 'prom-client';
import type { ClusterStatus } from '../../../prisma/generated/sqlite/enums.ts';
import type { SourceHealth } from '../../features/status/index.ts';
import type { Clock } from '../../lib/clock.ts';
import type { Store } from '../../store/store.ts';
import type { Logger } from '../../telemetry/logger.ts';
import {
  createStatusCounter,
  readStoreStatistics,
  type ClusterScanState,
  type MetricSample,
  type StoreStatistics,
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
    const now = clock.now();
    const statistics = { ...(await readStoreStatistics(store, now)), ...(await countStatus()) };
    for (const { gauge, read } of gauges)
      for (const { labels, value } of read(statistics, now)) gauge.set({ ...labels }, value);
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

export interface StoreGauge {
  /** Metric name without the `template_hub_` prefix. */
  readonly name: string;
  readonly help: string;
  readonly labels: readonly string[];
  /** Computes the metric's samples from the statistics. `now` is the current time in epoch milliseconds. */
  read(statistics: StoreStatistics, now: number): readonly MetricSample[];
}

/** Produces one metric sample per cluster, skipping clusters for which the value is unknown. */
function perCluster(
  read: (cluster: ClusterScanState, now: number) => number | undefined,
): StoreGauge['read'] {
  return ({ clusters }, now) =>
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
    read: ({ templates }) => templates,
  },
  {
    name: 'placements',
    help: 'Number of template placements in each state.',
    labels: ['cluster', 'state'],
    read: ({ placements }) => placements,
  },
  {
    name: 'problems',
    help: 'Number of problems in the status summary.',
    labels: ['cluster', 'kind', 'severity'],
    read: ({ problems }) => problems,
  },
  {
    name: 'replica_lag_seconds',
    help: 'The longest time, in seconds, that any currently outdated replica has been out of date.',
    labels: ['cluster'],
    read: ({ lags }) => lags,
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
    help: 'Whether the last check or build of the family failed (1) or not (0).',
    labels: ['cluster', 'family'],
    read: perSource(({ failedRun }) => Number(failedRun !== undefined)),
  },
  {
    name: 'runs',
    help: 'Number of runs, by kind and state. The state is the outcome of a finished run or the status of an unfinished run.',
    labels: ['cluster', 'kind', 'state'],
    read: ({ runs }) => runs,
  },
  {
    name: 'recent_failed_runs',
    help: 'Number of runs that failed completely or partially in the last hour.',
    labels: ['cluster', 'outcome'],
    read: ({ recentFailures }) => recentFailures,
  },
  {
    name: 'steps',
    help: 'Number of run steps in each phase.',
    labels: ['cluster', 'phase'],
    read: ({ steps }) => steps,
  },
  {
    name: 'copied_bytes',
    help: 'Total bytes copied by the runs recorded in the database. The value decreases when old runs are pruned.',
    labels: ['cluster'],
    read: ({ copied }) => copied,
  },
  {
    name: 'leases',
    help: 'Number of active leases across all servers that share the database.',
    labels: [],
    read: ({ leases }) => [{ labels: {}, value: leases }],
  },
  {
    name: 'webhook_deliveries',
    help: 'Number of pending and failed webhook deliveries.',
    labels: ['state'],
    read: ({ webhooks }) => webhooks,
  },
];
