/** The databases that released versions wrote. `test/upgrade/record.ts` records them. */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import pg from 'pg';

export type Row = Record<string, unknown>;
export type Provider = 'sqlite' | 'postgresql';

const data = join(import.meta.dirname, '..', '..', 'data');

/** The fixtures that exist for both providers. */
export const releases = readdirSync(join(data, 'releases')).filter((name) => /^\d/.test(name));

/** Reads a release's database dump (`.sql`) or the state of everything else (`.json`). */
export function readReleaseFile(
  release: string,
  name: 'pause.sql' | `${Provider}.${'sql' | 'json'}`,
): string {
  return readFileSync(join(data, 'releases', release, name), 'utf8');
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
