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
import { copyOwnership, privateDirectoryMode, privateFileMode } from '../../lib/file-permissions.ts';
import { DatabaseError, explainSqliteError, readErrorCode } from '../errors.ts';
import { readBundledMigrations, selectPendingMigrations, type Migration } from '../migrations.ts';
import { dropChangeTracking } from './change-feed.ts';
import { readAppliedMigrations } from './migrations.ts';

export interface BackupOptions {
  /** The store's SQLite file. */
  readonly database: string;
  /** Where the backup goes. */
  readonly file: string;
  /** Whether a file that is there is replaced. */
  readonly force: boolean;
}

/**
 * Writes a backup of a SQLite store, beside a server that goes on writing. The file is there as a whole or not at all.
 *
 * @throws {DatabaseError} DATABASE_MISSING, BACKUP_EXISTS, NO_FOLDER, or what is wrong with the database
 * @returns its size in bytes.
 */
export async function backUpSqlite({ database, file, force }: BackupOptions): Promise<number> {
  if (!existsSync(database)) throw new DatabaseError('DATABASE_MISSING', `There is no database ${database}.`);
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
}

function validateBackupTarget({ database, file, force }: BackupOptions): void {
  const folder = dirname(file);
  if (!existsSync(folder))
    throw new DatabaseError('NO_FOLDER', `There is no folder ${folder}: make it first.`);
  if (!existsSync(file)) return;
  const refuse = (reason: string) => new DatabaseError('BACKUP_EXISTS', `${file} ${reason}.`);
  if (statSync(file).isDirectory()) throw refuse('is a folder: name a file in it');
  if (realpathSync(file) === realpathSync(database))
    throw refuse('is the database itself: name another file');
  if (!force) throw refuse('is there already: name another file, or replace it with --force');
}

export interface RestoreOptions {
  /** The backup; it is only read. */
  readonly file: string;
  /** The store's SQLite file. */
  readonly database: string;
  /** Epoch milliseconds. */
  readonly now: number;
}

/** What was restored. */
export interface RestoreResult extends BackupContents {
  readonly bytes: number;
  /** Where the former database is; absent where there was none. */
  readonly kept?: string;
}

/**
 * Puts a backup in the place of a SQLite store that nobody works on. What is there stays beside it under a new name; with
 * a fault of any kind everything stays as it is.
 *
 * @throws {DatabaseError | MigrationError} BACKUP_MISSING, DATABASE_IN_USE, DATABASE_DAMAGED, DATABASE_FOREIGN,
 *   MIGRATION_UNKNOWN, MIGRATION_CHANGED
 */
export async function restoreSqlite({ file, database, now }: RestoreOptions): Promise<RestoreResult> {
  if (!existsSync(file)) throw new DatabaseError('BACKUP_MISSING', `There is no backup ${file}.`);
  mkdirSync(dirname(database), { recursive: true, mode: privateDirectoryMode });
  const release = lockSqlite(database);
  const fresh = `${database}.${process.pid}.part`;
  try {
    const bytes = await copySqlite(file, fresh);
    const contents = readContents(fresh, file, readBundledMigrations('sqlite'));
    resetChangeFeed(fresh);
    copyOwnership(fresh, database);
    const kept = archiveDatabase(database, now);
    renameSync(fresh, database);
    return { ...contents, bytes, ...(kept !== undefined && { kept }) };
  } finally {
    rmSync(fresh, { force: true });
    release();
  }
}

/** Places in the feed of the former database mean other writes than in this one. */
function resetChangeFeed(fresh: string): void {
  const database = new Database(fresh);
  try {
    dropChangeTracking(database);
  } finally {
    database.close();
  }
}

/** Gives the former database another name, and its log (which only a damaged one still has) the same. */
function archiveDatabase(database: string, now: number): string | undefined {
  if (!existsSync(database)) return undefined;
  const kept = `${database}.before-${new Date(now).toISOString().replaceAll(/[:.]/g, '-')}`;
  for (const suffix of ['-wal', '-shm', '-journal', '']) {
    if (existsSync(database + suffix)) renameSync(database + suffix, kept + suffix);
  }
  return kept;
}

/** As many pages as there are: what SQLite's backup takes in one step. */
const allPages = 0x7fff_ffff;

/** How long the lock of another process is waited for, milliseconds. */
const lockTimeoutMs = 15_000;

const integrityResultSchema = z.array(z.string());

/**
 * Copies a SQLite file into a new one of mode 0600, as it is at one moment, whoever writes to it meanwhile: SQLite's
 * backup within one reading transaction. The copy is one file, without a log beside it, and was read through afterwards.
 *
 * @throws {DatabaseError} of the file, or DATABASE_DAMAGED when the copy does not hold together; none is left then.
 * @returns its size in bytes.
 */
async function copySqlite(from: string, to: string): Promise<number> {
  closeSync(openSync(to, 'wx', privateFileMode));
  try {
    await copyPages(from, to);
    checkIntegrity(from, to);
    return statSync(to).size;
  } catch (error) {
    for (const suffix of ['', '-journal', '-wal', '-shm']) rmSync(to + suffix, { force: true });
    throw explainSqliteError(from, error);
  }
}

async function copyPages(from: string, to: string): Promise<void> {
  const database = new Database(from, { readonly: true, fileMustExist: true, timeout: lockTimeoutMs });
  try {
    // Without a transaction the copy would begin anew at each write of a server, and might never end.
    database.exec('BEGIN');
    database.prepare('SELECT count(*) FROM sqlite_schema').get();
    await database.backup(to, { progress: () => allPages });
  } finally {
    database.close();
  }
}

function checkIntegrity(from: string, copy: string): void {
  const database = new Database(copy, { timeout: lockTimeoutMs });
  try {
    database.pragma('journal_mode = DELETE');
    const found = integrityResultSchema.parse(database.prepare('PRAGMA integrity_check(3)').pluck().all());
    if (found.length === 1 && found[0] === 'ok') return;
    const message = `The database ${from} is damaged: ${found.join('; ')}.`;
    throw new DatabaseError('DATABASE_DAMAGED', message);
  } finally {
    database.close();
  }
}

const countSchema = z.int();

/** What a database of ours holds. */
export interface BackupContents {
  readonly templates: number;
  /** Migrations that the next start applies. */
  readonly pending: number;
}

/**
 * Looks into a sound copy of `from`: whether it is one of ours at all, and (with `migrations`) one that this version knows.
 *
 * @throws {DatabaseError | MigrationError} DATABASE_FOREIGN, MIGRATION_UNKNOWN, MIGRATION_CHANGED
 */
function readContents(file: string, from: string, migrations: readonly Migration[]): BackupContents {
  return withHubDatabase(file, from, (database) => ({
    pending: selectPendingMigrations(migrations, readAppliedMigrations(database)).length,
    templates: countSchema.parse(database.prepare('SELECT count(*) FROM templates').pluck().get()),
  }));
}

/** @throws {DatabaseError} DATABASE_FOREIGN for a file that is none of ours, of whatever version. */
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
    const books = database.prepare("SELECT 1 FROM sqlite_schema WHERE name = '_prisma_migrations'").all();
    if (books.length === 1) return find(database);
    throw new DatabaseError('DATABASE_FOREIGN', `${from} is no database of Template Hub.`);
  } finally {
    database.close();
  }
}

/**
 * Takes a SQLite file for this process alone: whoever has it open (a server does all the time, offline too) holds a lock
 * that keeps its journal from being switched. Everything in its log is in the file afterwards. A damaged file serves
 * nobody, and needs no claim.
 *
 * @throws {DatabaseError} DATABASE_IN_USE
 * @returns what gives it back.
 */
export function lockSqlite(file: string): () => void {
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
  const message = `The database ${file} is in use: a server or a command works on it.\nStop it first; nothing was changed.`;
  return new DatabaseError('DATABASE_IN_USE', message, { cause });
}
