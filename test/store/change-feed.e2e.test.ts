import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { readBundledMigrations } from '../../src/store/migrations.ts';
import { migrateSqlite } from '../../src/store/sqlite/migrations.ts';
import { openStore, type Store } from '../../src/store/store.ts';
import { startPostgres, type PostgresServer } from '../support/postgres.ts';
import { watchStatements } from '../support/watch-statements.ts';

const folder = mkdtempSync(join(tmpdir(), 'change-feed-'));
let postgres: PostgresServer;
beforeAll(async () => {
  postgres = await startPostgres();
});
afterAll(async () => {
  await postgres.stop();
  rmSync(folder, { recursive: true });
});

const providers = {
  SQLite: async () => `file:${join(folder, 'feed.db')}`,
  PostgreSQL: () => postgres.createDatabase('feed'),
};

const lab = { id: 'lab', name: 'Lab', host: 'lab.example.org' };
const template = { name: 'ubuntu', vmid: 9000, clusterId: 'lab', clusterIp: lab.host, node: 'pve1' };

describe.each(Object.entries(providers))('the change feed on %s', (_name, createUrl) => {
  let url: string;
  let store: Store;
  let cursor: string;
  beforeAll(async () => {
    url = await createUrl();
    store = await openStore({ url });
    cursor = await store.changes.findEnd();
  });
  afterAll(() => store.close());

  /** Returns the entries added since the previous call, as sorted strings. */
  async function readEntries(limit = 100) {
    const after = cursor;
    cursor = await store.changes.findEnd(cursor);
    const changed = await store.changes.read({ after, until: cursor, limit });
    return changed?.map(({ kind, key, clusterId }) => `${kind} ${key} ${clusterId}`).toSorted();
  }

  test('reports a row once even if it was written several times', async () => {
    const { prisma } = store;
    await prisma.cluster.create({ data: lab });
    const { id } = await prisma.template.create({ data: template });
    await prisma.template.update({ where: { id }, data: { name: 'debian' } });
    expect(await readEntries()).toEqual(['Cluster lab lab', 'Placements lab lab', `Template ${id} lab`]);
    expect(await readEntries()).toEqual([]);
  });

  test('ignores updates that change only the verification time', async () => {
    const before = cursor;
    await store.prisma.template.updateMany({ data: { lastVerifiedAt: new Date() } });
    expect(await readEntries()).toEqual([]);
    expect(cursor).toBe(before);
  });

  test('reports deleted rows', async () => {
    const { prisma } = store;
    const { id } = await prisma.template.findFirstOrThrow();
    await prisma.template.delete({ where: { id } });
    await prisma.node.create({ data: { clusterId: 'lab', name: 'pve1' } });
    expect(await readEntries()).toEqual(['Cluster lab lab', 'Placements lab lab', `Template ${id} lab`]);
    await prisma.node.updateMany({ data: { guests: 5 } });
    expect(await readEntries()).toEqual(['Cluster lab lab']);
  });

  test('does not miss changes if transactions commit out of order', async () => {
    const { prisma } = store;
    const started = Promise.withResolvers<void>();
    const proceed = Promise.withResolvers<void>();
    const late = store.transaction(async (database) => {
      await database.template.create({ data: { ...template, vmid: 1 } });
      started.resolve();
      await proceed.promise;
    });
    await started.promise;
    const other = prisma.template
      .create({ data: { ...template, vmid: 2 } })
      .then(({ id }) => `Template ${id} lab`);
    // SQLite has one writer, so the other write waits for the transaction instead of overtaking it.
    const overtakes = store.provider === 'postgresql';
    if (overtakes) {
      const early = await other;
      expect(await readEntries()).toEqual([early]);
      expect(await readEntries()).toEqual([]);
    }
    proceed.resolve();
    await late;
    const delayed = overtakes ? [] : [await other];
    const { id } = await prisma.template.findFirstOrThrow({ where: { vmid: 1 } });
    expect(await readEntries()).toEqual([`Template ${id} lab`, ...delayed]);
  });

  test('returns undefined if the number of changes exceeds the requested limit', async () => {
    await store.prisma.template.updateMany({ data: { name: 'both' } });
    expect(await readEntries(1)).toBeUndefined();
    const until = cursor;
    for (const after of ['', 'x', '0a.1', '0a.5:3:', `${until}0000`, until.replace(/^[^.]+/, '0'), "';--"])
      expect(await store.changes.read({ after, until, limit: 100 }), after).toBeUndefined();
  });

  test('resumes from a cursor after a restart', async () => {
    await store.prisma.template.updateMany({ data: { name: 'again' } });
    await store.close();
    store = await openStore({ url });
    expect(await readEntries()).toHaveLength(2);
    expect(await readEntries()).toEqual([]);
  });
});

test('on SQLite, the end is read again only after a commit, even that of another connection', async () => {
  const url = `file:${join(folder, 'idle.db')}`;
  const [store, other] = [await openStore({ url }), await openStore({ url })];
  onTestFinished(() => store.close().then(() => other.close()));
  const end = await store.changes.findEnd();
  const statements: string[] = [];
  onTestFinished(watchStatements((text) => statements.push(text)));
  expect(await store.changes.findEnd()).toBe(end);
  expect(statements.filter((text) => text.includes('changed_rows'))).toEqual([]);
  await other.prisma.cluster.create({ data: lab });
  expect(await store.changes.findEnd()).not.toBe(end);
});

test('a schema migration gives the change feed a new ID', async () => {
  const file = join(folder, 'migrated.db');
  const migrations = readBundledMigrations('sqlite');
  migrateSqlite(file, migrations.slice(0, -1));
  const database = new Database(file);
  const readName = () =>
    database.prepare("SELECT row_key FROM changed_rows WHERE kind = 'Feed'").pluck().get();
  const former = readName();
  migrateSqlite(file, migrations);
  const name = readName();
  expect(name).not.toBe(former);
  migrateSqlite(file, migrations);
  expect(readName()).toBe(name);
  database.close();
});
