import Database from 'better-sqlite3';

/** A store as it is after a server was killed and another one has started on it. */
export interface DatabaseSnapshot {
  /** What SQLite finds damaged; empty when it is sound. */
  readonly damages: readonly string[];
  /** The state of each thing that clients write, by the names that `writers.ts` gives them. */
  readonly things: ReadonlyMap<string, string>;
  /** Copies that replication has finished. */
  readonly copies: number;
}

const states = `
  SELECT 'token ' || name, CASE WHEN revoked_at IS NULL THEN 'GOOD' ELSE 'REVOKED' END FROM api_tokens
  UNION ALL SELECT 'webhook ' || url, CASE active WHEN 1 THEN 'ACTIVE' ELSE 'SILENT' END FROM webhooks
  UNION ALL SELECT 'replication of ' || id, CASE paused WHEN 1 THEN 'PAUSED' ELSE 'RUNNING' END FROM clusters
  UNION ALL SELECT 'policy of ' || cluster_id, json_extract(policy, '$.bandwidthLimit') FROM replication_policies
  UNION ALL SELECT 'class ' || name, 'THERE' FROM classes
  UNION ALL SELECT 'run ' || id, 'THERE' FROM replication_runs`;

/** Reads a SQLite file beside the server that uses it. */
export function readStore(file: string): DatabaseSnapshot {
  const database = new Database(file, { readonly: true, timeout: 20_000 });
  try {
    const faults = database.pragma('integrity_check', { simple: true });
    const strangers = database.prepare('PRAGMA foreign_key_check').raw().all();
    const done = "SELECT count(*) FROM replication_steps WHERE phase = 'DONE'";
    return {
      damages: [...(faults === 'ok' ? [] : [String(faults)]), ...strangers.map((row) => JSON.stringify(row))],
      things: new Map(
        database
          .prepare<[], [string, unknown]>(states)
          .raw()
          .all()
          .map(([thing, state]) => [thing, String(state)]),
      ),
      copies: Number(database.prepare(done).pluck().get()),
    };
  } finally {
    database.close();
  }
}
