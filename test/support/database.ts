import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import pg from 'pg';
import { openStore, type OpenStoreOptions, type Store } from '../../src/store/store.ts';
import { reusePrisma } from './reused-prisma.ts';

/** URL of the shared PostgreSQL server. Undefined in the SQLite tiers. */
const server = process.env['TEST_STORE'] === 'postgresql' ? process.env['TEST_POSTGRESQL'] : undefined;

const isOnPostgresql = server !== undefined;

/** Encryption keys. PostgreSQL requires a configured key, whereas one is generated for SQLite. */
export const secretKeys = isOnPostgresql ? ['a key of the tests'] : undefined;

/** Returns the URL of an empty, migrated database: `file`, or a new database in the PostgreSQL tier. */
export async function createTestDatabase(file: string): Promise<string> {
  if (server === undefined) {
    const contents = await (migratedSqlite ??= migrateSqlite());
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
    if (!existsSync(file)) writeFileSync(file, contents, { mode: 0o600 });
    return `file:${file}`;
  }
  const name = `hub_${process.pid}_${(count += 1)}`;
  await createDatabase(server, { name, like: await createTemplateDatabase(server) });
  return getDatabaseUrl(server, name);
}

/** Like `createTestDatabase`, but the database has no tables. */
export async function createBlankDatabase(file: string): Promise<string> {
  if (server === undefined) return `file:${file}`;
  const name = `hub_${process.pid}_${(count += 1)}`;
  await createDatabase(server, { name, like: 'template1' });
  return getDatabaseUrl(server, name);
}

/** Opens a store with a Prisma client that earlier tests have warmed up. */
export function openTestStore(options: OpenStoreOptions): Promise<Store> {
  return openStore({ ...options, createPrisma: reusePrisma });
}

/** Opens the database that commands use by default if they run in `folder`. Only for the SQLite tiers. */
export async function openDefaultStore(folder: string): Promise<Store> {
  return openTestStore({ url: await createTestDatabase(join(folder, 'data', 'template-hub.db')) });
}

let count = 0;
let templateDatabase: Promise<string> | undefined;
let migratedSqlite: Promise<Buffer> | undefined;

async function migrateSqlite(): Promise<Buffer> {
  const folder = mkdtempSync(join(tmpdir(), 'template-hub-migrated-'));
  const file = join(folder, 'hub.db');
  const store = await openStore({ url: `file:${file}` });
  await store.prisma.$queryRawUnsafe('PRAGMA wal_checkpoint(TRUNCATE)');
  await store.close();
  const contents = readFileSync(file);
  rmSync(folder, { recursive: true });
  return contents;
}

/** Migrates a template database once per process, because migrating takes longer than most tests. */
function createTemplateDatabase(url: string): Promise<string> {
  const name = `pattern_${process.pid}`;
  const create = async () => {
    await createDatabase(url, { name, like: 'template1' });
    const store = await openStore({ url: getDatabaseUrl(url, name) });
    await store.close();
    return name;
  };
  return (templateDatabase ??= create());
}

async function createDatabase(url: string, { name, like }: { name: string; like: string }): Promise<void> {
  const client = new pg.Client({ connectionString: getDatabaseUrl(url, 'postgres') });
  await client.connect();
  try {
    await client.query(`CREATE DATABASE ${name} TEMPLATE ${like}`);
  } finally {
    await client.end();
  }
}

function getDatabaseUrl(url: string, name: string): string {
  return `${url}/${name}`;
}
