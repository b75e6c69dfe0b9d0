import { stripReplicaSuffix } from '../../../domain/replica-name.ts';
import type { Placement, TemplateRow } from '../../live/fragments.ts';
import { sortPlacements } from './originals.ts';

const noReplica = {
  status: 'EXCLUDED',
  integrity: null,
  cloneable: false,
  required: false,
  isOriginal: false,
  vmid: null,
  reasonCode: 'ORIGINAL_MISSING',
  reason: 'The original was deleted, so no copy can be created',
  step: null,
} as const satisfies Partial<Placement>;

/**
 * Replaces the orphaned replicas of each original with one row, which has the original's name and a placement for
 * every node of the other rows. A node's second replica goes into a second row.
 */
export function mergeOrphans(rows: readonly TemplateRow[]): readonly TemplateRow[] {
  const orphans = rows.filter(({ isReplica }) => isReplica);
  if (orphans.length === 0) return rows;
  const onSameNode = Map.groupBy(
    orphans,
    ({ clusterId, sourceVmid, node }) => `${clusterId} ${sourceVmid} ${node}`,
  );
  const ranks = new Map([...onSameNode.values()].flatMap((group) => group.map((row, rank) => [row, rank])));
  const getKey = (row: TemplateRow) => `${row.clusterId} ${row.sourceVmid} ${ranks.get(row)}`;
  const groups = Map.groupBy(orphans, getKey);
  const clusters = Map.groupBy(rows, ({ clusterId }) => clusterId);
  return rows.flatMap((row) => {
    if (!row.isReplica) return row;
    const group = groups.get(getKey(row));
    if (group?.[0] !== row) return [];
    const byNode = new Map<string, Placement>();
    for (const { node, nodeState } of clusters.get(row.clusterId)?.flatMap(({ placements }) => placements) ??
      [])
      byNode.set(node, { ...noReplica, node, nodeState });
    for (const placement of group.flatMap(({ placements }) => placements))
      byNode.set(placement.node, placement);
    return sortPlacements({
      ...row,
      name: stripReplicaSuffix(row.versionedName),
      placements: [...byNode.values()],
    });
  });
}
