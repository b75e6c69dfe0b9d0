import type { SqlDriverAdapterFactory } from '@prisma/driver-adapter-utils';
import type { PrismaClient } from '../../prisma/types.ts';
import type { ChangeFeed } from './change-feed.ts';
import type { Revision } from './revision.ts';

/** The parts of a store that differ between SQLite and PostgreSQL. */
export interface StoreBackend {
  readonly prisma: PrismaClient;
  readonly revision: Revision;
  readonly changes: ChangeFeed;
  /** The channel for notifying other processes. Available only on PostgreSQL. */
  readonly notifications?: Notifications;
  /** Names of the migrations applied when the database was opened. */
  readonly appliedMigrations: readonly string[];
  /** Whether a write has failed in a way that may mean that the database is unwritable. */
  readonly writes: { hasFailed: boolean };
  /** Updates the query planner's statistics. Needed only on SQLite. */
  readonly updateStatistics?: () => Promise<void>;
}

/**
 * A notification channel between processes that share a database. Delivery is not guaranteed, so listeners
 * must also poll.
 */
export interface Notifications {
  /** Notifies all listeners, including those in this process. Never rejects. */
  send(payload: string): Promise<void>;
  /**
   * Adds a listener and returns a function that removes it. An empty payload means that notifications may
   * have been lost.
   */
  listen(listener: (payload: string) => void): () => void;
}

/** A notification channel that does nothing, used with SQLite. */
export const noNotifications: Notifications = {
  send: async () => undefined,
  listen: () => () => undefined,
};

/** Creates the Prisma client of a SQLite store. Tests replace it to reuse clients and their compiled queries. */
export type CreatePrisma = (adapter: SqlDriverAdapterFactory) => Promise<PrismaClient>;
