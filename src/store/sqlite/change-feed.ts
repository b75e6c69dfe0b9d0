import type Database from 'better-sqlite3';
import { z } from 'zod';
import type { PrismaClient } from '../../../prisma/types.ts';
import {
  buildUpdateCondition,
  feedEntriesSchema,
  feedTriggerName,
  feedTriggers,
  type ChangeFeed,
  type FeedTrigger,
} from '../change-feed.ts';
import type { Revision, TableVersions } from '../revision.ts';

const feedEndSchema = z.tuple([z.object({ feed: z.string(), position: z.string() })]);

/** Creates the SQLite change feed. Each cursor consists of the feed ID and a position, as in `0a1b2c.57`. */
export function createSqliteFeed(prisma: PrismaClient, revision: Revision): ChangeFeed {
  let last: { readonly versions: TableVersions; readonly end: string } | undefined;
  return {
    // Every lookup asks for the end, and the revision shows without a query that nothing has been committed.
    findEnd: async () => {
      const versions = revision.current();
      if (last?.versions !== versions) last = { versions, end: await readEnd(prisma) };
      return last.end;
    },
    read: async ({ after, until, limit, except = [] }) => {
      const [from, to] = [parseCursor(after), parseCursor(until)];
      if (!from || !to || from.feed !== to.feed || from.position > to.position) return undefined;
      const found =
        await prisma.$queryRaw`SELECT kind, row_key AS key, cluster_id AS clusterId FROM changed_rows
        WHERE position > ${from.position} AND position <= ${to.position}
        AND kind NOT IN (SELECT value FROM json_each(${JSON.stringify(except)}))
        ORDER BY position LIMIT ${limit + 1}`;
      const changed = feedEntriesSchema.parse(found);
      return changed.length > limit ? undefined : changed;
    },
  };
}

async function readEnd(prisma: PrismaClient): Promise<string> {
  const found = await prisma.$queryRaw`SELECT row_key AS feed,
    CAST((SELECT max(position) FROM changed_rows) AS TEXT) AS position FROM changed_rows WHERE kind = 'Feed'`;
  const [{ feed, position }] = feedEndSchema.parse(found);
  return `${feed}.${position}`;
}

function parseCursor(cursor: string): { feed: string; position: number } | undefined {
  const [, feed, position] = /^([0-9a-f]+)\.(\d{1,15})$/.exec(cursor) ?? [];
  return feed === undefined ? undefined : { feed, position: Number(position) };
}

const columnNamesSchema = z.array(z.string());
const triggerRowsSchema = z.array(z.tuple([z.string(), z.string()]));

/** SQL that creates and initializes the change feed table. `position` increases in commit order. */
const createFeedTableSql = `CREATE TABLE IF NOT EXISTS changed_rows (
    kind TEXT NOT NULL, row_key TEXT NOT NULL, cluster_id TEXT, position INTEGER NOT NULL, PRIMARY KEY (kind, row_key)
  ) WITHOUT ROWID;
  CREATE INDEX IF NOT EXISTS changed_rows_position_idx ON changed_rows (position);
  INSERT INTO changed_rows SELECT 'Feed', lower(hex(randomblob(6))), NULL, 0
    WHERE NOT EXISTS (SELECT 1 FROM changed_rows WHERE kind = 'Feed');`;

/**
 * Installs or updates the change feed triggers. Runs at every startup, because a migration that rebuilds a
 * table drops its triggers.
 */
export function installChangeTracking(database: Database.Database): void {
  database.exec(createFeedTableSql);
  const readColumnsOf = (table: string) =>
    columnNamesSchema.parse(database.prepare('SELECT name FROM pragma_table_info(?)').pluck().all(table));
  const desired = new Map(
    feedTriggers.flatMap((write) => buildFeedTriggers(write, readColumnsOf(write.table))),
  );
  const existing = readTriggers(database);
  for (const [name, sql] of existing) if (desired.get(name) !== sql) database.exec(`DROP TRIGGER "${name}"`);
  for (const [name, sql] of desired) if (existing.get(name) !== sql) database.exec(sql);
}

/**
 * Drops the change feed and its triggers, so that a migration can alter the columns they reference. The next
 * feed gets a new ID, which invalidates existing cursors.
 */
export function dropChangeTracking(database: Database.Database): void {
  for (const name of readTriggers(database).keys()) database.exec(`DROP TRIGGER "${name}"`);
  database.exec('DROP TABLE IF EXISTS changed_rows');
}

/** Returns the SQL of the installed change feed triggers, by name. */
function readTriggers(database: Database.Database): Map<string, string> {
  const found = database
    .prepare(
      "SELECT name, sql FROM sqlite_schema WHERE type = 'trigger' AND name LIKE 'noted\\_%' ESCAPE '\\'",
    )
    .raw()
    .all();
  return new Map(triggerRowsSchema.parse(found));
}

/** Builds a table's change feed triggers as `[name, sql]` pairs, exactly as SQLite stores them. */
function buildFeedTriggers(write: FeedTrigger, columns: readonly string[]): [string, string][] {
  if (columns.length === 0) return [];
  const condition = buildUpdateCondition(write, columns);
  return [
    buildFeedTrigger(write, 'INSERT'),
    ...(condition === undefined ? [] : [buildFeedTrigger(write, 'UPDATE', ` WHEN ${condition}`)]),
    buildFeedTrigger(write, 'DELETE'),
  ];
}

function buildFeedTrigger(
  write: FeedTrigger,
  verb: 'INSERT' | 'UPDATE' | 'DELETE',
  when = '',
): [string, string] {
  const { kind, table, key, cluster } = write;
  const name = `${feedTriggerName(write)}_${verb.toLowerCase()}`;
  const row = verb === 'DELETE' ? 'OLD' : 'NEW';
  const clusterId = cluster === undefined ? 'NULL' : `${row}."${cluster}"`;
  const sql = `CREATE TRIGGER "${name}" AFTER ${verb} ON "${table}"${when} BEGIN
    INSERT INTO changed_rows (kind, row_key, cluster_id, position)
    VALUES ('${kind}', ${row}."${key}", ${clusterId}, (SELECT max(position) + 1 FROM changed_rows))
    ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
  END`;
  return [name, sql];
}
