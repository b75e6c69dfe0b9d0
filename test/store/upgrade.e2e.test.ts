import { randomUUID } from 'node:crypto';
import { mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { createMigrationCheck, readBundledMigrations } from '../../src/store/migrations.ts';
import { migratePostgresql } from '../../src/store/postgresql/migrations.ts';
import { backUpSqlite, restoreSqlite } from '../../src/store/sqlite/backup.ts';
import { migrateSqlite } from '../../src/store/sqlite/migrations.ts';
import { openStore } from '../../src/store/store.ts';
import { startPostgres, type PostgresServer } from '../support/postgres.ts';
import {
  executeSql,
  querySql,
  readReleaseFile,
  type Provider,
  type Row,
} from './support/release-databases.ts';
import { readSchema } from './support/schema.ts';

const catalogs = {
  sqlite: {
    tables: "SELECT name FROM sqlite_schema WHERE type = 'table'",
    sequences: 'SELECT name, seq FROM sqlite_sequence',
  },
  postgresql: {
    tables: "SELECT tablename AS name FROM pg_tables WHERE schemaname = 'public'",
    sequences: 'SELECT sequencename, last_value FROM pg_sequences',
  },
};

const bookkeeping = /^(_prisma_migrations|changed_rows|write_counts|sqlite_.*)$/;
const selectHistory = 'SELECT * FROM _prisma_migrations ORDER BY migration_name';

/** SQL that turns a history of 0.10.0 into one that must be refused. */
const incompleteHistories = {
  'ends early': "DELETE FROM _prisma_migrations WHERE migration_name >= '20270101203600'",
  'has a gap': "DELETE FROM _prisma_migrations WHERE migration_name LIKE '%_gotify'",
  'has a changed migration':
    "UPDATE _prisma_migrations SET checksum = 'other' WHERE migration_name LIKE '%_facts'",
};

let server: PostgresServer;
let folder: string;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'hub-upgrade-'));
  server = await startPostgres();
});

afterAll(async () => {
  await server.stop();
  rmSync(folder, { recursive: true });
});

/** Returns the URL of an empty database, or of one with the schema, history and rows that a release wrote. */
async function createDatabase(provider: Provider, release?: string): Promise<string> {
  const name = randomUUID();
  const url = provider === 'sqlite' ? `file:${join(folder, name)}` : await server.createDatabase(name);
  if (release) await executeSql(url, readReleaseFile(release, `${provider}.sql`));
  return url;
}

async function readRows(provider: Provider, url: string): Promise<Record<string, Row[]>> {
  const rows: Record<string, Row[]> = {};
  for (const { name } of await querySql(url, catalogs[provider].tables))
    if (typeof name === 'string' && !bookkeeping.test(name))
      rows[name] = await querySql(url, `SELECT * FROM "${name}" ORDER BY 1, 2`);
  return rows;
}

async function readContents(provider: Provider, url: string) {
  return [await readSchema(provider, url), await readRows(provider, url), await querySql(url, selectHistory)];
}

const toFile = (url: string) => url.slice('file:'.length);

/** The migrations since 0.10.0. They have the same names for both databases. */
const [, ...pending] = readBundledMigrations('sqlite').map(({ name }) => name);

// Version 0.10.0 has two migration histories, depending on the version that created the database.
describe.each(['0.10.0', '0.10.0-from-0.3.0'])('the database of %s', (release) => {
  describe.each(['sqlite', 'postgresql'] as const)('on %s', (provider) => {
    test('gets the schema of a new database', async () => {
      const upgraded = await createDatabase(provider, release);
      const fresh = await createDatabase(provider);
      for (const url of [upgraded, fresh]) await (await openStore({ url, upgrade: true })).close();

      expect(await readSchema(provider, upgraded)).toEqual(await readSchema(provider, fresh));
    });

    test('is upgraded once by concurrent servers, and keeps its rows, next IDs and history', async () => {
      const url = await createDatabase(provider, release);
      const rows = await readRows(provider, url);
      const sequences = await querySql(url, catalogs[provider].sequences);
      const history = await querySql(url, selectHistory);
      await expect(openStore({ url })).rejects.toMatchObject({ code: 'DATABASE_OUTDATED' });

      const stores = await Promise.all([1, 2, 3].map(() => openStore({ url, upgrade: true })));
      const store = await openStore({ url });
      const mismatch = await createMigrationCheck(store)();
      await Promise.all([store, ...stores].map((opened) => opened.close()));

      expect(stores.flatMap(({ appliedMigrations }) => appliedMigrations)).toEqual(pending);
      expect(mismatch).toBeUndefined();
      expect(await readRows(provider, url)).toMatchObject(rows);
      expect(await querySql(url, catalogs[provider].sequences)).toEqual(expect.arrayContaining(sequences));
      expect(await querySql(url, selectHistory)).toMatchObject([
        ...history,
        ...pending.map((name) => ({ migration_name: name })),
      ]);
    });

    test('is unchanged if the upgrade fails', async () => {
      const url = await createDatabase(provider, release);
      const before = await readContents(provider, url);
      const migrations = [
        ...readBundledMigrations(provider),
        { name: '9', checksum: '', sql: 'DROP TABLE absent' },
      ];
      const migrate = async () =>
        provider === 'sqlite' ? migrateSqlite(toFile(url), migrations) : migratePostgresql(url, migrations);
      await expect(migrate()).rejects.toThrow('absent');
      expect(await readContents(provider, url)).toEqual(before);
    });

    test.each(Object.entries(incompleteHistories))(
      'is refused unchanged if its history %s',
      async (_, sql) => {
        const url = await createDatabase(provider, release);
        await executeSql(url, sql);
        const read = async () =>
          provider === 'sqlite'
            ? [readdirSync(folder), readFileSync(toFile(url), 'base64')]
            : readContents(provider, url);
        const before = await read();
        for (const upgrade of [true, false])
          await expect(openStore({ url, upgrade })).rejects.toMatchObject({ code: 'DATABASE_TOO_OLD' });
        expect(await read()).toEqual(before);
      },
    );
  });

  test('is restored from a manual backup, and from the backup before its upgrade', async () => {
    const url = await createDatabase('sqlite', release);
    const database = toFile(url);
    const rows = await readRows('sqlite', url);
    const manual = `${database}.backup`;
    await backUpSqlite({ database, file: manual, force: false });
    await (await openStore({ url, upgrade: true })).close();

    for (const file of [`${database}.before-${pending[0]}`, manual]) {
      expect(await restoreSqlite({ file, database, now: 0 })).toMatchObject({ pending: pending.length });
      expect(await readRows('sqlite', url)).toEqual(rows);
      const store = await openStore({ url, upgrade: true });
      await store.close();
      expect(store.appliedMigrations).toEqual(pending);
    }
  });

  test('is not replaced with an older backup', async () => {
    const database = toFile(await createDatabase('sqlite', release));
    await executeSql(`file:${database}`, 'PRAGMA journal_mode = WAL');
    const file = toFile(await createDatabase('sqlite', release));
    await executeSql(`file:${file}`, incompleteHistories['ends early']);
    const read = () => [readdirSync(folder), readFileSync(database, 'base64'), readFileSync(file, 'base64')];
    const before = read();

    await expect(restoreSqlite({ file, database, now: 0 })).rejects.toMatchObject({
      code: 'DATABASE_TOO_OLD',
    });
    expect(read()).toEqual(before);
  });
});
