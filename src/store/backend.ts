import type { PrismaClient } from '../../prisma/generated/sqlite/client.ts';
import type { ChangeFeed } from './change-feed.ts';
import type { Revision } from './revision.ts';

/** The parts of a store that differ between SQLite and PostgreSQL. */
export interface StoreBackend {
  readonly prisma: PrismaClient;
  /** The client for reading from a PostgreSQL standby, if a standby is configured. */
  readonly queries?: StandbyReader & { close(): Promise<void> };
  readonly revision: Revision;
  readonly changes: ChangeFeed;
  /** The channel for notifying other processes. Available only on PostgreSQL. */
  readonly notifications?: Notifications;
  /** Names of the migrations applied when the database was opened. */
  readonly appliedMigrations: readonly string[];
  /** SQLite only: whether a write has failed because the file is unwritable. */
  readonly writes?: { hasFailed: boolean };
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

/** Options for serving queries from a PostgreSQL standby. */
export interface StandbyOptions {
  /** The standby's connection URL, from `DATABASE_READ_URL`. */
  readonly standbyUrl: string;
  /** Called with an error message when the standby fails, and with undefined once it is usable. */
  onStatusChange(error: string | undefined): void;
}

export interface StandbyReader {
  /** A client that reads from the standby, or from the primary while the standby is lagging. */
  readonly prisma: PrismaClient;
  /** Returns whether the standby is currently usable. */
  isHealthy(): boolean;
}

interface ReadableStore {
  readonly prisma: PrismaClient;
  readonly queries?: StandbyReader;
}

/**
 * Returns a store that reads from the standby, if one is configured. Use the returned store only for reads
 * that can tolerate stale data.
 */
export function preferStandby<Store extends ReadableStore>(store: Store): Store {
  return store.queries ? { ...store, prisma: store.queries.prisma } : store;
}
