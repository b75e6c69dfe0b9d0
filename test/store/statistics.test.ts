import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { createTemplateHub } from '../../src/app/main.ts';
import { readClassBases } from '../../src/features/lookups/bases.ts';
import { toCopySource } from '../../src/store/copy-source.ts';
import { copyStore } from '../../src/store/copy.ts';
import { backUpSqlite, restoreSqlite } from '../../src/store/sqlite/backup.ts';
import { openStore, type Store } from '../../src/store/store.ts';
import { createSilentLogger } from '../../src/telemetry/logger.ts';
import { createTestConfig } from '../support/config.ts';
import { ManualClock } from '../support/manual-clock.ts';
import { watchStatements } from '../support/watch-statements.ts';
import { readSchema } from './support/schema.ts';

let folder: string;
let file: string;
let hub: Awaited<ReturnType<typeof createTemplateHub>>;
let store: Store;

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'hub-statistics-'));
  file = join(folder, 'hub.db');
  const config = createTestConfig({ databaseUrl: `file:${file}`, clusters: [] });
  hub = await createTemplateHub({ config, logger: createSilentLogger(), clock: new ManualClock() });
  ({ store } = hub);
  await store.prisma.cluster.create({ data: { id: 'lab', name: 'Lab', host: 'lab' } });
  await addTemplates(100, 5);
});

afterEach(async () => {
  await hub.stop();
  rmSync(folder, { recursive: true });
});

async function addTemplates(firstVmid: number, length: number): Promise<void> {
  const vmids = Array.from({ length }, (_, index) => firstVmid + index);
  const data = vmids.map((vmid) => ({ clusterId: 'lab', node: 'pve1', vmid, name: `t${vmid}` }));
  await store.prisma.template.createMany({ data });
}

/** Reads the number of templates, followed by the number per name. */
function readStatistics() {
  return store.prisma.$queryRaw`SELECT stat FROM sqlite_stat1 WHERE idx = 'templates_name_idx'`;
}

function listStatisticsTables() {
  return store.prisma.$queryRaw`SELECT name FROM sqlite_schema WHERE name LIKE 'sqlite_stat%'`;
}

test('a server collects statistics when it starts, and after a scan that finds many more templates', async () => {
  await hub.start();
  expect(await readStatistics()).toEqual([{ stat: '5 1' }]);
  await addTemplates(200, 195);
  hub.jobs?.events.emit('scan', { clusterId: 'lab', reached: true, templates: 200 });
  expect(await readStatistics()).toEqual([{ stat: '200 1' }]);
});

test('statistics make a lookup by name use the index on names', async () => {
  const explain = () => store.prisma.$queryRaw`EXPLAIN QUERY PLAN
    SELECT * FROM templates WHERE cluster_id = 'lab' AND is_replica = 0 AND name = 't200'`;
  const byName = [{ detail: expect.stringContaining('templates_name_idx') }];
  await addTemplates(200, 195);
  expect(await explain()).not.toMatchObject(byName);
  await store.updateStatistics();
  expect(await explain()).toMatchObject(byName);
});

test('statistics do not make the lookup of a base read all templates', async () => {
  await addTemplates(200, 500);
  await store.updateStatistics();
  const statements: string[] = [];
  const stop = watchStatements((text) => statements.push(text));
  const base = { id: 1, clusterId: 'lab', classId: 1, isClassTemplate: true };
  await readClassBases({ store, now: 0 }, [base]).finally(stop);

  const text = statements.find((statement) => statement.includes('FROM `main`.`templates`')) ?? '';
  const parameters = Array.from(text.matchAll(/\?/g), () => 1);
  const plan = await store.prisma.$queryRawUnsafe(`EXPLAIN QUERY PLAN ${text}`, ...parameters);
  expect(plan).toContainEqual(expect.objectContaining({ detail: expect.stringContaining('class_id_idx') }));
});

test('nothing is written after little growth', async () => {
  await store.updateStatistics();
  await addTemplates(200, 2);
  const before = store.revision.current();
  await store.updateStatistics();
  expect(store.revision.current()).toBe(before);
});

test('a busy database is skipped until the next time', async () => {
  const other = new Database(file);
  other.exec('BEGIN IMMEDIATE');
  await store.updateStatistics().finally(() => other.close());
  expect(await listStatisticsTables()).toEqual([]);
  await store.updateStatistics();
  expect(await readStatistics()).toEqual([{ stat: '5 1' }]);
});

test('a read-only database is skipped', async () => {
  await store.prisma.$executeRaw`PRAGMA query_only = ON`;
  await store.updateStatistics();
  await store.prisma.$executeRaw`PRAGMA query_only = OFF`;
  expect(await listStatisticsTables()).toEqual([]);
});

test('a database with statistics keeps its schema, and can be backed up, restored and copied', async () => {
  const schema = await readSchema('sqlite', `file:${file}`);
  await store.updateStatistics();
  const [backup, restored] = [join(folder, 'backup.db'), join(folder, 'restored.db')];
  await backUpSqlite({ database: file, file: backup, force: false });
  expect(await restoreSqlite({ file: backup, database: restored, now: 0 })).toMatchObject({ templates: 5 });
  const to = await openStore({ url: `file:${restored}` });
  onTestFinished(() => to.close());
  expect(await readSchema('sqlite', `file:${restored}`)).toEqual(schema);

  await addTemplates(200, 1);
  await copyStore({ from: toCopySource(store), to, force: true, confirm: async () => undefined });
  expect(await to.prisma.template.count()).toBe(6);
});
