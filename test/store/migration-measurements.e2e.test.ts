import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import pg from 'pg';
import { expect, test } from 'vitest';
import { readMigrations, type Migration } from '../../src/store/migrations.ts';
import { migratePostgresql } from '../../src/store/postgresql/migrations.ts';
import { migrateSqlite } from '../../src/store/sqlite/migrations.ts';
import { openStore } from '../../src/store/store.ts';
import { startPostgres } from '../support/postgres.ts';

const before = (provider: string): Migration[] => {
  const folder = join(import.meta.dirname, '..', '..', 'prisma', provider, 'migrations');
  return readMigrations(folder).filter(({ name }) => name < '20261221');
};

const writeOld = (at: string) => `
  INSERT INTO clusters (id, name, host, updated_at) VALUES ('lab', 'lab', 'h', ${at}), ('new', 'new', 'n', ${at});
  INSERT INTO nodes (cluster_id, name, last_seen_at, memory_used) VALUES ('lab', 'pve1', ${at}, 5), ('lab', 'pve2', NULL, NULL);
  INSERT INTO storages (cluster_id, node, name, type, shared, content, active, enabled, total_bytes, available_bytes, last_seen_at)
  VALUES ('lab', 'pve1', 'nas', 'nfs', true, '', true, true, 9000000000000, 7, ${at});`;

async function readMeasures(url: string) {
  const store = await openStore({ url, upgrade: true });
  const rows = await store.prisma.cluster.findMany({ select: { measures: true }, orderBy: { id: 'asc' } });
  await store.close();
  return rows.map(({ measures }) => measures);
}

const seenAt = expect.stringMatching(/^2026-11-23T00:00:00\.000(?:Z|\+00:00)$/);
const expected = [
  {
    pve1: { seenAt, used: 5 },
    pve2: { seenAt: null, used: null },
    'pve1/nas': { seenAt, total: 9_000_000_000_000, available: 7 },
  },
  {},
];

test('the SQLite migration preserves the usage statistics of nodes and storages', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'hub-measures-'));
  const file = join(folder, 'hub.db');
  migrateSqlite(file, before('sqlite'));
  const database = new Database(file);
  database.exec(writeOld("'2026-11-23T00:00:00.000+00:00'"));
  database.close();
  expect(await readMeasures(`file:${file}`)).toEqual(expected);
  rmSync(folder, { recursive: true });
});

test('the PostgreSQL migration preserves the usage statistics of nodes and storages', async () => {
  const server = await startPostgres();
  try {
    const url = await server.createDatabase('measures');
    await migratePostgresql(url, before('postgresql'));
    const client = new pg.Client({ connectionString: url });
    await client.connect();
    await client.query(writeOld("'2026-11-23 00:00:00'"));
    await client.end();
    expect(await readMeasures(url)).toEqual(expected);
  } finally {
    await server.stop();
  }
});
