import type { Config } from '../config/config.ts';
import { recordConfiguredFamilies } from '../features/families/service/record-configured.ts';
import { familySchema } from '../features/families/rules/family-spec.ts';
import { readNamed } from '../features/replication/servers/read-servers.ts';
import { recordConfiguredClusters } from '../store/configured-clusters.ts';
import type { Store } from '../store/store.ts';
import type { Clock } from '../lib/clock.ts';

interface Tools {
  readonly store: Store;
  readonly clock: Clock;
}

type Configured = Pick<Config, 'clusters' | 'families'>;

/** Writes which clusters and families the clusters file names. What the files of other living servers name beside it stays. */
export async function recordConfigured(
  { store, clock }: Tools,
  { clusters, families = [] }: Configured,
): Promise<void> {
  const others = await readNamed(store.prisma, clock.now());
  await recordConfiguredClusters(store, clusters, others.clusterIds);
  await recordConfiguredFamilies({ store, clock }, { families, others: others.families });
}

/** The names of a file's families. */
export function nameFamilies({ families = [] }: Pick<Config, 'families'>): string[] {
  return families.map((family) => familySchema.parse(family).name);
}

/**
 * Milliseconds. What only one server named stays for at most so long after that server has ended or died: it may come back. It goes
 * sooner where another server reads its file. A cluster is told to be `degraded` later.
 */
const remembered = 600_000;

/** Milliseconds between two looks. */
const pause = 60_000;

interface Keeping {
  readonly signal: AbortSignal;
  /** It was written anew. */
  onChange(): void;
}

/** Looks again and again, until `signal` is aborted, whether what the clusters files name is what is written. */
export async function keepConfigured(
  tools: Tools & { readonly logger: { warn(fields: object, message: string): void } },
  config: Configured,
  { signal, onChange }: Keeping,
): Promise<void> {
  while (!signal.aborted) {
    try {
      if (await revise(tools, config)) onChange();
    } catch (error) {
      tools.logger.warn({ err: error }, 'Clusters and families were not compared with the clusters file yet');
    }
    await tools.clock.sleep(pause, signal).catch(() => undefined);
  }
}

/**
 * Writes the file anew where a server is gone for long, for what only that named is to go; or where another server has taken what
 * this one names, because it took this one for dead or had not heard of it yet.
 *
 * @returns whether it did.
 */
async function revise(tools: Tools, config: Configured): Promise<boolean> {
  const { server, cluster, family } = tools.store.prisma;
  const isGone = { expiresAt: { lt: new Date(tools.clock.now() - remembered) } };
  const ids = config.clusters.map(({ id }) => id);
  const reasons = [
    await server.count({ where: isGone }),
    await cluster.count({ where: { id: { in: ids }, configured: false } }),
    await family.count({ where: { name: { in: nameFamilies(config) }, dormant: true } }),
  ];
  if (reasons.every((count) => count === 0)) return false;
  await recordConfigured(tools, config);
  await server.deleteMany({ where: isGone });
  return true;
}
