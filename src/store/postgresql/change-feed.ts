import { randomBytes } from 'node:crypto';
import type pg from 'pg';
import { z } from 'zod';
import { tableNames } from '../../../prisma/generated/table-names.ts';
import type { PrismaClient } from '../../../prisma/types.ts';
import {
  buildUpdateCondition,
  feedEntriesSchema,
  feedTriggerName,
  feedTriggers,
  type ChangeFeed,
  type FeedTrigger,
} from '../change-feed.ts';
import { notifyChannel, tablesIdSql, writePrefix } from './listener.ts';

const feedEndSchema = z.tuple([z.object({ feed: z.string(), snapshot: z.string(), moved: z.boolean() })]);

const findEndSql = `SELECT row_key || ${tablesIdSql} AS feed, pg_current_snapshot()::text AS snapshot, EXISTS (
    SELECT 1 FROM changed_rows WHERE position >= pg_snapshot_xmin($1::text::pg_snapshot)
    AND NOT pg_visible_in_snapshot(position, $1::text::pg_snapshot)
  ) AS moved FROM changed_rows WHERE kind = 'Feed'`;

/**
 * Creates the PostgreSQL change feed. A cursor holds the feed ID and a snapshot (`0a1b2c.740:745:742`), so
 * transactions that commit out of order are not missed. Restored tables count as another feed.
 */
export function createPostgresqlFeed(prisma: PrismaClient): ChangeFeed {
  return {
    findEnd: async (previous) => {
      // No transaction is visible in the snapshot 1:1:, so every entry counts as new.
      const before = parseCursor(previous ?? '');
      const found = await prisma.$queryRawUnsafe(findEndSql, before?.snapshot ?? '1:1:');
      const [{ feed, snapshot, moved }] = feedEndSchema.parse(found);
      return previous === undefined || moved || feed !== before?.feed ? `${feed}.${snapshot}` : previous;
    },
    read: async ({ after, until, limit, except = [] }) => {
      const [from, to] = [parseCursor(after), parseCursor(until)];
      if (!from || !to || from.feed !== to.feed || from.oldest > to.oldest) return undefined;
      const found =
        await prisma.$queryRaw`SELECT kind, row_key AS key, cluster_id AS "clusterId" FROM changed_rows
        WHERE position >= pg_snapshot_xmin(${from.snapshot}::text::pg_snapshot)
        AND NOT pg_visible_in_snapshot(position, ${from.snapshot}::text::pg_snapshot)
        AND pg_visible_in_snapshot(position, ${to.snapshot}::text::pg_snapshot)
        AND kind <> ALL (${except}::text[])
        ORDER BY position LIMIT ${limit + 1}`;
      const changed = feedEntriesSchema.parse(found);
      return changed.length > limit ? undefined : changed;
    },
  };
}

/**
 * Parses a cursor. Returns undefined if it is malformed or its transaction IDs are out of order, which
 * PostgreSQL would reject.
 */
function parseCursor(cursor: string): { feed: string; snapshot: string; oldest: number } | undefined {
  const [, feed, oldest, next, open] = /^([0-9a-f]+)\.(\d{1,15}):(\d{1,15}):([\d,]*)$/.exec(cursor) ?? [];
  if (feed === undefined || next === undefined || open === undefined) return undefined;
  const xids = [Number(oldest), ...(open === '' ? [] : open.split(',').map(Number)), Number(next)];
  const isAscending = xids.every((xid, index) => index === 0 || xid >= (xids[index - 1] ?? 0));
  if (!isAscending || xids[0] === 0) return undefined;
  return { feed, snapshot: `${oldest}:${next}:${open}`, oldest: Number(oldest) };
}

/** SQL that creates the change feed table. `position` holds the ID of the writing transaction. */
const createFeedTableSql = `CREATE TABLE IF NOT EXISTS changed_rows (
    kind TEXT NOT NULL, row_key TEXT NOT NULL, cluster_id TEXT, position XID8 NOT NULL, PRIMARY KEY (kind, row_key)
  );
  CREATE INDEX IF NOT EXISTS changed_rows_position_idx ON changed_rows (position);`;

/** SQL that clears the change feed after a dump is restored, because transaction IDs restart. */
const clearRestoredFeedSql = `DELETE FROM changed_rows WHERE EXISTS (
    SELECT 1 FROM changed_rows WHERE position >= pg_snapshot_xmax(pg_current_snapshot())
    AND position <> pg_current_xact_id()
  )`;

/**
 * Installs the change feed triggers, replacing them if their definitions changed. Must run in the migration
 * transaction.
 */
export async function installChangeTracking(client: pg.Client): Promise<void> {
  await client.query(createFeedTableSql);
  await client.query(clearRestoredFeedSql);
  const columns = await client.query<{ table: string; names: string[] }>(
    `SELECT relname AS table, array_agg(attname::text ORDER BY attnum) AS names
     FROM pg_class JOIN pg_attribute ON attrelid = pg_class.oid AND attnum > 0 AND NOT attisdropped
     WHERE relnamespace = current_schema()::regnamespace AND relkind = 'r' GROUP BY relname`,
  );
  const namesOf = new Map(columns.rows.map(({ table, names }) => [table, names]));
  const desiredSql = [
    ...feedTriggers.map((write) => buildFeedTriggers(write, namesOf.get(write.table) ?? [])),
    ...buildNotifyTriggers(tableNames.map(({ name }) => name).filter((name) => namesOf.has(name))),
  ].join('\n');
  const previous = await client.query<{ text: string }>(
    "SELECT obj_description('changed_rows'::regclass) AS text",
  );
  if (previous.rows[0]?.text !== desiredSql) {
    await client.query(desiredSql);
    await client.query(`COMMENT ON TABLE changed_rows IS ${client.escapeLiteral(desiredSql)}`);
  }
  await client.query(
    `INSERT INTO changed_rows SELECT 'Feed', $1, NULL, '0'::xid8
     WHERE NOT EXISTS (SELECT 1 FROM changed_rows WHERE kind = 'Feed')`,
    [randomBytes(6).toString('hex')],
  );
}

/**
 * Drops the change feed and its triggers, which would prevent a migration from altering the columns they
 * reference. The next feed gets a new ID.
 */
export const dropChangeTrackingSql = `
  DO $$
  DECLARE name text;
  BEGIN
    FOR name IN
      SELECT proname FROM pg_proc WHERE pronamespace = current_schema()::regnamespace AND proname LIKE 'noted\\_%'
    LOOP
      EXECUTE format('DROP FUNCTION %I CASCADE', name);
    END LOOP;
  END $$;
  DROP TABLE IF EXISTS changed_rows`;

/** Builds triggers that notify all servers of the modified tables when a transaction commits. */
function buildNotifyTriggers(tables: readonly string[]): string[] {
  const notifyFunction = `CREATE OR REPLACE FUNCTION noted_tables() RETURNS trigger LANGUAGE plpgsql AS $$
    BEGIN PERFORM pg_notify('${notifyChannel}', '${writePrefix}' || TG_TABLE_NAME); RETURN NULL; END $$;`;
  return [
    notifyFunction,
    ...tables.map(
      (table) =>
        `CREATE OR REPLACE TRIGGER noted_tables AFTER INSERT OR UPDATE OR DELETE ON "${table}" FOR EACH STATEMENT EXECUTE FUNCTION noted_tables();`,
    ),
  ];
}

function buildFeedTriggers(write: FeedTrigger, columns: readonly string[]): string {
  const { kind, table, key, cluster } = write;
  const name = feedTriggerName(write);
  if (columns.length === 0) return '';
  const condition = buildUpdateCondition(write, columns);
  const clusterId = cluster === undefined ? 'NULL' : `written."${cluster}"`;
  const trigger = (verbs: string, suffix: string, when = '') =>
    `CREATE OR REPLACE TRIGGER "${name}_${suffix}" AFTER ${verbs} ON "${table}" FOR EACH ROW ${when} EXECUTE FUNCTION "${name}"();`;
  return `CREATE OR REPLACE FUNCTION "${name}"() RETURNS trigger LANGUAGE plpgsql AS $$
    DECLARE written record;
    BEGIN
      IF TG_OP = 'DELETE' THEN written := OLD; ELSE written := NEW; END IF;
      INSERT INTO changed_rows (kind, row_key, cluster_id, position)
      VALUES ('${kind}', written."${key}", ${clusterId}, pg_current_xact_id())
      ON CONFLICT (kind, row_key) DO UPDATE SET cluster_id = excluded.cluster_id, position = excluded.position;
      RETURN NULL;
    END $$;
    ${trigger('INSERT OR DELETE', 'rows')}
    ${condition === undefined ? '' : trigger('UPDATE', 'update', `WHEN (${condition})`)}`;
}
