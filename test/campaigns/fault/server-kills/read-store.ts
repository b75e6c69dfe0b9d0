import Database from 'better-sqlite3';

/** Database contents after a kill and restart. */
export interface DatabaseSnapshot {
  /** Errors from SQLite's integrity and foreign key checks. */
  readonly integrityErrors: readonly string[];
  /** State of each resource, keyed by the names that `writers.ts` uses. */
  readonly resources: ReadonlyMap<string, string>;
  /** Number of completed replication steps. */
  readonly copies: number;
}

const states = `
  SELECT 'token ' || name, CASE WHEN revoked_at IS NULL THEN 'GOOD' ELSE 'REVOKED' END FROM api_tokens
  UNION ALL SELECT 'webhook ' || url, CASE active WHEN 1 THEN 'ACTIVE' ELSE 'SILENT' END FROM webhooks
  UNION ALL SELECT 'replication of ' || id, CASE paused WHEN 1 THEN 'PAUSED' ELSE 'RUNNING' END FROM clusters
  UNION ALL SELECT 'policy of ' || cluster_id, json_extract(policy, '$.bandwidthLimit') FROM replication_policies
  UNION ALL SELECT 'class ' || name, 'THERE' FROM classes
  UNION ALL SELECT 'run ' || id, 'THERE' FROM replication_runs`;

/** Reads a SQLite database while the server is using it. */
export function readStore(file: string): DatabaseSnapshot {
  const database = new Database(file, { readonly: true, timeout: 20_000 });
  try {
    const integrity = database.pragma('integrity_check', { simple: true });
    const foreignKeyErrors = database.prepare('PRAGMA foreign_key_check').raw().all();
    const done = "SELECT count(*) FROM replication_steps WHERE phase = 'DONE'";
    return {
      integrityErrors: [
        ...(integrity === 'ok' ? [] : [String(integrity)]),
        ...foreignKeyErrors.map((row) => JSON.stringify(row)),
      ],
      resources: new Map(
        database
          .prepare<[], [string, unknown]>(states)
          .raw()
          .all()
          .map(([resource, state]) => [resource, String(state)]),
      ),
      copies: Number(database.prepare(done).pluck().get()),
    };
  } finally {
    database.close();
  }
}
