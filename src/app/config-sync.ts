import type { Config } from '../config/config.ts';
import { familySchema, recordConfiguredFamilies } from '../features/families/index.ts';
import { recordConfiguredLinks } from '../features/links/index.ts';
import { readConfiguredNames } from '../jobs/index.ts';
import type { Clock } from '../lib/clock.ts';
import { recordConfiguredClusters, markRemovedClusters } from '../store/clusters.ts';
import type { Store } from '../store/store.ts';

interface Dependencies {
  readonly store: Store;
  readonly clock: Clock;
}

type Configured = Pick<Config, 'clusters' | 'families' | 'links'> & Partial<Pick<Config, 'offline'>>;

/** Saves this server's clusters, links and families to the database without removing other servers' entries. */
export async function recordConfigured(
  { store, clock }: Dependencies,
  { clusters, families = [], links = [], offline }: Configured,
): Promise<void> {
  const others = await readConfiguredNames(store.prisma, clock.now());
  await recordConfiguredClusters(store, clusters, others.clusterIds);
  // Offline mode and a command without a clusters file serve what is stored, so a missing entry says nothing.
  if (!offline && clusters.length > 0) await markRemovedClusters(store.prisma);
  await recordConfiguredLinks(
    store.prisma,
    clusters.map(({ id }) => id),
    links,
  );
  await recordConfiguredFamilies({ store, clock }, { families, others: others.families });
}

/** Saves how often this server scans, so that commands can detect when it has stopped. */
export async function recordScanInterval(
  { store, clock }: Dependencies,
  { clusters, offline, scanInterval }: Config,
): Promise<void> {
  // An offline server says nothing about the clusters that another server scans.
  const scanned = offline ? (await readConfiguredNames(store.prisma, clock.now())).clusterIds : [];
  await store.prisma.cluster.updateMany({
    where: { id: { in: clusters.map(({ id }) => id), notIn: [...scanned] } },
    data: { scanIntervalSeconds: offline ? 0 : Math.ceil(scanInterval / 1000) },
  });
}

export function listFamilyNames({ families = [] }: Pick<Config, 'families'>): string[] {
  return families.map((family) => familySchema.parse(family).name);
}

/**
 * How long a stopped server's clusters and families stay marked as configured, in case the server restarts.
 * This period is shorter than the delay before a cluster is reported as `degraded`, and ends early if another
 * server loads a configuration.
 */
const serverRetentionMs = 600_000;

const syncIntervalMs = 60_000;

interface SyncOptions {
  readonly signal: AbortSignal;
  /** Called after a sync has updated the database. */
  onChange(): void;
}

/** Periodically syncs the database with the clusters file until `signal` aborts. */
export async function runConfigSync(
  dependencies: Dependencies & { readonly logger: { warn(fields: object, message: string): void } },
  config: Configured,
  { signal, onChange }: SyncOptions,
): Promise<void> {
  while (!signal.aborted) {
    try {
      if (await syncIfStale(dependencies, config)) onChange();
    } catch (error) {
      dependencies.logger.warn(
        { err: error },
        'Failed to update the clusters and families in the database from the clusters file; will retry',
      );
    }
    await dependencies.clock.sleep(syncIntervalMs, signal).catch(() => undefined);
  }
}

/**
 * Saves the configuration to the database if the saved copy is stale. The copy becomes stale when a stopped
 * server's retention period expires, or when another server drops this server's clusters or families.
 *
 * @returns Whether the configuration was saved.
 */
async function syncIfStale(dependencies: Dependencies, config: Configured): Promise<boolean> {
  const { server, cluster, family } = dependencies.store.prisma;
  const expired = { expiresAt: { lt: new Date(dependencies.clock.now() - serverRetentionMs) } };
  const ids = config.clusters.map(({ id }) => id);
  const reasons = [
    await server.count({ where: expired }),
    await cluster.count({ where: { id: { in: ids }, configured: false } }),
    await family.count({ where: { name: { in: listFamilyNames(config) }, dormant: true } }),
  ];
  if (reasons.every((count) => count === 0)) return false;
  await recordConfigured(dependencies, config);
  await server.deleteMany({ where: expired });
  return true;
}
