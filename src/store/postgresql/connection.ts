import { Socket } from 'node:net';
import pg from 'pg';
import { parseUnambiguousUrl } from '../../lib/url-redaction.ts';

/** Session timeouts in milliseconds, which stop a hung server from holding locks indefinitely. */
const sessionTimeouts = { statement_timeout: 60_000, idle_in_transaction_session_timeout: 10_000 };

/** Time added to the session timeouts before an unresponsive connection is considered dead. */
const graceMs = 15_000;

/**
 * The idle time before TCP checks that the other host still exists. Migrations and copies have no time limit, so
 * only this ends their wait for a host that has vanished. The system's default is two hours.
 */
const keepAliveDelayMs = 30_000;

/** Returns whether the URL has `pgbouncer=true`, which indicates PgBouncer in transaction mode. */
export function usesPgBouncer(url: string): boolean {
  return parseUnambiguousUrl(url)?.searchParams.get('pgbouncer') === 'true';
}

/** Returns the URL with session and socket timeouts disabled, for long-running work. */
export function withoutTimeouts(url: string): string {
  const parsed = parseUnambiguousUrl(url);
  if (!parsed) return url;
  for (const name of Object.keys(sessionTimeouts)) parsed.searchParams.set(name, '0');
  return parsed.href;
}

/** Derives the socket idle timeout from the session timeouts. 0 means no timeout. */
function getSocketTimeoutMs(url: string): number {
  const parameters = parseUnambiguousUrl(url)?.searchParams;
  const all = Object.entries(sessionTimeouts).map(([name, limit]) => Number(parameters?.get(name) ?? limit));
  return all.every((limit) => limit > 0) ? Math.max(...all) + graceMs : 0;
}

/** Builds the client configuration. URL parameters override the defaults. */
export function createClientConfig(
  url: string,
  { idleTimeoutMs = getSocketTimeoutMs(url) } = {},
): pg.ClientConfig {
  const stream = () => {
    const socket = new Socket();
    return socket.setTimeout(idleTimeoutMs, () => {
      socket.destroy(new Error('PostgreSQL connection timeout'));
    });
  };
  return {
    connectionString: url,
    keepAlive: true,
    keepAliveInitialDelayMillis: keepAliveDelayMs,
    stream,
    // PgBouncer rejects unknown startup parameters.
    ...(usesPgBouncer(url) ? {} : sessionTimeouts),
  };
}

/** Creates an unconnected, unpooled client. Connection errors surface on the next query. */
export function createPgClient(config: pg.ClientConfig): pg.Client {
  const client = new pg.Client(config);
  ignoreErrorEvents(client);
  return client;
}

/** Prevents an unhandled `error` event from crashing the process. */
function ignoreErrorEvents(client: pg.ClientBase): void {
  client.on('error', () => undefined);
}

/** Builds the pool configuration. The URL's `connection_limit` sets the pool size (default 10). */
export function createPoolConfig(url: string): pg.PoolConfig {
  const limit = Number(parseUnambiguousUrl(url)?.searchParams.get('connection_limit') ?? 10);
  return {
    ...createClientConfig(url),
    max: limit > 0 ? limit : 10,
    connectionTimeoutMillis: 30_000,
    // A connection has no error listener while the pool hands it over.
    onConnect: ignoreErrorEvents,
  };
}

const shortTimeoutMs = 2_000;

/** Runs `work` on a dedicated connection with short connect and query timeouts. */
export async function withPgClient<Result>(
  url: string,
  work: (client: pg.Client) => Promise<Result>,
): Promise<Result> {
  const timeouts = { query_timeout: shortTimeoutMs, connectionTimeoutMillis: shortTimeoutMs };
  const client = createPgClient({ ...createClientConfig(url), ...timeouts });
  try {
    await client.connect();
    return await work(client);
  } finally {
    await client.end().catch(() => undefined);
  }
}

/** Describes the other client sessions on a database, including idle PgBouncer connections. */
export async function listPostgresqlSessions(url: string): Promise<string[]> {
  const client = createPgClient({
    connectionString: url,
    connectionTimeoutMillis: 10_000,
    query_timeout: 10_000,
  });
  await client.connect();
  try {
    const { rows } = await client.query<{ session: string }>(
      `SELECT DISTINCT concat_ws(' ', nullif(application_name, ''), 'as', usename, 'from ' || host(client_addr)) AS session
       FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid()
       -- backend_type is NULL for other users' sessions.
       AND coalesce(backend_type, 'client backend') = 'client backend' AND usename IS NOT NULL`,
    );
    return rows.map(({ session }) => session);
  } finally {
    await client.end();
  }
}

/**
 * Checks whether two URLs refer to the same database by taking the same advisory lock through both. Advisory
 * locks conflict only within one database.
 */
export function isSamePostgresql(firstUrl: string, secondUrl: string): Promise<boolean> {
  const tryLock = "SELECT pg_try_advisory_lock(hashtext('template-hub database identity')) AS acquired";
  return withPgClient(firstUrl, async (first) => {
    await first.query(tryLock);
    const { rows } = await withPgClient(secondUrl, (second) => second.query<{ acquired: boolean }>(tryLock));
    return rows[0]?.acquired === false;
  });
}
