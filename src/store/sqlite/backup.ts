import {
  closeSync,
  existsSync,
  mkdirSync,
  openSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
} from 'node:fs';
import { dirname } from 'node:path';
import Database from 'better-sqlite3';
import { z } from 'zod';
import { withAccessTo } from '../../lib/data-owner.ts';
import { copyOwnership, privateDirectoryMode, privateFileMode } from '../../lib/file-permissions.ts';
import { DatabaseError, explainSqliteError, readErrorCode } from '../errors.ts';
import { readBundledMigrations, selectPendingMigrations, type Migration } from '../migrations.ts';
import { dropChangeTracking } from './change-feed.ts';
import { assertCompatibleDatabase, readAppliedMigrations } from './migrations.ts';

export interface BackupOptions {
  /** Path of the SQLite database. */
  readonly database: string;
  /** Path of the backup to create. */
  readonly file: string;
  /** Whether to overwrite the backup file if it already exists. */
  readonly force: boolean;
}

/**
 * Backs up a SQLite database atomically, even while a server writes to it. Returns the size in bytes.
 *
 * @throws {DatabaseError} `DATABASE_MISSING`, `BACKUP_EXISTS`, `NO_FOLDER`, or a code from
 * `explainSqliteError`.
 */
export async function backUpSqlite({ database, file, force }: BackupOptions): Promise<number> {
  if (!existsSync(database))
    throw new DatabaseError('DATABASE_MISSING', `The database ${database} does not exist.`);
  return withAccessTo(file, async () => {
    validateBackupTarget({ database, file, force });
    const part = `${file}.${process.pid}.part`;
    const bytes = await copySqlite(database, part);
    try {
      assertHubDatabase(part, database);
      renameSync(part, file);
    } finally {
      rmSync(part, { force: true });
    }
    return bytes;
  });
}

function validateBackupTarget({ database, file, force }: BackupOptions): void {
  const folder = dirname(file);
  if (!existsSync(folder))
    throw new DatabaseError('NO_FOLDER', `The directory ${folder} does not exist. Create it first.`);
  if (!existsSync(file)) return;
  const existsError = (reason: string) => new DatabaseError('BACKUP_EXISTS', `${file} ${reason}.`);
  if (statSync(file).isDirectory()) throw existsError('is a directory. Specify a file path');
  if (realpathSync(file) === realpathSync(database))
    throw existsError('is the database itself. Choose another file');
  if (!force) throw existsError('already exists. Choose another file, or pass --force to overwrite it');
}

export interface RestoreOptions {
  /** The path of the backup file to restore. The file is only read. */
  readonly file: string;
  /** Path of the SQLite database to replace. */
  readonly database: string;
  /** The current time in epoch milliseconds. */
  readonly now: number;
}

export interface RestoreResult extends BackupContents {
  readonly bytes: number;
  /** The new path of the previous database file. Undefined if there was no database before the restore. */
  readonly kept?: string;
}

/**
 * Replaces a SQLite database with a backup, keeping the previous file under a new name. On failure, nothing changes.
 *
 * @throws {DatabaseError | MigrationError} `BACKUP_MISSING`, `DATABASE_IN_USE`, `DATABASE_DAMAGED`,
 * `DATABASE_UNRECOGNIZED`, or an error of `selectPendingMigrations`.
 */
export async function restoreSqlite({ file, database, now }: RestoreOptions): Promise<RestoreResult> {
  if (!existsSync(file)) throw new DatabaseError('BACKUP_MISSING', `The backup ${file} does not exist.`);
  mkdirSync(dirname(database), { recursive: true, mode: privateDirectoryMode });
  const staged = `${database}.${process.pid}.part`;
  try {
    const bytes = await copySqlite(file, staged);
    const contents = readContents(staged, file, readBundledMigrations('sqlite'));
    resetChangeFeed(staged);
    copyOwnership(staged, database);
    const kept = replaceDatabase(database, staged, now);
    return { ...contents, bytes, ...(kept !== undefined && { kept }) };
  } finally {
    rmSync(staged, { force: true });
  }
}

/** Returns the new path of the previous file. Even the lock writes to that file, so verify `staged` first. */
function replaceDatabase(database: string, staged: string, now: number): string | undefined {
  const release = lockSqlite(database);
  try {
    const kept = archiveDatabase(database, now);
    renameSync(staged, database);
    return kept;
  } finally {
    release();
  }
}

/**
 * Drops the change feed, because existing cursors would refer to different writes in the restored database.
 */
function resetChangeFeed(staged: string): void {
  const database = new Database(staged);
  try {
    dropChangeTracking(database);
  } finally {
    database.close();
  }
}

/** Renames the database file and any leftover journal files. Returns the new path. */
function archiveDatabase(database: string, now: number): string | undefined {
  if (!existsSync(database)) return undefined;
  const kept = `${database}.before-${new Date(now).toISOString().replaceAll(/[:.]/g, '-')}`;
  for (const suffix of ['-wal', '-shm', '-journal', '']) {
    if (existsSync(database + suffix)) renameSync(database + suffix, kept + suffix);
  }
  return kept;
}

/** Page count that makes SQLite finish the backup in one step. */
const allPages = 0x7fff_ffff;

const lockTimeoutMs = 15_000;

const integrityResultSchema = z.array(z.string());

/**
 * Copies a consistent snapshot to a single new file with mode 0600 and checks its integrity. Returns the size
 * in bytes.
 *
 * @throws {DatabaseError} if the source is unreadable or damaged. The copy is then deleted.
 */
export async function copySqlite(from: string, to: string): Promise<number> {
  closeSync(openSync(to, 'wx', privateFileMode));
  try {
    await copyPages(from, to);
    checkAndMarkCopy(from, to);
    return statSync(to).size;
  } catch (error) {
    for (const suffix of ['', '-journal', '-wal', '-shm']) rmSync(to + suffix, { force: true });
    throw explainSqliteError(from, error);
  }
}

async function copyPages(from: string, to: string): Promise<void> {
  const options = { readonly: true, fileMustExist: true, timeout: lockTimeoutMs };
  const database = withAccessTo(from, () => new Database(from, options));
  try {
    // Without a read transaction, each concurrent write would restart the backup, and it might never finish.
    database.exec('BEGIN');
    // The first read opens the WAL files.
    withAccessTo(from, () => database.prepare('SELECT count(*) FROM sqlite_schema').get());
    await database.backup(to, { progress: () => allPages });
  } finally {
    withAccessTo(from, () => database.close());
  }
}

function checkAndMarkCopy(from: string, copy: string): void {
  const database = new Database(copy, { timeout: lockTimeoutMs });
  try {
    database.pragma('journal_mode = DELETE');
    const found = integrityResultSchema.parse(database.prepare('PRAGMA integrity_check(3)').pluck().all());
    if (found.length !== 1 || found[0] !== 'ok')
      throw new DatabaseError('DATABASE_DAMAGED', `The database ${from} is damaged: ${found.join('; ')}.`);
    // A new `user_version` reveals a restore even if the backup is copied into place manually.
    database.pragma(`user_version = ${z.int().parse(database.pragma('user_version', { simple: true })) + 1}`);
  } finally {
    database.close();
  }
}

const countSchema = z.int();

export interface BackupContents {
  readonly templates: number;
  /** Number of migrations to apply at the next startup. */
  readonly pending: number;
}

/**
 * Checks that a copy is compatible with this version and summarizes it. `from` names the source in errors.
 *
 * @throws {DatabaseError | MigrationError} `DATABASE_UNRECOGNIZED`, or an error of `selectPendingMigrations`.
 */
function readContents(file: string, from: string, migrations: readonly Migration[]): BackupContents {
  return withHubDatabase(file, from, (database) => ({
    pending: selectPendingMigrations(migrations, readAppliedMigrations(database)).length,
    templates: countSchema.parse(database.prepare('SELECT count(*) FROM templates').pluck().get()),
  }));
}

/** Throws `DATABASE_UNRECOGNIZED` if the file is not a Template Hub database. */
function assertHubDatabase(file: string, from: string): void {
  withHubDatabase(file, from, () => undefined);
}

function withHubDatabase<Found>(
  file: string,
  from: string,
  find: (database: Database.Database) => Found,
): Found {
  const database = new Database(file, { readonly: true });
  try {
    const migrationTables = database
      .prepare("SELECT 1 FROM sqlite_schema WHERE name = '_prisma_migrations'")
      .all();
    if (migrationTables.length === 1) return find(database);
    throw new DatabaseError('DATABASE_UNRECOGNIZED', `${from} is not a Template Hub database.`);
  } finally {
    database.close();
  }
}

/**
 * Checks that no other process has a SQLite file open. That writes to the file, so an incompatible one is refused first.
 *
 * @throws {DatabaseError | MigrationError} `DATABASE_IN_USE`, or an error of `assertCompatibleDatabase`.
 */
export function assertSqliteNotInUse(file: string): void {
  try {
    assertCompatibleDatabase(file, readBundledMigrations('sqlite'), { upgrade: true });
  } catch (error) {
    throw explainSqliteError(file, error);
  }
  const release = lockSqlite(file);
  release();
}

/**
 * Locks a SQLite file exclusively and returns a function that unlocks it. Switching the journal mode
 * checkpoints the WAL, and fails if any other process has the file open. A damaged file is not locked.
 *
 * @throws {DatabaseError} `DATABASE_IN_USE` if another process has the file open.
 */
function lockSqlite(file: string): () => void {
  if (!existsSync(file)) return () => undefined;
  const database = new Database(file, { timeout: 1000 });
  try {
    database.pragma('journal_mode = DELETE');
    database.exec('BEGIN EXCLUSIVE');
  } catch (error) {
    database.close();
    const code = readErrorCode(error);
    if (/^SQLITE_(BUSY|LOCKED)/.test(code)) throw databaseInUseError(file, error);
    if (!/^SQLITE_(NOTADB|CORRUPT)/.test(code)) throw explainSqliteError(file, error);
  }
  return () => void database.close();
}

function databaseInUseError(file: string, cause: unknown): DatabaseError {
  const message = `The database ${file} is in use by a server or another command.\nStop that process first; nothing was changed.`;
  return new DatabaseError('DATABASE_IN_USE', message, { cause });
}
