import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import Database from 'better-sqlite3';
import { expect, it, onTestFinished } from 'vitest';
import { createMigration } from '../../scripts/migrations/create.ts';
import { diffModels } from '../../scripts/migrations/engine.ts';
import { compareTable, readTables } from '../../scripts/migrations/sqlite-tables.ts';
import { readBundledMigrations } from '../../src/store/migrations.ts';

const prisma = join(import.meta.dirname, '..', '..', 'prisma');
const models = readFileSync(join(prisma, 'migrated-models.txt'), 'utf8');
const history = readBundledMigrations('sqlite')
  .map(({ sql }) => sql)
  .join('\n');
const addTo = (model: string, field: string) => models.replace(`model ${model} {`, `$&\n${field}`);
const insertTemplate = (vmid: number) =>
  `INSERT INTO templates (name, proxmox_vmid, cluster_ip, node, updated_at) VALUES ('debian', ${vmid}, 'ip', 'pve', 0);`;

async function migrateTo(changedModels: string, handWritten = '') {
  const folder = mkdtempSync(join(tmpdir(), 'hub-migration-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const path of ['models', 'sqlite/migrations/1_history'])
    mkdirSync(join(folder, path), { recursive: true });
  cpSync(join(prisma, 'migrated-models.txt'), join(folder, 'migrated-models.txt'));
  writeFileSync(join(folder, 'models/all.prisma'), changedModels);
  writeFileSync(join(folder, 'sqlite/migrations/1_history/migration.sql'), history + handWritten);
  const { files, refusal } = await createMigration(folder, '2_change');
  const [sqlite = '', postgresql] = files.map((file) => readFileSync(file, 'utf8'));
  return { folder, names: files.map((file) => basename(file)), refusal, sqlite, postgresql };
}

function openDatabase() {
  const database = new Database(':memory:');
  onTestFinished(() => void database.close());
  return database.exec(`PRAGMA foreign_keys = OFF; ${history}`);
}

it('finds exactly the intended differences between the migrations and the models', async () => {
  const modeled = readTables(await diffModels('sqlite', '', models));
  const migrated = readTables(history);
  const differences = [...new Set([...modeled.keys(), ...migrated.keys()])]
    .map((table) => ({ table, ...compareTable(table, modeled, migrated) }))
    .filter(({ added, removed }) => added.length + removed.length > 0);
  expect(differences).toEqual([
    {
      table: 'replication_steps',
      added: [
        expect.stringContaining('"has_left_volumes" BOOLEAN NOT NULL GENERATED ALWAYS'),
        expect.stringContaining('"has_skipped_volumes" BOOLEAN NOT NULL GENERATED ALWAYS'),
      ],
      removed: ['"has_left_volumes" BOOLEAN NOT NULL', '"has_skipped_volumes" BOOLEAN NOT NULL'],
    },
    {
      table: 'templates',
      added: [
        '"proxmox_name" TEXT NOT NULL GENERATED ALWAYS AS (coalesce("assigned_name", "name")) VIRTUAL',
        'CREATE UNIQUE INDEX "uix_cluster_node_vmid" ON "templates"("cluster_ip", "node", "proxmox_vmid") WHERE "cluster_id" IS NULL',
      ],
      removed: ['"proxmox_name" TEXT NOT NULL', expect.stringContaining('templates_class_id_fkey')],
    },
  ]);
});

it.each([
  ['Boolean @default(false)', 0],
  ['String @default("a, (b")', 'a, (b'],
  ['Int @default(-1)\n@@index([extra])', -1],
  ['DateTime?', null],
  ['Json @default("[]")', '[]'],
  ['Json? @default("{}")', '{}'],
])('adds a column of type %j and keeps hand-written SQL, rows and the next ID', async (type, extra) => {
  const { names, refusal, sqlite, postgresql } = await migrateTo(addTo('Template', `extra ${type}`));
  const database = openDatabase();
  database.exec(`${insertTemplate(100)} ${insertTemplate(101)} DELETE FROM templates WHERE id = 2`);
  database.exec(sqlite).exec(insertTemplate(102));
  expect(database.prepare('SELECT id, proxmox_name, extra FROM templates ORDER BY id').raw().all()).toEqual([
    [1, 'debian', extra],
    [3, 'debian', extra],
  ]);
  expect(() => database.exec(insertTemplate(100))).toThrow(/UNIQUE/);
  expect(sqlite.includes('templates_extra_idx')).toBe(type.includes('@@index'));
  expect(postgresql).toMatch(/ADD COLUMN +"extra"/);
  expect({ names, refusal }).toEqual({ names: ['migration.sql', 'migration.sql'] });
});

it.each([
  ['a required column without a default', addTo('Template', 'extra Int'), 'migration.sql'],
  ['a default that is not constant', addTo('Template', 'extra DateTime @default(now())'), 'migration.sql'],
  ['a changed default', models.replace('@default(PRESENT)', '@default(MISSING)'), 'migration.sql'],
  ['a changed type', models.replaceAll(/clusterIp +String/g, 'clusterIp Int'), 'draft.sql'],
  ['a renamed table', models.replace('@@map("templates")', '@@map("images")'), 'draft.sql'],
])('refuses %s and names what must be kept', async (_, changed, postgresqlFile) => {
  const { folder, names, refusal } = await migrateTo(changed);
  expect(names).toEqual(['draft.sql', postgresqlFile]);
  expect(refusal).toMatch(/GENERATED ALWAYS.*uix_cluster_node_vmid.*templates_class_id_fkey/s);
  expect(await createMigration(folder, '3_again')).toHaveProperty('refusal');
});

it('names the hand-written SQL of any table, and SQL that keeps its next ID', async () => {
  const trigger = 'CREATE TRIGGER mine AFTER INSERT ON audit_events BEGIN SELECT 1; END';
  const { refusal, sqlite } = await migrateTo(addTo('AuditEvent', 'extra DateTime @default(now())'), trigger);
  expect(refusal).toContain(trigger);
  const insert = "INSERT INTO audit_events (at, actor, action) VALUES (0, 'me', 'test');";
  const database = openDatabase().exec(`${insert} ${insert} DELETE FROM audit_events WHERE id = 2`);
  database.exec(sqlite.replace('DROP TABLE', `${refusal?.match(/.*sqlite_sequence.*/g)?.join('')} $&`));
  expect(database.prepare(insert).run().lastInsertRowid).toBe(3);
});
