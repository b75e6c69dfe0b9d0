import { Gauge, type Registry } from 'prom-client';
import type { ClusterStatus } from '../../../prisma/generated/sqlite/enums.ts';
import type { Clock } from '../../lib/clock.ts';
import type { Store } from '../../store/store.ts';
import type { Logger } from '../../telemetry/logger.ts';
import {
  createPlacementCounter,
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

/** Gauges of what the store holds. `refresh` reads them anew; while the store is away they are absent. */
export function createStoreMetrics({ store, clock, logger, registry }: StoreMetricsOptions) {
  const make = (name: string, help: string, labelNames: readonly string[]) =>
    new Gauge({ name: `template_hub_${name}`, help, labelNames: [...labelNames], registers: [registry] });
  const storeUp = make('store_up', '1 while the database answers.', []);
  const gauges = storeGauges.map(({ name, help, labels, read }) => ({
    gauge: make(name, help, labels),
    read,
  }));
  const countPlacements = createPlacementCounter({ store, clock });

  const fill = async () => {
    const now = clock.now();
    const facts = { ...(await readStoreStatistics(store, now)), placements: await countPlacements() };
    for (const { gauge, read } of gauges)
      for (const { labels, value } of read(facts, now)) gauge.set({ ...labels }, value);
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
        logger.warn({ reason: error.message }, 'Metrics of the store cannot be read');
      }
    },
  };
}

/** Whether a cluster of this status answered its last scan. Pure. */
export function isClusterReachable(status: ClusterStatus): boolean {
  return status === 'ONLINE' || status === 'DEGRADED';
}

/** One metric of what the store holds. */
export interface StoreGauge {
  /** Without the beginning that all have. */
  readonly name: string;
  readonly help: string;
  readonly labels: readonly string[];
  /** `now` in epoch milliseconds. */
  read(facts: StoreStatistics, now: number): readonly MetricSample[];
}

/** What is told of each cluster; nothing where its value is not known. */
function perCluster(
  read: (cluster: ClusterScanState, now: number) => number | undefined,
): StoreGauge['read'] {
  return ({ clusters }, now) =>
    clusters.flatMap((cluster) => {
      const value = read(cluster, now);
      return value === undefined ? [] : [{ labels: { cluster: cluster.id }, value }];
    });
}

/** A scan that is under way, or failed, has begun after the last good one ended. */
function scanDurationSeconds({ lastScanAt, lastScanStartedAt }: ClusterScanState): number | undefined {
  if (lastScanAt === null) return undefined;
  const seconds = (lastScanAt.getTime() - (lastScanStartedAt ?? lastScanAt).getTime()) / 1000;
  return seconds < 0 ? undefined : seconds;
}

/** The metrics of the store. */
const storeGauges: readonly StoreGauge[] = [
  {
    name: 'cluster_up',
    help: '1 when the cluster answered its last scan.',
    labels: ['cluster'],
    read: perCluster(({ status }) => Number(isClusterReachable(status))),
  },
  {
    name: 'cluster_status',
    help: '1 for what came of the last scan of the cluster.',
    labels: ['cluster', 'status'],
    read: ({ clusters }) => clusters.map(({ id, status }) => ({ labels: { cluster: id, status }, value: 1 })),
  },
  {
    name: 'cluster_paused',
    help: '1 while replication is held.',
    labels: ['cluster'],
    read: perCluster(({ paused }) => Number(paused)),
  },
  {
    name: 'scan_age_seconds',
    help: 'Time since the last scan that reached the cluster.',
    labels: ['cluster'],
    read: perCluster(({ lastScanAt }, now) =>
      lastScanAt === null ? undefined : (now - lastScanAt.getTime()) / 1000,
    ),
  },
  {
    name: 'scan_duration_seconds',
    help: 'What the last scan that reached the cluster took.',
    labels: ['cluster'],
    read: perCluster(scanDurationSeconds),
  },
  {
    name: 'templates',
    help: 'Templates by state.',
    labels: ['cluster', 'state', 'replica'],
    read: ({ templates }) => templates,
  },
  {
    name: 'placements',
    help: 'Originals on nodes of their cluster, by what is the case there.',
    labels: ['cluster', 'state'],
    read: ({ placements }) => placements,
  },
  {
    name: 'replica_lag_seconds',
    help: 'Time that the longest outdated replica has been behind its original.',
    labels: ['cluster'],
    read: ({ lags }) => lags,
  },
  {
    name: 'runs',
    help: 'Runs by kind and by outcome, or status before there is one.',
    labels: ['cluster', 'kind', 'state'],
    read: ({ runs }) => runs,
  },
  {
    name: 'steps',
    help: 'Steps of runs by phase.',
    labels: ['cluster', 'phase'],
    read: ({ steps }) => steps,
  },
  {
    name: 'copied_bytes',
    help: 'Bytes copied by the stored runs. Decreases when history is pruned.',
    labels: ['cluster'],
    read: ({ copied }) => copied,
  },
  {
    name: 'leases',
    help: 'Leases that are held, by any server on this database.',
    labels: [],
    read: ({ leases }) => [{ labels: {}, value: leases }],
  },
  {
    name: 'webhook_deliveries',
    help: 'Deliveries that wait, and that were given up.',
    labels: ['state'],
    read: ({ webhooks }) => webhooks,
  },
];
