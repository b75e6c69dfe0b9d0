import { PrismaBetterSqlite3 } from '@prisma/adapter-better-sqlite3';
import type {
  IsolationLevel,
  SqlDriverAdapter,
  SqlDriverAdapterFactory,
  SqlQuery,
  SqlResultSet,
  Transaction,
} from '@prisma/driver-adapter-utils';
import { z } from 'zod';
import { computeBackoff } from '../../lib/backoff.ts';
import type { Clock } from '../../lib/clock.ts';
import { createLimiter } from '../../lib/concurrency.ts';
import { retry } from '../../lib/retry.ts';
import { unwritableSqliteCodes } from '../errors.ts';

export interface SqliteAdapterOptions {
  /** Path of an existing database in WAL mode. */
  readonly file: string;
  readonly clock: Pick<Clock, 'sleep'>;
  /** Called when a statement fails because the database is full, read-only or damaged. */
  readonly onUnwritable: () => void;
}

/**
 * SQLite's maximum number of parameters per statement. By default, Prisma assumes 999 and rejects larger
 * queries that it cannot split.
 */
const maxBindValues = 32_766;

/** Keeps SQLite's page cache small, because the operating system caches the same pages. */
const limitPageCache = 'PRAGMA cache_size = -4000';

const lockTimeoutMs = 20_000;
const maxRetryDelayMs = 50;

/**
 * A no-op write that acquires the write lock when a transaction starts. Without it, Prisma's deferred
 * transactions fail if another process commits between their first read and write.
 */
const takeWriteLock = { sql: 'UPDATE leases SET fence = fence WHERE 0', args: [], argTypes: [] };
const rollBack = { sql: 'ROLLBACK', args: [], argTypes: [] };

/**
 * Analyzes each table that has no statistics, or has grown or shrunk tenfold since it got them. Otherwise it writes
 * nothing. See https://sqlite.org/pragma.html#pragma_optimize.
 */
const analyzeChangedTables = 'PRAGMA optimize = 0x10002';

/** Copies the WAL into the database file. Closing does that too, but not while another program has the file open. */
const checkpoint = 'PRAGMA wal_checkpoint(PASSIVE)';

interface SqliteAdapterFactory extends SqlDriverAdapterFactory {
  /** See `Store.updateStatistics`. It uses Prisma's connection, which would not notice another one's update. */
  readonly updateStatistics: () => Promise<void>;
}

/** Creates a Prisma driver adapter for SQLite that concurrent requests can share. */
export function createSqliteAdapter(options: SqliteAdapterOptions): SqliteAdapterFactory {
  // SQLite's own busy timeout would block the event loop.
  const factory = new PrismaBetterSqlite3({ url: `file:${options.file}`, timeout: 0 });
  let adapter: SerializedAdapter | undefined;
  return {
    provider: factory.provider,
    adapterName: factory.adapterName,
    connect: async () => {
      adapter = new SerializedAdapter(await factory.connect(), options);
      await adapter.executeScript(limitPageCache);
      return adapter;
    },
    updateStatistics: async () => adapter?.updateStatistics(),
  };
}

/**
 * Gives the connection to one statement or transaction at a time. Prisma's adapter has a single connection, so an unrelated
 * statement would otherwise join the open transaction, read its uncommitted rows and be rolled back with it.
 */
class SerializedAdapter implements SqlDriverAdapter {
  readonly provider = 'sqlite';
  readonly adapterName: string;
  readonly #driver: SqlDriverAdapter;
  readonly #options: SqliteAdapterOptions;
  readonly #connection = createLimiter(1);

  constructor(driver: SqlDriverAdapter, options: SqliteAdapterOptions) {
    this.adapterName = driver.adapterName;
    this.#driver = driver;
    this.#options = options;
  }

  getConnectionInfo() {
    return { supportsRelationJoins: false, maxBindValues };
  }

  queryRaw(query: SqlQuery): Promise<SqlResultSet> {
    return this.#runExclusive(() => this.#driver.queryRaw(query));
  }

  executeRaw(query: SqlQuery): Promise<number> {
    return this.#runExclusive(() => this.#driver.executeRaw(query));
  }

  executeScript(script: string): Promise<void> {
    return this.#runExclusive(() => this.#driver.executeScript(script));
  }

  startTransaction(level?: IsolationLevel): Promise<Transaction> {
    return this.#retryWhileBusy(async () => {
      const release = await this.#acquire();
      let transaction: Transaction | undefined;
      try {
        transaction = this.#wrapTransaction(await this.#driver.startTransaction(level), release);
        await transaction.executeRaw(takeWriteLock);
        return transaction;
      } catch (error) {
        await transaction?.rollback();
        release();
        throw error;
      }
    });
  }

  updateStatistics(): Promise<void> {
    return this.#maintain(analyzeChangedTables);
  }

  async dispose(): Promise<void> {
    try {
      await this.#maintain(checkpoint);
    } finally {
      await this.#runExclusive(() => this.#driver.dispose());
    }
  }

  /** Runs a script that can be left out if the database is busy or unwritable. */
  async #maintain(script: string): Promise<void> {
    try {
      await this.#connection.run(() => this.#driver.executeScript(script));
    } catch (error) {
      const code = readSqliteCode(error);
      if (!code.startsWith('SQLITE_BUSY') && !unwritableSqliteCodes.test(code)) throw error;
    }
  }

  #wrapTransaction(transaction: Transaction, release: () => void): Transaction {
    return {
      provider: transaction.provider,
      adapterName: transaction.adapterName,
      options: transaction.options,
      queryRaw: (query) => transaction.queryRaw(query).catch(this.#rethrow),
      executeRaw: (query) => transaction.executeRaw(query).catch(this.#rethrow),
      commit: () => transaction.commit().finally(release),
      rollback: async () => {
        // Prisma sends no ROLLBACK after a failed COMMIT, which can leave the transaction open. A second one fails harmlessly.
        await transaction.executeRaw(rollBack).catch(() => undefined);
        await transaction.rollback().finally(release);
      },
      createSavepoint: transaction.createSavepoint?.bind(transaction),
      rollbackToSavepoint: transaction.rollbackToSavepoint?.bind(transaction),
      releaseSavepoint: transaction.releaseSavepoint?.bind(transaction),
    };
  }

  /** Acquires the connection for a transaction, which spans several calls. Returns a function that releases it. */
  #acquire(): Promise<() => void> {
    const acquired = Promise.withResolvers<() => void>();
    void this.#connection.run(() => new Promise<void>(acquired.resolve));
    return acquired.promise;
  }

  #runExclusive<Result>(work: () => Promise<Result>): Promise<Result> {
    return this.#retryWhileBusy(() => this.#connection.run(work));
  }

  /** Retries while another process holds the write lock. The connection is free for reads between attempts. */
  #retryWhileBusy<Result>(attempt: () => Promise<Result>): Promise<Result> {
    let waitedMs = 0;
    const delayAfter = (error: unknown, failures: number): number | undefined => {
      if (waitedMs >= lockTimeoutMs || !readSqliteCode(error).startsWith('SQLITE_BUSY')) return undefined;
      const delayMs = computeBackoff(failures, { firstMs: 1, maxMs: maxRetryDelayMs });
      waitedMs += delayMs;
      return delayMs;
    };
    return retry({ clock: this.#options.clock, delayAfter }, attempt).catch(this.#rethrow);
  }

  readonly #rethrow = (error: unknown): never => {
    if (unwritableSqliteCodes.test(readSqliteCode(error))) this.#options.onUnwritable();
    throw error;
  };
}

const driverError = z.object({ cause: z.object({ originalCode: z.string() }) });

function readSqliteCode(error: unknown): string {
  return driverError.safeParse(error).data?.cause.originalCode ?? '';
}
