import type { Template } from '../../../../prisma/generated/sqlite/client.ts';
import { isNodeOf, isSameCluster } from '../../../inventory/lineage/sql.ts';
import type { RowRef } from '../../../store/sql/row-ref.ts';
import { all, any, sql, type Sql, type SqlValue } from '../../../store/sql/sql.ts';
import { defineAggregate } from '../aggregates.ts';
import type { AggregateRead } from '../descriptors.ts';
import type { RowList } from '../rows.ts';
import { isPresentInCluster, type ClusterScope } from './templates.ts';

/** The columns that are read of an instance; fields of its `template` that need more read it themselves. */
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

/** An original or a replica of it. */
export interface Instance extends Pick<Template, (typeof columns)[number]>, LineageRow {}

/** What has to be known of a row to put it in its place. */
export interface LineageRow extends Pick<Template, 'clusterId' | 'clusterIp' | 'isReplica'> {
  /** Its cluster is configured no longer. */
  readonly isClusterRemoved: boolean;
}

/** Whether a template's cluster is configured no longer. */
function isInRemovedCluster(row: RowRef): Sql {
  const { other: cluster, condition } = row.follow('cluster');
  return cluster.exists(sql`${condition} AND ${cluster.column('configured')} = FALSE`);
}

/** Where an original and its replicas are. */
export interface Distribution<Row extends LineageRow = Instance> {
  readonly original: Row;
  /** The original first, then its replicas by id; class templates are left out. */
  readonly instances: readonly Row[];
  /** Other clusters which have an original of that vmid: by id, or by address where they have none. */
  readonly otherClusters: readonly string[];
}

/** Of which original a distribution is wanted, and in which cluster it is looked for. */
export type DistributionArguments = ClusterScope & { readonly vmid: SqlValue };

/** The originals with a vmid and the replicas that name it as their source, as far as they are there. */
const distributionRows: RowList<DistributionArguments> = {
  model: 'Template',
  orders: [{ column: 'id', direction: 'asc' }],
  where: ({ vmid, ...cluster }, row) =>
    all([
      ...isPresentInCluster(cluster, row),
      sql`${row.column('isClassTemplate')} = FALSE`,
      // An original at the source VMID of an orphan only reuses that VMID.
      sql`${row.column('state')} <> 'ORPHANED'`,
      any([
        all([sql`${row.column('vmid')} = ${vmid}`, sql`${row.column('isReplica')} = FALSE`]),
        all([sql`${row.column('sourceVmid')} = ${vmid}`, sql`${row.column('isReplica')} = TRUE`]),
      ]),
    ]),
};

/** Where an original and its replicas are, and what other clusters got of it. */
export interface CrossClusterDistribution extends Distribution {
  /** By id. */
  readonly remoteCopies: readonly Instance[];
}

/** A row that was found: one of the original's own cluster (or of one with the same id), or what was sent to another. */
interface InstanceRow extends Instance, Pick<Template, 'sourceClusterId' | 'sourceVmid'> {
  readonly isLocal: boolean;
}

/** The same rows, and what came from such an original over a link. */
const crossClusterRows: RowList<DistributionArguments> = {
  ...distributionRows,
  where: (asked, row) => any([distributionRows.where(asked, row), isRemoteCopy(asked, row)]),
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

/** Where the original with a vmid and its replicas are; null when no cluster has such an original. */
export const distribution: AggregateRead<
  DistributionArguments,
  DistributionArguments,
  InstanceRow,
  CrossClusterDistribution
> = defineAggregate(crossClusterRows, {
  columns: [...columns, 'sourceClusterId', 'sourceVmid'],
  conditions: {
    isClusterRemoved: isInRemovedCluster,
    isLocal: (row, asked) => distributionRows.where(asked, row),
  },
  read: ({ vmid, clusterId, clusterIp }) => ({ vmid, clusterId, clusterIp }),
  aggregate: (rows) => {
    const found = buildDistribution(rows.filter(({ isLocal }) => isLocal));
    return found && { ...found, remoteCopies: rows.filter((row) => isSentFrom(found.original, row)) };
  },
});

function isSentFrom({ clusterId, vmid }: Instance, row: InstanceRow): boolean {
  return !row.isReplica && clusterId !== null && row.sourceClusterId === clusterId && row.sourceVmid === vmid;
}

/**
 * Puts those rows, sorted by id, in their places; null when there is no original among them. One of a cluster that is
 * configured no longer is only taken where there is no other: it may be the same under its old id.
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

/** What is known of a template that a clone could be made of. */
export interface Candidate extends LineageRow, Pick<Template, 'id' | 'node' | 'state' | 'onSharedStorage'> {
  /** Whether its node answers. */
  readonly isOnline: boolean;
  /** Whether its cluster has the wanted node, as far as is known. */
  readonly hasNode: boolean;
}

type NearestArguments = DistributionArguments & { readonly node: SqlValue };

/**
 * The template that a clone on a node is best made of: one on that node, else one on shared storage, else one on a
 * node that answers. Outdated replicas come last; the original goes before its replicas. null when there is
 * no original with the vmid, or nothing of it that is there.
 */
export const nearestTemplate = defineAggregate<NearestArguments, NearestArguments, Candidate, Candidate>(
  distributionRows,
  {
    columns: ['id', 'clusterIp', 'clusterId', 'node', 'isReplica', 'state', 'onSharedStorage'],
    conditions: { isClusterRemoved: isInRemovedCluster, isOnline: isOnOnlineNode, hasNode: clusterHasNode },
    read: ({ vmid, node, clusterId, clusterIp }) => ({ vmid, node, clusterId, clusterIp }),
    needsResolver: (rows) => rows.every(({ hasNode }) => !hasNode),
    aggregate: (rows, { node }) =>
      pickNearest(buildDistribution(preferClusterWithNode(rows))?.instances ?? [], node),
  },
);

/** Several clusters may have an original of that VMID: the one is meant that has the node. */
function preferClusterWithNode(rows: readonly Candidate[]): readonly Candidate[] {
  const beside = rows.filter(({ hasNode }) => hasNode);
  return beside.length > 0 ? beside : rows;
}

/** Of equally good ones the first. */
function pickNearest(candidates: readonly Candidate[], node: SqlValue): Candidate | null {
  const [first, ...others] = candidates;
  if (!first) return null;
  return others.reduce(
    (best, one) => (rankCandidate(one, node) < rankCandidate(best, node) ? one : best),
    first,
  );
}

/** Lower is better. */
function rankCandidate(candidate: Candidate, node: SqlValue): number {
  const outOfDate = candidate.state === 'PRESENT' ? 0 : 8;
  if (candidate.node === node) return outOfDate;
  const unreachable = candidate.isOnline ? 0 : 2;
  return outOfDate + (candidate.onSharedStorage ? 1 : 2) + unreachable;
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
