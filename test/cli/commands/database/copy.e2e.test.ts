/** `template-hub db copy`: from SQLite to PostgreSQL and back. */
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import pg from 'pg';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { importLegacy } from '../../../../src/features/legacy-import/service.ts';
import { systemClock } from '../../../../src/lib/clock.ts';
import { openStore, type Store } from '../../../../src/store/store.ts';
import { startPostgres, type PostgresServer } from '../../../support/postgres.ts';
import { seedStore } from '../../../support/seed.ts';
import { waitUntil } from '../../../support/time-limit.ts';
import { findSample, createTempFolder, runHubInProcess } from '../../support.ts';

const temp = createTempFolder();
const first = `file:${join(temp.folder, 'first.db')}`;
let postgres: PostgresServer;
let target: string;
beforeAll(async () => {
  postgres = await startPostgres();
  target = await postgres.createDatabase('target');
  await withStore(first, async (store) => {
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
  temp.remove();
});

async function withStore<Result>(url: string, work: (store: Store) => Promise<Result>): Promise<Result> {
  const store = await openStore({ url });
  try {
    return await work(store);
  } finally {
    await store.close();
  }
}

const copy = (from: string, to: string, ...args: string[]) =>
  runHubInProcess(['db', 'copy', '--from', from, '--to', to, ...args], { folder: temp.folder });

const readAll = (url: string) =>
  withStore(url, async ({ prisma }) => ({
    clusters: await prisma.cluster.findMany({ orderBy: { createdAt: 'asc' }, include: { nodes: true } }),
    templates: await prisma.template.findMany({ orderBy: { id: 'asc' } }),
    steps: await prisma.replicationStep.findMany({ orderBy: { id: 'asc' } }),
  }));

it('`template-hub db copy` copies all rows from SQLite to PostgreSQL and back', async () => {
  const result = await copy(first, target);
  expect(result).toMatchObject({ code: 0, stderr: '' });
  expect(result.stdout).toMatch(/^Copied and verified \d+ rows in \d+ tables\.\n/);
  expect(result.stdout).toContain(`Start the server with DATABASE_URL=${target}`);
  const before = await readAll(first);
  expect(await readAll(target)).toEqual(before);

  const second = `file:${join(temp.folder, 'second.db')}`;
  expect(await copy(target, second)).toMatchObject({ code: 0 });
  expect(await readAll(second)).toEqual(before);

  const last = Math.max(...before.templates.map(({ id }) => id));
  const { id } = await withStore(target, ({ prisma }) =>
    prisma.template.create({ data: { name: 'new', vmid: 4711 } }),
  );
  expect(id).toBe(last + 1);
});

it('`template-hub db copy` overwrites a non-empty target database only with --force', async () => {
  const rejected = await copy(first, target);
  expect(rejected).toMatchObject({ code: 1, stdout: '' });
  expect(rejected.stderr).toContain('nothing was changed');
  expect(await copy(first, target, '--force')).toMatchObject({ code: 0 });
  expect(await readAll(target)).toEqual(await readAll(first));
});

it('`template-hub db copy` refuses to copy a PostgreSQL database onto itself through a different address', async () => {
  const alias = target.replace('127.0.0.1', 'localhost');
  expect(await copy(target, alias, '--force')).toMatchObject({ code: 2, stdout: '' });
});

it('`template-hub db copy` refuses to copy a SQLite file onto itself through a different path', async () => {
  const alias = join(temp.folder, 'alias.db');
  symlinkSync('first.db', alias);
  expect(await copy(first, `file:${alias}`, '--force')).toMatchObject({ code: 2, stdout: '' });
});

it('`template-hub db copy` fails while the source database is in use', async () => {
  const rejected = await withStore(`${target}?application_name=hub2`, () =>
    copy(target, `file:${join(temp.folder, 'third.db')}`),
  );
  expect(rejected.code).toBe(1);
  expect(rejected.stderr).toContain('hub2 as hub from 127.0.0.1');
  const open = await openStore({ url: first });
  expect((await copy(first, target, '--force')).stderr).toContain('is in use');
  await open.close();
});

it.each(['SQLite', 'PostgreSQL'])(
  '`template-hub db copy` rolls back if another client connects to the source database (%s)',
  async (kind) => {
    const source = kind === 'SQLite' ? first : target;
    const slow = await postgres.createDatabase(`slow${kind}`);
    await withStore(slow, async ({ prisma }) => {
      await prisma.template.create({ data: { name: 'existing', vmid: 1 } });
      await prisma.$executeRawUnsafe(`CREATE FUNCTION wait() RETURNS trigger LANGUAGE plpgsql AS $$
        BEGIN PERFORM pg_sleep(0.5); RETURN NULL; END $$`);
      await prisma.$executeRawUnsafe('CREATE TRIGGER wait AFTER INSERT ON clusters EXECUTE FUNCTION wait()');
    });
    const copying = copy(source, slow, '--force');
    await waitUntilCopying(`slow${kind}`);
    const disconnect = kind === 'SQLite' ? connectSqlite(source) : await connectPostgres(source);
    const rejected = await copying;
    await disconnect();
    expect(rejected).toMatchObject({ code: 1, stdout: '' });
    expect(rejected.stderr).toMatch(/is in use[^]*nothing was changed/i);
    expect((await readAll(slow)).templates).toMatchObject([{ name: 'existing' }]);
    expect(await copy(source, slow, '--force')).toMatchObject({ code: 0, stderr: '' });
    expect(await readAll(slow)).toEqual(await readAll(source));
  },
);

/**
 * Waits until a statement sleeps in the trigger. Polls from another database, because a connection to the
 * target would abort the copy.
 */
async function waitUntilCopying(name: string): Promise<void> {
  const client = new pg.Client({ connectionString: target.replace(/target$/, 'postgres') });
  await client.connect();
  const isWaiting = async () => {
    const text = "SELECT 1 FROM pg_stat_activity WHERE datname = $1 AND wait_event = 'PgSleep'";
    return (await client.query(text, [name])).rows.length > 0;
  };
  await waitUntil(isWaiting);
  await client.end();
}

function connectSqlite(url: string): () => Promise<void> {
  const database = new Database(url.replace('file:', ''), { readonly: true });
  database.prepare('SELECT count(*) FROM templates').get();
  return async () => void database.close();
}

async function connectPostgres(url: string): Promise<() => Promise<void>> {
  const client = new pg.Client({ connectionString: url });
  await client.connect();
  return () => client.end();
}

it('`template-hub db copy` copies tables that are larger than one batch', async () => {
  const large = `file:${join(temp.folder, 'large.db')}`;
  const numbers = Array.from({ length: 600 }, (_, index) => index);
  await withStore(large, async ({ prisma }) => {
    await prisma.template.createMany({ data: numbers.map((vmid) => ({ name: `t${vmid}`, vmid })) });
    const clusters = ['a', 'b'].map((id) => ({ id, name: id, host: id, port: 8006 }));
    await prisma.cluster.createMany({ data: clusters });
    const keys = numbers.map((index) => ({
      clusterId: index % 2 === 0 ? 'a' : 'b',
      vmid: Math.floor(index / 2),
    }));
    await prisma.appliedTags.createMany({ data: keys.map((key) => ({ ...key, generation: '' })) });
  });
  const destination = await postgres.createDatabase('large');
  expect(await copy(large, destination)).toMatchObject({ code: 0, stderr: '' });
  const counts = await withStore(destination, ({ prisma }) =>
    Promise.all([prisma.template.count(), prisma.appliedTags.count()]),
  );
  expect(counts).toEqual([numbers.length, numbers.length]);
});

it('`template-hub db copy` rejects a connection through PgBouncer', async () => {
  const rejected = await copy(first, `${target}?pgbouncer=true`);
  expect(rejected.stderr).toContain('Connect directly to PostgreSQL');
});

it.each([
  [['--from', 'file:a.db', '--to', 'file:a.db'], 'Specify a different database'],
  [['--to', 'postgresql://hub:secret@127.0.0.1/hub'], 'must not contain a password'],
  [['--from', 'data/hub.db', '--to', 'file:b.db'], 'must be file:<path>'],
  [['--from', 'file:nowhere.db', '--to', 'file:b.db'], 'nowhere.db does not exist'],
])('`template-hub db copy` rejects the arguments %j with the error "%s"', async (args, message) => {
  const rejected = await runHubInProcess(['db', 'copy', ...args], { folder: temp.folder });
  expect(rejected.code).not.toBe(0);
  expect(rejected.stderr).toContain(message);
  expect(rejected.stderr).not.toContain('secret');
});
