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
  /** Reports a write that this process has made or seen. Needed by backends that detect writes with a delay. */
  bump(): void;
  close(): Promise<void>;
}

/** Returns whether all of the tables are unchanged between two snapshots. */
export function isUnchanged(tables: readonly string[], before: TableVersions, now: TableVersions): boolean {
  return before === now || tables.every((table) => before.get(table) === now.get(table));
}
