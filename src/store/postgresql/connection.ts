import { Socket } from 'node:net';
import pg from 'pg';
import { parseUnambiguousUrl } from '../../lib/url-redaction.ts';

/**
 * Milliseconds. A server that stands still in the middle of a transaction holds up the others no longer than this: its locks
 * are on leases as well.
 */
const sessionTimeouts = { statement_timeout: 60_000, idle_in_transaction_session_timeout: 10_000 };

/** PostgreSQL itself ends what takes too long. Silent for so much longer, it or the network is gone. Milliseconds. */
const graceMs = 15_000;

/** Whether a pgbouncer stands before PostgreSQL that gives each transaction another connection: `?pgbouncer=true`. */
export function usesPgBouncer(url: string): boolean {
  return parseUnambiguousUrl(url)?.searchParams.get('pgbouncer') === 'true';
}

/** The URL for work of any length: without limits, and however long a connection is silent. */
export function withoutTimeouts(url: string): string {
  const lifted = parseUnambiguousUrl(url);
  if (!lifted) return url;
  for (const name of Object.keys(sessionTimeouts)) lifted.searchParams.set(name, '0');
  return lifted.href;
}

/** How long a connection may be silent by the limits that hold for it, milliseconds; 0: for ever. */
function getSocketTimeoutMs(url: string): number {
  const given = parseUnambiguousUrl(url)?.searchParams;
  const all = Object.entries(sessionTimeouts).map(([name, limit]) => Number(given?.get(name) ?? limit));
  return all.every((limit) => limit > 0) ? Math.max(...all) + graceMs : 0;
}

/** How a connection to PostgreSQL is made; what the URL says stands over it. */
export function createClientConfig(
  url: string,
  { silentFor = getSocketTimeoutMs(url) } = {},
): pg.ClientConfig {
  const stream = () => {
    const socket = new Socket();
    return socket.setTimeout(silentFor, () => {
      socket.destroy(new Error('PostgreSQL does not answer: timeout'));
    });
  };
  // A pgbouncer refuses connections that begin with settings which it does not know.
  return { connectionString: url, keepAlive: true, stream, ...(usesPgBouncer(url) ? {} : sessionTimeouts) };
}

/** A connection of one's own, still to be made. That it broke is told by the next question. */
export function createPgClient(config: pg.ClientConfig): pg.Client {
  const client = new pg.Client(config);
  ignoreErrorEvents(client);
  return client;
}

/** An error of a connection that nobody listens to would end the process. */
function ignoreErrorEvents(client: pg.ClientBase): void {
  client.on('error', () => undefined);
}

/** How the connections are made that statements share: at most `connection_limit` of the URL at once. */
export function createPoolConfig(url: string): pg.PoolConfig {
  const most = Number(parseUnambiguousUrl(url)?.searchParams.get('connection_limit') ?? 10);
  return {
    ...createClientConfig(url),
    max: most > 0 ? most : 10,
    connectionTimeoutMillis: 30_000,
    // Between the pool and whoever takes a connection nobody listens to it.
    onConnect: ignoreErrorEvents,
  };
}

/** For the connection, and for each answer. Milliseconds. */
const shortTimeoutMs = 2_000;

/** Does something with a connection of its own. Who does not answer soon is taken for gone. */
export async function withPgClient<Result>(
  url: string,
  work: (client: pg.Client) => Promise<Result>,
): Promise<Result> {
  const patience = { query_timeout: shortTimeoutMs, connectionTimeoutMillis: shortTimeoutMs };
  const client = createPgClient({ ...createClientConfig(url), ...patience });
  try {
    await client.connect();
    return await work(client);
  } finally {
    await client.end().catch(() => undefined);
  }
}

/**
 * Who is connected to a database of PostgreSQL, in words: servers of any version, offline ones too, and people. What a
 * pgbouncer keeps open counts as well.
 */
export async function listPostgresqlSessions(url: string): Promise<string[]> {
  const client = createPgClient({ connectionString: url, connectionTimeoutMillis: 10_000 });
  await client.connect();
  try {
    const { rows } = await client.query<{ session: string }>(
      `SELECT DISTINCT concat_ws(' ', nullif(application_name, ''), 'as', usename, 'from ' || host(client_addr)) AS session
       FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid()
       -- Of other users' sessions it is not told what they are.
       AND coalesce(backend_type, 'client backend') = 'client backend' AND usename IS NOT NULL`,
    );
    return rows.map(({ session }) => session);
  } finally {
    await client.end();
  }
}

/** Checks whether two URLs lead to one database. An advisory lock conflicts only within its own database. */
export function isSamePostgresql(firstUrl: string, secondUrl: string): Promise<boolean> {
  const tryLock = "SELECT pg_try_advisory_lock(hashtext('template-hub database identity')) AS acquired";
  return withPgClient(firstUrl, async (first) => {
    await first.query(tryLock);
    const { rows } = await withPgClient(secondUrl, (second) => second.query<{ acquired: boolean }>(tryLock));
    return rows[0]?.acquired === false;
  });
}
