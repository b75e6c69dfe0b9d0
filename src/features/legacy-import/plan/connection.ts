/** Connects the records that an earlier import left unmatched, once their address belongs to a cluster. */
import type { StoredContent, StoredTemplate } from '../stored-content.ts';
import type { ClusterIndex } from './conversion.ts';

export interface ConnectedTemplate extends StoredTemplate {
  /** Whether `clusterId` and `clusterIp` are new, and have yet to be stored. */
  readonly isMoved?: boolean;
  /** The ID of the cluster's own record of this template, which replaces this one. */
  readonly replacedBy?: number;
}

/** Moves each unmatched template to the cluster that now has its address, unless that cluster has its own record. */
export function connectTemplates(
  stored: readonly StoredTemplate[],
  clusters: ClusterIndex,
): ConnectedTemplate[] {
  const locate = ({ clusterId, node, vmid }: StoredTemplate) => JSON.stringify([clusterId, node, vmid]);
  const ids = new Map(stored.map((row) => [locate(row), row.id]));
  return stored.map((row) => {
    const cluster = clusters.findByHost(row.clusterIp);
    if (clusters.isMatched(row.clusterId) || !cluster || cluster.id === row.clusterId) return row;
    const moved = { ...row, clusterId: cluster.id, clusterIp: cluster.host, isMoved: true };
    const replacedBy = row.node === null ? undefined : ids.get(locate(moved));
    if (replacedBy !== undefined) return { ...row, replacedBy };
    ids.set(locate(moved), row.id);
    return moved;
  });
}

/** Lists the IDs of the unmatched clusters whose address now belongs to a cluster with another ID. */
export function listReplacedClusters(stored: StoredContent['clusters'], clusters: ClusterIndex): string[] {
  return stored
    .filter(({ id, host }) => !clusters.isMatched(id) && clusters.isMatched(clusters.findByHost(host)?.id))
    .map(({ id }) => id);
}
