import { createConnection } from './connection.ts';
import { withClient } from './with-client.ts';

/**
 * Who is connected to a database of PostgreSQL, in words: servers of any version, offline ones too, and people. What a
 * pgbouncer keeps open counts as well.
 */
export async function readSessions(url: string): Promise<string[]> {
  const client = createConnection({ connectionString: url, connectionTimeoutMillis: 10_000 });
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
  return withClient(firstUrl, async (first) => {
    await first.query(tryLock);
    const { rows } = await withClient(secondUrl, (second) => second.query<{ acquired: boolean }>(tryLock));
    return rows[0]?.acquired === false;
  });
}
