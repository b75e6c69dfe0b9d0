import { buildUpdateCondition } from './change-feed.ts';

/**
 * A snapshot of each table's write counter. If a counter is the same in two snapshots, its table has not
 * changed. The snapshot object is reused until a table changes.
 */
export interface TableVersions {
  /** Returns the write counter of the table with the given SQL name. */
  get(table: string): number | undefined;
}

/** Detects which tables have changed. */
export interface Revision {
  /** Returns the current table versions, which reflect the committed writes of all processes. */
  current(): TableVersions;
  /** Reports that this process wrote to the database. Needed by backends that detect writes with a delay. */
  bump(): void;
  close(): Promise<void>;
}

/** Returns whether all of the tables are unchanged between two snapshots. */
export function isUnchanged(tables: readonly string[], before: TableVersions, now: TableVersions): boolean {
  return before === now || tables.every((table) => before.get(table) === now.get(table));
}

/** The SQL columns that record the progress of a copy. */
const progressColumns = ['bytes_done', 'bytes_per_second', 'progress_at', 'updated_at'];

/** The SQL tables that have progress columns. */
const progressTables = ['replication_runs', 'replication_steps'];

/** The WHEN condition of a table's update trigger. */
export interface TriggerCondition {
  readonly table: string;
  readonly condition: string | undefined;
}

/** Existing triggers and stored counters depend on this text. */
const nonProgressSuffix = '/still';

/** Returns the key of the counter that tracks all writes to a table except progress updates. */
export function nonProgressKey<Name extends string>(name: Name): `${Name}${typeof nonProgressSuffix}` {
  return `${name}${nonProgressSuffix}`;
}

/** Parses a write counter's key. Returns the model name and whether the counter ignores progress updates. */
export function parseVersionKey(name: string): { model: string; ignoresProgress: boolean } {
  const ignoresProgress = name.endsWith(nonProgressSuffix);
  return { model: ignoresProgress ? name.slice(0, -nonProgressSuffix.length) : name, ignoresProgress };
}

/**
 * Builds a trigger condition for each table that has progress columns. The condition is true if an update
 * changes any other column. It is undefined if the table does not exist.
 */
export function buildNonProgressConditions(
  columnsOf: (table: string) => readonly string[],
): TriggerCondition[] {
  const columns = { allBut: progressColumns };
  return progressTables.map((table) => ({
    table,
    condition: buildUpdateCondition({ columns }, columnsOf(table)),
  }));
}
