/** Opens the database of every release in each way that there is: by an upgrade, a restore and a copy. */
import { randomUUID } from 'node:crypto';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, assert, beforeAll, describe, expect, test } from 'vitest';
import { createMigrationCheck, readBundledMigrations, type Migration } from '../../src/store/migrations.ts';
import { migratePostgresql } from '../../src/store/postgresql/migrations.ts';
import { backUpSqlite, restoreSqlite } from '../../src/store/sqlite/backup.ts';
import { migrateSqlite } from '../../src/store/sqlite/migrations.ts';
import { openStore } from '../../src/store/store.ts';
import { createTempFolder, runHubInProcess } from '../cli/support.ts';
import {
  executeSql,
  querySql,
  readReleaseFile,
  readSyntheticDump,
  releases,
  type Provider,
} from '../store/support/release-databases.ts';
import { readSchema } from '../store/support/schema.ts';
import { startPostgres, type PostgresServer } from '../support/postgres.ts';
import { listLosses, readLastIds, readRows } from './support/stored-rows.ts';

/** The oldest release of each migration history. */
const oldest = ['0.1.0', '0.4.0', '0.11.0'];

const selectHistory = 'SELECT * FROM _prisma_migrations ORDER BY migration_name';
const temp = createTempFolder();
let server: PostgresServer;

beforeAll(async () => {
  server = await startPostgres();
});

afterAll(async () => {
  await server.stop();
  temp.remove();
});

/** Returns the URL of an empty database, or of one with the schema, history and rows that a release wrote. */
async function createDatabase(provider: Provider, release?: string): Promise<string> {
  const name = randomUUID();
  const url = provider === 'sqlite' ? `file:${join(temp.folder, name)}` : await server.createDatabase(name);
  if (release === 'synthetic') await executeSql(url, readSyntheticDump(provider));
  else if (release) await executeSql(url, readReleaseFile(release, `${provider}.sql`));
  return url;
}

const toFile = (url: string) => url.slice('file:'.length);

async function migrate(provider: Provider, url: string, migrations = readBundledMigrations(provider)) {
  return provider === 'sqlite' ? migrateSqlite(toFile(url), migrations) : migratePostgresql(url, migrations);
}

async function readContents(provider: Provider, url: string) {
  return [await readSchema(provider, url), await readRows(provider, url), await querySql(url, selectHistory)];
}

describe.each(['sqlite', 'postgresql'] as const)('on %s', (provider) => {
  let newSchema: string[];

  beforeAll(async () => {
    const url = await createDatabase(provider);
    await migrate(provider, url);
    newSchema = await readSchema(provider, url);
  });

  test.each([...(provider === 'sqlite' ? releases : oldest), 'synthetic'])(
    'the %s database gets the schema of a new one, and keeps its values, next IDs and history',
    async (release) => {
      const url = await createDatabase(provider, release);
      const rows = await readRows(provider, url);
      const { plan_verdicts: _dropped, ...lastIds } = await readLastIds(provider, url);
      const history = await querySql(url, selectHistory);

      const applied = await migrate(provider, url);

      expect(await readSchema(provider, url)).toEqual(newSchema);
      expect(listLosses(rows, await readRows(provider, url), applied)).toEqual([]);
      for (const [table, last] of Object.entries(await readLastIds(provider, url)))
        expect(Number(last), table).toBeGreaterThanOrEqual(Number(lastIds[table] ?? 0));
      expect(await querySql(url, selectHistory)).toMatchObject([
        ...history,
        ...applied.map((name) => ({ migration_name: name })),
      ]);
      expect(await migrate(provider, url)).toEqual([]);
    },
  );

  test('a database that each later history has upgraded part of the way is finished', async () => {
    const url = await createDatabase(provider, '0.1.0');
    const rows = await readRows(provider, url);
    const third = readBundledMigrations(provider);
    const second = third[0]?.replaces;
    const first = second?.[0]?.replaces;
    assert(first && second);
    // These are the migrations that 0.2.0, 0.5.0 and 0.11.0 had.
    const stages: Migration[][] = [first.slice(0, 43), second.slice(0, 19), third.slice(0, 6), third];

    const applied: string[] = [];
    for (const migrations of stages) applied.push(...(await migrate(provider, url, migrations)));

    expect(await readSchema(provider, url)).toEqual(newSchema);
    expect(listLosses(rows, await readRows(provider, url), applied)).toEqual([]);
  });

  test('concurrent servers upgrade a database once, and other commands refuse it until then', async () => {
    const url = await createDatabase(provider, '0.1.0');
    await expect(openStore({ url })).rejects.toMatchObject({ code: 'DATABASE_OUTDATED' });

    const stores = await Promise.all([1, 2, 3].map(() => openStore({ url, upgrade: true })));
    const store = await openStore({ url });
    const mismatch = await createMigrationCheck(store)();
    await Promise.all([store, ...stores].map((opened) => opened.close()));

    expect(stores.filter(({ appliedMigrations }) => appliedMigrations.length > 0)).toHaveLength(1);
    expect(mismatch).toBeUndefined();
  });

  test('a failed upgrade changes nothing', async () => {
    const url = await createDatabase(provider, '0.1.0');
    const before = await readContents(provider, url);
    const failing = { name: '9', checksum: '', sql: 'DROP TABLE absent' };

    await expect(migrate(provider, url, [...readBundledMigrations(provider), failing])).rejects.toThrow(
      'absent',
    );

    expect(await readContents(provider, url)).toEqual(before);
  });

  test.each(['0.1.0', '0.11.0'])(
    '`db copy` copies the upgraded rows of %s, and leaves the source as it was',
    async (release) => {
      const [source, target] = [await createDatabase(provider, release), await createDatabase(provider)];
      const [before, rows] = [await readContents(provider, source), await readRows(provider, source)];

      const result = await runHubInProcess(['db', 'copy', '--from', source, '--to', target], temp);

      expect(result).toMatchObject({ code: 0 });
      expect(await readContents(provider, source)).toEqual(before);
      expect(readdirSync(temp.folder).filter((name) => name.startsWith('upgrade-'))).toEqual([]);
      const copied = await readRows(provider, target);
      expect(listLosses(rows, copied, await migrate(provider, source))).toEqual(['leases', 'servers']);
    },
  );

  test('`db copy` overwrites an older target only with --force', async () => {
    const [source, target] = [
      await createDatabase(provider, '0.4.0'),
      await createDatabase(provider, '0.1.0'),
    ];
    const copy = ['db', 'copy', '--from', source, '--to', target];
    const before = await readContents(provider, target);

    expect(await runHubInProcess(copy, temp)).toMatchObject({ code: 1 });
    expect(await readContents(provider, target)).toEqual(before);

    expect(await runHubInProcess([...copy, '--force'], temp)).toMatchObject({ code: 0 });
    expect(await querySql(target, 'SELECT id FROM clusters ORDER BY id')).toEqual([
      { id: 'edge' },
      { id: 'lab' },
    ]);
  });
});

test.each(oldest)(
  '%s is restored from a manual backup, and from the backup before its upgrade',
  async (release) => {
    const url = await createDatabase('sqlite', release);
    const database = toFile(url);
    const rows = await readRows('sqlite', url);
    const manual = `${database}.backup`;
    await backUpSqlite({ database, file: manual, force: false });
    const pending = await migrate('sqlite', url);

    for (const file of [`${database}.before-${pending[0]}`, manual]) {
      expect(await restoreSqlite({ file, database, now: 0 })).toMatchObject({ pending: pending.length });
      expect(await readRows('sqlite', url)).toEqual(rows);
      expect(await migrate('sqlite', url)).toEqual(pending);
    }
  },
);
