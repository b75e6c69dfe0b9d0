/** The databases that released versions wrote. `test/upgrade/record.ts` records them. */
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import pg from 'pg';

export type Row = Record<string, unknown>;
export type Provider = 'sqlite' | 'postgresql';

const data = join(import.meta.dirname, '..', '..', 'data');

/** The fixtures that exist for both providers. */
export const releases = readdirSync(join(data, 'releases')).filter((name) => /^\d/.test(name));

/** The releases that `record.ts` has recorded, with the state of their clusters. */
export const resumableReleases = releases.filter((name) =>
  existsSync(join(data, 'releases', name, 'sqlite.json')),
);

/** Reads a release's database dump (`.sql`) or the state of everything else (`.json`). */
export function readReleaseFile(
  release: string,
  name: 'pause.sql' | `${Provider}.${'sql' | 'json'}`,
): string {
  return readFileSync(join(data, 'releases', release, name), 'utf8');
}

/**
 * Returns the dump of 0.3.0 with synthetic rows instead of its own, for cases that the recording lacks. Every column of
 * every table has a value, and the ID sequences are ahead of the rows. No server can run on these rows.
 */
export function readSyntheticDump(provider: Provider): string {
  const dump = readReleaseFile('0.3.0', `${provider}.sql`);
  const ownRows = /^INSERT INTO (?!(public\.)?(_prisma_migrations|write_counts|changed_rows))[^]*?\);$/gm;
  const skipForeignKeys = provider === 'postgresql' ? 'SET session_replication_role = replica;' : '';
  const rows = readFileSync(join(data, 'synthetic-0.3.0', `${provider}.sql`), 'utf8');
  return [dump.replaceAll(ownRows, ''), skipForeignKeys, rows].join('\n');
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
