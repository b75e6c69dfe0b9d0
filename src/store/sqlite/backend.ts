import { closeSync, existsSync, mkdirSync, openSync, realpathSync } from 'node:fs';
import { dirname } from 'node:path';
import type { SqlDriverAdapterFactory } from '@prisma/driver-adapter-utils';
import { PrismaClient } from '../../../prisma/generated/sqlite/client.ts';
import { systemClock } from '../../lib/clock.ts';
import {
  copyOwnership,
  privateFileMode,
  privateDirectoryMode,
  restrictToOwner,
} from '../../lib/file-permissions.ts';
import type { CreatePrisma, StoreBackend } from '../backend.ts';
import { recordStatements } from '../dependencies.ts';
import type { Migration, MigrationOptions } from '../migrations.ts';
import { createSqliteAdapter } from './adapter.ts';
import { createSqliteFeed } from './change-feed.ts';
import { migrateSqlite } from './migrations.ts';
import { createSqliteRevision } from './revision.ts';

/** Opens a SQLite database that only its owner can access, creating the file and its folder if needed. */
export async function openSqlite(
  file: string,
  migrations: readonly Migration[] | undefined,
  options: MigrationOptions & { readonly createPrisma?: CreatePrisma },
): Promise<StoreBackend> {
  mkdirSync(dirname(file), { recursive: true, mode: privateDirectoryMode });
  const isNew = !existsSync(file);
  // SQLite creates the WAL file with the same owner and permissions as the database file.
  closeSync(openSync(file, 'a', privateFileMode));
  if (isNew) copyOwnership(file, dirname(file));
  const appliedMigrations = migrations ? migrateSqlite(file, migrations, options) : [];
  // An existing file may be world-readable. The migration has already rejected other programs' databases.
  if (migrations)
    for (const suffix of ['', '-wal', '-shm']) restrictToOwner(realpathSync(file) + suffix, options.warn);
  const writes = { hasFailed: false };
  const onUnwritable = () => {
    writes.hasFailed = true;
  };
  const adapter = createSqliteAdapter({ file, clock: systemClock, onUnwritable });
  const prisma = await (options.createPrisma ?? createSqliteClient)(recordStatements(adapter));
  await prisma.$connect();
  const revision = createSqliteRevision(file);
  return {
    prisma,
    revision,
    changes: createSqliteFeed(prisma, revision),
    appliedMigrations,
    writes,
    updateStatistics: adapter.updateStatistics,
  };
}

export function createSqliteClient(adapter: SqlDriverAdapterFactory): PrismaClient {
  return new PrismaClient({ adapter, errorFormat: 'minimal' });
}
