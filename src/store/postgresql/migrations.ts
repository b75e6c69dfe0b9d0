import { randomUUID } from 'node:crypto';
import { Socket } from 'node:net';
import type pg from 'pg';
import {
  createMigrationsTableSql,
  selectAppliedMigrationsSql,
  selectPendingMigrations,
  type AppliedMigration,
  type Migration,
} from '../migrations.ts';
import { dropChangeTracking, installChangeTracking } from './change-feed.ts';
import { createPgClient, createClientConfig } from './connection.ts';

/** A server that says nothing for so long is taken for gone, milliseconds. */
const connectTimeoutMs = 10_000;

/** Any constant: who migrates a Template Hub database holds this advisory lock. */
const migrationLock = 7_465_101;

/**
 * Brings a PostgreSQL database up to date: one transaction under an advisory lock, so of several servers that start
 * at once one applies and the others find nothing to do.
 *
 * @returns the names of what was applied.
 */
export async function migratePostgresql(
  url: string,
  migrations: readonly Migration[],
  signal?: AbortSignal,
): Promise<string[]> {
  const client = await connect(url, signal);
  try {
    await client.query('BEGIN');
    await client.query('SET LOCAL statement_timeout = 0');
    await client.query('SELECT pg_advisory_xact_lock($1)', [migrationLock]);
    await client.query(createMigrationsTableSql);
    const applied = await client.query<AppliedMigration>(selectAppliedMigrationsSql);
    const pending = selectPendingMigrations(migrations, applied.rows);
    if (pending.length > 0) await dropChangeTracking(client);
    for (const migration of pending) await applyMigration(client, migration);
    await installChangeTracking(client);
    await client.query('COMMIT');
    return pending.map((migration) => migration.name);
  } finally {
    await client.end();
  }
}

/**
 * Connects as everything does later: what a pgbouncer refuses of that is told at the start. An abort ends the waiting at
 * once.
 */
async function connect(url: string, signal: AbortSignal | undefined): Promise<pg.Client> {
  const socket = new Socket();
  const stream = () => socket;
  const client = createPgClient({
    ...createClientConfig(url),
    connectionTimeoutMillis: connectTimeoutMs,
    stream,
  });
  const giveUp = () => socket.destroy(new Error('the process ends'));
  signal?.addEventListener('abort', giveUp);
  try {
    await client.connect();
    return client;
  } finally {
    signal?.removeEventListener('abort', giveUp);
  }
}

async function applyMigration(client: pg.Client, migration: Migration): Promise<void> {
  await client.query(migration.sql);
  await client.query(
    `INSERT INTO _prisma_migrations (id, checksum, migration_name, finished_at, applied_steps_count)
     VALUES ($1, $2, $3, CURRENT_TIMESTAMP, 1)`,
    [randomUUID(), migration.checksum, migration.name],
  );
}
