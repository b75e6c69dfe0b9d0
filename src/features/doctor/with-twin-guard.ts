import type { ClusterConfig } from '../../config/config.ts';
import { createIdentityBook } from '../../inventory/twins/identity-book.ts';
import { TwinGuard } from '../../inventory/twins/twin-guard.ts';
import type { Clock, Random } from '../../lib/clock.ts';
import { connectOnce } from './with-client.ts';

/** Works with a guard that compares the clusters of a clusters file as they answer now. */
export async function withTwinGuard<T>(
  clusters: readonly ClusterConfig[],
  tools: { readonly clock: Clock; readonly random: Random },
  work: (guard: TwinGuard['guard']) => Promise<T>,
): Promise<T> {
  const clients = new Map(clusters.map((cluster) => [cluster.id, connectOnce(cluster, tools)]));
  const book = createIdentityBook([...clients.keys()]);
  const twins = new TwinGuard({ entries: clusters, clients, book, clock: tools.clock });
  try {
    return await work((client) => twins.guard(client));
  } finally {
    twins.close();
    for (const client of clients.values()) client.close();
  }
}
