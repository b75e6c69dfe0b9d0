import type { Template } from '../../../prisma/generated/sqlite/client.ts';
import type { RowRef } from '../../store/sql/row-ref.ts';
import { isSameCluster } from '../../features/replication/places/lineage.ts';
import { all, any, sql, type Sql, type SqlValue } from '../../store/sql/sql.ts';
import { arrangeRows } from '../fields/arrange-rows.ts';
import type { ArrangedRead } from '../fields/root-read.ts';
import type { RowList } from '../rows/load-rows.ts';
import { isThereIn, type ClusterScope } from './cluster-scope.ts';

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
  readonly isLeft: boolean;
}

/** Whether a template's cluster is configured no longer. */
export function isOfLeftCluster(row: RowRef): Sql {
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
export const distributionRows: RowList<DistributionArguments> = {
  model: 'Template',
  orders: [{ column: 'id', direction: 'asc' }],
  where: ({ vmid, ...cluster }, row) =>
    all([
      ...isThereIn(cluster, row),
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
export interface WideDistribution extends Distribution {
  /** By id. */
  readonly remoteCopies: readonly Instance[];
}

/** A row that was found: one of the original's own cluster (or of one with the same id), or what was sent to another. */
interface FoundInstance extends Instance, Pick<Template, 'sourceClusterId' | 'sourceVmid'> {
  readonly isHere: boolean;
}

/** The same rows, and what came from such an original over a link. */
const wideRows: RowList<DistributionArguments> = {
  ...distributionRows,
  where: (asked, row) => any([distributionRows.where(asked, row), isRemoteCopy(asked, row)]),
};

function isRemoteCopy({ vmid, clusterId }: DistributionArguments, row: RowRef): Sql {
  const from = clusterId ?? undefined;
  return all([
    ...isThereIn({}, row),
    sql`${row.column('sourceVmid')} = ${vmid}`,
    sql`${row.column('isReplica')} = FALSE`,
    sql`${row.column('sourceClusterId')} IS NOT NULL`,
    ...(from === undefined ? [] : [sql`${row.column('sourceClusterId')} = ${from}`]),
  ]);
}

/** Where the original with a vmid and its replicas are; null when no cluster has such an original. */
export const distribution: ArrangedRead<
  DistributionArguments,
  DistributionArguments,
  FoundInstance,
  WideDistribution
> = arrangeRows(wideRows, {
  columns: [...columns, 'sourceClusterId', 'sourceVmid'],
  conditions: { isLeft: isOfLeftCluster, isHere: (row, asked) => distributionRows.where(asked, row) },
  read: ({ vmid, clusterId, clusterIp }) => ({ vmid, clusterId, clusterIp }),
  arrange: (rows) => {
    const found = arrangeDistribution(rows.filter(({ isHere }) => isHere));
    return found && { ...found, remoteCopies: rows.filter((row) => isSentFrom(found.original, row)) };
  },
});

function isSentFrom({ clusterId, vmid }: Instance, row: FoundInstance): boolean {
  return !row.isReplica && clusterId !== null && row.sourceClusterId === clusterId && row.sourceVmid === vmid;
}

/**
 * Puts those rows, sorted by id, in their places; null when there is no original among them. One of a cluster that is
 * configured no longer is only taken where there is no other: it may be the same under its old id.
 */
export function arrangeDistribution<Row extends LineageRow>(rows: readonly Row[]): Distribution<Row> | null {
  const originals = rows.filter(({ isReplica }) => !isReplica);
  const original = originals.find(({ isLeft }) => !isLeft) ?? originals[0];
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
