import { randomUUID } from 'node:crypto';
import { renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import Database from 'better-sqlite3';
import { z } from 'zod';
import { copyOwnership, privateFileMode } from '../../lib/file-permissions.ts';
import { DatabaseError } from '../errors.ts';
import {
  appliedMigrationsSchema,
  createMigrationsTableSql,
  explainMigrationError,
  noticesSchema,
  selectAppliedMigrationsSql,
  selectPendingMigrations,
  type AppliedMigration,
  type Migration,
  type MigrationOptions,
} from '../migrations.ts';
import { dropChangeTracking, installChangeTracking } from './change-feed.ts';
import { installWriteCounters } from './revision.ts';

/**
 * Enables WAL mode, applies pending migrations and returns their names. A single `BEGIN IMMEDIATE`
 * transaction serializes processes that start concurrently. An existing database is backed up first.
 *
 * @throws {DatabaseError | MigrationError} if the database is incompatible. The file is then left unchanged.
 */
export function migrateSqlite(
  file: string,
  migrations: readonly Migration[],
  options: MigrationOptions = {},
): string[] {
  assertCompatibleDatabase(file, migrations, options);
  const database = new Database(file);
  try {
    database.pragma('busy_timeout = 15000');
    database.pragma('journal_mode = WAL');
    return applyPending(database, migrations, options);
  } finally {
    database.close();
  }
}

function applyPending(
  database: Database.Database,
  migrations: readonly Migration[],
  { upgrade, warn, backUp = true }: MigrationOptions,
): string[] {
  const notices: string[] = [];
  const apply = database.transaction(() => {
    database.exec(createMigrationsTableSql);
    const applied = readAppliedMigrations(database);
    const pending = selectPendingMigrations(migrations, applied, upgrade);
    if (backUp && applied.length > 0 && pending[0]) {
      // With a fixed name, backups do not accumulate if a server keeps restarting after a failed migration.
      const backup = `${database.name}.before-${pending[0].name}`;
      writeBackup(database.name, backup);
      warn?.(`Upgrading the database. The previous version is backed up in ${backup}`);
    }
    const recordMigration = database.prepare(
      `INSERT INTO _prisma_migrations (id, checksum, migration_name, finished_at, applied_steps_count)
       VALUES (?, ?, ?, CURRENT_TIMESTAMP, 1)`,
    );
    if (pending.length > 0) dropChangeTracking(database);
    for (const migration of pending) {
      notices.push(...runMigration(database, migration));
      recordMigration.run(randomUUID(), migration.checksum, migration.name);
    }
    installWriteCounters(database);
    installChangeTracking(database);
    return pending.map((migration) => migration.name);
  });
  database.pragma('foreign_keys = OFF');
  const names = apply.immediate();
  for (const notice of notices) warn?.(notice);
  return names;
}

/** Runs a migration, and returns its notices. */
function runMigration(database: Database.Database, migration: Migration): string[] {
  try {
    const notices = migration.noticesSql ? database.prepare(migration.noticesSql).all() : [];
    database.exec(migration.sql);
    return noticesSchema.parse(notices);
  } catch (error) {
    throw explainMigrationError(migration, error);
  }
}

/** Copies the committed state. The caller holds the write lock, so no other process can upgrade the file meanwhile. */
function writeBackup(file: string, backup: string): void {
  const part = `${backup}.part`;
  const source = new Database(file, { readonly: true });
  try {
    rmSync(part, { force: true });
    writeFileSync(part, '', { mode: privateFileMode, flag: 'wx' });
    source.prepare('VACUUM INTO ?').run(part);
    copyOwnership(part, file);
    renameSync(part, backup);
  } finally {
    source.close();
    rmSync(part, { force: true });
  }
}

const tableNamesSchema = z.array(z.string());

/**
 * Rejects a database that has unknown migrations, or tables but no migration history. Must run before any write,
 * including a change of journal mode.
 *
 * @throws {DatabaseError | MigrationError} `DATABASE_UNRECOGNIZED`, or an error of `selectPendingMigrations`.
 */
export function assertCompatibleDatabase(
  file: string,
  migrations: readonly Migration[],
  { upgrade }: MigrationOptions,
): void {
  if ((statSync(file, { throwIfNoEntry: false })?.size ?? 0) === 0) return;
  const database = new Database(file, { readonly: true, timeout: 15_000 });
  try {
    const names = tableNamesSchema.parse(
      database.prepare("SELECT name FROM sqlite_schema WHERE type = 'table'").pluck().all(),
    );
    if (names.includes('_prisma_migrations'))
      selectPendingMigrations(migrations, readAppliedMigrations(database), upgrade);
    else if (names.length > 0) throw unrecognizedDatabaseError(file, names);
  } finally {
    database.close();
  }
}

function unrecognizedDatabaseError(file: string, names: readonly string[]): DatabaseError {
  const some = names.slice(0, 3).join(', ');
  return new DatabaseError(
    'DATABASE_UNRECOGNIZED',
    `The database ${file} cannot be opened: it belongs to another program (it has the tables ${some}${names.length > 3 ? ' …' : ''}).
Choose another file. To migrate a database from the legacy Python application, run: template-hub import <file>`,
  );
}

export function readAppliedMigrations(database: Database.Database): AppliedMigration[] {
  const applied = database.prepare(selectAppliedMigrationsSql);
  return appliedMigrationsSchema.parse(applied.all());
}
