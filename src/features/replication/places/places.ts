import type { RowRef } from '../../../store/sql/row-ref.ts';
import { all, sql, type Sql } from '../../../store/sql/sql.ts';
import { isNotReused } from './lineage.ts';

/** What originals (and bases of classes) fulfil that have a place on every node of their cluster. */
export function hasPlaces(original: RowRef): Sql {
  return all([sql`${original.column('isReplica')} = FALSE`, sql`${original.column('state')} <> 'MISSING'`]);
}

/** What nodes fulfil that an original has a place on. */
export function isPlaceOf(node: RowRef, original: RowRef): Sql {
  return sql`${node.column('clusterId')} = ${original.column('clusterId')}`;
}

/** Writes something of the replica of an original that is on a node, as it was last seen; null where none is. */
export function selectReplica(
  { original, node }: { original: RowRef; node: RowRef },
  write: (replica: RowRef) => Sql,
): Sql {
  const replica = node.beside('Template');
  const isThere = all([
    sql`${replica.column('clusterId')} = ${original.column('clusterId')}`,
    sql`${replica.column('sourceVmid')} = ${original.column('vmid')}`,
    // Written so that no index fits: SQLite would go through all templates of the node, for each original.
    sql`(${replica.column('node')} || '') = ${node.column('name')}`,
    sql`${replica.column('isReplica')}`,
    sql`NOT ${replica.column('isClassTemplate')} <> ${original.column('isClassTemplate')}`,
    sql`${replica.column('state')} <> 'MISSING'`,
    isNotReused(original, replica),
  ]);
  // A current one before one that is outdated.
  const order = sql`${replica.column('state')} = 'OUTDATED', ${replica.column('id')}`;
  return sql`(SELECT ${write(replica)} FROM ${replica.from} WHERE ${isThere} ORDER BY ${order} LIMIT 1)`;
}

/** Writes something of the last step that copies an original to a node; null where there was none. */
export function selectStep(
  { original, node }: { original: RowRef; node: RowRef },
  write: (step: RowRef) => Sql,
): Sql {
  const step = node.beside('ReplicationStep');
  const copiesThere = all([
    sql`${step.column('clusterId')} = ${original.column('clusterId')}`,
    sql`${step.column('sourceVmid')} = ${original.column('vmid')}`,
    sql`${step.column('targetNode')} = ${node.column('name')}`,
    sql`${step.column('kind')} = 'REPLICA'`,
  ]);
  return sql`(SELECT ${write(step)} FROM ${step.from} WHERE ${copiesThere} ORDER BY ${step.column('id')} DESC LIMIT 1)`;
}

/** Writes something of what the last plan says of an original on a node; null where it knows of no reason. */
export function selectVerdict(
  { original, node }: { original: RowRef; node: RowRef },
  write: (verdict: RowRef) => Sql,
): Sql {
  const verdict = node.beside('PlanVerdict');
  const isAbout = all([
    sql`${verdict.column('clusterId')} = ${original.column('clusterId')}`,
    sql`${verdict.column('sourceVmid')} = ${original.column('vmid')}`,
    sql`${verdict.column('node')} = ${node.column('name')}`,
  ]);
  return sql`(SELECT ${write(verdict)} FROM ${verdict.from} WHERE ${isAbout})`;
}
