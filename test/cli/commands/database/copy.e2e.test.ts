/** `hub db copy`: from SQLite to PostgreSQL and back. */
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import pg from 'pg';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { importLegacy } from '../../../../src/features/legacy-import/service.ts';
import { systemClock } from '../../../../src/lib/clock.ts';
import { openStore, type Store } from '../../../../src/store/store.ts';
import { seedStore } from '../../../graphql/sql/planner/seed.ts';
import { startPostgres, type PostgresServer } from '../../../support/postgres.ts';
import { findSample, createTempFolder, runHubInProcess } from '../../support.ts';

const place = createTempFolder();
const first = `file:${join(place.folder, 'first.db')}`;
let postgres: PostgresServer;
let target: string;
beforeAll(async () => {
  postgres = await startPostgres();
  target = await postgres.createDatabase('target');
  await change(first, async (store) => {
    const clusters = ['10.220.15.249', '10.220.12.6'].map((host, index) => {
      const id = `cluster${index + 1}`;
      return { id, name: id, host, port: 8006 };
    });
    await importLegacy({ file: findSample('lab_portal'), store, clusters, clock: systemClock });
    await seedStore(store);
  });
});
afterAll(async () => {
  await postgres.stop();
  place.remove();
});

async function change<Result>(url: string, work: (store: Store) => Promise<Result>): Promise<Result> {
  const store = await openStore({ url });
  try {
    return await work(store);
  } finally {
    await store.close();
  }
}

const copy = (from: string, to: string, ...words: string[]) =>
  runHubInProcess(['db', 'copy', '--from', from, '--to', to, ...words], { folder: place.folder });

const readAll = (url: string) =>
  change(url, async ({ prisma }) => ({
    clusters: await prisma.cluster.findMany({ orderBy: { createdAt: 'asc' }, include: { nodes: true } }),
    templates: await prisma.template.findMany({ orderBy: { id: 'asc' } }),
    steps: await prisma.replicationStep.findMany({ orderBy: { id: 'asc' } }),
  }));

it('copies everything to PostgreSQL and back, and new rows get new numbers there', async () => {
  const there = await copy(first, target);
  expect(there).toMatchObject({ code: 0, stderr: '' });
  expect(there.stdout).toMatch(/^Copied \d+ rows of \d+ tables, and compared them: all are there\.\n/);
  expect(there.stdout).toContain(`Start the server with DATABASE_URL=${target}`);
  const before = await readAll(first);
  expect(await readAll(target)).toEqual(before);

  const second = `file:${join(place.folder, 'second.db')}`;
  expect(await copy(target, second)).toMatchObject({ code: 0 });
  expect(await readAll(second)).toEqual(before);

  const last = Math.max(...before.templates.map(({ id }) => id));
  const { id } = await change(target, ({ prisma }) =>
    prisma.template.create({ data: { name: 'new', vmid: 4711 } }),
  );
  expect(id).toBe(last + 1);
});

it('replaces what is there only when it is told to', async () => {
  const refused = await copy(first, target);
  expect(refused).toMatchObject({ code: 1, stdout: '' });
  expect(refused.stderr).toContain('nothing was changed');
  expect(await copy(first, target, '--force')).toMatchObject({ code: 0 });
  expect(await readAll(target)).toEqual(await readAll(first));
});

it('rejects a copy onto the same PostgreSQL database under another address', async () => {
  const alias = target.replace('127.0.0.1', 'localhost');
  expect(await copy(target, alias, '--force')).toMatchObject({ code: 2, stdout: '' });
});

it('rejects a copy onto the same SQLite file under another path', async () => {
  const alias = join(place.folder, 'alias.db');
  symlinkSync('first.db', alias);
  expect(await copy(first, `file:${alias}`, '--force')).toMatchObject({ code: 2, stdout: '' });
});

it('is refused while a server works on either of them', async () => {
  const refused = await change(`${target}?application_name=hub2`, () =>
    copy(target, `file:${join(place.folder, 'third.db')}`),
  );
  expect(refused.code).toBe(1);
  expect(refused.stderr).toContain('hub2 as hub from 127.0.0.1');
  const open = await openStore({ url: first });
  expect((await copy(first, target, '--force')).stderr).toContain('is in use');
  await open.close();
});

it.each(['SQLite', 'PostgreSQL'])(
  'is taken back where somebody has come to the source meanwhile, a %s, and can be repeated',
  async (kind) => {
    const source = kind === 'SQLite' ? first : target;
    const slow = await postgres.createDatabase(`slow${kind}`);
    await change(slow, async ({ prisma }) => {
      await prisma.template.create({ data: { name: 'there before', vmid: 1 } });
      await prisma.$executeRawUnsafe(`CREATE FUNCTION wait() RETURNS trigger LANGUAGE plpgsql AS $$
        BEGIN PERFORM pg_sleep(0.5); RETURN NULL; END $$`);
      await prisma.$executeRawUnsafe('CREATE TRIGGER wait AFTER INSERT ON clusters EXECUTE FUNCTION wait()');
    });
    const copying = copy(source, slow, '--force');
    await waitUntilCopying(`slow${kind}`);
    const leave = kind === 'SQLite' ? enterSqlite(source) : await enterPostgres(source);
    const refused = await copying;
    await leave();
    expect(refused).toMatchObject({ code: 1, stdout: '' });
    expect(refused.stderr).toMatch(/(is in use|Somebody is connected)[^]*nothing was changed/);
    expect((await readAll(slow)).templates).toMatchObject([{ name: 'there before' }]);
    expect(await copy(source, slow, '--force')).toMatchObject({ code: 0, stderr: '' });
    expect(await readAll(slow)).toEqual(await readAll(source));
  },
);

/** Until a statement waits in the trigger. Asks from another database: who is connected to this one is refused. */
async function waitUntilCopying(name: string): Promise<void> {
  const client = new pg.Client({ connectionString: target.replace(/target$/, 'postgres') });
  await client.connect();
  const isWaiting = async () => {
    const text = "SELECT 1 FROM pg_stat_activity WHERE datname = $1 AND wait_event = 'PgSleep'";
    return (await client.query(text, [name])).rows.length > 0;
  };
  await vi.waitUntil(isWaiting, { timeout: 20_000, interval: 20 });
  await client.end();
}

function enterSqlite(url: string): () => Promise<void> {
  const database = new Database(url.replace('file:', ''), { readonly: true });
  database.prepare('SELECT count(*) FROM templates').get();
  return async () => void database.close();
}

async function enterPostgres(url: string): Promise<() => Promise<void>> {
  const client = new pg.Client({ connectionString: url });
  await client.connect();
  return () => client.end();
}

it('copies tables of more rows than are read at once, whatever their key', async () => {
  const large = `file:${join(place.folder, 'large.db')}`;
  const numbers = Array.from({ length: 600 }, (_, index) => index);
  await change(large, async ({ prisma }) => {
    await prisma.template.createMany({ data: numbers.map((vmid) => ({ name: `t${vmid}`, vmid })) });
    const clusters = ['a', 'b'].map((id) => ({ id, name: id, host: id, port: 8006 }));
    await prisma.cluster.createMany({ data: clusters });
    const verdict = { status: 'NOT_WANTED', reasonCode: 'x', reason: '' } as const;
    const places = numbers.map((index) => ({
      clusterId: index % 2 === 0 ? 'a' : 'b',
      sourceVmid: index % 7,
      node: `pve${index}`,
    }));
    await prisma.planVerdict.createMany({ data: places.map((key) => ({ ...verdict, ...key })) });
  });
  const there = await postgres.createDatabase('large');
  expect(await copy(large, there)).toMatchObject({ code: 0, stderr: '' });
  const counts = await change(there, ({ prisma }) =>
    Promise.all([prisma.template.count(), prisma.planVerdict.count()]),
  );
  expect(counts).toEqual([numbers.length, numbers.length]);
});

it('goes to PostgreSQL itself, not through a pgbouncer', async () => {
  const refused = await copy(first, `${target}?pgbouncer=true`);
  expect(refused.stderr).toContain('Name PostgreSQL itself');
});

it.each([
  [['--from', 'file:a.db', '--to', 'file:a.db'], 'Say where to'],
  [['--to', 'postgresql://hub:secret@127.0.0.1/hub'], 'no password'],
  [['--from', 'data/hub.db', '--to', 'file:b.db'], 'must be file:<path>'],
  [['--from', 'file:nowhere.db', '--to', 'file:b.db'], 'There is no database'],
])('%j is refused: %s', async (words, message) => {
  const refused = await runHubInProcess(['db', 'copy', ...words], { folder: place.folder });
  expect(refused.code).not.toBe(0);
  expect(refused.stderr).toContain(message);
  expect(refused.stderr).not.toContain('secret');
});
