import type { RowRef } from '../../store/sql/row-ref.ts';
import { all, sql, type Sql } from '../../store/sql/sql.ts';

/**
 * Builds the condition that joins a replica to its source in the same cluster. Transferred copies do not
 * match, because their source is in another cluster.
 */
export function isSourceOf(source: RowRef, replica: RowRef): Sql {
  return all([
    sql`${source.column('isReplica')} = FALSE`,
    sql`${source.column('vmid')} = ${replica.column('sourceVmid')}`,
    sql`${replica.column('sourceClusterId')} IS NULL`,
    inSameCluster(source, replica),
    isNotReused(source, replica),
  ]);
}

/** Builds the condition that joins a template to its node. */
export function isNodeOf(node: RowRef, template: RowRef): Sql {
  return all([
    sql`${node.column('clusterId')} = ${template.column('clusterId')}`,
    sql`${node.column('name')} = ${template.column('node')}`,
  ]);
}

/** Builds the condition that joins a template to its replicas, including class templates. */
export function isReplicaOf(replica: RowRef, source: RowRef): Sql {
  return all([
    sql`${replica.column('isReplica')} = TRUE`,
    sql`${replica.column('sourceVmid')} = ${source.column('vmid')}`,
    inSameCluster(replica, source),
    isNotReused(source, replica),
  ]);
}

/**
 * Builds the condition that keeps an orphaned replica from matching an unrelated template that has reused its
 * source's VMID.
 */
export function isNotReused(source: RowRef, replica: RowRef): Sql {
  return sql`(${replica.column('state')} <> 'ORPHANED' OR ${source.column('state')} = 'MISSING')`;
}

/**
 * Compares clusters by ID. Legacy rows of unconfigured clusters have no ID and are compared by address, which
 * may also be null.
 */
function inSameCluster(left: RowRef, right: RowRef): Sql {
  return sql`${selectClusterKey(left)} IS NOT DISTINCT FROM ${selectClusterKey(right)}`;
}

function selectClusterKey(row: RowRef): Sql {
  return sql`coalesce(${row.column('clusterId')}, ${row.column('clusterIp')})`;
}

/** Returns whether two rows belong to the same cluster. Legacy rows are compared by address. */
export function isSameCluster(left: ClusterNames, right: ClusterNames): boolean {
  return (left.clusterId ?? left.clusterIp) === (right.clusterId ?? right.clusterIp);
}

interface ClusterNames {
  readonly clusterId: string | null;
  readonly clusterIp: string | null;
}
