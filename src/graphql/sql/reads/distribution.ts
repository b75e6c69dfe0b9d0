import type { Template } from '../../../../prisma/generated/sqlite/client.ts';
import { isNodeOf, isSameCluster } from '../../../inventory/lineage/sql.ts';
import type { RowRef } from '../../../store/sql/row-ref.ts';
import { all, any, sql, type Sql, type SqlValue } from '../../../store/sql/sql.ts';
import { defineAggregate } from '../aggregates.ts';
import type { AggregateRead } from '../descriptors.ts';
import type { RowList } from '../rows.ts';
import { isPresentInCluster, isServable, type ClusterScope } from './templates.ts';

/** The columns that are always loaded for an original or replica. Others are loaded on demand. */
const columns = [
  'id',
  'name',
  'vmid',
  'clusterIp',
  'clusterId',
  'node',
  'isReplica',
  'lastVerifiedAt',
] as const;

/** An original template or a replica of that template. */
export interface Instance extends Pick<Template, (typeof columns)[number]>, LineageRow {}

/** The properties needed to match replicas to their original. */
export interface LineageRow extends Pick<Template, 'clusterId' | 'clusterIp' | 'isReplica'> {
  /** Whether the cluster has been removed from the configuration. */
  readonly isClusterRemoved: boolean;
}

function isInRemovedCluster(row: RowRef): Sql {
  const { other: cluster, condition } = row.follow('cluster');
  return cluster.exists(sql`${condition} AND ${cluster.column('configured')} = FALSE`);
}

/** The locations of an original and its replicas. */
export interface Distribution<Row extends LineageRow = Instance> {
  readonly original: Row;
  /** The original template followed by its replicas, which are sorted by ID. Excludes class templates. */
  readonly instances: readonly Row[];
  /**
   * Other clusters that have an original with the same VMID. Each is identified by its ID, or by its address
   * if it has no ID.
   */
  readonly otherClusters: readonly string[];
}

export type DistributionArguments = ClusterScope & { readonly vmid: SqlValue };

/** Selects the originals with a given VMID and their replicas, if they exist and may be served. */
const distributionRows: RowList<DistributionArguments> = {
  model: 'Template',
  orders: [{ column: 'id', direction: 'asc' }],
  where: ({ vmid, ...cluster }, row) =>
    all([
      ...isPresentInCluster(cluster, row),
      isServable(row),
      sql`${row.column('isClassTemplate')} = FALSE`,
      // An orphaned replica has lost its original, so an original that now has the same VMID is unrelated.
      sql`${row.column('state')} <> 'ORPHANED'`,
      any([
        all([sql`${row.column('vmid')} = ${vmid}`, sql`${row.column('isReplica')} = FALSE`]),
        all([sql`${row.column('sourceVmid')} = ${vmid}`, sql`${row.column('isReplica')} = TRUE`]),
      ]),
    ]),
};

/** The locations of an original template and its replicas, including copies in other clusters. */
export interface CrossClusterDistribution extends Distribution {
  /** The copies in other clusters, sorted by ID. */
  readonly remoteCopies: readonly Instance[];
}

/** A row of the distribution query. `isLocal` is false for a copy transferred to another cluster. */
interface InstanceRow
  extends Instance, Pick<Template, 'sourceClusterId' | 'sourceVmid' | 'buildId' | 'state'> {
  readonly isLocal: boolean;
}

/** Selects the same rows as `distributionRows`, plus copies transferred to other clusters. */
const crossClusterRows: RowList<DistributionArguments> = {
  ...distributionRows,
  where: (args, row) => any([distributionRows.where(args, row), isRemoteCopy(args, row)]),
};

function isRemoteCopy({ vmid, clusterId }: DistributionArguments, row: RowRef): Sql {
  const from = clusterId ?? undefined;
  return all([
    ...isPresentInCluster({}, row),
    sql`${row.column('sourceVmid')} = ${vmid}`,
    sql`${row.column('isReplica')} = FALSE`,
    sql`${row.column('sourceClusterId')} IS NOT NULL`,
    ...(from === undefined ? [] : [sql`${row.column('sourceClusterId')} = ${from}`]),
  ]);
}

/** Locates an original and its replicas by VMID. Yields null if no such original exists. */
export const distribution: AggregateRead<
  DistributionArguments,
  DistributionArguments,
  InstanceRow,
  CrossClusterDistribution
> = defineAggregate(crossClusterRows, {
  columns: [...columns, 'sourceClusterId', 'sourceVmid', 'buildId', 'state'],
  conditions: {
    isClusterRemoved: isInRemovedCluster,
    isLocal: (row, args) => distributionRows.where(args, row),
  },
  read: ({ vmid, clusterId, clusterIp }) => ({ vmid, clusterId, clusterIp }),
  aggregate: (rows) => {
    const found = buildDistribution(rows.filter(({ isLocal }) => isLocal));
    return found && { ...found, remoteCopies: rows.filter((row) => isSentFrom(found.original, row)) };
  },
});

/** Returns whether a row is a link copy of the original or of a build that the original has replaced. */
function isSentFrom({ clusterId, vmid, name, buildId }: InstanceRow, row: InstanceRow): boolean {
  if (row.isReplica || clusterId === null || row.sourceClusterId !== clusterId || row.sourceVmid !== vmid)
    return false;
  return row.buildId === buildId || row.name === name || row.state === 'OUTDATED';
}

/**
 * Groups an original with its replicas, or returns null if `rows` contains no original. `rows` must be sorted
 * by ID. An original in a configured cluster is preferred, because a removed cluster may merely have been
 * given a new ID.
 */
function buildDistribution<Row extends LineageRow>(rows: readonly Row[]): Distribution<Row> | null {
  const originals = rows.filter(({ isReplica }) => !isReplica);
  const original = originals.find(({ isClusterRemoved }) => !isClusterRemoved) ?? originals[0];
  if (!original) return null;
  const replicas = rows.filter((row) => row.isReplica && isSameCluster(row, original));
  const others = originals.filter((row) => !isSameCluster(row, original));
  return {
    original,
    instances: [original, ...replicas],
    otherClusters: [
      ...new Set(others.map(({ clusterId, clusterIp }) => clusterId ?? clusterIp ?? 'unknown')),
    ],
  };
}

/** A template that could serve as a clone source. */
export interface Candidate extends LineageRow, Pick<Template, 'id' | 'node' | 'onSharedStorage'> {
  readonly isOnline: boolean;
  /** Whether the template's cluster contains the requested node. */
  readonly hasNode: boolean;
}

type NearestArguments = DistributionArguments & { readonly node: SqlValue };

/**
 * Selects the best template to clone for a node. The order of preference is: on the node itself, on shared
 * storage, on any online node. The original is preferred over an equally ranked replica. The result is null
 * if the original does not exist or must not be served.
 */
export const nearestTemplate = defineAggregate<NearestArguments, NearestArguments, Candidate, Candidate>(
  distributionRows,
  {
    columns: ['id', 'clusterIp', 'clusterId', 'node', 'isReplica', 'onSharedStorage'],
    conditions: { isClusterRemoved: isInRemovedCluster, isOnline: isOnOnlineNode, hasNode: clusterHasNode },
    read: ({ vmid, node, clusterId, clusterIp }) => ({ vmid, node, clusterId, clusterIp }),
    needsResolver: (rows) => rows.every(({ hasNode }) => !hasNode),
    aggregate: (rows, { node }) =>
      pickNearest(buildDistribution(preferClusterWithNode(rows))?.instances ?? [], node),
  },
);

/**
 * Narrows the candidates to the clusters that contain the requested node, if there are any. The same VMID can
 * exist in several clusters.
 */
function preferClusterWithNode(rows: readonly Candidate[]): readonly Candidate[] {
  const matching = rows.filter(({ hasNode }) => hasNode);
  return matching.length > 0 ? matching : rows;
}

function pickNearest(candidates: readonly Candidate[], node: SqlValue): Candidate | null {
  return candidates.toSorted((a, b) => rankCandidate(a, node) - rankCandidate(b, node))[0] ?? null;
}

/** Ranks a candidate as a clone source for the node. A lower rank is better. */
function rankCandidate(candidate: Candidate, node: SqlValue): number {
  if (candidate.node === node) return 0;
  const unreachable = candidate.isOnline ? 0 : 2;
  return (candidate.onSharedStorage ? 1 : 2) + unreachable;
}

function isOnOnlineNode(row: RowRef): Sql {
  const node = row.sibling('Node');
  return node.exists(all([isNodeOf(node, row), sql`${node.column('state')} = 'ONLINE'`]));
}

function clusterHasNode(row: RowRef, { node: name }: NearestArguments): Sql {
  const node = row.sibling('Node');
  return node.exists(
    sql`${node.column('clusterId')} = ${row.column('clusterId')} AND ${node.column('name')} = ${name}`,
  );
}
