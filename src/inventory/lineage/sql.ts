import type { RowRef } from '../../store/sql/row-ref.ts';
import { all, sql, type Sql } from '../../store/sql/sql.ts';

/**
 * What makes a row the source of a replica: an original (or class base) of its cluster with the VMID it names. That of a
 * copy from another cluster is there.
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

/** What makes a row the node that a template is on. */
export function isNodeOf(node: RowRef, template: RowRef): Sql {
  return all([
    sql`${node.column('clusterId')} = ${template.column('clusterId')}`,
    sql`${node.column('name')} = ${template.column('node')}`,
  ]);
}

/** What makes a row a replica of a template; class templates are among them. */
export function isReplicaOf(replica: RowRef, source: RowRef): Sql {
  return all([
    sql`${replica.column('isReplica')} = TRUE`,
    sql`${replica.column('sourceVmid')} = ${source.column('vmid')}`,
    inSameCluster(replica, source),
    isNotReused(source, replica),
  ]);
}

/** Excludes an existing template at the source VMID of an orphan: that template only reuses the VMID. */
export function isNotReused(source: RowRef, replica: RowRef): Sql {
  return sql`(${replica.column('state')} <> 'ORPHANED' OR ${source.column('state')} = 'MISSING')`;
}

/**
 * Clusters are told apart by their ids. Rows of the predecessor whose cluster nobody has configured have none: of them the
 * address counts, and some have not even that.
 */
function inSameCluster(one: RowRef, other: RowRef): Sql {
  return sql`${selectClusterKey(one)} IS NOT DISTINCT FROM ${selectClusterKey(other)}`;
}

function selectClusterKey(row: RowRef): Sql {
  return sql`coalesce(${row.column('clusterId')}, ${row.column('clusterIp')})`;
}

/** The same of rows that were read. */
export function isSameCluster(one: ClusterNames, other: ClusterNames): boolean {
  return (one.clusterId ?? one.clusterIp) === (other.clusterId ?? other.clusterIp);
}

interface ClusterNames {
  readonly clusterId: string | null;
  readonly clusterIp: string | null;
}
