/** The lookups by VMID, which the REST API, GraphQL and the CLI share. */
import {
  findInstances,
  findServable,
  type Distribution,
  type OriginalFilter,
} from '../../inventory/template-lookup.ts';
import type { Clock } from '../../lib/clock.ts';
import type { Store } from '../../store/store.ts';
import { readClusterEvaluation } from './current.ts';
import type { ClusterEvaluation } from './evaluate.ts';

/**
 * Finds the template to clone on each node for an original: the original itself, one of its replicas or, under
 * `sameName: merge`, the template of another original with the same name. Returns null if lookups must not return
 * the original.
 */
export async function findDistribution(
  context: { store: Store; clock: Pick<Clock, 'now'> },
  filter: OriginalFilter,
): Promise<Distribution | null> {
  const { prisma } = context.store;
  const own = await findInstances(prisma, filter);
  if (own === null || own.original.clusterId === null) return own;
  const cluster = await readClusterEvaluation(context, own.original.clusterId);
  const ids = cluster ? listSubstituteIds(cluster, own) : [];
  if (ids.length === 0) return own;
  return { ...own, instances: [...own.instances, ...(await findServable(prisma, { id: { in: ids } }))] };
}

/**
 * Lists the IDs of the templates that replace an original under `sameName: merge`, on the nodes that have neither
 * the original nor one of its replicas.
 */
function listSubstituteIds(
  { originals }: ClusterEvaluation,
  { original, instances }: Distribution,
): number[] {
  const { placements = [] } = originals.find(({ id }) => id === original.id) ?? {};
  return placements.flatMap(({ node, servedBy }) => {
    if (servedBy === undefined || instances.some((instance) => instance.node === node)) return [];
    const namesake = originals.find(({ vmid }) => vmid === servedBy);
    return namesake?.placements.find((placement) => placement.node === node)?.templateId ?? [];
  });
}
