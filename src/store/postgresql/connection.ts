import { Socket } from 'node:net';
import pg from 'pg';
import { readPlainUrl } from '../../lib/hide-url-password.ts';

/**
 * Milliseconds. A server that stands still in the middle of a transaction holds up the others no longer than this: its locks
 * are on leases as well.
 */
const limits = { statement_timeout: 60_000, idle_in_transaction_session_timeout: 10_000 };

/** PostgreSQL itself ends what takes too long. Silent for so much longer, it or the network is gone. Milliseconds. */
const graceMs = 15_000;

/** Whether a pgbouncer stands before PostgreSQL that gives each transaction another connection: `?pgbouncer=true`. */
export function isPooled(url: string): boolean {
  return readPlainUrl(url)?.searchParams.get('pgbouncer') === 'true';
}

/** The URL for work of any length: without limits, and however long a connection is silent. */
export function liftLimits(url: string): string {
  const lifted = readPlainUrl(url);
  if (!lifted) return url;
  for (const name of Object.keys(limits)) lifted.searchParams.set(name, '0');
  return lifted.href;
}

/** How long a connection may be silent by the limits that hold for it, milliseconds; 0: for ever. */
function findSilence(url: string): number {
  const given = readPlainUrl(url)?.searchParams;
  const all = Object.entries(limits).map(([name, limit]) => Number(given?.get(name) ?? limit));
  return all.every((limit) => limit > 0) ? Math.max(...all) + graceMs : 0;
}

/** How a connection to PostgreSQL is made; what the URL says stands over it. */
export function describeConnection(url: string, { silentFor = findSilence(url) } = {}): pg.ClientConfig {
  const stream = () => {
    const socket = new Socket();
    return socket.setTimeout(silentFor, () => {
      socket.destroy(new Error('PostgreSQL does not answer: timeout'));
    });
  };
  // A pgbouncer refuses connections that begin with settings which it does not know.
  return { connectionString: url, keepAlive: true, stream, ...(isPooled(url) ? {} : limits) };
}

/** A connection of one's own, still to be made. That it broke is told by the next question. */
export function createConnection(config: pg.ClientConfig): pg.Client {
  const client = new pg.Client(config);
  outlive(client);
  return client;
}

/** An error of a connection that nobody listens to would end the process. */
function outlive(client: pg.ClientBase): void {
  client.on('error', () => undefined);
}

/** How the connections are made that statements share: at most `connection_limit` of the URL at once. */
export function describePool(url: string): pg.PoolConfig {
  const most = Number(readPlainUrl(url)?.searchParams.get('connection_limit') ?? 10);
  return {
    ...describeConnection(url),
    max: most > 0 ? most : 10,
    connectionTimeoutMillis: 30_000,
    // Between the pool and whoever takes a connection nobody listens to it.
    onConnect: outlive,
  };
}
