import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { readBundledMigrations } from '../../src/store/migrations.ts';
import { migrateSqlite } from '../../src/store/sqlite/migrations.ts';
import { openStore, type Store } from '../../src/store/store.ts';
import { startPostgres, type PostgresServer } from '../support/postgres.ts';

const folder = mkdtempSync(join(tmpdir(), 'change-feed-'));
let postgres: PostgresServer;
beforeAll(async () => {
  postgres = await startPostgres();
});
afterAll(async () => {
  await postgres.stop();
  rmSync(folder, { recursive: true });
});

const places = {
  SQLite: async () => `file:${join(folder, 'feed.db')}`,
  PostgreSQL: () => postgres.createDatabase('feed'),
};

const lab = { id: 'lab', name: 'Lab', host: 'lab.example.org' };
const template = { name: 'ubuntu', vmid: 9000, clusterId: 'lab', clusterIp: lab.host, node: 'pve1' };

describe.each(Object.entries(places))('the change feed of %s', (_name, createUrl) => {
  let url: string;
  let store: Store;
  let place: string;
  beforeAll(async () => {
    url = await createUrl();
    store = await openStore({ url });
    place = await store.changes.findEnd();
  });
  afterAll(() => store.close());

  /** What is noted since the last look, as texts. */
  async function readNews(limit = 100) {
    const after = place;
    place = await store.changes.findEnd(place);
    const changed = await store.changes.read({ after, until: place, limit });
    return changed?.map(({ kind, key, clusterId }) => `${kind} ${key} ${clusterId}`).toSorted();
  }

  test('tells each thing once, however often it was written', async () => {
    const { prisma } = store;
    await prisma.cluster.create({ data: lab });
    const { id } = await prisma.template.create({ data: template });
    await prisma.template.update({ where: { id }, data: { name: 'debian' } });
    expect(await readNews()).toEqual(['Cluster lab lab', 'Placements lab lab', `Template ${id} lab`]);
    expect(await readNews()).toEqual([]);
  });

  test('says nothing of what a scan finds as it was', async () => {
    const before = place;
    await store.prisma.template.updateMany({ data: { lastVerifiedAt: new Date() } });
    expect(await readNews()).toEqual([]);
    expect(place).toBe(before);
  });

  test('tells what is gone, and a cluster whose node is another', async () => {
    const { prisma } = store;
    const { id } = await prisma.template.findFirstOrThrow();
    await prisma.template.delete({ where: { id } });
    await prisma.node.create({ data: { clusterId: 'lab', name: 'pve1' } });
    expect(await readNews()).toEqual(['Cluster lab lab', 'Placements lab lab', `Template ${id} lab`]);
    await prisma.node.updateMany({ data: { guests: 5 } });
    expect(await readNews()).toEqual(['Cluster lab lab']);
  });

  test('leaves nothing out of a transaction that began earlier and is committed later', async () => {
    const { prisma } = store;
    const begun = Promise.withResolvers<void>();
    const goOn = Promise.withResolvers<void>();
    const late = store.transaction(async (database) => {
      await database.template.create({ data: { ...template, vmid: 1 } });
      begun.resolve();
      await goOn.promise;
    });
    await begun.promise;
    const other = prisma.template
      .create({ data: { ...template, vmid: 2 } })
      .then(({ id }) => `Template ${id} lab`);
    // SQLite has one writer, so the other write waits for the transaction instead of overtaking it.
    const overtakes = store.provider === 'postgresql';
    if (overtakes) {
      const early = await other;
      expect(await readNews()).toEqual([early]);
      expect(await readNews()).toEqual([]);
    }
    goOn.resolve();
    await late;
    const delayed = overtakes ? [] : [await other];
    const { id } = await prisma.template.findFirstOrThrow({ where: { vmid: 1 } });
    expect(await readNews()).toEqual([`Template ${id} lab`, ...delayed]);
  });

  test('does not tell too much, nor anything of a place that is not its own', async () => {
    await store.prisma.template.updateMany({ data: { name: 'both' } });
    expect(await readNews(1)).toBeUndefined();
    const until = place;
    for (const after of ['', 'x', '0a.1', '0a.5:3:', `${until}0000`, until.replace(/^[^.]+/, '0'), "';--"])
      expect(await store.changes.read({ after, until, limit: 100 }), after).toBeUndefined();
  });

  test('goes on where it was after a restart', async () => {
    await store.prisma.template.updateMany({ data: { name: 'again' } });
    await store.close();
    store = await openStore({ url });
    expect(await readNews()).toHaveLength(2);
    expect(await readNews()).toEqual([]);
  });
});

test('a migration, which may change everything, begins a new feed', async () => {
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
