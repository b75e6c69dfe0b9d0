import type pg from 'pg';
import { z } from 'zod';
import { computeBackoff } from '../../lib/backoff.ts';
import { HubError } from '../../lib/hub-error.ts';
import { explainPostgresqlError } from '../errors.ts';
import { withPgClient } from './connection.ts';
import { createInterruptibleSleep } from './interruptible-sleep.ts';
import type { NotifyListener } from './listener.ts';

const [heartbeatIntervalMs, reconnectDelayMs] = [250, 1_000];
const maxPollDelayMs = 100;
/** The maximum age of the last successful standby check before reads fall back to the primary. */
const staleMs = 700;
/** The replication lag above which the standby is reported as unhealthy. */
const maxLagMs = 5_000;

/** Tracks the availability and replication lag of a standby. */
export interface StandbyMonitor {
  /** Returns the standby's instance ID if it has replayed every write known to this process. */
  getUpToDateInstance(): string | undefined;
  /** Returns whether the standby is usable. A brief replication lag is tolerated. */
  isHealthy(): boolean;
  /** Throws unless the client is connected to the monitored standby. */
  verifyConnection(client: pg.ClientBase): Promise<void>;
  close(): Promise<void>;
}

export interface StandbyMonitorOptions {
  /** The connection URL of the primary PostgreSQL server. */
  readonly url: string;
  readonly standbyUrl: string;
  readonly listener: Pick<NotifyListener, 'listen' | 'isUpToDate'>;
  /** Called with an error message when the standby fails, and with undefined once it is usable. */
  onStatusChange(problem: string | undefined): void;
}

/**
 * Starts monitoring a standby. After each write notification, it reads the primary's WAL position and waits
 * for the standby to replay it. This prevents stale reads from refilling the response cache.
 */
export function startStandbyMonitor({
  url,
  standbyUrl,
  listener,
  onStatusChange,
}: StandbyMonitorOptions): StandbyMonitor {
  const timer = createInterruptibleSleep();
  const closing = new AbortController();
  let [notified, replayed, seenAt] = [0, -1, -Infinity];
  let watched: { readonly database: string; readonly instance: string } | undefined;
  let isHealthy: boolean | undefined;
  const setStatus = (problem?: string) => {
    const wasHealthy = isHealthy;
    isHealthy = problem === undefined;
    if (isHealthy !== wasHealthy && !closing.signal.aborted) onStatusChange(problem);
  };
  const stopListening = listener.listen(() => {
    notified += 1;
    timer.wake();
  });
  const following = reconnectLoop();
  return {
    getUpToDateInstance: () => {
      const isCurrent =
        replayed === notified && performance.now() - seenAt < staleMs && listener.isUpToDate();
      return isCurrent ? watched?.instance : undefined;
    },
    isHealthy: () => isHealthy !== false,
    verifyConnection: async (client) => {
      if (!watched || (await readStandbyInstance(client, watched.database)) !== watched.instance)
        throw new Error(
          'The connection reached a different PostgreSQL instance than the monitored standby; the standby may have been restarted or replaced',
        );
    },
    close: () => {
      stopListening();
      closing.abort();
      timer.wake();
      return following;
    },
  };

  async function reconnectLoop(): Promise<void> {
    while (!closing.signal.aborted) {
      // Failures of the primary are reported by the code that queries it.
      await withPgClient(url, followFrom).catch(() => undefined);
      [replayed, watched] = [-1, undefined];
      if (!closing.signal.aborted) await timer.sleep(reconnectDelayMs);
    }
  }

  async function followFrom(primary: pg.Client): Promise<void> {
    const database = await readDatabaseId(primary);
    const follow = async (standby: pg.Client) => {
      watched = { database, instance: await readStandbyInstance(standby, database) };
      let target = '';
      while (!closing.signal.aborted) {
        const until = notified;
        const position = await readWalPosition(primary).catch(() => undefined);
        if (position === undefined) return;
        // Without a new notification, WAL growth comes from other databases and need not be awaited.
        if (until !== replayed) target = position;
        const hasCaughtUp = await waitFor(standby, target);
        if (hasCaughtUp) [replayed, seenAt] = [until, performance.now()];
        setStatus(hasCaughtUp ? undefined : laggingMessage);
        if (notified === replayed) await timer.sleep(heartbeatIntervalMs);
      }
    };
    await withPgClient(standbyUrl, follow).catch((error: unknown) => {
      // If a healthy connection broke, the next attempt gives a more useful error.
      if (replayed === -1) setStatus(explainStandbyError(standbyUrl, error));
    });
  }

  /** Waits for the standby to replay a WAL position. Returns false on timeout. */
  async function waitFor(standby: pg.Client, position: string): Promise<boolean> {
    const since = performance.now();
    for (let attempt = 1; !closing.signal.aborted; attempt += 1) {
      if (await hasReplayed(standby, position)) return true;
      if (performance.now() - since > maxLagMs) return false;
      await timer.sleep(computeBackoff(attempt, { firstMs: 1, maxMs: maxPollDelayMs }));
    }
    return false;
  }
}

const positionSchema = z.tuple([z.object({ position: z.string() })]);
const replayedSchema = z.tuple([z.object({ reached: z.boolean().nullable() })]);
const databaseIdSchema = z.tuple([z.object({ database: z.string() })]);
const standbyStatusSchema = z.tuple([
  z.object({ database: z.string(), follows: z.boolean(), started: z.string() }),
]);

/** Selects an ID that is unique to a database and is the same on all of its standbys. */
const databaseIdSql = `(SELECT system_identifier FROM pg_control_system())::text || '/' ||
  (SELECT oid FROM pg_database WHERE datname = current_database())::text AS database`;
/** SQL for PostgreSQL's start time. Used to detect restarts, after which a standby may have older data. */
const startTimeSql = `extract(epoch FROM pg_postmaster_start_time())::text AS started`;

/**
 * Selects the WAL position that covers all commits. With `synchronous_commit` off, this includes unflushed
 * WAL.
 */
const committedPositionSql = `SELECT (CASE current_setting('synchronous_commit') WHEN 'off' THEN pg_current_wal_insert_lsn()
  ELSE pg_current_wal_flush_lsn() END)::text AS position`;

async function readDatabaseId(client: pg.ClientBase): Promise<string> {
  const { rows } = await client.query(`SELECT ${databaseIdSql}`);
  return databaseIdSchema.parse(rows)[0].database;
}

/**
 * Returns the instance ID of the connected server.
 *
 * @throws {InvalidStandbyError} if the server is not a standby of the given database.
 */
async function readStandbyInstance(client: pg.ClientBase, databaseId: string): Promise<string> {
  const { rows } = await client.query(
    `SELECT ${databaseIdSql}, pg_is_in_recovery() AS follows, ${startTimeSql}`,
  );
  const [found] = standbyStatusSchema.parse(rows);
  if (!found.follows)
    throw new InvalidStandbyError(
      'a server that is not a standby',
      'Set DATABASE_READ_URL to a standby of the DATABASE_URL server, or leave DATABASE_READ_URL unset.',
    );
  if (found.database !== databaseId)
    throw new InvalidStandbyError(
      'a different database than DATABASE_URL',
      'Set DATABASE_READ_URL to the same database on a standby of the DATABASE_URL server.',
    );
  return found.started;
}

async function readWalPosition(client: pg.ClientBase): Promise<string> {
  const { rows } = await client.query(committedPositionSql);
  return positionSchema.parse(rows)[0].position;
}

async function hasReplayed(client: pg.ClientBase, position: string): Promise<boolean> {
  const { rows } = await client.query('SELECT pg_last_wal_replay_lsn() >= $1::pg_lsn AS reached', [position]);
  return replayedSchema.parse(rows)[0].reached === true;
}

class InvalidStandbyError extends HubError {
  constructor(reason: string, advice: string) {
    super('STANDBY_INVALID', `DATABASE_READ_URL points to ${reason}.\n${advice}`);
  }
}

const laggingMessage =
  'The standby at DATABASE_READ_URL is more than 5 s behind the primary.\nCheck the PostgreSQL log on the standby, and make sure that WAL replay is not paused.';

/** Returns a message that explains a standby failure and how to fix it. Omits the database password. */
function explainStandbyError(url: string, error: unknown): string {
  if (error instanceof InvalidStandbyError) return error.message;
  return explainPostgresqlError(url, error, 'used').message.replaceAll('DATABASE_URL', 'DATABASE_READ_URL');
}
