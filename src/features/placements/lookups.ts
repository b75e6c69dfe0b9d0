/** The lookups by VMID and by name, which the REST API, GraphQL and the CLI share. */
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
  const { placements = [], mergedWith = [] } = originals.find(({ id }) => id === original.id) ?? {};
  return placements.flatMap(({ node, servedBy }) => {
    // A displaced original may serve its node too, but it holds another image.
    if (!mergedWith.some((vmid) => vmid === servedBy) || instances.some((instance) => instance.node === node))
      return [];
    const namesake = originals.find(({ vmid }) => vmid === servedBy);
    return namesake?.placements.find((placement) => placement.node === node)?.templateId ?? [];
  });
}

/**
 * Lists the IDs of the originals and replicas that a lookup by name passes over. A node uses the current
 * original, or else its own stand-in, or else the displaced image until the current one has arrived.
 *
 * @param node - Without it, only the current original counts.
 */
export function listPassedOver(
  { originals, sharedNames }: ClusterEvaluation,
  name: string,
  node: string | null | undefined,
): number[] {
  return sharedNames
    .filter((shared) => shared.name === name)
    .flatMap(({ namesakes }) => {
      const rows = originals.filter(({ id }) => namesakes.some(({ row }) => row?.id === id));
      const current = rows.flatMap(({ standing, placements }) =>
        standing === 'CURRENT' ? placements.filter((item) => item.node === node) : [],
      );
      const isOwnStandIn = (vmid: number | undefined) =>
        current.some(({ servedBy }) => servedBy && servedBy === vmid);
      const displaced = namesakes.filter(({ standing }) => standing === 'DISPLACED');
      const ownStandIn = displaced.find(({ row }) => isOwnStandIn(row?.vmid));
      const isServed = !node || ownStandIn !== undefined || current.some(({ isUsable }) => isUsable);
      const others = [
        ...namesakes.filter(({ standing }) => standing === 'OTHER_POOL'),
        ...displaced.filter((item) => isServed && item !== ownStandIn),
      ].flatMap(({ row, replicas }) => [row, ...replicas]);
      // Shared storage must not give a contested name to further nodes either.
      const contested = rows.filter((row) => row.standing === 'CONTESTED' && node && row.node !== node);
      return [...others, ...contested].flatMap((template) => template?.id ?? []);
    });
}
