import { hash } from 'node:crypto';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import type { PrismaClient } from '../../prisma/types.ts';
import { describeError, HubError } from '../lib/hub-error.ts';
import { locatePackageFile } from '../lib/package-files.ts';
import type { DatabaseLocation } from './database-url.ts';
import { DatabaseError, readErrorCode } from './errors.ts';

/** A migration from `prisma/<provider>/migrations/<name>/migration.sql`. */
export interface Migration {
  readonly name: string;
  readonly sql: string;
  /** Hex-encoded SHA-256 hash of the file, as recorded by Prisma. */
  readonly checksum: string;
  /** A query from `notices.sql`, which runs before the migration. Its column `notice` says what the user must do. */
  readonly noticesSql?: string;
  /** The earlier migrations that this one squashes, from its folder `replaces/`. They lead to the same schema. */
  readonly replaces?: readonly Migration[];
}

/** A row of the `_prisma_migrations` table. */
export interface AppliedMigration {
  readonly name: string;
  readonly checksum: string;
}

export interface MigrationOptions {
  /** Whether pending migrations may be applied to an existing database. A new database is always migrated. */
  readonly upgrade?: boolean;
  /** Whether to back up an existing SQLite file before it is upgraded. Default: true. */
  readonly backUp?: boolean;
  /** Receives warnings about the database's setup, the path of the backup that precedes an upgrade, and its notices. */
  readonly warn?: (message: string) => void;
}

/** Thrown when the database schema is incompatible with this version of Template Hub. */
class MigrationError extends HubError {}

/** The codes with which SQLite and PostgreSQL reject a statement or its data. A lack of privileges is 42501. */
const rejectionCodes = /^(?:SQLITE_(?:ERROR|CONSTRAINT|MISMATCH)|2[23B]|42(?!501))/;

/** Explains a migration that the database has rejected. Other errors, such as a full disk, are returned unchanged. */
export function explainMigrationError({ name }: Migration, error: unknown): unknown {
  if (!rejectionCodes.test(readErrorCode(error))) return error;
  return new MigrationError(
    'MIGRATION_FAILED',
    `Database migration ${name} failed: ${describeError(error)}.\nThe database is unchanged. Keep using the previous version of Template Hub, and report this error.`,
    { cause: error },
  );
}

/** SQL that creates the migration history table in the format that `prisma migrate` expects. */
export const createMigrationsTableSql = `CREATE TABLE IF NOT EXISTS "_prisma_migrations" (
  "id" TEXT PRIMARY KEY NOT NULL,
  "checksum" TEXT NOT NULL,
  "finished_at" TIMESTAMP,
  "migration_name" TEXT NOT NULL,
  "logs" TEXT,
  "rolled_back_at" TIMESTAMP,
  "started_at" TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP,
  "applied_steps_count" INTEGER NOT NULL DEFAULT 0
)`;

/** Reads the migrations shipped with this version. */
export function readBundledMigrations(provider: 'sqlite' | 'postgresql'): Migration[] {
  return readMigrations(locatePackageFile('prisma', provider, 'migrations'));
}

/** Reads the migrations in a directory, sorted by name. */
export function readMigrations(folder: string): Migration[] {
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map((entry) => entry.name)
    .sort()
    .map((name) => {
      const sql = readFileSync(join(folder, name, 'migration.sql'), 'utf8');
      const replaced = join(folder, name, 'replaces');
      const replaces = existsSync(replaced) ? readMigrations(replaced) : [];
      const notices = join(folder, name, 'notices.sql');
      const noticesSql = existsSync(notices) ? readFileSync(notices, 'utf8') : undefined;
      return { name, sql, checksum: hash('sha256', sql), noticesSql, replaces };
    });
}

/**
 * Lists the migrations that a database goes through. One that has started the migrations which a squash replaces goes
 * through all of those instead of the squash, so its stored history is never rewritten.
 */
function traceHistory(migrations: readonly Migration[], applied: ReadonlySet<string>): Migration[] {
  return migrations.flatMap((migration) => {
    const replaced = traceHistory(migration.replaces ?? [], applied);
    return replaced.some(({ name }) => applied.has(name)) ? replaced : [migration];
  });
}

/**
 * Returns the migrations that have not been applied.
 *
 * @throws {MigrationError} `MIGRATION_UNKNOWN` if a newer version migrated the database, or
 * `MIGRATION_CHANGED` if a checksum differs.
 * @throws {DatabaseError} `DATABASE_OUTDATED` if an existing database needs an upgrade and `upgrade` is false.
 */
export function selectPendingMigrations(
  migrations: readonly Migration[],
  applied: readonly AppliedMigration[],
  upgrade = true,
): Migration[] {
  const done = new Set(applied.map((migration) => migration.name));
  const history = traceHistory(migrations, done);
  const byName = new Map(history.map((migration) => [migration.name, migration]));
  for (const { name, checksum } of applied) {
    const migration = byName.get(name);
    if (!migration) {
      throw new MigrationError(
        'MIGRATION_UNKNOWN',
        `The database contains the unknown migration ${name}. Run a newer version of Template Hub, or restore a backup.`,
      );
    }
    if (migration.checksum !== checksum) {
      throw new MigrationError(
        'MIGRATION_CHANGED',
        `The checksum of applied migration ${name} does not match this version. Run the version that migrated the database, or restore a backup.`,
      );
    }
  }
  const pending = history.filter((migration) => !done.has(migration.name));
  if (upgrade || applied.length === 0 || pending.length === 0) return pending;
  throw new DatabaseError(
    'DATABASE_OUTDATED',
    'The database is from an older version. Upgrade it with: template-hub migrate --scan-only\nStarting "template-hub serve" also upgrades it. Stop older servers first, because they\ncannot use it afterwards. SQLite is backed up automatically; PostgreSQL is not.',
  );
}

/** A difference between the applied and the expected migrations, found after the database was opened. */
export interface MigrationMismatch {
  /**
   * The cause of the mismatch: a newer version migrated the database (`newer`), or the database was replaced
   * with an incompatible one (`wrong`).
   */
  readonly kind: 'newer' | 'wrong';
  readonly reason: string;
}

export const selectAppliedMigrationsSql =
  'SELECT migration_name AS name, checksum FROM _prisma_migrations WHERE finished_at IS NOT NULL';

/** Validates the rows of a migration's `noticesSql`, and returns their messages. */
export const noticesSchema = z.array(z.object({ notice: z.string() }).transform(({ notice }) => notice));

/** Validates the rows returned by the `selectAppliedMigrationsSql` query. */
export const appliedMigrationsSchema = z.array(z.object({ name: z.string(), checksum: z.string() }));

/**
 * Returns a function that compares the applied migrations with the bundled ones. The function resolves to the
 * mismatch, or to undefined if they are identical.
 */
export function createMigrationCheck({
  prisma,
  provider,
}: {
  prisma: PrismaClient;
  provider: DatabaseLocation['provider'];
}): () => Promise<MigrationMismatch | undefined> {
  const migrations = readBundledMigrations(provider);
  return async () => {
    const rows = await prisma.$queryRawUnsafe(selectAppliedMigrationsSql);
    return compareMigrations(migrations, appliedMigrationsSchema.parse(rows));
  };
}

function compareMigrations(
  migrations: readonly Migration[],
  applied: readonly AppliedMigration[],
): MigrationMismatch | undefined {
  try {
    const [first] = selectPendingMigrations(migrations, applied);
    if (first === undefined) return undefined;
    return {
      kind: 'wrong',
      reason: `Database migration ${first.name} is not applied. Restart the server to apply it.`,
    };
  } catch (error) {
    if (!(error instanceof MigrationError)) throw error;
    return { kind: error.code === 'MIGRATION_UNKNOWN' ? 'newer' : 'wrong', reason: error.message };
  }
}
