import { copyFileSync, existsSync, mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { checkFile } from '../../config/text-file.ts';
import { withAccessTo } from '../../lib/data-owner.ts';
import { describeError } from '../../lib/hub-error.ts';
import { LegacyFileError } from './errors.ts';
import type { LegacyRow } from './values.ts';

const maxFileBytes = 2_000_000_000;

/**
 * Reads `lab_portal.db` from a temporary copy that includes its write-ahead log and journal. Crash recovery
 * runs on the copy, so the original file and its directory are never modified.
 *
 * @throws {LegacyFileError} If the file is missing, corrupt or has no `templates` table.
 * @throws {HubError} If the path is not a regular file or exceeds the size limit.
 */
export function readLegacyTables(file: string): LegacyTables {
  return withAccessTo(file, () => readCopy(file));
}

function readCopy(file: string): LegacyTables {
  if (!existsSync(file)) throw new LegacyFileError('LEGACY_FILE_MISSING', `${file} does not exist`);
  const parts = [file, `${file}-wal`, `${file}-journal`].filter((part) => existsSync(part));
  for (const part of parts) checkFile(statSync(part), { file: part, limit: maxFileBytes });
  const folder = mkdtempSync(join(tmpdir(), 'template-hub-import-'));
  try {
    const copy = join(folder, 'legacy.db');
    for (const part of parts) copyFileSync(part, `${copy}${part.slice(file.length)}`);
    const tables = readDatabase(copy, file);
    if (tables.has('templates')) return tables;
    const found = [...tables.keys()].join(', ') || 'no tables';
    throw new LegacyFileError('LEGACY_FILE_UNKNOWN', `${file} has no table "templates" (it has ${found})`);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function readDatabase(copy: string, file: string): LegacyTables {
  let database: Database.Database | undefined;
  try {
    database = new Database(copy);
    rejectVirtualTables(database, file);
    checkIntegrity(database, file);
    return readTables(database, file);
  } catch (error) {
    if (error instanceof LegacyFileError) throw error;
    const message = `Cannot read ${file} as an SQLite database: ${describeError(error)}`;
    throw new LegacyFileError('LEGACY_FILE_UNREADABLE', message, { cause: error });
  } finally {
    database?.close();
  }
}

function checkIntegrity(database: Database.Database, file: string): void {
  const result = String(database.pragma('quick_check(1)', { simple: true }));
  if (result === 'ok') return;
  throw new LegacyFileError(
    'LEGACY_FILE_DAMAGED',
    `${file} is corrupt: ${result}. Stop the legacy application and copy the file again`,
  );
}

/** The columns of a table and its rows in rowid order. */
export interface LegacyTable {
  readonly columns: readonly string[];
  readonly rows: readonly LegacyRow[];
}

/** The tables of a legacy database, by name. */
export type LegacyTables = ReadonlyMap<string, LegacyTable>;

const emptyTable: LegacyTable = { columns: [], rows: [] };

/** Returns the named table, or an empty table if it does not exist. */
export function getTable(tables: LegacyTables, name: string): LegacyTable {
  return tables.get(name) ?? emptyTable;
}

/** Maximum bytes per value and rows per table. */
const limits = { value: 1_000_000, rows: 1_000_000 };

/** The legacy tables whose rows are loaded. For all other tables, only the table name is read. */
const importedTables: ReadonlySet<string> = new Set([
  'clusters',
  'templates',
  'classes',
  'vm_assignments',
  'users',
  'class_enrollments',
  'class_co_owners',
  'system_settings',
]);

interface TableInfo {
  readonly name: string;
  readonly type: string;
  /** SQLite's WITHOUT ROWID flag: 1 if the table has no rowid, otherwise 0. */
  readonly wr: number;
}

/** Rejects virtual tables, because reading one would run an SQLite module chosen by the untrusted file. */
function rejectVirtualTables(database: Database.Database, file: string): void {
  const virtual = database
    .prepare<[], { name: string }>(
      "SELECT name FROM sqlite_schema WHERE type = 'table' AND sql LIKE 'CREATE VIRTUAL%'",
    )
    .all();
  if (virtual.length === 0) return;
  const names = virtual.slice(0, 3).map(({ name }) => `"${truncate(name)}"`);
  throw new LegacyFileError(
    'LEGACY_FILE_UNKNOWN',
    `Cannot import ${file}: it contains a virtual table (${names.join(', ')}), which the legacy application never creates`,
  );
}

/** Reads the tables needed for the import. Throws a `LegacyFileError` if a table exceeds the limits. */
function readTables(database: Database.Database, file: string): LegacyTables {
  const tables = database
    .prepare<[], TableInfo>("SELECT name, type, wr FROM pragma_table_list WHERE schema = 'main'")
    .all()
    .filter(({ name, type }) => type === 'table' && !name.startsWith('sqlite_'));
  return new Map(
    tables.map((table) => [
      table.name,
      importedTables.has(table.name) ? readTable(database, table, file) : emptyTable,
    ]),
  );
}

function readTable(database: Database.Database, { name, wr }: TableInfo, file: string): LegacyTable {
  const order = wr === 1 ? '' : ' ORDER BY rowid';
  const statement = database.prepare<[], LegacyRow>(`SELECT * FROM ${quote(name)}${order}`);
  const columns = statement.columns().map((column) => column.name);
  const excess = findExceededLimit(database, name, columns);
  if (excess !== undefined)
    throw new LegacyFileError(
      'LEGACY_FILE_TOO_LARGE',
      `${file}: ${excess}. Check that this file is the database of the legacy application.`,
    );
  return { columns, rows: statement.all() };
}

/** Describes the limit that a table exceeds, if any. Sizes are measured in SQL before any row is loaded. */
function findExceededLimit(
  database: Database.Database,
  table: string,
  columns: readonly string[],
): string | undefined {
  const sizes = columns.map((column) => `coalesce(max(octet_length(${quote(column)})), 0)`);
  const measured = database
    .prepare<[], number[]>(`SELECT ${['count(*)', ...sizes].join(', ')} FROM ${quote(table)}`)
    .raw()
    .get();
  const [rows = 0, ...longest] = measured ?? [];
  if (rows > limits.rows) return `table "${table}" has ${rows} rows, but the limit is ${limits.rows}`;
  const index = longest.findIndex((length) => length > limits.value);
  if (index === -1) return undefined;
  const megabytes = Math.ceil((longest[index] ?? 0) / 1_000_000);
  const column = truncate(columns[index] ?? '');
  return `column "${column}" of table "${table}" contains a ${megabytes} MB value, but the limit is 1 MB`;
}

function quote(name: string): string {
  return `"${name.replaceAll('"', '""')}"`;
}

function truncate(name: string): string {
  return name.length <= 60 ? name : `${name.slice(0, 60)}…`;
}
