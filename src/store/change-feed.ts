import { z } from 'zod';

/**
 * The kinds of change feed entries, named after Prisma models. A `Family` entry also covers the family's
 * versions and channels. A `Placements` entry covers all placements in a cluster. A write to a run or step that
 * changes more than its progress also produces a `RunState` or `StepState` entry. `ClassDetails` and `ClassMachine`
 * entries only update open pages.
 */
const feedEntryKinds = [
  'Class',
  'ClassDetails',
  'ClassMachine',
  'Cluster',
  'Family',
  'Placements',
  'ReplicationRun',
  'ReplicationStep',
  'RevokedBuild',
  'RunState',
  'StepState',
  'Template',
  'TemplateChange',
] as const;
export type FeedEntryKind = (typeof feedEntryKinds)[number];

/** Identifies an entity that was inserted, updated or deleted. */
export interface FeedEntry {
  readonly kind: FeedEntryKind;
  /** The ID of the changed row as a string. For a `Placements` entry, this is the cluster ID. */
  readonly key: string;
  /** The ID of the entity's cluster, or null if the entity belongs to no cluster. */
  readonly clusterId: string | null;
}

/** Validates entries read from the `changed_rows` table. */
export const feedEntriesSchema = z.array(
  z.object({ kind: z.enum(feedEntryKinds), key: z.string(), clusterId: z.string().nullable() }),
);

/** A range between two cursors. `after` is exclusive and `until` is inclusive. */
export interface FeedRange {
  readonly after: string;
  readonly until: string;
  readonly limit: number;
  /** The kinds of entries to leave out. They do not count towards the limit. */
  readonly except?: readonly FeedEntryKind[];
}

/**
 * A feed of committed writes from all processes. Triggers record the latest write to each entity (see
 * `feedTriggers`). Cursors are strings that remain valid across restarts.
 */
export interface ChangeFeed {
  /** Returns the cursor at the end of the change feed, or `previous` if there are no newer writes. */
  findEnd(previous?: string): Promise<string>;
  /**
   * Lists the entities that changed within the range, without duplicates. Returns undefined if the limit is
   * exceeded or a cursor belongs to another feed.
   */
  read(range: FeedRange): Promise<readonly FeedEntry[] | undefined>;
}

/** Defines which writes to a table the change feed records. Uses SQL names, not Prisma names. */
export interface FeedTrigger {
  readonly kind: FeedEntryKind;
  readonly table: string;
  /** The column whose value identifies the changed entity in the change feed. */
  readonly key: string;
  /** Column that holds the cluster ID, if any. */
  readonly cluster?: string;
  /** The columns whose updates are recorded, as an allowlist (`only`) or a denylist (`allBut`). */
  readonly columns: { readonly only: readonly string[] } | { readonly allBut: readonly string[] };
}

const keyedByRow = { key: 'id', cluster: 'cluster_id' } as const;
const keyedByCluster = { key: 'cluster_id', cluster: 'cluster_id' } as const;
const clustersTable = { table: 'clusters', key: 'id', cluster: 'id' } as const;
const exceptTimestamps = { allBut: ['updated_at'] } as const;
const progressColumns = ['updated_at', 'bytes_done', 'bytes_per_second', 'progress_at'];

/** The writes that the change feed records. Timestamps that change on every scan are ignored. */
export const feedTriggers: readonly FeedTrigger[] = [
  {
    kind: 'Template',
    table: 'templates',
    ...keyedByRow,
    columns: { allBut: ['updated_at', 'last_verified_at'] },
  },
  // Updates only clear references to deleted rows, so they are ignored.
  { kind: 'TemplateChange', table: 'template_changes', ...keyedByRow, columns: { only: [] } },
  { kind: 'ReplicationRun', table: 'replication_runs', ...keyedByRow, columns: exceptTimestamps },
  { kind: 'ReplicationStep', table: 'replication_steps', ...keyedByRow, columns: exceptTimestamps },
  // These are keyed by row, because on PostgreSQL all writers of a cluster's runs would compete for a shared entry.
  {
    kind: 'RunState',
    table: 'replication_runs',
    ...keyedByRow,
    columns: { allBut: [...progressColumns, 'advanced_at', 'overlap_bytes'] },
  },
  { kind: 'StepState', table: 'replication_steps', ...keyedByRow, columns: { allBut: progressColumns } },
  { kind: 'Cluster', ...clustersTable, columns: exceptTimestamps },
  { kind: 'Cluster', table: 'nodes', ...keyedByCluster, columns: { allBut: [] } },
  { kind: 'Cluster', table: 'replication_policies', ...keyedByCluster, columns: exceptTimestamps },
  // These columns decide where the copies of a class's bases belong.
  {
    kind: 'Class',
    table: 'classes',
    ...keyedByRow,
    columns: { only: ['cluster_id', 'nodes', 'settings', 'pool', 'deleted_at'] },
  },
  { kind: 'ClassDetails', table: 'classes', ...keyedByRow, columns: exceptTimestamps },
  {
    kind: 'ClassMachine',
    table: 'class_machines',
    ...keyedByRow,
    columns: { only: ['assigned_to', 'proxmox_user'] },
  },
  { kind: 'Family', table: 'families', key: 'id', columns: exceptTimestamps },
  { kind: 'Family', table: 'family_versions', key: 'family_id', columns: exceptTimestamps },
  { kind: 'Family', table: 'family_channels', key: 'family_id', columns: exceptTimestamps },
  { kind: 'RevokedBuild', table: 'revoked_builds', key: 'build_id', columns: { allBut: [] } },
  {
    kind: 'Placements',
    ...clustersTable,
    columns: {
      only: [
        'removed',
        'status',
        'quorate',
        'file_policy',
        'trust',
        'namesakes',
        'used_aliases',
        'due_work',
        'paused',
      ],
    },
  },
  {
    kind: 'Placements',
    table: 'nodes',
    ...keyedByCluster,
    columns: { only: ['state', 'version', 'last_error_code'] },
  },
  {
    kind: 'Placements',
    table: 'storages',
    ...keyedByCluster,
    columns: { only: ['active', 'enabled', 'shared', 'content'] },
  },
  { kind: 'Placements', table: 'replication_policies', ...keyedByCluster, columns: exceptTimestamps },
  { kind: 'Placements', table: 'plan_blockers', ...keyedByCluster, columns: { allBut: [] } },
  { kind: 'Placements', table: 'applied_tags', ...keyedByCluster, columns: { allBut: [] } },
  { kind: 'Placements', table: 'image_builds', ...keyedByCluster, columns: { only: ['build_id'] } },
  {
    kind: 'Placements',
    table: 'link_states',
    key: 'from_id',
    cluster: 'from_id',
    columns: { only: ['file_rules', 'paused_at'] },
  },
];

/** Returns the name prefix of the SQL triggers and functions that implement a `FeedTrigger`. */
export function feedTriggerName({ table, kind }: FeedTrigger): string {
  return `noted_${table}_${kind.toLowerCase()}`;
}

/** Builds the WHEN condition of an update trigger. Returns undefined if no column is tracked. */
export function buildUpdateCondition(
  { columns }: FeedTrigger,
  columnsOfTable: readonly string[],
): string | undefined {
  const tracked = columnsOfTable.filter((column) =>
    'only' in columns ? columns.only.includes(column) : !columns.allBut.includes(column),
  );
  if (tracked.length === 0) return undefined;
  return tracked.map((column) => `OLD."${column}" IS DISTINCT FROM NEW."${column}"`).join(' OR ');
}
