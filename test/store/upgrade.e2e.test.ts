import { mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { readRevocations } from '../../src/inventory/cloneable.ts';
import { readRevokedBuilds } from '../../src/inventory/revocations.ts';
import { createMigrationCheck, readBundledMigrations } from '../../src/store/migrations.ts';
import { migratePostgresql } from '../../src/store/postgresql/migrations.ts';
import { restoreSqlite } from '../../src/store/sqlite/backup.ts';
import { migrateSqlite } from '../../src/store/sqlite/migrations.ts';
import { openStore } from '../../src/store/store.ts';
import { startPostgres, type PostgresServer } from '../support/postgres.ts';
import {
  executeSql,
  querySql,
  readSyntheticDump,
  type Provider,
  type Row,
} from './support/release-databases.ts';

/** The current names of tables, and of columns by their table's old name. */
const renamed: Record<string, string> = {
  given_tags: 'applied_tags',
  leaving_originals: 'pending_original_removals',
  loose_guests: 'leftover_guests',
  'audit_events.origin': 'client_address',
  'audit_events.what': 'action',
  'audit_events.who': 'actor',
  'channel_moves.who': 'actor',
  'class_machines.made_here': 'managed',
  'families.place': 'priority',
  'families.remarks': 'warnings',
  'family_versions.appeared_at': 'first_seen_at',
  'link_states.last_turn_at': 'last_scheduled_at',
  'link_states.rules': 'edited_rules',
  'link_states.stored_at': 'paused_at',
  'loose_guests.looked_at': 'last_checked_at',
  'replication_steps.copy_node': 'clone_source_node',
  'replication_steps.copy_vmid': 'clone_source_vmid',
  'replication_steps.refused_at': 'rejected_at',
  'replication_steps.way': 'method',
};

/** What the upgrade converts or drops, because a scan finds it again. Separate tests cover the conversions. */
const converted = new Set([
  'plan_verdicts',
  'clusters.plan_findings',
  'family_versions.unrevoked_at',
  'templates.origin_settings',
]);

/** Queries that describe a schema. The order of a table's columns depends on its history, and is left out. */
const catalogs = {
  sqlite: {
    tables: "SELECT name FROM sqlite_schema WHERE type = 'table'",
    sequences: 'SELECT name, seq AS last FROM sqlite_sequence',
    schema: [
      `SELECT t.name AS tbl, c.name, c.type, "notnull", dflt_value, pk, t.sql LIKE '%AUTOINCREMENT%'
       FROM sqlite_schema t, pragma_table_info(t.name) c WHERE t.type = 'table'`,
      `SELECT t.name, "table", "from", "to", on_update, on_delete
       FROM sqlite_schema t, pragma_foreign_key_list(t.name) WHERE t.type = 'table'`,
      "SELECT name, tbl_name, sql FROM sqlite_schema WHERE type IN ('index', 'trigger')",
      'SELECT name FROM write_counts',
    ],
  },
  postgresql: {
    tables: "SELECT tablename AS name FROM pg_tables WHERE schemaname = 'public'",
    sequences: "SELECT replace(sequencename, '_id_seq', '') AS name, last_value AS last FROM pg_sequences",
    schema: [
      `SELECT table_name, column_name, udt_name, datetime_precision, is_nullable, column_default, collation_name
       FROM information_schema.columns WHERE table_schema = 'public'`,
      `SELECT conname, pg_get_constraintdef(oid) FROM pg_constraint
       WHERE connamespace = 'public'::regnamespace AND contype <> 'n'`,
      "SELECT indexdef FROM pg_indexes WHERE schemaname = 'public'",
      'SELECT enumtypid::regtype, array_agg(enumlabel::text ORDER BY enumsortorder) FROM pg_enum GROUP BY 1',
      'SELECT tgname, tgrelid::regclass, tgfoid::regproc FROM pg_trigger WHERE NOT tgisinternal',
    ],
  },
};

const bookkeeping = /^(_prisma_migrations|changed_rows|write_counts|sqlite_.*)$/;
const dropLastMigration = "DELETE FROM _prisma_migrations WHERE migration_name LIKE '%_teachers'";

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

async function createDatabase(provider: Provider, name: string, sql = readSyntheticDump(provider)) {
  const url = provider === 'sqlite' ? `file:${join(folder, name)}` : await server.createDatabase(name);
  await executeSql(url, sql);
  return url;
}

async function readRows(provider: Provider, url: string): Promise<Record<string, Row[]>> {
  const rows: Record<string, Row[]> = {};
  for (const { name } of await querySql(url, catalogs[provider].tables))
    if (typeof name === 'string' && !bookkeeping.test(name))
      rows[name] = await querySql(url, `SELECT * FROM "${name}" ORDER BY 1, 2`);
  return rows;
}

async function readSequences(provider: Provider, url: string) {
  const rows = await querySql(url, catalogs[provider].sequences);
  return Object.fromEntries(rows.map(({ name, last }) => [renamed[String(name)] ?? String(name), last]));
}

/** Returns sorted lines. A trigger's condition lists columns in table order, so it is split as well. */
async function readSchema(provider: Provider, url: string): Promise<string[]> {
  const rows = await Promise.all(catalogs[provider].schema.map((sql) => querySql(url, sql)));
  return rows
    .flatMap((found) => found.flatMap((row) => JSON.stringify(row).split(/(?:\\n)? +(?:WHEN|OR|BEGIN)\b/)))
    .toSorted();
}

function applyRenames([table, rows]: [string, Row[]]): [string, Row[]] {
  const rename = (row: Row) =>
    Object.fromEntries(
      Object.entries(row)
        .filter(([name]) => !converted.has(`${table}.${name}`))
        .map(([name, value]) => [renamed[`${table}.${name}`] ?? name, value]),
    );
  return [renamed[table] ?? table, rows.map(rename)];
}

function renameIntegrity(row: Row): Row {
  return row['integrity'] === 'DRIFTED' ? { ...row, integrity: 'OUTDATED' } : row;
}

function parseEditedRules(row: Row): Row {
  return { ...row, edited_rules: JSON.parse(String(row['edited_rules'])) as unknown };
}

/** Returns the row that a stored link should have after the upgrade. Each link's target is named after its case. */
function expectLinkState(row: Row): Row {
  if (row['to_id'] === 'paused') return { ...row, edited_rules: null };
  if (row['to_id'] === 'same' || row['to_id'] === 'untouched')
    return { ...row, edited_rules: null, paused_at: null };
  const { paused: _paused, ...rules } = z.looseObject({}).parse(parseEditedRules(row)['edited_rules']);
  return { ...row, edited_rules: rules };
}

describe.each(['sqlite', 'postgresql'] as const)('a 0.3.0 database on %s', (provider) => {
  test('is upgraded once by concurrent servers, keeps every row, and gets the schema of a new database', async () => {
    const url = await createDatabase(provider, 'upgraded');
    const before = Object.entries(await readRows(provider, url));
    const sequences = await readSequences(provider, url);
    expect(before.filter(([, rows]) => rows.length === 0)).toEqual([]);
    await expect(openStore({ url })).rejects.toMatchObject({ code: 'DATABASE_OUTDATED' });

    const stores = await Promise.all([1, 2, 3].map(() => openStore({ url, upgrade: true })));
    const store = await openStore({ url });
    const mismatch = await createMigrationCheck(store)();
    await Promise.all([store, ...stores].map((opened) => opened.close()));

    const later = readBundledMigrations(provider).slice(1);
    expect(stores.flatMap(({ appliedMigrations }) => appliedMigrations)).toEqual(
      later.map(({ name }) => name),
    );
    expect(mismatch).toBeUndefined();
    const expected = Object.fromEntries(before.filter(([table]) => !converted.has(table)).map(applyRenames));
    const { link_states: links = [], ...tables } = await readRows(provider, url);
    expect({ ...tables, link_states: links.map(parseEditedRules) }).toMatchObject({
      ...expected,
      templates: expected['templates']?.map(renameIntegrity),
      link_states: expected['link_states']?.map(expectLinkState),
    });
    expect(await readSequences(provider, url)).toMatchObject(sequences);
    const fresh = await createDatabase(provider, 'fresh', '');
    await (await openStore({ url: fresh })).close();
    expect(await readSchema(provider, url)).toEqual(await readSchema(provider, fresh));
  });

  test.each([
    ['a1', null, 'a1', null],
    ['accepted', 'ACCEPTING', null, null],
    ['a1:b2', 'ACCEPTED', 'a1', 'b2'],
    ['restore:a1', 'RESTORING', 'a1', null],
    ['discarded', 'DISCARDED', null, null],
  ])(
    'keeps a replaced disk and the meaning of the baseline %s',
    async (stored, editDecision, ...baselines) => {
      const url = await createDatabase(provider, `baseline_${editDecision?.toLowerCase()}`);
      await executeSql(
        url,
        `UPDATE templates SET settings_baseline = '${stored}', integrity_detail = 'A disk of the copy was replaced or resized'`,
      );
      const store = await openStore({ url, upgrade: true });
      const row = await store.prisma.template.findFirst();
      await store.close();
      const [settingsBaseline, originalBaseline] = baselines;
      expect(row).toMatchObject({
        integrityCode: 'DISK_REPLACED',
        editDecision,
        settingsBaseline,
        originalBaseline,
      });
    },
  );

  test('keeps acknowledgements, promotions and revocations', async () => {
    const url = await createDatabase(provider, 'decisions');
    const at = new Date('2026-01-01T00:00:00Z');
    const time = `'${at.toISOString().replace('Z', provider === 'sqlite' ? '+00:00' : '')}'`;
    await executeSql(
      url,
      `INSERT INTO family_versions (id, family_id, name, builds, appeared_at, revoked_from, revokes_later, unrevoked_at)
       VALUES (11, 1, 'promoted', '{"accepted":["good"]}', ${time}, NULL, false, NULL),
         (12, 1, 'revoked', '{"accepted":["bad","gone"],"machines":["m"]}', ${time}, ${time}, false, NULL),
         (13, 1, 'scheduled', '{"accepted":["later"]}', ${time}, ${time}, true, NULL),
         (14, 1, 'reinstated', '{"accepted":["undone"]}', ${time}, NULL, false, ${time}),
         (15, 1, 'without builds', '{}', ${time}, ${time}, false, NULL);
       UPDATE family_channels SET name = 'stable', version_id = 11;
       UPDATE templates SET version_id = 15, build_id = 'member';`,
    );
    const store = await openStore({ url, upgrade: true });
    onTestFinished(() => store.close());
    const { prisma } = store;

    const isRevoked = await readRevocations(prisma);
    const builds = ['good', 'bad', 'gone', 'later', 'undone', 'member'];
    expect(builds.filter((buildId) => isRevoked({ id: 0, buildId }))).toEqual(['bad', 'gone', 'member']);
    expect(Object.fromEntries(await readRevokedBuilds(prisma))).toMatchObject({
      gone: { machineId: 'm', revokedFrom: at },
      later: { revokedFrom: at, revokesLater: true },
      undone: { revokedFrom: null, unrevokedAt: at },
    });
    expect(await prisma.familyChannel.findMany({ include: { version: true } })).toMatchObject([
      { name: 'stable', version: { name: 'promoted' } },
    ]);
    expect(await prisma.problemRecord.findMany()).toMatchObject([
      { key: 'key', acknowledged: true, acknowledgedUntil: expect.any(Date) },
    ]);
  });

  test('keeps the blockers of the last plan and the findings of the last scan', async () => {
    const url = await createDatabase(provider, 'blockers');
    const transfer = { kind: 'BLOCKED', code: 'NO_SPACE', message: 'Full', vmid: 102, linkTo: 'edge' };
    const finding = { kind: 'DEGRADED', code: 'STORAGE_LOW', message: 'Low', subject: 'storage local' };
    await executeSql(
      url,
      `UPDATE clusters SET plan_findings = '${JSON.stringify([transfer, finding])}';
       UPDATE plan_verdicts SET source_vmid = 102;`,
    );
    const store = await openStore({ url, upgrade: true });
    onTestFinished(() => store.close());

    expect(await store.prisma.planBlocker.findMany({ orderBy: { id: 'asc' } })).toMatchObject([
      { subject: 'replicas', templateId: 1, node: 'node', kind: 'BLOCKED', code: 'reason_code' },
      { subject: 'link', templateId: 1, linkTo: 'edge', kind: 'BLOCKED', code: 'NO_SPACE' },
    ]);
    const { scanFindings } = await store.prisma.cluster.findFirstOrThrow();
    expect(JSON.parse(scanFindings)).toEqual([finding]);
  });

  test('is unchanged if the upgrade fails', async () => {
    const url = await createDatabase(provider, 'failed');
    const before = [await readSchema(provider, url), await readRows(provider, url)];
    const migrations = [
      ...readBundledMigrations(provider),
      { name: '9', checksum: '', sql: 'DROP TABLE absent' },
    ];
    const migrate = async () =>
      provider === 'sqlite'
        ? migrateSqlite(join(folder, 'failed'), migrations)
        : migratePostgresql(url, migrations);
    await expect(migrate()).rejects.toThrow('absent');
    expect([await readSchema(provider, url), await readRows(provider, url)]).toEqual(before);
  });

  test('is refused if its history is incomplete', async () => {
    const url = await createDatabase(provider, 'older');
    await executeSql(url, dropLastMigration);
    const read = async () =>
      provider === 'sqlite'
        ? [readdirSync(folder), readFileSync(join(folder, 'older'), 'base64')]
        : [await readSchema(provider, url), await readRows(provider, url)];
    const before = await read();
    for (const upgrade of [true, false])
      await expect(openStore({ url, upgrade })).rejects.toMatchObject({ code: 'DATABASE_TOO_OLD' });
    expect(await read()).toEqual(before);
  });
});

test('the backup before an upgrade can be restored, but an older backup cannot', async () => {
  const url = await createDatabase('sqlite', 'restored');
  const before = await readRows('sqlite', url);
  await (await openStore({ url, upgrade: true })).close();
  const later = readBundledMigrations('sqlite').slice(1);
  const database = join(folder, 'restored');
  const file = `${database}.before-${later[0]?.name}`;
  expect(await restoreSqlite({ file, database, now: 0 })).toMatchObject({ pending: later.length });

  await executeSql(`file:${file}`, dropLastMigration);
  await expect(restoreSqlite({ file, database, now: 1 })).rejects.toMatchObject({ code: 'DATABASE_TOO_OLD' });
  expect(await readRows('sqlite', url)).toEqual(before);
});
