import type pg from 'pg';
import { z } from 'zod';
import { computeBackoff } from '../../lib/backoff.ts';
import { HubError } from '../../lib/hub-error.ts';
import { explainPostgresqlError } from '../errors.ts';
import { withPgClient } from './connection.ts';
import { createInterruptibleSleep } from './interruptible-sleep.ts';
import type { NotifyListener } from './listener.ts';

/** Between two looks whether the standby is still there, and two tries to reach it. Milliseconds. */
const [heartbeatIntervalMs, reconnectDelayMs] = [250, 1_000];
/** The longest pause between two looks how far it is, while it is behind. Milliseconds. */
const maxPollDelayMs = 100;
/** Seen longer ago than this, it may be gone. Milliseconds. */
const staleMs = 700;
/** So long it may be behind before that is told. Milliseconds. */
const maxLagMs = 5_000;

/** A standby of the database, and how far it is. */
export interface StandbyMonitor {
  /** Names the run of the server while it shows everything that this process knows to be written. */
  getUpToDateInstance(): string | undefined;
  /** False while it cannot be used. Behind for a moment it is well. */
  isHealthy(): boolean;
  /** Rejects where a connection leads to another server than the one that is watched: nobody knows how far that is. */
  verifyConnection(client: pg.ClientBase): Promise<void>;
  close(): Promise<void>;
}

/** What is watched, and who is told of it. */
export interface StandbyMonitorOptions {
  /** The database's own URL, and that of the standby. */
  readonly url: string;
  readonly standbyUrl: string;
  /** Hears of what is written. */
  readonly listener: Pick<NotifyListener, 'listen' | 'isUpToDate'>;
  /** Told once when the standby is used, and once when it cannot be: why, and what to do. */
  onStatusChange(fault: string | undefined): void;
}

/**
 * Watches how far a standby is. After each write that is heard of, the database is asked where its log ends, and the standby
 * until it has replayed that: who reads there then finds no less than what made kept answers old.
 */
export function startStandbyMonitor({
  url,
  standbyUrl,
  listener,
  onStatusChange,
}: StandbyMonitorOptions): StandbyMonitor {
  const nap = createInterruptibleSleep();
  const closing = new AbortController();
  let [heard, shown, seenAt] = [0, -1, -Infinity];
  let watched: { readonly database: string; readonly run: string } | undefined;
  let isWell: boolean | undefined;
  const judge = (fault?: string) => {
    const was = isWell;
    isWell = fault === undefined;
    if (isWell !== was && !closing.signal.aborted) onStatusChange(fault);
  };
  const stopListening = listener.listen(() => {
    heard += 1;
    nap.wake();
  });
  const following = followAgainAndAgain();
  return {
    getUpToDateInstance: () => {
      const isCurrent = shown === heard && performance.now() - seenAt < staleMs && listener.isUpToDate();
      return isCurrent ? watched?.run : undefined;
    },
    isHealthy: () => isWell !== false,
    verifyConnection: async (client) => {
      if (!watched || (await readStandbyInstance(client, watched.database)) !== watched.run)
        throw new Error('this is not the standby that is watched');
    },
    close: () => {
      stopListening();
      closing.abort();
      nap.wake();
      return following;
    },
  };

  async function followAgainAndAgain(): Promise<void> {
    while (!closing.signal.aborted) {
      // What fails of the database itself is told by whoever needs it.
      await withPgClient(url, followFrom).catch(() => undefined);
      [shown, watched] = [-1, undefined];
      if (!closing.signal.aborted) await nap.sleep(reconnectDelayMs);
    }
  }

  async function followFrom(first: pg.Client): Promise<void> {
    const database = await readDatabaseId(first);
    const follow = async (standby: pg.Client) => {
      watched = { database, run: await readStandbyInstance(standby, database) };
      let wanted = '';
      while (!closing.signal.aborted) {
        const until = heard;
        const position = await readWalPosition(first).catch(() => undefined);
        if (position === undefined) return;
        // What goes on in other databases of the server need not be waited for.
        if (until !== shown) wanted = position;
        const isThere = await waitFor(standby, wanted);
        if (isThere) [shown, seenAt] = [until, performance.now()];
        judge(isThere ? undefined : laggingMessage);
        if (heard === shown) await nap.sleep(heartbeatIntervalMs);
      }
    };
    await withPgClient(standbyUrl, follow).catch((error: unknown) => {
      // Of a connection that was well and broke the next try says more.
      if (shown === -1) judge(explainStandbyError(standbyUrl, error));
    });
  }

  /** Waits until a position is replayed; false when that takes too long. */
  async function waitFor(standby: pg.Client, position: string): Promise<boolean> {
    const since = performance.now();
    for (let attempt = 1; !closing.signal.aborted; attempt += 1) {
      if (await hasReplayed(standby, position)) return true;
      if (performance.now() - since > maxLagMs) return false;
      await nap.sleep(computeBackoff(attempt, { firstMs: 1, maxMs: maxPollDelayMs }));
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

/** The same on a server and its standbys, and nowhere else. */
const databaseIdSql = `(SELECT system_identifier FROM pg_control_system())::text || '/' ||
  (SELECT oid FROM pg_database WHERE datname = current_database())::text AS database`;
/** No two servers have it in common, nor one before and after a crash, which may take a standby back. */
const startTimeSql = `extract(epoch FROM pg_postmaster_start_time())::text AS started`;

/**
 * Up to where a standby has to have replayed to show all that is committed by now. Who does not wait for the disk has what
 * is not yet on it committed as well.
 */
const committedPositionSql = `SELECT (CASE current_setting('synchronous_commit') WHEN 'off' THEN pg_current_wal_insert_lsn()
  ELSE pg_current_wal_flush_lsn() END)::text AS position`;

/** Names the database that a connection leads to. */
async function readDatabaseId(client: pg.ClientBase): Promise<string> {
  const { rows } = await client.query(`SELECT ${databaseIdSql}`);
  return databaseIdSchema.parse(rows)[0].database;
}

/**
 * Names the run of the server that a connection leads to.
 *
 * @throws {WrongStandbyError} when it is no standby of that database.
 */
async function readStandbyInstance(client: pg.ClientBase, ofDatabase: string): Promise<string> {
  const { rows } = await client.query(
    `SELECT ${databaseIdSql}, pg_is_in_recovery() AS follows, ${startTimeSql}`,
  );
  const [found] = standbyStatusSchema.parse(rows);
  if (!found.follows)
    throw new InvalidStandbyError(
      'a server that is no standby',
      'Name one that follows the server of DATABASE_URL, or leave it out.',
    );
  if (found.database !== ofDatabase)
    throw new InvalidStandbyError(
      'another database than DATABASE_URL',
      'Name the same database on a standby of that server.',
    );
  return found.started;
}

/** Where the log of a server ends, of what is committed. */
async function readWalPosition(client: pg.ClientBase): Promise<string> {
  const { rows } = await client.query(committedPositionSql);
  return positionSchema.parse(rows)[0].position;
}

/** Whether a standby shows all up to a position. */
async function hasReplayed(client: pg.ClientBase, position: string): Promise<boolean> {
  const { rows } = await client.query('SELECT pg_last_wal_replay_lsn() >= $1::pg_lsn AS reached', [position]);
  return replayedSchema.parse(rows)[0].reached === true;
}

/** A server that is no standby of the database. */
class InvalidStandbyError extends HubError {
  constructor(reason: string, advice: string) {
    super('STANDBY_WRONG', `DATABASE_READ_URL leads to ${reason}.\n${advice}`);
  }
}

/** What is told of a standby that does not follow. */
const laggingMessage =
  'The standby of DATABASE_READ_URL is more than 5 s behind.\nLook whether its replay is paused, and what its log says.';

/** Says why a standby cannot be read, and what to do; the password is never shown. */
function explainStandbyError(url: string, error: unknown): string {
  if (error instanceof InvalidStandbyError) return error.message;
  return explainPostgresqlError(url, error, 'used').message.replaceAll('DATABASE_URL', 'DATABASE_READ_URL');
}
