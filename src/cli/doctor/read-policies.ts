import { DatabaseError } from '../../store/database-error.ts';
import type { Config } from '../../config/config.ts';
import { replicationPolicySchema, type ReplicationPolicy } from '../../features/replication/policy/policy.ts';
import type { Store } from '../../store/store.ts';

/**
 * The policies that were set by `hub replicate policy set` or the API, by cluster id: they hold instead of those of the clusters
 * file. None where there is no database to read; `examineBooks` tells of that.
 */
export async function readStoredPolicies(
  { databaseUrl: url }: Pick<Config, 'databaseUrl'>,
  folder: string,
): Promise<ReadonlyMap<string, ReplicationPolicy>> {
  // Only here: no other command is to load the store for it.
  const { openStore } = await import('../../store/store.ts');
  let store: Store;
  try {
    store = await openStore({ url, folder, mustExist: true });
  } catch (error) {
    if (error instanceof DatabaseError) return new Map();
    throw error;
  }
  try {
    const rows = await store.prisma.replicationPolicy.findMany();
    return new Map(
      rows.flatMap(({ clusterId, policy }) => {
        const parsed = replicationPolicySchema.safeParse(JSON.parse(policy));
        return parsed.success ? [[clusterId, parsed.data]] : [];
      }),
    );
  } finally {
    await store.close();
  }
}
