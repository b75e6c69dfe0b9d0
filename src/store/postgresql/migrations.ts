import { randomUUID } from 'node:crypto';
import { Socket } from 'node:net';
import type pg from 'pg';
import type { Database } from '../database.ts';
import {
  appliedMigrationsSchema,
  createMigrationsTableSql,
  explainMigrationError,
  noticesSchema,
  selectAppliedMigrationsSql,
  selectPendingMigrations,
  type AppliedMigration,
  type Migration,
  type MigrationOptions,
} from '../migrations.ts';
import { dropChangeTrackingSql, installChangeTracking } from './change-feed.ts';
import { createPgClient, createClientConfig } from './connection.ts';

const connectTimeoutMs = 10_000;

/** Arbitrary key of the advisory lock held during migration. */
const migrationLock = 7_465_101;

/**
 * Applies pending migrations in one transaction and returns their names. An advisory lock serializes servers
 * that start concurrently.
 */
export async function migratePostgresql(
  url: string,
  migrations: readonly Migration[],
  { signal, upgrade, warn }: MigrationOptions & { signal?: AbortSignal } = {},
): Promise<string[]> {
  const client = await connect(url, signal);
  try {
    await client.query('BEGIN');
    await client.query('SET LOCAL statement_timeout = 0');
    await client.query('SELECT pg_advisory_xact_lock($1)', [migrationLock]);
    await client.query(createMigrationsTableSql);
    const applied = await client.query<AppliedMigration>(selectAppliedMigrationsSql);
    const pending = selectPendingMigrations(migrations, applied.rows, upgrade);
    if (pending.length > 0) await client.query(dropChangeTrackingSql);
    const notices: string[] = [];
    for (const migration of pending) notices.push(...(await applyMigration(client, migration)));
    await installChangeTracking(client);
    await client.query('COMMIT');
    for (const notice of notices) warn?.(notice);
    return pending.map((migration) => migration.name);
  } finally {
    await client.end();
  }
}

/** Applies pending migrations without recording them, for a transaction that only reads and is then rolled back. */
export async function migrateForReading(
  transaction: Database,
  migrations: readonly Migration[],
  warn: (message: string) => void,
): Promise<void> {
  const applied = appliedMigrationsSchema.parse(
    await transaction.$queryRawUnsafe(selectAppliedMigrationsSql),
  );
  const pending = selectPendingMigrations(migrations, applied);
  if (pending.length > 0) await transaction.$executeRawUnsafe(dropChangeTrackingSql);
  for (const { sql, noticesSql } of pending) {
    const notices = noticesSql ? await transaction.$queryRawUnsafe(noticesSql) : [];
    await transaction.$executeRawUnsafe(sql);
    for (const notice of noticesSchema.parse(notices)) warn(notice);
  }
}

/** Connects to PostgreSQL with the usual settings, so that PgBouncer problems are detected at startup. */
async function connect(url: string, signal: AbortSignal | undefined): Promise<pg.Client> {
  const socket = new Socket();
  const stream = () => socket;
  const client = createPgClient({
    ...createClientConfig(url),
    connectionTimeoutMillis: connectTimeoutMs,
    stream,
  });
  const abort = () => socket.destroy(new Error('connection attempt cancelled by shutdown'));
  signal?.addEventListener('abort', abort);
  try {
    await client.connect();
    return client;
  } finally {
    signal?.removeEventListener('abort', abort);
  }
}

/** Applies and records a migration, and returns its notices. */
async function applyMigration(client: pg.Client, migration: Migration): Promise<string[]> {
  const run = (sql: string) =>
    client.query(sql).catch((error: unknown) => {
      throw explainMigrationError(migration, error);
    });
  const notices = migration.noticesSql ? (await run(migration.noticesSql)).rows : [];
  await run(migration.sql);
  await client.query(
    `INSERT INTO _prisma_migrations (id, checksum, migration_name, finished_at, applied_steps_count)
     VALUES ($1, $2, $3, CURRENT_TIMESTAMP, 1)`,
    [randomUUID(), migration.checksum, migration.name],
  );
  return noticesSchema.parse(notices);
}
