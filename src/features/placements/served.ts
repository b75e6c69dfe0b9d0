/** Lists the templates in service: those that users clone on each node. */
import { readRevocations } from '../../inventory/cloneable.ts';
import { splitNames } from '../../proxmox/lenient-schemas.ts';
import { readClusterEvaluation, type EvaluationContext } from './current.ts';
import { findOrderedBase } from './evaluate-bases.ts';
import { findNodeExclusion } from './policy/selection.ts';
import type { SnapshotTemplate } from './snapshot.ts';

export interface ServedTemplate {
  /** The original, link copy or base. A copy without a placement stands for itself. */
  readonly source: Pick<SnapshotTemplate, 'vmid' | 'name' | 'assignedName'>;
  readonly node: string;
  /** The template that the node clones. */
  readonly vmid: number;
}

/**
 * An outage, or the repair of a copy, does not end its service. Retired and revoked versions are out of service, and so
 * is a template on a node that has no copy of it yet.
 */
export async function readServedTemplates(
  context: EvaluationContext,
  clusterId: string,
): Promise<ServedTemplate[]> {
  const { prisma } = context.store;
  const cluster = await readClusterEvaluation(context, clusterId);
  if (!cluster) return [];
  const { originals, bases, carriers, retiredOrphans, policy, nodes } = cluster;
  const placed = [...originals.filter((row) => !row.withdrawal && !row.isClassTemplate), ...bases].flatMap(
    (source) =>
      source.placements
        .filter(
          ({ required, isUsable, vmid, status }) =>
            required && (isUsable || vmid !== null || status === 'SHARED'),
        )
        .map(({ node, vmid }) => ({ source, node, vmid: vmid ?? source.vmid })),
  );
  // Bases without a standing order, and versions that only their replicas still carry, have no placements.
  const classRows = await prisma.template.findMany({
    where: {
      clusterId,
      isClassTemplate: true,
      replicate: false,
      state: 'PRESENT',
      class: { deletedAt: null },
    },
    include: { class: { select: { nodes: true } } },
    orderBy: { vmid: 'asc' },
  });
  const unplaced = [
    ...classRows.filter((row) => !findOrderedBase(row, cluster)),
    ...carriers.filter(({ vmid, state }) => state !== 'PREVIOUS' && !retiredOrphans.has(vmid)),
  ];
  if (unplaced.length === 0) return placed;
  const isRevoked = await readRevocations(prisma, unplaced);
  const classNodes = new Map(classRows.map((row) => [row.id, splitNames(row.class?.nodes ?? '')]));
  const isWanted = (node: string, chosen: readonly string[] = []) =>
    chosen.length > 0 ? chosen.includes(node) : !findNodeExclusion(policy, node);
  const others = unplaced.flatMap((source) =>
    nodes
      .filter(
        ({ name }) =>
          name === source.node || (source.onSharedStorage && isWanted(name, classNodes.get(source.id))),
      )
      .map(({ name }) => ({ source, node: name, vmid: source.vmid })),
  );
  return [...placed, ...others.filter(({ source }) => !isRevoked(source))];
}
