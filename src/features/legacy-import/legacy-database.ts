import { copyFileSync, existsSync, mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { checkFile } from '../../config/text-file.ts';
import { describeError } from '../../lib/hub-error.ts';
import { LegacyFileError } from './errors.ts';
import type { LegacyRow } from './values.ts';

/** Bytes of the largest database that is copied and read. */
const maxFileBytes = 2_000_000_000;

/**
 * Reads a whole `lab_portal.db` from a copy, with what its write-ahead log holds, and without what was half written when the
 * Python system was killed: the file itself and its folder are never written to, not even by SQLite's own recovery.
 *
 * @throws {LegacyFileError} when the file is missing, damaged, or has no `templates` table.
 * @throws {HubError} when it is no file, or far too large.
 */
export function readLegacyTables(file: string): LegacyTables {
  if (!existsSync(file)) throw new LegacyFileError('LEGACY_FILE_MISSING', `${file} does not exist`);
  const parts = [file, `${file}-wal`, `${file}-journal`].filter((part) => existsSync(part));
  for (const part of parts) checkFile(statSync(part), { file: part, limit: maxFileBytes });
  const folder = mkdtempSync(join(tmpdir(), 'template-hub-import-'));
  try {
    const copy = join(folder, 'legacy.db');
    for (const part of parts) copyFileSync(part, `${copy}${part.slice(file.length)}`);
    return readCopy(copy, file);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function readCopy(copy: string, file: string): LegacyTables {
  const tables = wrapReadErrors(file, () => {
    const database = new Database(copy);
    try {
      rejectVirtualTables(database, file);
      checkIntegrity(database, file);
      return readTables(database, file);
    } finally {
      database.close();
    }
  });
  if (tables.has('templates')) return tables;
  const found = [...tables.keys()].join(', ') || 'no table at all';
  throw new LegacyFileError('LEGACY_FILE_UNKNOWN', `${file} has no table "templates" (it has ${found})`);
}

function wrapReadErrors<T>(file: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (error instanceof LegacyFileError) throw error;
    const message = `${file} cannot be read as SQLite database: ${describeError(error)}`;
    throw new LegacyFileError('LEGACY_FILE_UNREADABLE', message, { cause: error });
  }
}

function checkIntegrity(database: Database.Database, file: string): void {
  const answer = String(database.pragma('quick_check(1)', { simple: true }));
  if (answer === 'ok') return;
  throw new LegacyFileError(
    'LEGACY_FILE_DAMAGED',
    `${file} is damaged: ${answer}. Stop the Python system and copy it again`,
  );
}

/** A table: its columns, and its rows in the order of their rowid. */
export interface LegacyTable {
  readonly columns: readonly string[];
  readonly rows: readonly LegacyRow[];
}

/** The tables of a predecessor's database by name. */
export type LegacyTables = ReadonlyMap<string, LegacyTable>;

const emptyTable: LegacyTable = { columns: [], rows: [] };

/** A table that need not be there. */
export function getTable(tables: LegacyTables, name: string): LegacyTable {
  return tables.get(name) ?? emptyTable;
}

/** What a database of the predecessor has at most: bytes of a value, rows of a table. */
const limits = { value: 1_000_000, rows: 1_000_000 };

/** Tables whose rows are read; of others only the name is. */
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
  /** 1 for a table WITHOUT ROWID. */
  readonly wr: number;
}

/** Throws when there is a table made by a module of SQLite: reading it would run what the file chooses. */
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
    `${file} has a virtual table (${names.join(', ')}), as no database of the Python system has: nothing was read`,
  );
}

/** Reads the tables that an import may need. Throws a LegacyFileError when they hold more than the predecessor's can. */
function readTables(database: Database.Database, file: string): LegacyTables {
  const tables = database
    .prepare<[], TableInfo>("SELECT name, type, wr FROM pragma_table_list WHERE schema = 'main'")
    .all()
    .filter(({ name, type }) => type === 'table' && !name.startsWith('sqlite_'));
  return new Map(
    tables.map((table) => [
      table.name,
      importedTables.has(table.name) ? readTable(database, table, file) : { columns: [], rows: [] },
    ]),
  );
}

function readTable(database: Database.Database, { name, wr }: TableInfo, file: string): LegacyTable {
  const order = wr === 1 ? '' : ' ORDER BY rowid';
  const statement = database.prepare<[], LegacyRow>(`SELECT * FROM ${quote(name)}${order}`);
  const columns = statement.columns().map((column) => column.name);
  const excess = findExceededLimit(database, name, columns);
  if (excess !== undefined)
    throw new LegacyFileError('LEGACY_FILE_TOO_LARGE', `${file}: ${excess}. Is it the right file?`);
  return { columns, rows: statement.all() };
}

/** What is too much in a table, measured by SQLite before anything is taken into memory. */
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
  if (rows > limits.rows) return `table "${table}" has ${rows} rows; at most ${limits.rows} are read`;
  const index = longest.findIndex((length) => length > limits.value);
  if (index === -1) return undefined;
  const megabytes = Math.ceil((longest[index] ?? 0) / 1_000_000);
  const column = truncate(columns[index] ?? '');
  return `a "${column}" in table "${table}" has ${megabytes} MB; values of at most 1 MB are read`;
}

function quote(name: string): string {
  return `"${name.replaceAll('"', '""')}"`;
}

function truncate(name: string): string {
  return name.length <= 60 ? name : `${name.slice(0, 60)}…`;
}
