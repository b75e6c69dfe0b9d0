import { once } from 'node:events';
import { setTimeout as delay } from 'node:timers/promises';
import type pg from 'pg';
import type { PrismaClient } from '../../../prisma/generated/sqlite/client.ts';
import type { Notifications } from '../backend.ts';
import type { Revision, TableVersions } from '../revision.ts';
import { createClientConfig, createPgClient, usesPgBouncer, withPgClient } from './connection.ts';
import { createInterruptibleSleep } from './interruptible-sleep.ts';

/** What is told when a table was written; without a name after it: it may have been any. */
export const writePrefix = 'write/';

/** The channel of all that is told by NOTIFY. */
export const notifyChannel = 'template_hub';

/** Between two looks whether PostgreSQL is still there, and two tries to reach it. Milliseconds. */
const [heartbeatIntervalMs, reconnectDelayMs] = [250, 1_000];
/** What was committed longer ago than this has been heard, or nothing is known. Milliseconds. */
const staleMs = 700;
/** A connection on which nothing comes for so long is dead: it is asked all the time. Milliseconds. */
const socketTimeoutMs = 2_000;
/** What is told comes at once, or not at all; the connection is silent meanwhile. Milliseconds. */
const echoTimeoutMs = 1_500;
/** Where nothing that is told came, it is tried again after so long: the machine may have been busy. Milliseconds. */
const listenRetryMs = 60_000;

/** Asked all the time, to learn whether the connection is there and listens. */
export const heartbeatQuery = 'SELECT pg_listening_channels()';

/** Told to find out whether it is heard; it means nothing to anybody. */
const echoPayload = 'echo';

/** Hears by NOTIFY what is told and written by all servers, on one connection that is made anew when it breaks. */
export interface NotifyListener {
  /** Adds a listener and returns the function that takes it away. An empty word: others may have been lost. */
  listen(listener: (word: string) => void): () => void;
  /** Whether all is heard that was committed until now by this process, and until a moment ago by others. */
  isUpToDate(): boolean;
  /** This process has written: until that is heard nothing is up to date. */
  expectWrite(): void;
  close(): Promise<void>;
}

/** Begins to listen; nobody waits for it. `warn` is told, once, that nothing is heard, and what to do. */
export function openNotifyListener(
  url: string,
  warn: (message: string) => void = () => undefined,
): NotifyListener {
  const listeners = new Set<(word: string) => void>();
  const tell = (word: string) => {
    for (const listener of listeners) listener(word);
  };
  const closing = new AbortController();
  let [expected, heard, heardAt] = [0, 0, -Infinity];
  let isDeaf = usesPgBouncer(url);
  const nap = createInterruptibleSleep();
  const listening = listenAgainAndAgain();
  return {
    listen: (listener) => {
      listeners.add(listener);
      if (heardAt > -Infinity) listener('');
      return () => void listeners.delete(listener);
    },
    isUpToDate: () => heard === expected && performance.now() - heardAt < staleMs,
    expectWrite: () => {
      expected += 1;
      nap.wake();
    },
    close: () => {
      closing.abort();
      nap.wake();
      return listening;
    },
  };

  async function listenAgainAndAgain(): Promise<void> {
    while (!closing.signal.aborted) {
      const client = createPgClient(createClientConfig(url, { silentFor: socketTimeoutMs }));
      await hearAll(client).catch(() => undefined);
      heardAt = -Infinity;
      await client.end().catch(() => undefined);
      if (!closing.signal.aborted) await nap.sleep(reconnectDelayMs);
    }
  }

  /** Until the connection breaks, or nobody wants it any more. */
  async function hearAll(client: pg.Client): Promise<void> {
    client.on('notification', ({ payload = '' }) => {
      if (payload !== echoPayload) tell(payload);
    });
    await client.connect();
    const isTold = !usesPgBouncer(url) && (await startListening(client, url, closing.signal));
    if (closing.signal.aborted) return;
    if (!isTold && !isDeaf) warn(notifyUnavailableWarning);
    isDeaf = !isTold;
    const look = isTold ? assertListening : createSnapshotPoller(tell);
    const end = isTold || usesPgBouncer(url) ? Infinity : performance.now() + listenRetryMs;
    heardAt = performance.now();
    tell('');
    while (!closing.signal.aborted && performance.now() < end) {
      const [until, at] = [expected, performance.now()];
      await look(client);
      [heard, heardAt] = [until, at];
      if (heard === expected) await nap.sleep(heartbeatIntervalMs);
    }
  }
}

const notifyUnavailableWarning = `Nothing that PostgreSQL tells (NOTIFY) comes here: a pgbouncer in transaction mode stands before it. Each write makes all answers in memory old.
Add pgbouncer=true to the parameters of DATABASE_URL, or name PostgreSQL itself.`;

/**
 * Listens, and finds out whether what is told comes. Another connection tells it: a pgbouncer in transaction mode takes
 * LISTEN, and passes on what comes by chance while this connection asks something itself.
 */
function startListening(client: pg.Client, url: string, closing: AbortSignal): Promise<boolean> {
  return withPgClient(url, async (other) => {
    await client.query(`LISTEN ${notifyChannel}`);
    const patience = new AbortController();
    void abortAfterEchoTimeout(patience);
    const signal = AbortSignal.any([closing, patience.signal]);
    const heard = once(client, 'notification', { signal }).catch((error: unknown) => {
      if (!signal.aborted) throw error;
    });
    const [word] = await Promise.all([
      heard,
      other.query('SELECT pg_notify($1, $2)', [notifyChannel, echoPayload]),
    ]);
    return word !== undefined;
  });
}

/** Ends after `echoTimeoutMs`, in many short waits: a process that was busy all the time looks between them at what has come. */
async function abortAfterEchoTimeout(patience: AbortController): Promise<void> {
  const waits = 30;
  for (let wait = 0; wait < waits; wait += 1) await delay(echoTimeoutMs / waits, undefined, { ref: false });
  patience.abort();
}

/**
 * What was told before the question comes before the answer.
 *
 * @throws {Error} where another connection answers than the one that listens.
 */
async function assertListening(client: pg.Client): Promise<void> {
  const { rows } = await client.query(heartbeatQuery);
  if (rows.length === 0) throw new Error('this connection does not listen');
}

/** For where nothing comes that is told. Any write changes the server's snapshot, but nobody knows of which table. */
function createSnapshotPoller(tell: (word: string) => void): (client: pg.Client) => Promise<void> {
  let seen: string | undefined;
  return async (client) => {
    const { rows } = await client.query<{ now: string }>('SELECT pg_current_snapshot()::text AS now');
    if (rows[0]?.now !== seen) tell(writePrefix);
    seen = rows[0]?.now;
  };
}

/** Signals by NOTIFY. */
export function createPostgresqlNotifications(hearing: NotifyListener, prisma: PrismaClient): Notifications {
  return {
    send: async (word) => {
      await prisma.$queryRaw`SELECT pg_notify(${notifyChannel}, ${word})::text`.catch(() => undefined);
    },
    listen: (listener) =>
      hearing.listen((word) => {
        if (!word.startsWith(writePrefix)) listener(word);
      }),
  };
}

/**
 * The revision of a PostgreSQL database: writes are counted as they are heard of. While that is not up to date every answer is
 * a new one.
 */
export function createPostgresqlRevision(hearing: NotifyListener): Pick<Revision, 'current' | 'bump'> {
  const counts = new Map<string, number>();
  let [all, unknown] = [0, 0];
  let versions = keepVersions();
  hearing.listen((word) => {
    const table = word.startsWith(writePrefix) ? word.slice(writePrefix.length) : '';
    if (word !== '' && !word.startsWith(writePrefix)) return;
    if (table === '') all += 1;
    else counts.set(table, (counts.get(table) ?? 0) + 1);
    versions = keepVersions();
  });
  return {
    current: () => (hearing.isUpToDate() ? versions : createUnknown()),
    bump: hearing.expectWrite,
  };

  /** The numbers of now; each only grows, so their sum is another one after each write. */
  function keepVersions(): TableVersions {
    const [seen, every] = [new Map(counts), all];
    return { get: (table) => every + (seen.get(table) ?? 0) };
  }

  /** Equal to nothing else. */
  function createUnknown(): TableVersions {
    unknown -= 1;
    const number = unknown;
    return { get: () => number };
  }
}
