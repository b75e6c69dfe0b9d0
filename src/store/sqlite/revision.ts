import Database from 'better-sqlite3';
import { z } from 'zod';
import type { Revision, TableVersions } from '../revision.ts';

const writeCountsSchema = z.array(z.tuple([z.string(), z.int()]));

/**
 * The revision of a SQLite file. `PRAGMA data_version` on a connection that never writes tells that any other connection
 * has committed, of this process or of others; only then the tables' counts are read.
 */
export function createSqliteRevision(file: string): Revision {
  const connection = new Database(file, { readonly: true });
  const dataVersion = connection.prepare('PRAGMA data_version').pluck();
  const readCounts = connection.prepare('SELECT name, number FROM write_counts').raw();
  let seen: unknown;
  let versions: TableVersions = new Map();
  return {
    current: () => {
      const now = dataVersion.get();
      if (now === seen) return versions;
      versions = new Map(writeCountsSchema.parse(readCounts.all()));
      seen = now;
      return versions;
    },
    bump: () => undefined,
    close: async () => {
      connection.close();
    },
  };
}

const tableNamesSchema = z.array(z.string());

/**
 * Lets the database count the writes to each of its tables, whoever writes: triggers that are renewed at each start,
 * since a migration that makes a table anew drops those of the old one. A row costs a microsecond or two more.
 */
export function installWriteCounters(database: Database.Database): void {
  database.exec(
    'CREATE TABLE IF NOT EXISTS write_counts (name TEXT PRIMARY KEY, number INTEGER NOT NULL) WITHOUT ROWID',
  );
  const tables = database
    .prepare(
      `SELECT name FROM sqlite_master
       WHERE type = 'table' AND name NOT LIKE 'sqlite\\_%' ESCAPE '\\' AND name NOT IN ('_prisma_migrations', 'write_counts', 'changed_rows')`,
    )
    .pluck();
  for (const table of tableNamesSchema.parse(tables.all())) database.exec(buildCounterTriggers(table));
}

function buildCounterTriggers(table: string): string {
  const triggers = ['INSERT', 'UPDATE', 'DELETE'].map(
    (verb) => `CREATE TRIGGER IF NOT EXISTS "count_${verb.toLowerCase()}_${table}" AFTER ${verb} ON "${table}"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = '${table}'; END;`,
  );
  return `INSERT INTO write_counts VALUES ('${table}', 0) ON CONFLICT DO NOTHING;\n${triggers.join('\n')}`;
}
