import { closeSync, mkdirSync, openSync, realpathSync } from 'node:fs';
import { dirname } from 'node:path';
import { privateFile, privateFolder, restrictToOwner } from '../../lib/file-privacy.ts';
import { PrismaClient } from '../../../prisma/generated/sqlite/client.ts';
import { systemClock } from '../../lib/clock.ts';
import type { Backend } from '../backend.ts';
import type { Migration } from '../migrations.ts';
import { createSqliteAdapter } from './adapter.ts';
import { createSqliteFeed } from './change-feed.ts';
import { migrateSqlite } from './migrate.ts';
import { watchSqlite } from './revision.ts';

/** Opens a SQLite database that only its owner can access, creating the file and its folder if needed. */
export async function openSqlite(
  file: string,
  migrations: readonly Migration[],
  warn?: (message: string) => void,
): Promise<Backend> {
  mkdirSync(dirname(file), { recursive: true, mode: privateFolder });
  // SQLite gives a new WAL the mode of the database.
  closeSync(openSync(file, 'a', privateFile));
  const appliedMigrations = migrateSqlite(file, migrations);
  // Earlier versions created world-readable files. The migration has already rejected other programs' databases.
  for (const suffix of ['', '-wal', '-shm']) restrictToOwner(realpathSync(file) + suffix, warn);
  const writes = { isRefused: false };
  const onUnwritable = () => {
    writes.isRefused = true;
  };
  const adapter = createSqliteAdapter({ file, clock: systemClock, onUnwritable });
  const prisma = new PrismaClient({ adapter, errorFormat: 'minimal' });
  await prisma.$connect();
  return {
    prisma,
    revision: watchSqlite(file),
    changes: createSqliteFeed(prisma),
    appliedMigrations,
    writes,
  };
}
