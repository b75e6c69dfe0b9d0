import { isReplicaOf } from '../../../inventory/lineage/sql.ts';
import type { RowRef } from '../../../store/sql/row-ref.ts';
import { all, sql, type Sql, type SqlValue } from '../../../store/sql/sql.ts';
import { RequestError } from '../../errors.ts';
import { parseIdArguments } from '../../ids.ts';
import type { RowsRead } from '../descriptors.ts';
import { equalColumns } from '../rows.ts';

/** The two ways to name a cluster; the id wins, as in REST. */
export interface ClusterScope {
  readonly clusterIp?: SqlValue | null;
  readonly clusterId?: SqlValue | null;
}

/** What templates of the named cluster have in their columns; nothing when none is named. */
export function readScope({ clusterIp, clusterId }: ClusterScope): ClusterScope {
  return clusterId === null || clusterId === undefined ? { clusterIp } : { clusterId };
}

/** What templates of the named cluster fulfil that are there, as far as is known. */
export function isPresentInCluster(cluster: ClusterScope, row: RowRef): Sql[] {
  return [sql`${row.column('state')} <> 'MISSING'`, ...equalColumns({ ...readScope(cluster) }, row)];
}

/** The ways to name a template. */
interface TemplateArguments {
  readonly id?: string | null;
  readonly databaseId?: number | null;
  readonly clusterId?: string | null;
  readonly vmid?: number | null;
}

/** What a template is found by: its own number, or its place. */
type TemplateKey = Readonly<Record<string, SqlValue>>;

/** One template. Of several rows with a VMID of a cluster, one that is there goes before one that is missing. */
export const templateLookup: RowsRead<TemplateArguments, TemplateKey> = {
  kind: 'one',
  list: {
    model: 'Template',
    orders: [
      { column: 'missingSince', direction: 'asc' },
      { column: 'id', direction: 'asc' },
    ],
    where: (key, row) => all(equalColumns(key, row)),
    limit: 1,
  },
  read: readTemplateKey,
};

/**
 * Reads which template is meant.
 *
 * @throws {RequestError} BAD_USER_INPUT when that is not said, or said twice.
 */
function readTemplateKey({ clusterId, vmid, ...named }: TemplateArguments): TemplateKey {
  const id = parseIdArguments('Template', named);
  const place = [clusterId, vmid].filter((one) => one !== null && one !== undefined);
  if (id !== undefined && place.length === 0) return { id };
  if (id === undefined && typeof clusterId === 'string' && typeof vmid === 'number')
    return { clusterId, vmid };
  throw new RequestError(
    'BAD_USER_INPUT',
    'say which template by "id", by "databaseId", or by "clusterId" and "vmid"',
  );
}

/** A name, and the cluster where it is looked for. */
export type NameArguments = ClusterScope & { readonly name: SqlValue };

/**
 * What belongs to a name: the rows of exactly that name, and the replicas of the originals of that name in the same
 * cluster, class templates left out.
 */
export const templatesByName: RowsRead<NameArguments, NameArguments> = {
  kind: 'list',
  list: {
    model: 'Template',
    orders: [{ column: 'id', direction: 'asc' }],
    where: (wanted, row) =>
      all([
        ...isPresentInCluster(wanted, row),
        sql`${row.column('id')} IN (${selectNamed(wanted, row)} UNION ALL ${selectReplicas(wanted, row)})`,
      ]),
  },
  read: ({ name, clusterId, clusterIp }) => ({ name, clusterId, clusterIp }),
};

function selectNamed({ name }: NameArguments, row: RowRef): Sql {
  const named = row.sibling('Template');
  return sql`SELECT ${named.column('id')} FROM ${named.from} WHERE ${named.column('name')} = ${name}`;
}

function selectReplicas(wanted: NameArguments, row: RowRef): Sql {
  const original = row.sibling('Template');
  const replica = original.sibling('Template');
  const isOriginal = [
    sql`${original.column('name')} = ${wanted.name}`,
    sql`${original.column('isReplica')} = FALSE`,
    sql`${original.column('isClassTemplate')} = FALSE`,
    ...isPresentInCluster(wanted, original),
  ];
  const isCopy = [isReplicaOf(replica, original), sql`${replica.column('isClassTemplate')} = FALSE`];
  return sql`SELECT ${replica.column('id')} FROM ${original.from} CROSS JOIN ${replica.from} WHERE ${all([...isOriginal, ...isCopy])}`;
}
