/** Lists and counts the placements of a whole cluster. `placement.ts` decides the status of each one. */
import { getTemplateRole } from '../../domain/template-role.ts';
import { isMisplaced } from '../../inventory/exposure.ts';
import { compareStrings } from '../../lib/compare.ts';
import { expectsReplica, type NodePlacement, type Placement, type PlacementStatus } from './placement.ts';
import type { ClusterSnapshot, SnapshotLink, SnapshotNode, SnapshotTemplate } from './snapshot.ts';

interface PlacedCluster {
  readonly id: string;
  readonly nodes: readonly SnapshotNode[];
  readonly originals: readonly (SnapshotTemplate & { readonly placements: readonly Placement[] })[];
  readonly orphans: readonly SnapshotTemplate[];
}

/**
 * Lists the placements of a cluster by template ID. An original has one for each node, sorted by node name. An orphaned
 * replica has one, on its own node. Other replicas have none.
 */
export function listPlacements({
  nodes,
  originals,
  orphans,
}: PlacedCluster): Map<number, readonly Placement[]> {
  const orphaned = {
    original: false,
    cloneable: false,
    required: false,
    stepId: null,
    startsAt: null,
    status: 'ORPHANED',
    reasonCode: null,
    reason: null,
  } as const;
  return new Map([
    ...originals.map(({ id, placements }) => [id, placements] as const),
    ...orphans.map(({ id, vmid, node, integrity }) => {
      const nodeState = nodes.find(({ name }) => name === node)?.state ?? 'UNKNOWN';
      return [
        id,
        node === null ? [] : [{ ...orphaned, node, nodeState, integrity, vmid, templateId: id }],
      ] as const;
    }),
  ]);
}

/**
 * Lists the IDs of a cluster's outdated and misplaced copies whose update or replacement is running or about to start. These
 * copies keep their names in the meantime, except as `older-images.ts` says.
 */
export function listUpdatingCopies(
  { id: clusterId, isReplicating, templates }: Pick<ClusterSnapshot, 'id' | 'isReplicating' | 'templates'>,
  originals: readonly (SnapshotTemplate & { readonly placements: readonly NodePlacement[] })[],
  links: readonly SnapshotLink[],
): Set<number> {
  const incoming = links.filter(({ toId }) => toId === clusterId);
  const copies = originals.flatMap((original) => {
    const link = incoming.find(({ fromId }) => fromId === original.sourceClusterId);
    // The replicas of a link copy are updated just after it.
    const isDue = link?.transfers?.some(
      ({ vmid, isDeferred }) => vmid === original.sourceVmid && !isDeferred,
    );
    const replicas = original.placements.flatMap((placement) => {
      const { unusable = [], misplaced = [] } = placement.missingReplica ?? {};
      return [
        isDue || placement.isImminent ? unusable : [],
        expectsReplica(placement, isReplicating) ? misplaced : [],
      ].flat();
    });
    return isDue ? [original, ...replicas] : replicas;
  });
  // A run creates the replacement before it removes the old replica. Until that removal, the node lacks nothing,
  // but the old replica must still count as being replaced.
  const replaced = templates.filter(
    ({ integrity, integrityCode, isReplica, sourceVmid, node }) =>
      isReplicating &&
      isReplica &&
      (integrity === 'OUTDATED' || isMisplaced({ integrityCode })) &&
      originals
        .find(({ vmid }) => vmid === sourceVmid)
        ?.placements.some((item) => item.node === node && !item.missingReplica),
  );
  return new Set(
    [...copies, ...replaced].flatMap(({ id, state, integrity, integrityCode }) =>
      integrity === 'OUTDATED' ||
      (state === 'OUTDATED' && integrity === 'VERIFIED') ||
      isMisplaced({ integrityCode })
        ? id
        : [],
    ),
  );
}

/** The number of placements in a cluster that have a particular status. */
export interface PlacementCount {
  readonly clusterId: string;
  readonly status: PlacementStatus;
  readonly count: number;
  readonly required: number;
  /** The number of required placements that can be cloned. */
  readonly cloneable: number;
}

/** Counts a cluster's placements, with orphaned replicas and without class templates. Sorted by status. */
export function countPlacements({ id, nodes, originals, orphans }: PlacedCluster): PlacementCount[] {
  const isCounted = (row: SnapshotTemplate) => getTemplateRole(row) !== 'class-base';
  const all = listPlacements({
    id,
    nodes,
    originals: originals.filter(isCounted),
    orphans: orphans.filter(isCounted),
  });
  return [...Map.groupBy([...all.values()].flat(), ({ status }) => status)]
    .sort(([a], [b]) => compareStrings(a, b))
    .map(([status, placements]) => {
      const required = placements.filter((placement) => placement.required);
      const cloneable = required.filter((placement) => placement.cloneable).length;
      return { clusterId: id, status, count: placements.length, required: required.length, cloneable };
    });
}
