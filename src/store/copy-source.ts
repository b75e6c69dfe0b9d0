/** Reads a database of any version in today's schema, and leaves it usable by the version that wrote it. */
import { mkdtempSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Database } from './database.ts';
import { DatabaseError } from './errors.ts';
import { readBundledMigrations } from './migrations.ts';
import { migrateForReading } from './postgresql/migrations.ts';
import { copySqlite } from './sqlite/backup.ts';
import { migrateSqlite } from './sqlite/migrations.ts';
import { openStore, type Store } from './store.ts';

/** The database that `copyStore` reads. */
export interface CopySource extends Pick<Store, 'provider' | 'tables' | 'close'> {
  /** Runs `work` in a transaction that sees a consistent snapshot and changes nothing. */
  read(work: (database: Database) => Promise<number>): Promise<number>;
}

/** Receives the notices of the migrations. */
type Warn = (message: string) => void;

/** Time limits for the copy transactions, in milliseconds. */
export const copyLimits = { maxWait: 30_000, timeout: 3_600_000 };

const reading = { ...copyLimits, isolationLevel: 'Serializable' } as const;

/**
 * Opens the source of a copy. An older SQLite file is upgraded in a temporary copy, and an older PostgreSQL database in
 * a transaction that is rolled back.
 *
 * @throws The errors of `openStore`, except `DATABASE_OUTDATED`.
 */
export async function openCopySource(url: string, warn: Warn): Promise<CopySource> {
  try {
    return toCopySource(await openStore({ url, mustExist: true }));
  } catch (error) {
    if (!(error instanceof DatabaseError && error.code === 'DATABASE_OUTDATED')) throw error;
    return url.startsWith('file:')
      ? openOlderSqlite(url.slice('file:'.length), warn)
      : openOlderPostgresql(url, warn);
  }
}

/** Makes an open store the source of a copy. */
export function toCopySource(store: Store): CopySource {
  return { ...store, read: (work) => store.prisma.$transaction(work, reading) };
}

async function openOlderSqlite(file: string, warn: Warn): Promise<CopySource> {
  // The system's temporary directory may be too small for the database.
  const folder = mkdtempSync(join(dirname(file), 'upgrade-'));
  const remove = () => rmSync(folder, { recursive: true, force: true });
  try {
    const copy = join(folder, 'copy.db');
    await copySqlite(file, copy);
    migrateSqlite(copy, readBundledMigrations('sqlite'), { backUp: false, warn });
    const store = await openStore({ url: `file:${copy}` });
    return { ...toCopySource(store), close: () => store.close().finally(remove) };
  } catch (error) {
    remove();
    throw error;
  }
}

async function openOlderPostgresql(url: string, warn: Warn): Promise<CopySource> {
  const store = await openStore({ url, migrate: false });
  const read: CopySource['read'] = (work) =>
    store.prisma.$transaction(async (database) => {
      await database.$executeRawUnsafe('SAVEPOINT unchanged');
      await migrateForReading(database, readBundledMigrations('postgresql'), warn);
      const result = await work(database);
      await database.$executeRawUnsafe('ROLLBACK TO SAVEPOINT unchanged');
      return result;
    }, reading);
  return { ...store, read };
}
