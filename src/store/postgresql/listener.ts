import { once } from 'node:events';
import { setTimeout as delay } from 'node:timers/promises';
import type pg from 'pg';
import type { PrismaClient } from '../../../prisma/types.ts';
import type { Notifications } from '../backend.ts';
import type { Revision, TableVersions } from '../revision.ts';
import { createClientConfig, createPgClient, usesPgBouncer, withPgClient } from './connection.ts';

/**
 * Prefix of write notifications. The table name follows the prefix; if the name is missing, any table may
 * have changed.
 */
export const writePrefix = 'write/';

export const notifyChannel = 'template_hub';

const [heartbeatIntervalMs, reconnectDelayMs] = [250, 1_000];
/** The maximum age of the last heartbeat before the listener is considered out of date. */
const staleMs = 700;
/** The idle time after which the connection is considered dead. */
const socketTimeoutMs = 2_000;
/**
 * Time to wait for the test notification. Must be below the socket timeout, because the connection is idle
 * meanwhile.
 */
const echoTimeoutMs = 1_500;
/** The delay before testing LISTEN/NOTIFY again after a test notification failed to arrive. */
const listenRetryMs = 60_000;

/**
 * An SQL expression that changes when the tables are replaced. `pg_restore` announces no write, because it creates the
 * triggers after it has loaded the rows. Those triggers get new object IDs.
 */
export const tablesIdSql = `(SELECT to_hex(coalesce(sum(oid::bigint), 0)::bigint) FROM pg_trigger WHERE tgfoid = to_regproc('noted_tables'))`;

/** The query that verifies that the connection is alive and still listening, and that the tables are the same. */
export const heartbeatQuery = `SELECT pg_listening_channels(), ${tablesIdSql} AS tables`;
/** Sends the test notification after each connect. */
export const echoQuery = 'SELECT pg_notify($1, $2)';

/** The payload of the notification that tests whether NOTIFY works. Listeners never receive this payload. */
const echoPayload = 'echo';

/** Receives NOTIFY messages from all servers on a dedicated connection, and reconnects automatically. */
export interface NotifyListener {
  /**
   * Adds a listener and returns a function that removes it. An empty payload means that notifications may
   * have been lost.
   */
  listen(listener: (payload: string) => void): () => void;
  /**
   * Returns whether notifications have arrived for all of this process's writes, and for other processes'
   * writes that are older than `staleMs`.
   */
  isUpToDate(): boolean;
  /** Returns whether a connection is known to keep its session, which it does not behind a pooler in transaction mode. */
  keepsSessions(): boolean;
  /** Marks the listener as out of date until the notification for a local write has arrived. */
  expectWrite(): void;
  close(): Promise<void>;
}

/** Listens for PostgreSQL notifications in the background. Calls `warn` once if NOTIFY does not work. */
export function openNotifyListener(
  url: string,
  warn: (message: string) => void = () => undefined,
): NotifyListener {
  const listeners = new Set<(payload: string) => void>();
  const emit = (payload: string) => {
    for (const listener of listeners) listener(payload);
  };
  const closing = new AbortController();
  let [expected, received, lastHeartbeatAt] = [0, 0, -Infinity];
  let isPolling = usesPgBouncer(url);
  let sleeping = new AbortController();
  const listening = reconnectLoop();
  return {
    listen: (listener) => {
      listeners.add(listener);
      if (lastHeartbeatAt > -Infinity) listener('');
      return () => void listeners.delete(listener);
    },
    isUpToDate: () => received === expected && performance.now() - lastHeartbeatAt < staleMs,
    keepsSessions: () => !isPolling && lastHeartbeatAt > -Infinity,
    expectWrite: () => {
      expected += 1;
      sleeping.abort();
    },
    close: () => {
      closing.abort();
      sleeping.abort();
      return listening;
    },
  };

  /** Sleeps until `ms` have passed, this process writes, or the listener closes. Does not keep the process alive. */
  async function sleep(ms: number): Promise<void> {
    sleeping = new AbortController();
    await delay(ms, undefined, { signal: sleeping.signal, ref: false }).catch(() => undefined);
  }

  async function reconnectLoop(): Promise<void> {
    while (!closing.signal.aborted) {
      const client = createPgClient(createClientConfig(url, { idleTimeoutMs: socketTimeoutMs }));
      await receive(client).catch(() => undefined);
      lastHeartbeatAt = -Infinity;
      await client.end().catch(() => undefined);
      if (!closing.signal.aborted) await sleep(reconnectDelayMs);
    }
  }

  /** Receives notifications until the connection fails or the listener closes. */
  async function receive(client: pg.Client): Promise<void> {
    client.on('notification', ({ payload = '' }) => {
      if (payload !== echoPayload) emit(payload);
    });
    await client.connect();
    const supportsNotify = !usesPgBouncer(url) && (await startListening(client, url, closing.signal));
    if (closing.signal.aborted) return;
    if (!supportsNotify && !isPolling) warn(notifyUnavailableWarning);
    isPolling = !supportsNotify;
    const heartbeat = supportsNotify ? createHeartbeat(emit) : createSnapshotPoller(emit);
    const end = supportsNotify || usesPgBouncer(url) ? Infinity : performance.now() + listenRetryMs;
    lastHeartbeatAt = performance.now();
    emit('');
    while (!closing.signal.aborted && performance.now() < end) {
      const [until, at] = [expected, performance.now()];
      await heartbeat(client);
      [received, lastHeartbeatAt] = [until, at];
      if (received === expected) await sleep(heartbeatIntervalMs);
    }
  }
}

const notifyUnavailableWarning = `PostgreSQL notifications (NOTIFY) are not arriving, probably because of a PgBouncer in transaction mode. Every write will invalidate the entire response cache.\nAdd the parameter pgbouncer=true to DATABASE_URL, or connect to PostgreSQL directly.`;

/**
 * Runs LISTEN and returns whether a test notification arrives. The test uses a second connection, because
 * PgBouncer in transaction mode accepts LISTEN but forwards notifications only during the listener's own
 * queries.
 */
function startListening(client: pg.Client, url: string, closing: AbortSignal): Promise<boolean> {
  return withPgClient(url, async (other) => {
    await client.query(`LISTEN ${notifyChannel}`);
    const timeout = new AbortController();
    void abortAfterEchoTimeout(timeout);
    const signal = AbortSignal.any([closing, timeout.signal]);
    const received = once(client, 'notification', { signal }).catch((error: unknown) => {
      if (!signal.aborted) throw error;
    });
    const [payload] = await Promise.all([received, other.query(echoQuery, [notifyChannel, echoPayload])]);
    return payload !== undefined;
  });
}

/**
 * Aborts after `echoTimeoutMs`. Sleeps in short steps, so that a busy process handles pending I/O before
 * timing out.
 */
async function abortAfterEchoTimeout(timeout: AbortController): Promise<void> {
  const waits = 30;
  for (let wait = 0; wait < waits; wait += 1) await delay(echoTimeoutMs / waits, undefined, { ref: false });
  timeout.abort();
}

/**
 * Returns a function that sends a heartbeat. PostgreSQL delivers all earlier notifications before the result. The
 * function throws if the query ran on a session that is not listening.
 */
function createHeartbeat(emit: (payload: string) => void): (client: pg.Client) => Promise<void> {
  let seen: string | undefined;
  return async (client) => {
    const [row] = (await client.query<{ tables: string }>(heartbeatQuery)).rows;
    if (!row) throw new Error('The PostgreSQL session is no longer listening for notifications');
    if (seen !== undefined && row.tables !== seen) emit('');
    seen = row.tables;
  };
}

/**
 * Creates a poller for use when NOTIFY does not work. It detects writes by comparing transaction snapshots,
 * but cannot identify which table changed.
 */
function createSnapshotPoller(emit: (payload: string) => void): (client: pg.Client) => Promise<void> {
  let seen: string | undefined;
  return async (client) => {
    const { rows } = await client.query<{ now: string }>('SELECT pg_current_snapshot()::text AS now');
    if (rows[0]?.now !== seen) emit(writePrefix);
    seen = rows[0]?.now;
  };
}

/** Implements `Notifications` with LISTEN and NOTIFY. */
export function createPostgresqlNotifications(source: NotifyListener, prisma: PrismaClient): Notifications {
  return {
    send: async (payload) => {
      await prisma.$queryRaw`SELECT pg_notify(${notifyChannel}, ${payload})::text`.catch(() => undefined);
    },
    listen: (listener) =>
      source.listen((payload) => {
        if (!payload.startsWith(writePrefix)) listener(payload);
      }),
  };
}

/**
 * Tracks table versions by counting write notifications. While the listener is out of date, every cache
 * lookup misses.
 */
export function createPostgresqlRevision(source: NotifyListener): Pick<Revision, 'current' | 'bump'> {
  const counts = new Map<string, number>();
  let [all, unknown] = [0, 0];
  let versions = captureVersions();
  source.listen((payload) => {
    const table = payload.startsWith(writePrefix) ? payload.slice(writePrefix.length) : '';
    if (payload !== '' && !payload.startsWith(writePrefix)) return;
    if (table === '') all += 1;
    else counts.set(table, (counts.get(table) ?? 0) + 1);
    versions = captureVersions();
  });
  return {
    current: () => (source.isUpToDate() ? versions : createUnknown()),
    bump: source.expectWrite,
  };

  /** Takes a snapshot of the table versions. Each version is the sum of two counters that only increase. */
  function captureVersions(): TableVersions {
    const [seen, every] = [new Map(counts), all];
    return { get: (table) => every + (seen.get(table) ?? 0) };
  }

  /** Returns table versions that never equal those of another snapshot, so that cache lookups miss. */
  function createUnknown(): TableVersions {
    unknown -= 1;
    const number = unknown;
    return { get: () => number };
  }
}
