import { isReplicaOf } from '../../../inventory/lineage/sql.ts';
import type { RowRef } from '../../../store/sql/row-ref.ts';
import { all, sql, type Sql, type SqlValue } from '../../../store/sql/sql.ts';
import { RequestError } from '../../errors.ts';
import { parseIdArguments } from '../../ids.ts';
import type { RowsRead } from '../descriptors.ts';
import { equalColumns } from '../rows.ts';

/** Identifies a cluster. As in the REST API, `clusterId` takes precedence over `clusterIp`. */
export interface ClusterScope {
  readonly clusterIp?: SqlValue | null;
  readonly clusterId?: SqlValue | null;
}

/** Returns a filter on `clusterId` if that ID is set, and a filter on `clusterIp` otherwise. */
export function readScope({ clusterIp, clusterId }: ClusterScope): ClusterScope {
  return clusterId === null || clusterId === undefined ? { clusterIp } : { clusterId };
}

/** Builds SQL conditions that match the templates of a cluster, except those in the MISSING state. */
export function isPresentInCluster(cluster: ClusterScope, row: RowRef): Sql[] {
  return [sql`${row.column('state')} <> 'MISSING'`, ...equalColumns({ ...readScope(cluster) }, row)];
}

/**
 * Builds the condition for templates that a lookup may return: verified, not an outdated replica, and not a
 * revoked build. Fields that use it must declare that they read `FamilyVersion`.
 */
export function isServable(row: RowRef): Sql {
  const member = row.sibling('Template');
  const isSameBuild = sql`${member.column('buildId')} = ${row.column('buildId')} AND ${member.column('versionId')} IS NOT NULL`;
  return all([
    sql`${row.column('integrity')} = 'VERIFIED'`,
    sql`(${row.column('state')} <> 'OUTDATED' OR ${row.column('isReplica')} = FALSE)`,
    sql`NOT ${member.exists(all([isSameBuild, hasRevokedVersion(member)]))}`,
  ]);
}

function hasRevokedVersion(row: RowRef): Sql {
  const { other: version, condition } = row.follow('version');
  return version.exists(
    sql`${condition} AND ${version.column('revokedFrom')} IS NOT NULL AND ${version.column('revokesLater')} = FALSE`,
  );
}

interface TemplateArguments {
  readonly id?: string | null;
  readonly databaseId?: number | null;
  readonly clusterId?: string | null;
  readonly vmid?: number | null;
}

/** The columns that identify a template: `{ id }` or `{ clusterId, vmid }`. */
type TemplateKey = Readonly<Record<string, SqlValue>>;

/**
 * Looks up one template. If several rows share a cluster and VMID, a present template takes precedence over a
 * missing one.
 */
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
 * Parses the arguments that identify a template.
 * @throws {RequestError} `BAD_USER_INPUT` unless exactly one form of identifier is given.
 */
function readTemplateKey({ clusterId, vmid, ...named }: TemplateArguments): TemplateKey {
  const id = parseIdArguments('Template', named);
  const location = [clusterId, vmid].filter((value) => value !== null && value !== undefined);
  if (id !== undefined && location.length === 0) return { id };
  if (id === undefined && typeof clusterId === 'string' && typeof vmid === 'number')
    return { clusterId, vmid };
  throw new RequestError(
    'BAD_USER_INPUT',
    'Specify the template by "id", by "databaseId", or by "clusterId" and "vmid".',
  );
}

export type NameArguments = ClusterScope & { readonly name: SqlValue };

/**
 * Selects the servable templates with an exact name, plus the replicas of originals with that name. Class
 * templates do not count as replicas.
 */
export const templatesByName: RowsRead<NameArguments, NameArguments> = {
  kind: 'list',
  list: {
    model: 'Template',
    orders: [{ column: 'id', direction: 'asc' }],
    where: (args, row) =>
      all([
        ...isPresentInCluster(args, row),
        isServable(row),
        sql`${row.column('id')} IN (${selectNamed(args, row)} UNION ALL ${selectReplicas(args, row)})`,
      ]),
  },
  read: ({ name, clusterId, clusterIp }) => ({ name, clusterId, clusterIp }),
};

function selectNamed({ name }: NameArguments, row: RowRef): Sql {
  const named = row.sibling('Template');
  return sql`SELECT ${named.column('id')} FROM ${named.from} WHERE ${named.column('name')} = ${name}`;
}

function selectReplicas(args: NameArguments, row: RowRef): Sql {
  const original = row.sibling('Template');
  const replica = original.sibling('Template');
  const isOriginal = [
    sql`${original.column('name')} = ${args.name}`,
    sql`${original.column('isReplica')} = FALSE`,
    sql`${original.column('isClassTemplate')} = FALSE`,
    ...isPresentInCluster(args, original),
  ];
  const isCopy = [isReplicaOf(replica, original), sql`${replica.column('isClassTemplate')} = FALSE`];
  return sql`SELECT ${replica.column('id')} FROM ${original.from} CROSS JOIN ${replica.from} WHERE ${all([...isOriginal, ...isCopy])}`;
}
