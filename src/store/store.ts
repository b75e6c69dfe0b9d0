import { existsSync } from 'node:fs';
import type { PrismaClient } from '../../prisma/generated/sqlite/client.ts';
import { createVault, openKeyFile, type KeySource, type Vault } from '../lib/vault.ts';
import {
  noNotifications,
  type Notifications,
  type StandbyOptions,
  type StandbyReader,
  type StoreBackend,
} from './backend.ts';
import type { ChangeFeed } from './change-feed.ts';
import { parseDatabaseUrl, type DatabaseLocation } from './database-url.ts';
import type { Database } from './database.ts';
import { DatabaseError, explainPostgresqlError, explainSqliteError } from './errors.ts';
import { readBundledMigrations } from './migrations.ts';
import { retryTransaction } from './retry.ts';
import type { Revision } from './revision.ts';
import type { AccessScope } from './sql/access-scope.ts';
import { readTables, type Tables } from './sql/tables.ts';

/** The open database of Template Hub. */
export interface Store {
  readonly prisma: PrismaClient;
  /** Absent where no standby answers queries; see `preferStandby`. */
  readonly queries?: StandbyReader;
  readonly provider: DatabaseLocation['provider'];
  /** What statements of one's own are written with. */
  readonly tables: Tables;
  /** For whom it is read; absent where there is everything. */
  readonly scope?: AccessScope;
  /** Names of the migrations that were applied at this start. */
  readonly appliedMigrations: readonly string[];
  /** Tells whether anything was written since a moment: what cached answers are keyed by. */
  readonly revision: Pick<Revision, 'current'>;
  /** What is written, thing by thing: what streams are told by. */
  readonly changes: ChangeFeed;
  /** Between the processes on a PostgreSQL; SQLite has none. */
  readonly notifications: Notifications;
  /**
   * One short transaction: reads and writes only, never a call to Proxmox inside. Where it conflicts with another one it is
   * done again, so `work` changes nothing but the database.
   *
   * `work` must use only the client it is given. On SQLite, `store.prisma` waits for the open transaction, so awaiting it
   * inside `work` blocks the store until the transaction times out.
   */
  transaction<T>(work: (database: Database) => Promise<T>): Promise<T>;
  /** Whether it can be written, as far as that is known. While it could not, it is tried anew. */
  canWrite(): Promise<boolean>;
  /** Seals and opens the secrets in it. */
  readonly vault: Vault;
  /** Overwrites what was deleted or replaced, in its file and its journal. PostgreSQL's own vacuum does so by itself. */
  wipe(): Promise<void>;
  close(): Promise<void>;
}

export interface OpenStoreOptions {
  /** A DATABASE_URL. */
  readonly url: string;
  /** Folder that a relative file counts from; default: the working directory. */
  readonly folder?: string;
  /** Where there is nothing to read a new database would only hide a mistake: a file that is not there is refused. */
  readonly mustExist?: boolean;
  /**
   * Keys for the secrets in it, the current one first. Without any, SQLite has a file with one beside the database, made
   * when a secret is stored first, and PostgreSQL takes no secret.
   */
  readonly secretKeys?: readonly string[];
  /** Of PostgreSQL only. Nobody waits for it. */
  readonly standby?: StandbyOptions;
  /** Aborted: a PostgreSQL that does not answer is waited for no longer. */
  readonly signal?: AbortSignal;
  /** Receives warnings about the database's setup. */
  readonly warn?: (message: string) => void;
}

/** Milliseconds. A transaction may wait until another process gives SQLite's lock back, which is longer than it may take. */
const transactionLimits = { maxWait: 30_000, timeout: 15_000 };

/**
 * Opens the store at a DATABASE_URL, creating and migrating it first.
 *
 * @throws {DatabaseUrlError | DatabaseError | MigrationError} when the URL or the database does not fit.
 */
export async function openStore(options: OpenStoreOptions): Promise<Store> {
  const location = parseDatabaseUrl(options.url, options.folder);
  if (options.mustExist) requireFile(location);
  const backend = await openBackend(location, options);
  const { prisma, queries, revision, changes, notifications, appliedMigrations, writes } = backend;
  return {
    prisma,
    queries,
    provider: location.provider,
    tables: readTables(),
    appliedMigrations,
    revision,
    changes,
    notifications: notifications ?? noNotifications,
    transaction: async (work) => {
      const result = await retryTransaction((onWorked) =>
        prisma.$transaction(async (database) => {
          const worked = await work(database);
          onWorked();
          return worked;
        }, transactionLimits),
      );
      revision.bump();
      return result;
    },
    canWrite: async () => {
      if (!writes?.isRefused) return true;
      writes.isRefused = !(await probeWrite(prisma));
      return !writes.isRefused;
    },
    vault: createVault(selectKeySource(location, options.secretKeys)),
    wipe: async () => {
      if (location.provider === 'sqlite') await wipeSqlite(prisma);
    },
    close: async () => {
      await queries?.close();
      await prisma.$disconnect();
      await revision.close();
    },
  };
}

/** Writes a row that needs room, and takes it away: what is small finds a place in a full database as well. */
async function probeWrite(prisma: PrismaClient): Promise<boolean> {
  const name = 'can it be written';
  const where = { name };
  const row = { name, owner: 'x'.repeat(65_536), expiresAt: new Date(0) };
  try {
    await prisma.lease.upsert({ where, create: row, update: row });
    await prisma.lease.deleteMany({ where });
    return true;
  } catch (error) {
    if (error instanceof Error) return false;
    throw error;
  }
}

/** Only the code of the database that is used is loaded: each Prisma client takes megabytes. */
async function openBackend(
  location: DatabaseLocation,
  { signal, standby, warn }: Pick<OpenStoreOptions, 'signal' | 'standby' | 'warn'>,
): Promise<StoreBackend> {
  const migrations = readBundledMigrations(location.provider);
  if (location.provider === 'sqlite') {
    const { openSqlite } = await import('./sqlite/backend.ts');
    return openSqlite(location.file, migrations, warn).catch((error: unknown) => {
      throw explainSqliteError(location.file, error);
    });
  }
  const { openPostgresql } = await import('./postgresql/backend.ts');
  return openPostgresql(location.url, { migrations, signal, standby, warn }).catch((error: unknown) => {
    throw explainPostgresqlError(location.url, error);
  });
}

function selectKeySource(location: DatabaseLocation, given: readonly string[] = []): KeySource | undefined {
  if (given.length > 0) return { read: () => given };
  return location.provider === 'sqlite' ? openKeyFile(location.file) : undefined;
}

/** All pages are written anew, and the WAL is emptied. */
async function wipeSqlite(prisma: PrismaClient): Promise<void> {
  await prisma.$executeRawUnsafe('VACUUM');
  await prisma.$queryRawUnsafe('PRAGMA wal_checkpoint(TRUNCATE)');
}

function requireFile(location: DatabaseLocation): void {
  if (location.provider !== 'sqlite' || existsSync(location.file)) return;
  const message = `There is no database ${location.file}.\nCorrect DATABASE_URL or --database, or make it: hub scan`;
  throw new DatabaseError('DATABASE_MISSING', message);
}
