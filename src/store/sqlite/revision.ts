import Database from 'better-sqlite3';
import { z } from 'zod';
import { tableNames } from '../../../prisma/generated/table-names.ts';
import type { Revision, TableVersions } from '../revision.ts';

const writeCountsSchema = z.array(z.tuple([z.string(), z.int()]));

/**
 * Tracks table versions in SQLite. The write counters are reloaded only when `PRAGMA data_version` shows that
 * another connection has committed.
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
 * Installs triggers that count writes per table, at a cost of 1 to 2 µs per row. Runs at every startup,
 * because a migration that rebuilds a table drops its triggers. The counters of tables that are gone are deleted.
 */
export function installWriteCounters(database: Database.Database): void {
  database.exec(
    'CREATE TABLE IF NOT EXISTS write_counts (name TEXT PRIMARY KEY, number INTEGER NOT NULL) WITHOUT ROWID',
  );
  const existing = tableNamesSchema.parse(
    database.prepare("SELECT name FROM sqlite_master WHERE type = 'table'").pluck().all(),
  );
  database.exec('DELETE FROM write_counts WHERE name NOT IN (SELECT name FROM sqlite_schema)');
  for (const { name } of tableNames) if (existing.includes(name)) database.exec(buildCounterTriggers(name));
}

function buildCounterTriggers(table: string): string {
  const triggers = ['INSERT', 'UPDATE', 'DELETE'].map(
    (verb) => `CREATE TRIGGER IF NOT EXISTS "count_${verb.toLowerCase()}_${table}" AFTER ${verb} ON "${table}"
      BEGIN UPDATE write_counts SET number = number + 1 WHERE name = '${table}'; END;`,
  );
  return `INSERT INTO write_counts VALUES ('${table}', 0) ON CONFLICT DO NOTHING;\n${triggers.join('\n')}`;
}
