import type { PrismaClient } from '../../prisma/generated/sqlite/client.ts';
import type { ChangeFeed } from './change-feed.ts';
import type { Revision } from './revision.ts';

/** What differs between SQLite and PostgreSQL behind an open store. */
export interface StoreBackend {
  readonly prisma: PrismaClient;
  /** Absent where no standby answers queries. */
  readonly queries?: StandbyReader & { close(): Promise<void> };
  readonly revision: Revision;
  readonly changes: ChangeFeed;
  /** Absent where the database has none. */
  readonly notifications?: Notifications;
  /** Names of the migrations that were applied at this start. */
  readonly appliedMigrations: readonly string[];
  /** Of SQLite: whether a write was refused. A full PostgreSQL tells its own administrator. */
  readonly writes?: { isRefused: boolean };
}

/**
 * Tells other processes on the same database that there is something to be looked at. A signal may be lost: whoever waits
 * for one looks by itself now and then.
 */
export interface Notifications {
  /** Tells everybody who listens, this process included. Never rejects. */
  send(word: string): Promise<void>;
  /** Adds a listener and returns the function that takes it away. An empty word: others may have been lost. */
  listen(listener: (word: string) => void): () => void;
}

/** Of a database that cannot tell. */
export const noNotifications: Notifications = {
  send: async () => undefined,
  listen: () => () => undefined,
};

/** A standby of the database, which answers queries. */
export interface StandbyOptions {
  /** Its DATABASE_READ_URL, of PostgreSQL. */
  readonly standbyUrl: string;
  /** Told once when queries are read there, and once when they cannot be: why, and what to do. */
  onStatusChange(fault: string | undefined): void;
}

/** How queries are read where a standby answers them. */
export interface StandbyReader {
  /** Finds no less than what made kept answers old; where the standby cannot tell that, the database itself answers. */
  readonly prisma: PrismaClient;
  /** False while the standby cannot be used. */
  isHealthy(): boolean;
}

/** A store, as far as it is read. */
interface ReadableStore {
  readonly prisma: PrismaClient;
  readonly queries?: StandbyReader;
}

/** The store for a query. Whoever decides, writes, or tells what was just written has to read from the store itself. */
export function preferStandby<Store extends ReadableStore>(store: Store): Store {
  return store.queries ? { ...store, prisma: store.queries.prisma } : store;
}
