import type { PrismaClient } from '../../prisma/generated/sqlite/client.ts';
import type { ChangeFeed } from './change-feed.ts';
import type { Revision } from './revision.ts';

/** The parts of a store that differ between SQLite and PostgreSQL. */
export interface StoreBackend {
  readonly prisma: PrismaClient;
  /** Set if a standby is configured. */
  readonly queries?: StandbyReader & { close(): Promise<void> };
  readonly revision: Revision;
  readonly changes: ChangeFeed;
  /** PostgreSQL only. */
  readonly notifications?: Notifications;
  /** Names of the migrations applied when the database was opened. */
  readonly appliedMigrations: readonly string[];
  /** SQLite only: whether a write has failed because the file is unwritable. */
  readonly writes?: { hasFailed: boolean };
}

/** Notifications between processes that share a database. They can be lost, so listeners must also poll. */
export interface Notifications {
  /** Notifies all listeners, including those in this process. Never rejects. */
  send(payload: string): Promise<void>;
  /**
   * Adds a listener and returns a function that removes it. An empty payload means that notifications may
   * have been lost.
   */
  listen(listener: (payload: string) => void): () => void;
}

/** No-op implementation for SQLite. */
export const noNotifications: Notifications = {
  send: async () => undefined,
  listen: () => () => undefined,
};

/** Options for serving queries from a PostgreSQL standby. */
export interface StandbyOptions {
  /** Value of DATABASE_READ_URL. */
  readonly standbyUrl: string;
  /** Called with an error message when the standby fails, and with undefined once it is usable. */
  onStatusChange(error: string | undefined): void;
}

export interface StandbyReader {
  /**
   * Reads from the standby if it has replayed every write known to this process, and from the primary
   * otherwise.
   */
  readonly prisma: PrismaClient;
  /** False while the standby cannot be used. */
  isHealthy(): boolean;
}

interface ReadableStore {
  readonly prisma: PrismaClient;
  readonly queries?: StandbyReader;
}

/**
 * Returns a store that reads from the standby, if one is configured. Do not use this store to write, to read
 * data that a decision depends on, or to read data that was just written.
 */
export function preferStandby<Store extends ReadableStore>(store: Store): Store {
  return store.queries ? { ...store, prisma: store.queries.prisma } : store;
}
