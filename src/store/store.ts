import { existsSync } from 'node:fs';
import type { PrismaClient } from '../../prisma/types.ts';
import { createVault, openKeyFile, type KeySource, type Vault } from '../lib/vault.ts';
import type { AccessScope } from './access-scope.ts';
import { noNotifications, type CreatePrisma, type Notifications, type StoreBackend } from './backend.ts';
import type { ChangeFeed } from './change-feed.ts';
import { parseDatabaseUrl, type DatabaseLocation } from './database-url.ts';
import type { Database } from './database.ts';
import { recordBatchedReads } from './dependencies.ts';
import { DatabaseError, explainPostgresqlError, explainSqliteError } from './errors.ts';
import { readBundledMigrations } from './migrations.ts';
import { retryTransaction } from './retry.ts';
import type { Revision } from './revision.ts';
import { readTables, type Tables } from './tables.ts';
import { explainTransactionError, transactionLimits } from './transaction-limits.ts';

/** An open Template Hub database. */
export interface Store {
  readonly prisma: PrismaClient;
  readonly provider: DatabaseLocation['provider'];
  /** The columns and relations of each Prisma model. */
  readonly tables: Tables;
  /** The caller's access scope. Without a scope, all rows are accessible. */
  readonly scope?: AccessScope;
  /** The store that this one restricts to `scope`. What is derived from it must be filtered by that scope. */
  readonly unscoped?: Store;
  /** Names of the migrations applied when the database was opened. */
  readonly appliedMigrations: readonly string[];
  /** Per-table write counters, used to invalidate cached responses. */
  readonly revision: Omit<Revision, 'close'>;
  /** The feed of inserted, updated and deleted rows, used by GraphQL subscriptions. */
  readonly changes: ChangeFeed;
  /** Cross-process notifications. A no-op on SQLite. */
  readonly notifications: Notifications;
  /**
   * Runs a transaction and retries it on conflict. `work` must not call Proxmox or have other side
   * effects.
   *
   * `work` must use only the client it is given. On SQLite, `store.prisma` waits for the open transaction, so
   * awaiting it inside `work` blocks the store until the transaction times out.
   *
   * @throws {DatabaseError} `DATABASE_TIMEOUT` if it exceeds `transactionLimits`. Nothing is written in that case.
   */
  transaction<T>(work: (database: Database) => Promise<T>): Promise<T>;
  /** Returns whether the database is writable. Performs a test write only after a failed write, or with `testWrites`. */
  canWrite(): Promise<boolean>;
  /** Encrypts and decrypts stored secrets. */
  readonly vault: Vault;
  /**
   * Erases deleted data from the SQLite file and its WAL. Does nothing on PostgreSQL, which relies on
   * autovacuum.
   */
  wipe(): Promise<void>;
  /**
   * Updates the statistics from which SQLite chooses indexes, for the tables whose size has changed much. Does nothing
   * if the database is busy or unwritable, or on PostgreSQL, which relies on autovacuum. Must not be awaited inside a
   * transaction.
   */
  updateStatistics(): Promise<void>;
  close(): Promise<void>;
}

export interface OpenStoreOptions {
  /** The database URL, in the format of `DATABASE_URL`. */
  readonly url: string;
  /** Base directory for a relative SQLite path. Defaults to the working directory. */
  readonly folder?: string;
  /** Whether to fail if the SQLite file is missing, instead of creating an empty database. */
  readonly mustExist?: boolean;
  /** Whether to create and check the schema. If false, queries may fail on another version's schema. Default: true. */
  readonly migrate?: boolean;
  /** Whether to upgrade a database from an older version, after backing up a SQLite file. Default: false. */
  readonly upgrade?: boolean;
  /**
   * Encryption keys, with the current key first. Without keys, a SQLite store creates a key file next to the
   * database when needed, and a PostgreSQL store cannot save secrets.
   */
  readonly secretKeys?: readonly string[];
  /** Whether `canWrite` always performs a test write. A process that only reads has no other way to know. */
  readonly testWrites?: boolean;
  /** Cancels the initial connection to PostgreSQL. */
  readonly signal?: AbortSignal;
  /** Receives warnings about the database's setup. */
  readonly warn?: (message: string) => void;
  readonly createPrisma?: CreatePrisma;
}

/**
 * Opens a database, and creates its tables if it is new. Creates a missing SQLite file unless `mustExist` is set.
 *
 * @throws {DatabaseUrlError | DatabaseError | MigrationError} if the URL is invalid, or the database is
 * unavailable or incompatible. Without `upgrade`, an older database fails with `DATABASE_OUTDATED`.
 */
export async function openStore(options: OpenStoreOptions): Promise<Store> {
  const location = parseDatabaseUrl(options.url, options.folder);
  if (options.mustExist) requireFile(location);
  const backend = await openBackend(location, options);
  const { prisma, revision, changes, notifications, appliedMigrations, writes } = backend;
  return {
    prisma: recordBatchedReads(prisma),
    provider: location.provider,
    tables: readTables(),
    appliedMigrations,
    revision,
    changes,
    notifications: notifications ?? noNotifications,
    transaction: async (work) => {
      const result = await retryTransaction((beforeCommit) =>
        prisma.$transaction(async (database) => {
          const value = await work(database);
          beforeCommit();
          return value;
        }, transactionLimits),
      ).catch((error: unknown) => {
        throw explainTransactionError(error);
      });
      revision.bump();
      return result;
    },
    canWrite: async () => {
      if (!writes.hasFailed && !options.testWrites) return true;
      writes.hasFailed = !(await probeWrite(prisma));
      return !writes.hasFailed;
    },
    vault: createVault(selectKeySource(location, options.secretKeys)),
    wipe: async () => {
      if (location.provider !== 'sqlite') return;
      await prisma.$executeRawUnsafe('VACUUM');
      await prisma.$queryRawUnsafe('PRAGMA wal_checkpoint(TRUNCATE)');
    },
    updateStatistics: async () => backend.updateStatistics?.(),
    close: async () => {
      // SQLite's last connection removes the WAL, unless it is read-only like that of `revision`.
      await revision.close();
      await prisma.$disconnect();
    },
  };
}

/**
 * Tests whether the database is writable. Uses a large row, because a small row could fit into an existing
 * page even if the disk is full.
 */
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

/** Imports and opens only the selected backend, because each Prisma client uses megabytes of memory. */
async function openBackend(
  location: DatabaseLocation,
  { signal, warn, createPrisma, migrate = true, upgrade = false }: OpenStoreOptions,
): Promise<StoreBackend> {
  const migrations = migrate ? readBundledMigrations(location.provider) : undefined;
  if (location.provider === 'sqlite') {
    const { openSqlite } = await import('./sqlite/backend.ts');
    return openSqlite(location.file, migrations, { upgrade, warn, createPrisma }).catch((error: unknown) => {
      throw explainSqliteError(location.file, error);
    });
  }
  const { openPostgresql } = await import('./postgresql/backend.ts');
  return openPostgresql(location.url, { migrations, upgrade, signal, warn }).catch((error: unknown) => {
    throw explainPostgresqlError(location.url, error);
  });
}

function selectKeySource(location: DatabaseLocation, keys: readonly string[] = []): KeySource | undefined {
  if (keys.length > 0) return { read: () => keys };
  return location.provider === 'sqlite' ? openKeyFile(location.file) : undefined;
}

function requireFile(location: DatabaseLocation): void {
  if (location.provider !== 'sqlite' || existsSync(location.file)) return;
  const message = `The database ${location.file} does not exist.\nCheck DATABASE_URL or --database.\nStarting the server creates it, as does "template-hub scan" once a cluster is configured.\nTo set up a new installation, run: template-hub init`;
  throw new DatabaseError('DATABASE_MISSING', message);
}
