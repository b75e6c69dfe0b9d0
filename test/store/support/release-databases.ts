/**
 * Databases of version 0.3.0 (commit 3e34a67f). That version's migration code created them, with its history and
 * triggers, and `sqlite3 .dump` and `pg_dump --inserts` stored them. The rows are synthetic: every column of every table
 * has a value, and the ID sequences are ahead of the rows.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import pg from 'pg';

export type Row = Record<string, unknown>;

export function readReleaseDump(provider: 'sqlite' | 'postgresql'): string {
  return readFileSync(
    join(import.meta.dirname, '..', '..', 'data', 'release-0.3.0', `${provider}.sql`),
    'utf8',
  );
}

/** Runs SQL statements without opening a store. */
export async function executeSql(url: string, sql: string): Promise<void> {
  if (url.startsWith('file:')) new Database(url.slice('file:'.length)).exec(sql).close();
  else await querySql(url, sql);
}

/** Runs one query without opening a store. */
export async function querySql(url: string, sql: string): Promise<Row[]> {
  if (url.startsWith('file:')) {
    const database = new Database(url.slice('file:'.length));
    try {
      return database.prepare<[], Row>(sql).all();
    } finally {
      database.close();
    }
  }
  const client = new pg.Client({ connectionString: url });
  await client.connect();
  try {
    return (await client.query<Row>(sql)).rows;
  } finally {
    await client.end();
  }
}
