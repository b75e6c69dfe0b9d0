import type { Config } from '../config/config.ts';
import { familySchema, recordConfiguredFamilies } from '../features/families/index.ts';
import { readConfiguredNames } from '../jobs/index.ts';
import type { Clock } from '../lib/clock.ts';
import { recordConfiguredClusters } from '../store/clusters.ts';
import type { Store } from '../store/store.ts';

interface Dependencies {
  readonly store: Store;
  readonly clock: Clock;
}

type Configured = Pick<Config, 'clusters' | 'families'>;

/** Writes which clusters and families the clusters file names. What the files of other living servers name beside it stays. */
export async function recordConfigured(
  { store, clock }: Dependencies,
  { clusters, families = [] }: Configured,
): Promise<void> {
  const others = await readConfiguredNames(store.prisma, clock.now());
  await recordConfiguredClusters(store, clusters, others.clusterIds);
  await recordConfiguredFamilies({ store, clock }, { families, others: others.families });
}

/** The names of a file's families. */
export function listFamilyNames({ families = [] }: Pick<Config, 'families'>): string[] {
  return families.map((family) => familySchema.parse(family).name);
}

/**
 * Milliseconds. What only one server named stays for at most so long after that server has ended or died: it may come back. It goes
 * sooner where another server reads its file. A cluster is told to be `degraded` later.
 */
const serverRetentionMs = 600_000;

/** Milliseconds between two looks. */
const syncIntervalMs = 60_000;

interface SyncOptions {
  readonly signal: AbortSignal;
  /** It was written anew. */
  onChange(): void;
}

/** Looks again and again, until `signal` is aborted, whether what the clusters files name is what is written. */
export async function runConfigSync(
  tools: Dependencies & { readonly logger: { warn(fields: object, message: string): void } },
  config: Configured,
  { signal, onChange }: SyncOptions,
): Promise<void> {
  while (!signal.aborted) {
    try {
      if (await syncIfStale(tools, config)) onChange();
    } catch (error) {
      tools.logger.warn({ err: error }, 'Clusters and families were not compared with the clusters file yet');
    }
    await tools.clock.sleep(syncIntervalMs, signal).catch(() => undefined);
  }
}

/**
 * Writes the file anew where a server is gone for long, for what only that named is to go; or where another server has taken what
 * this one names, because it took this one for dead or had not heard of it yet.
 *
 * @returns whether it did.
 */
async function syncIfStale(tools: Dependencies, config: Configured): Promise<boolean> {
  const { server, cluster, family } = tools.store.prisma;
  const isGone = { expiresAt: { lt: new Date(tools.clock.now() - serverRetentionMs) } };
  const ids = config.clusters.map(({ id }) => id);
  const reasons = [
    await server.count({ where: isGone }),
    await cluster.count({ where: { id: { in: ids }, configured: false } }),
    await family.count({ where: { name: { in: listFamilyNames(config) }, dormant: true } }),
  ];
  if (reasons.every((count) => count === 0)) return false;
  await recordConfigured(tools, config);
  await server.deleteMany({ where: isGone });
  return true;
}
