import { z } from 'zod';

/**
 * What a noted write is about: a row of the model with this name, a family with its versions and channels, or all
 * placements of a cluster.
 */
export const feedEntryKinds = [
  'Cluster',
  'Family',
  'Placements',
  'ReplicationRun',
  'ReplicationStep',
  'Template',
  'TemplateChange',
] as const;
export type FeedEntryKind = (typeof feedEntryKinds)[number];

/** Something that was written or deleted. */
export interface FeedEntry {
  readonly kind: FeedEntryKind;
  /** The row's id as a text; of placements the cluster's. */
  readonly key: string;
  /** Null where it belongs to no cluster. */
  readonly clusterId: string | null;
}

/** Validates entries read from the `changed_rows` table. */
export const feedEntriesSchema = z.array(
  z.object({ kind: z.enum(feedEntryKinds), key: z.string(), clusterId: z.string().nullable() }),
);

/** A part of the feed: what was noted after one place, up to another. */
export interface FeedRange {
  readonly after: string;
  readonly until: string;
  /** More things than this are not told. */
  readonly limit: number;
}

/**
 * What is written to the store, by whichever process, in the order in which it is committed. The database notes it
 * itself (see `feedTriggers`), of each thing only the last write. Places in the feed are texts that outlive the process.
 */
export interface ChangeFeed {
  /** Where it ends now: the same text as `known` as long as nothing was noted since. */
  findEnd(known?: string): Promise<string>;
  /** Each thing once; undefined where nobody can tell: there is too much, or the place is of another database. */
  read(part: FeedRange): Promise<readonly FeedEntry[] | undefined>;
}

/** Writes to a table that the database notes for the change feed. Names are those of the database. */
export interface FeedTrigger {
  readonly kind: FeedEntryKind;
  readonly table: string;
  /** Column with the key of what is noted. */
  readonly key: string;
  /** Column with its cluster; undefined where it belongs to none. */
  readonly cluster?: string;
  /** Updates count that change one of the columns `only`, or any but those of `allBut`. */
  readonly columns: { readonly only: readonly string[] } | { readonly allBut: readonly string[] };
}

const keyedByRow = { key: 'id', cluster: 'cluster_id' } as const;
const keyedByCluster = { key: 'cluster_id', cluster: 'cluster_id' } as const;
const clustersTable = { table: 'clusters', key: 'id', cluster: 'id' } as const;
const exceptTimestamps = { allBut: ['updated_at'] } as const;

/** What each scan writes anew though nothing happened is left out. */
export const feedTriggers: readonly FeedTrigger[] = [
  {
    kind: 'Template',
    table: 'templates',
    ...keyedByRow,
    columns: { allBut: ['updated_at', 'last_verified_at'] },
  },
  // Its link to a row that is gone is no news.
  { kind: 'TemplateChange', table: 'template_changes', ...keyedByRow, columns: { only: [] } },
  { kind: 'ReplicationRun', table: 'replication_runs', ...keyedByRow, columns: exceptTimestamps },
  { kind: 'ReplicationStep', table: 'replication_steps', ...keyedByRow, columns: exceptTimestamps },
  { kind: 'Cluster', ...clustersTable, columns: exceptTimestamps },
  { kind: 'Cluster', table: 'nodes', ...keyedByCluster, columns: { allBut: [] } },
  { kind: 'Cluster', table: 'replication_policies', ...keyedByCluster, columns: exceptTimestamps },
  { kind: 'Family', table: 'families', key: 'id', columns: exceptTimestamps },
  { kind: 'Family', table: 'family_versions', key: 'family_id', columns: exceptTimestamps },
  { kind: 'Family', table: 'family_channels', key: 'family_id', columns: exceptTimestamps },
  { kind: 'Placements', ...clustersTable, columns: { only: ['status'] } },
  { kind: 'Placements', table: 'nodes', ...keyedByCluster, columns: { only: ['state'] } },
  {
    kind: 'Placements',
    table: 'storages',
    ...keyedByCluster,
    columns: { only: ['active', 'enabled', 'shared', 'content'] },
  },
  { kind: 'Placements', table: 'replication_policies', ...keyedByCluster, columns: exceptTimestamps },
  { kind: 'Placements', table: 'plan_verdicts', ...keyedByCluster, columns: { allBut: [] } },
];

/** The name that triggers and functions of a noted write begin with. */
export function feedTriggerName({ table, kind }: FeedTrigger): string {
  return `noted_${table}_${kind.toLowerCase()}`;
}

/** The condition under which an update counts; undefined when none does. */
export function buildUpdateCondition(
  { columns }: Pick<FeedTrigger, 'columns'>,
  columnsOfTable: readonly string[],
): string | undefined {
  const counted = columnsOfTable.filter((column) =>
    'only' in columns ? columns.only.includes(column) : !columns.allBut.includes(column),
  );
  if (counted.length === 0) return undefined;
  return counted.map((column) => `OLD."${column}" IS DISTINCT FROM NEW."${column}"`).join(' OR ');
}
