import { buildUpdateCondition } from './change-feed.ts';

/**
 * How often each table was written, as of one moment. Equal numbers mean that the table's rows are the same; as long as
 * nothing at all was written it is the same object.
 */
export interface TableVersions {
  /** By the table's name in the database. */
  get(table: string): number | undefined;
}

/** Tells whether the database has changed, and what of it. */
export interface Revision {
  /** What is written and committed by now, by this process or by another. */
  current(): TableVersions;
  /** To be called after a write of this process where the database cannot be asked at once. */
  bump(): void;
  close(): Promise<void>;
}

/** Whether nothing was written to the tables between two moments. */
export function isUnchanged(tables: readonly string[], before: TableVersions, now: TableVersions): boolean {
  return before === now || tables.every((table) => before.get(table) === now.get(table));
}

/** Columns that change all the time while copies are made, by Prisma's names and by their own. */
const progressColumns: ReadonlyMap<string, string> = new Map([
  ['bytesDone', 'bytes_done'],
  ['bytesPerSecond', 'bytes_per_second'],
  ['progressAt', 'progress_at'],
  ['updatedAt', 'updated_at'],
]);

/** Tables with such columns, by Prisma's names and by their own. */
const progressTables: ReadonlyMap<string, string> = new Map([
  ['ReplicationRun', 'replication_runs'],
  ['ReplicationStep', 'replication_steps'],
]);

/** What stands behind the name of a table, or of its model, where only writes count that changed more than progress. */
const nonProgressSuffix = '/still';

/** The name under which a table's writes are counted that changed more than progress. */
export function nonProgressKey<Name extends string>(name: Name): `${Name}${typeof nonProgressSuffix}` {
  return `${name}${nonProgressSuffix}`;
}

/** A table's model, and whether only writes count that changed more than progress. */
export function parseVersionKey(name: string): { model: string; isStill: boolean } {
  const isStill = name.endsWith(nonProgressSuffix);
  return { model: isStill ? name.slice(0, -nonProgressSuffix.length) : name, isStill };
}

/** Whether a table, by Prisma's name, is written all the time while copies are made. */
export function isProgressModel(model: string): boolean {
  return progressTables.has(model);
}

/** Whether one of these columns, by Prisma's names, changes all the time while copies are made. */
export function includesProgressColumn(columns: readonly string[]): boolean {
  return columns.some((column) => progressColumns.has(column));
}

/** Each such table with the condition under which an update of it changed more than progress; undefined where it is not there. */
export function buildNonProgressConditions(
  columnsOf: (table: string) => readonly string[],
): { table: string; condition: string | undefined }[] {
  const columns = { allBut: [...progressColumns.values()] };
  return [...progressTables.values()].map((table) => ({
    table,
    condition: buildUpdateCondition({ columns }, columnsOf(table)),
  }));
}
