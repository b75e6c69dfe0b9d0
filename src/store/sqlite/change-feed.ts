import type Database from 'better-sqlite3';
import { z } from 'zod';
import type { PrismaClient } from '../../../prisma/generated/sqlite/client.ts';
import {
  buildUpdateCondition,
  feedEntriesSchema,
  feedTriggerName,
  feedTriggers,
  type ChangeFeed,
  type FeedTrigger,
} from '../change-feed.ts';
import { nonProgressKey, buildNonProgressConditions } from '../revision.ts';

const feedEndSchema = z.tuple([z.object({ feed: z.string(), position: z.string() })]);

/** The change feed of a SQLite file. A place is the name of the feed and a position: `0a1b2c.57`. */
export function createSqliteFeed(prisma: PrismaClient): ChangeFeed {
  return {
    findEnd: async () => {
      const found = await prisma.$queryRaw`SELECT row_key AS feed,
        CAST((SELECT max(position) FROM changed_rows) AS TEXT) AS position FROM changed_rows WHERE kind = 'Feed'`;
      const [{ feed, position }] = feedEndSchema.parse(found);
      return `${feed}.${position}`;
    },
    read: async ({ after, until, limit }) => {
      const [from, to] = [parseCursor(after), parseCursor(until)];
      if (!from || !to || from.feed !== to.feed || from.position > to.position) return undefined;
      const found =
        await prisma.$queryRaw`SELECT kind, row_key AS key, cluster_id AS clusterId FROM changed_rows
        WHERE position > ${from.position} AND position <= ${to.position} ORDER BY position LIMIT ${limit + 1}`;
      const changed = feedEntriesSchema.parse(found);
      return changed.length > limit ? undefined : changed;
    },
  };
}

function parseCursor(place: string): { feed: string; position: number } | undefined {
  const [, feed, position] = /^([0-9a-f]+)\.(\d{1,15})$/.exec(place) ?? [];
  return feed === undefined ? undefined : { feed, position: Number(position) };
}

const columnNamesSchema = z.array(z.string());
const triggerRowsSchema = z.array(z.tuple([z.string(), z.string()]));

/** Positions grow with each write: SQLite has one writer at a time. The row of the feed itself names it. */
const createFeedTableSql = `CREATE TABLE IF NOT EXISTS changed_rows (
    kind TEXT NOT NULL, row_key TEXT NOT NULL, cluster_id TEXT, position INTEGER NOT NULL, PRIMARY KEY (kind, row_key)
  ) WITHOUT ROWID;
  CREATE INDEX IF NOT EXISTS changed_rows_position_idx ON changed_rows (position);
  INSERT INTO changed_rows SELECT 'Feed', lower(hex(randomblob(6))), NULL, 0
    WHERE NOT EXISTS (SELECT 1 FROM changed_rows WHERE kind = 'Feed');`;

/**
 * Lets the database note writes for the change feed, whoever writes: triggers that are held against what is wanted at
 * each start, since a migration that makes a table anew drops those of the old one.
 */
export function installChangeTracking(database: Database.Database): void {
  database.exec(createFeedTableSql);
  const readColumnsOf = (table: string) => readColumns(database, { table });
  const wanted = new Map([
    ...feedTriggers.flatMap((write) => buildFeedTriggers(write, readColumns(database, write))),
    ...buildNonProgressConditions(readColumnsOf).flatMap(buildNonProgressTriggers),
  ]);
  const existing = readTriggers(database);
  for (const [name, sql] of existing) if (wanted.get(name) !== sql) database.exec(`DROP TRIGGER "${name}"`);
  for (const [name, sql] of wanted) if (existing.get(name) !== sql) database.exec(sql);
}

/**
 * Takes away what notes writes, and what was noted: before a migration, which could not change a column that a trigger
 * names, and of a file that takes another's place. What comes next is a feed of another name.
 */
export function dropChangeTracking(database: Database.Database): void {
  for (const name of readTriggers(database).keys()) database.exec(`DROP TRIGGER "${name}"`);
  database.exec('DROP TABLE IF EXISTS changed_rows');
}

/** The triggers that note writes, by name. */
function readTriggers(database: Database.Database): Map<string, string> {
  const found = database
    .prepare(
      "SELECT name, sql FROM sqlite_schema WHERE type = 'trigger' AND name LIKE 'noted\\_%' ESCAPE '\\'",
    )
    .raw()
    .all();
  return new Map(triggerRowsSchema.parse(found));
}

function readColumns(database: Database.Database, { table }: Pick<FeedTrigger, 'table'>): string[] {
  return columnNamesSchema.parse(
    database.prepare('SELECT name FROM pragma_table_info(?)').pluck().all(table),
  );
}

/** Triggers that count the writes to a table that changed more than progress, beside the count of all of them. */
function buildNonProgressTriggers({
  table,
  condition,
}: {
  table: string;
  condition: string | undefined;
}): [string, string][] {
  if (condition === undefined) return [];
  return ['INSERT', 'UPDATE', 'DELETE'].map((verb) => {
    const name = `noted_${table}_still_${verb.toLowerCase()}`;
    const when = verb === 'UPDATE' ? ` WHEN ${condition}` : '';
    const sql = `CREATE TRIGGER "${name}" AFTER ${verb} ON "${table}"${when} BEGIN
    INSERT INTO write_counts VALUES ('${nonProgressKey(table)}', 1) ON CONFLICT (name) DO UPDATE SET number = number + 1;
  END`;
    return [name, sql];
  });
}

/** The triggers by name, as SQLite keeps their text. */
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
