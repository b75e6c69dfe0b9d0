import { createHash } from 'node:crypto';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import type { PrismaClient } from '../../prisma/generated/sqlite/client.ts';
import { HubError } from '../lib/hub-error.ts';
import type { DatabaseLocation } from './database-url.ts';

/** One migration as it lies in `prisma/<provider>/migrations/<name>/migration.sql`. */
export interface Migration {
  readonly name: string;
  readonly sql: string;
  /** SHA-256 of the file, hex, as Prisma records it. */
  readonly checksum: string;
}

/** A row of `_prisma_migrations`, Prisma's own book of what was applied. */
export interface AppliedMigration {
  readonly name: string;
  readonly checksum: string;
}

/** The database does not fit this version of Template Hub. */
class MigrationError extends HubError {}

/** Layout of Prisma's book, so that `prisma migrate` understands a database that this runner made. */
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

/** The migrations that this version has for a provider. */
export function readBundledMigrations(provider: 'sqlite' | 'postgresql'): Migration[] {
  return readMigrations(join(import.meta.dirname, '..', '..', 'prisma', provider, 'migrations'));
}

/** Reads the migrations of a folder in the order of their names. */
export function readMigrations(folder: string): Migration[] {
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map((entry) => entry.name)
    .sort()
    .map((name) => {
      const sql = readFileSync(join(folder, name, 'migration.sql'), 'utf8');
      return { name, sql, checksum: createHash('sha256').update(sql).digest('hex') };
    });
}

/**
 * What is still to be applied.
 *
 * @throws {MigrationError} MIGRATION_UNKNOWN when the database was made by a newer version,
 *   MIGRATION_CHANGED when an applied migration is not the one that this version has.
 */
export function selectPendingMigrations(
  migrations: readonly Migration[],
  applied: readonly AppliedMigration[],
): Migration[] {
  const known = new Map(migrations.map((migration) => [migration.name, migration]));
  for (const { name, checksum } of applied) {
    const migration = known.get(name);
    if (!migration) {
      throw new MigrationError(
        'MIGRATION_UNKNOWN',
        `the database has the migration ${name}, which this version does not know: run the newer version, or restore a backup`,
      );
    }
    if (migration.checksum !== checksum) {
      throw new MigrationError(
        'MIGRATION_CHANGED',
        `the migration ${name} was applied in another form: this database belongs to another build`,
      );
    }
  }
  const done = new Set(applied.map((migration) => migration.name));
  return migrations.filter((migration) => !done.has(migration.name));
}

/** How an open database has come to differ from this version since it was opened. */
export interface MigrationMismatch {
  /** `newer`: a newer version has migrated it. `wrong`: it was replaced by one that this version cannot work with. */
  readonly kind: 'newer' | 'wrong';
  readonly reason: string;
}

/** Selects the completed migrations. */
export const selectAppliedMigrationsSql =
  'SELECT migration_name AS name, checksum FROM _prisma_migrations WHERE finished_at IS NOT NULL';

/** Validates the rows of `selectAppliedMigrationsSql`. */
export const appliedMigrationsSchema = z.array(z.object({ name: z.string(), checksum: z.string() }));

/** Makes a look into the database's book of migrations; undefined when all are applied, and no others. */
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

/** Compares what is applied with what this version has. Pure. */
function compareMigrations(
  migrations: readonly Migration[],
  applied: readonly AppliedMigration[],
): MigrationMismatch | undefined {
  try {
    const [first] = selectPendingMigrations(migrations, applied);
    if (first === undefined) return undefined;
    return { kind: 'wrong', reason: `the migration ${first.name} is not applied: start this server anew` };
  } catch (error) {
    if (!(error instanceof MigrationError)) throw error;
    return { kind: error.code === 'MIGRATION_UNKNOWN' ? 'newer' : 'wrong', reason: error.message };
  }
}
