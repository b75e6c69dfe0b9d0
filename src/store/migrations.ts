import { hash } from 'node:crypto';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import type { PrismaClient } from '../../prisma/types.ts';
import { HubError } from '../lib/hub-error.ts';
import { locatePackageFile } from '../lib/package-files.ts';
import type { DatabaseLocation } from './database-url.ts';
import { DatabaseError } from './errors.ts';

/** A migration from `prisma/<provider>/migrations/<name>/migration.sql`. */
export interface Migration {
  readonly name: string;
  readonly sql: string;
  /** Hex-encoded SHA-256 hash of the file, as recorded by Prisma. */
  readonly checksum: string;
}

/** A row of the `_prisma_migrations` table. */
export interface AppliedMigration {
  readonly name: string;
  readonly checksum: string;
}

export interface MigrationOptions {
  /** Whether pending migrations may be applied to an existing database. A new database is always migrated. */
  readonly upgrade?: boolean;
  /** Receives warnings about the database's setup, and the path of the backup that precedes an upgrade. */
  readonly warn?: (message: string) => void;
}

/** Thrown when the database schema is incompatible with this version of Template Hub. */
class MigrationError extends HubError {}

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
      return { name, sql, checksum: hash('sha256', sql) };
    });
}

/**
 * The two histories of a 0.10.0 database, which the initial migration replaces. Each has the name of its first
 * migration, and the SHA-256 of its sorted, comma-separated checksums for SQLite and for PostgreSQL.
 */
const squashedHistories = [
  // Created after 0.3.0: the 38 migrations of 0.10.0.
  {
    first: '20261227000000_initial',
    digests: [
      '18dec84e8ae74853dc842fb0eb642702464fb80255fd17f359dad4588986fb89',
      'af66fb17e32bd0a7c8f06ee73f2677cb0e96bfc9657bab2b94e3703dac4afdaf',
    ],
  },
  // Created by 0.3.0 or earlier: the 48 migrations of 0.3.0, then all but the first of 0.10.0.
  {
    first: '20261123004328_initial',
    digests: [
      '99700db12e832a96a02b9faac3a99aea9172f59f808645719571d9754adb3ca7',
      'f1a2f387f747eaeef38b09796309d75c53357a3c56d8e83b33bc6bf7b177943e',
    ],
  },
];

const tooOldMessage = `The database is from a version before 0.10.0 and was not changed.
Stop all servers, and upgrade it with 0.10.0 first. In your checkout, run:
  git checkout d770ec1e && npm ci
  npm run -s hub -- migrate --scan-only
  git checkout - && npm ci
  npm run -s hub -- migrate --scan-only
To restore an old backup, run this after the first command:
  npm run -s hub -- restore <file>
For a package or a container, see docs/operations/upgrading.md.`;

/**
 * Counts a complete history of version 0.10.0 as the initial migration, whose name sorts after all that it replaces.
 * The stored history is never rewritten.
 *
 * @throws {MigrationError} `DATABASE_TOO_OLD` if the database has only a part of such a history.
 */
function squashHistory(
  [initial]: readonly Migration[],
  applied: readonly AppliedMigration[],
): readonly AppliedMigration[] {
  const history = squashedHistories.find(({ first }) => applied.some(({ name }) => name === first));
  if (!initial || !history) return applied;
  const checksums = applied.filter(({ name }) => name < initial.name).map(({ checksum }) => checksum);
  if (!history.digests.includes(hash('sha256', checksums.toSorted().join())))
    throw new MigrationError('DATABASE_TOO_OLD', tooOldMessage);
  return [initial, ...applied.filter(({ name }) => name > initial.name)];
}

/**
 * Returns the migrations that have not been applied.
 *
 * @throws {MigrationError} `MIGRATION_UNKNOWN` if a newer version migrated the database,
 * `MIGRATION_CHANGED` if a checksum differs, or `DATABASE_TOO_OLD` if it predates version 0.10.0.
 * @throws {DatabaseError} `DATABASE_OUTDATED` if an existing database needs an upgrade and `upgrade` is false.
 */
export function selectPendingMigrations(
  migrations: readonly Migration[],
  history: readonly AppliedMigration[],
  upgrade = true,
): Migration[] {
  const applied = squashHistory(migrations, history);
  const byName = new Map(migrations.map((migration) => [migration.name, migration]));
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
  const done = new Set(applied.map((migration) => migration.name));
  const pending = migrations.filter((migration) => !done.has(migration.name));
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
