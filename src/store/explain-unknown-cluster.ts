import { describeUnknownCluster } from '../lib/unknown-cluster.ts';
import type { Database } from './database.ts';

/** The words about a cluster that the store does not have. */
export async function explainUnknownCluster(
  { cluster }: Pick<Database, 'cluster'>,
  clusterId: string,
): Promise<string> {
  const known = await cluster.findMany({ select: { id: true }, orderBy: { id: 'asc' } });
  const ids = known.map(({ id }) => id);
  return describeUnknownCluster(clusterId, ids);
}
