/** Tests legacy schemas that have no sample database, recreated from their migration statements. */
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { dumpStore, createLegacyDatabase, createImportFixture, runImport } from './support.ts';

let fixture: Awaited<ReturnType<typeof createImportFixture>>;

beforeEach(async () => {
  fixture = await createImportFixture();
});

afterEach(() => fixture.close());

function createFile(sql: string): string {
  return createLegacyDatabase(join(fixture.folder, 'legacy.db'), sql);
}

const beforeTracking = `
  CREATE TABLE users (id INTEGER NOT NULL PRIMARY KEY, username VARCHAR(80) NOT NULL);
  CREATE TABLE templates (id INTEGER NOT NULL, name VARCHAR(120) NOT NULL, proxmox_vmid INTEGER NOT NULL,
    cluster_ip VARCHAR(45), node VARCHAR(80), created_by_id INTEGER, is_class_template BOOLEAN, class_id INTEGER,
    original_template_id INTEGER, created_at DATETIME, PRIMARY KEY (id));`;

/** From migrate_db.py at 3086d55, which adds columns but no unique constraint. */
const firstMigration = `
  ALTER TABLE templates ADD COLUMN cluster_name TEXT;
  ALTER TABLE templates ADD COLUMN is_replica INTEGER DEFAULT 0;
  ALTER TABLE templates ADD COLUMN source_vmid INTEGER;
  ALTER TABLE templates ADD COLUMN source_node TEXT;
  ALTER TABLE templates ADD COLUMN last_verified_at TIMESTAMP;`;

describe('importing the earliest legacy schema after its first migration', () => {
  it('merges duplicate rows', async () => {
    const file = createFile(`${beforeTracking} ${firstMigration}
      INSERT INTO templates (id, name, proxmox_vmid, cluster_ip, node, cluster_name, is_replica, original_template_id,
        created_at, last_verified_at) VALUES
        (1, 'ubuntu', 111, '10.220.15.249', 'pve1', 'main', 0, NULL, '2025-11-20 08:00:00', '2025-11-29 10:00:00'),
        (2, 'ubuntu', 111, '10.220.15.249', 'pve1', NULL, 0, NULL, '2025-11-21 08:00:00', '2025-11-30 10:00:00.5'),
        (3, 'from two', 112, '10.220.15.249', 'pve1', NULL, NULL, 2, NULL, NULL);`);
    const report = await runImport(fixture.store, file);
    expect(report.created.templates).toBe(2);
    expect(report.skipped).toEqual([
      { table: 'templates', id: 2, reason: 'duplicate row for VMID 111 on pve1 (10.220.15.249); kept row 1' },
    ]);
    expect(report.repaired).toEqual(
      [
        { table: 'templates', id: 3, reason: 'is_replica was null; set to false' },
        { table: 'templates', id: 3, reason: 'is_class_template was null; set to false' },
      ]
        .concat(
          [1, 2].map((id) => ({
            table: 'templates',
            id,
            reason: 'is_class_template was null; set to false',
          })),
        )
        .sort((a, b) => a.id - b.id),
    );
    const { templates } = await dumpStore(fixture.store);
    expect(templates).toMatchObject([
      { id: 1, lastVerifiedAt: new Date('2025-11-30T10:00:00.500Z'), isReplica: false },
      { id: 3, originalTemplateId: 1, createdAt: new Date('2026-01-01T00:00:00Z'), lastVerifiedAt: null },
    ]);
    expect((await runImport(fixture.store, file)).created.templates).toBe(0);
  });

  it('does not merge rows that have no node', async () => {
    const file = createFile(`${beforeTracking} ${firstMigration}
      INSERT INTO templates (id, name, proxmox_vmid, cluster_ip, node) VALUES
        (1, 'win', 112, '10.220.15.249', NULL), (2, 'win', 112, '10.220.15.249', NULL), (5, 'win', 112, NULL, 'pve1');`);
    await runImport(fixture.store, file);
    const first = await dumpStore(fixture.store);
    expect(first.templates.map(({ id, node, clusterIp }) => [id, node, clusterIp])).toEqual([
      [1, null, '10.220.15.249'],
      [2, null, '10.220.15.249'],
      [5, 'pve1', null],
    ]);
    expect((await runImport(fixture.store, file)).unchanged.templates).toBe(3);
    expect(await dumpStore(fixture.store)).toEqual(first);
  });
});

describe('importing the legacy schema that has no primary key', () => {
  /** migrate_refactor.py: CREATE TABLE AS SELECT. */
  const rebuilt = `
    CREATE TABLE old (id INTEGER, name TEXT, proxmox_vmid INTEGER, cluster_ip TEXT, node TEXT, is_replica BOOLEAN,
      is_class_template BOOLEAN, class_id INTEGER, original_template_id INTEGER, created_at DATETIME, last_verified_at DATETIME);
    CREATE TABLE templates AS SELECT * FROM old;
    DROP TABLE old;`;

  it('assigns new IDs to rows with a missing or duplicate ID', async () => {
    const file = createFile(`${rebuilt} INSERT INTO templates VALUES
        (7, 'one', 201, '10.220.15.249', 'pve1', 0, 0, NULL, NULL, '2026-02-02 08:00:00', '2026-02-03 09:00:00'),
        (NULL, 'no id', 202, '10.220.15.249', 'pve2', 1, 0, NULL, 7, NULL, NULL),
        (7, 'same id', 203, '10.220.15.249', 'pve3', 0, 0, NULL, NULL, NULL, NULL),
        (9, 'texts', '204', '10.220.12.6', 'pve1', '1', 'true', '4', NULL, 'yesterday', '2026-02-03T09:00:00.123456Z'),
        (10, 'no vmid', NULL, '10.220.12.6', 'pve1', 0, 0, NULL, NULL, NULL, NULL);`);
    const report = await runImport(fixture.store, file);
    const { templates } = await dumpStore(fixture.store);
    expect(templates.map(({ id, name, vmid }) => [id, name, vmid])).toEqual([
      [7, 'one', 201],
      [9, 'texts', 204],
      [10, 'same id', 203],
      [11, 'no id', 202],
    ]);
    expect(templates[1]).toMatchObject({
      isReplica: true,
      isClassTemplate: true,
      classId: 4,
      lastVerifiedAt: new Date('2026-02-03T09:00:00.123Z'),
    });
    expect(report.skipped).toEqual([
      { table: 'templates', id: 10, reason: 'proxmox_vmid null is not a valid VMID' },
    ]);
    expect(report.repaired.map((note) => note.reason)).toEqual([
      'missing columns were imported as false or null: source_vmid, source_node',
      'created_at "yesterday" is not a valid date and was ignored',
      '"same id" was assigned the new ID 10: its legacy ID is already in use',
      '"no id" was assigned the new ID 11: it had no valid ID',
    ]);
    expect((await runImport(fixture.store, file)).created.templates).toBe(0);
    expect((await dumpStore(fixture.store)).templates).toEqual(templates);
  });
});

describe('importing the latest legacy schema with a populated clusters table', () => {
  const head = `
    CREATE TABLE users (id INTEGER PRIMARY KEY, username VARCHAR(80));
    CREATE TABLE clusters (id INTEGER PRIMARY KEY, cluster_id VARCHAR(50) UNIQUE NOT NULL, name VARCHAR(120) NOT NULL,
      host VARCHAR(255) NOT NULL, port INTEGER, user VARCHAR(80) NOT NULL, password VARCHAR(256) NOT NULL,
      password_expanded INTEGER);
    CREATE TABLE templates (id INTEGER NOT NULL PRIMARY KEY, name VARCHAR(120) NOT NULL, proxmox_vmid INTEGER NOT NULL,
      cluster_ip VARCHAR(45), node VARCHAR(80), is_replica BOOLEAN, created_by_id INTEGER, is_class_template BOOLEAN,
      class_id INTEGER, original_template_id INTEGER, created_at DATETIME, last_verified_at DATETIME,
      CONSTRAINT uix_cluster_node_vmid UNIQUE (cluster_ip, node, proxmox_vmid));
    CREATE TABLE classes (id INTEGER PRIMARY KEY, name VARCHAR(120) NOT NULL, teacher_id INTEGER NOT NULL,
      template_id INTEGER, join_token VARCHAR(128), vmid_prefix INTEGER, deployment_node VARCHAR(80),
      deployment_cluster VARCHAR(50), deployment_method VARCHAR(20) NOT NULL, cpu_cores INTEGER, created_at DATETIME);
    CREATE TABLE vm_assignments (id INTEGER PRIMARY KEY, class_id INTEGER, proxmox_vmid INTEGER NOT NULL,
      vm_name VARCHAR(120), node VARCHAR(80), assigned_user_id INTEGER, status VARCHAR(20), is_template_vm BOOLEAN,
      is_teacher_vm BOOLEAN, class_id_nullable INTEGER, created_at DATETIME);
    INSERT INTO users VALUES (1, 'ada'), (2, 'bob');
    INSERT INTO clusters VALUES (1, 'lab', 'Lab', 'pve.lab.example', 8006, 'root@pam', 'hunter2', NULL),
      (2, 'cluster2', 'Old name', '10.9.9.9', 443, 'root@pam', 'hunter2', NULL);
    INSERT INTO templates VALUES (1, 'debian', 101, 'pve.lab.example', 'pve1', 0, 1, 0, NULL, NULL, '2026-03-01 08:00:00', NULL),
      (2, 'moved host', 102, '10.9.9.9', 'pve1', 0, 1, 0, NULL, NULL, '2026-03-01 08:00:00', NULL);
    INSERT INTO classes VALUES (4, 'Rust', 1, 1, 'rust-250', 250, 'pve1', 'lab', 'linked_clone', 4, '2026-03-02 08:00:00');
    INSERT INTO vm_assignments VALUES (1, 4, 25000, 'rust-teacher', 'pve1', 1, 'assigned', 0, 1, NULL, NULL),
      (2, 4, 25001, 'rust-student-1', 'pve1', 2, 'assigned', 0, 0, NULL, NULL),
      (3, 4, 25099, 'rust-base', 'pve1', NULL, 'reserved', 1, 0, NULL, NULL),
      (4, NULL, 300, 'loose', 'pve1', NULL, 'available', 0, 0, NULL, NULL),
      (5, 9, 301, 'lost', 'pve1', NULL, 'available', 0, 0, NULL, NULL);`;

  it('does not import cluster passwords', async () => {
    const report = await runImport(fixture.store, createFile(head));
    const { clusters, templates } = await dumpStore(fixture.store);
    expect(clusters.map(({ id, host, port }) => [id, host, port])).toEqual([
      ['cluster1', '10.220.15.249', 8006],
      ['cluster2', '10.220.12.6', 8006],
      ['lab', 'pve.lab.example', 8006],
    ]);
    expect(templates.map(({ id, clusterId }) => [id, clusterId])).toEqual([
      [1, 'lab'],
      [2, 'cluster2'],
    ]);
    expect(report.skipped).toContainEqual({
      table: 'clusters',
      id: 1,
      reason: 'the password of cluster lab was not imported; add it to the clusters file',
    });
    expect(
      JSON.stringify(await dumpStore(fixture.store), (_key, value: unknown) =>
        typeof value === 'bigint' ? 0 : value,
      ),
    ).not.toContain('hunter2');
    expect(JSON.stringify(report)).not.toContain('hunter2');
  });

  it('recognizes previously imported rows after a scan has changed their cluster address', async () => {
    const file = createFile(head);
    await runImport(fixture.store, file);
    const seen = { clusterIp: '10.220.12.6', imported: false };
    await fixture.store.prisma.template.update({ where: { id: 2 }, data: seen });
    expect((await runImport(fixture.store, file)).created.templates).toBe(0);
  });

  it('creates each class with its VMID range and VMs', async () => {
    const report = await runImport(fixture.store, createFile(head));
    const { classes, machines } = await dumpStore(fixture.store);
    expect(classes).toMatchObject([
      {
        id: 4,
        name: 'Rust',
        teacher: 'ada',
        clusterId: 'lab',
        nodes: 'pve1',
        vmidFirst: 25_000,
        vmidLast: 25_099,
        sourceVmid: 101,
        settings: '{"deployment_method":"linked_clone","cpu_cores":4}',
      },
    ]);
    expect(machines).toMatchObject([
      { role: 'TEACHER', vmid: 25_000, name: 'rust-teacher', assignedTo: 'ada', clusterId: 'lab' },
      { role: 'STUDENT', vmid: 25_001, number: 1, assignedTo: 'bob' },
    ]);
    const reasons = report.skipped
      .filter((note) => note.table === 'vm_assignments')
      .map((note) => note.reason);
    expect(reasons).toEqual([
      'VM 25099 is the base disk of class Rust, not a student or teacher VM',
      'VM 300 does not belong to a class',
      'VM 301 belongs to class 9, which does not exist',
    ]);
  });

  it('assigns a new ID to a class whose legacy ID is taken', async () => {
    await fixture.store.prisma.class.create({ data: { id: 4, name: 'Ours', joinToken: 'rust-250' } });
    const file = createFile(head);
    const report = await runImport(fixture.store, file);
    expect(report.repaired.map((note) => note.reason)).toEqual(
      expect.arrayContaining([
        'class Rust was assigned the new ID 5',
        'the join token is already used by another class, so this class was imported without a join token',
      ]),
    );
    const { classes, machines } = await dumpStore(fixture.store);
    expect(classes.map(({ id, name, joinToken }) => [id, name, joinToken])).toEqual([
      [4, 'Ours', 'rust-250'],
      [5, 'Rust', null],
    ]);
    expect(machines.map((machine) => machine.classId)).toEqual([5, 5]);
    expect((await runImport(fixture.store, file)).created).toEqual({
      clusters: 0,
      templates: 0,
      classes: 0,
      machines: 0,
    });
  });
});

it('ignores an uncommitted transaction left by a crashed legacy application', async () => {
  const file = createFile(`${beforeTracking} PRAGMA journal_mode = DELETE;`);
  const database = new Database(file);
  const insert = database.prepare('INSERT INTO templates (id, name, proxmox_vmid) VALUES (?, ?, ?)');
  for (let id = 1; id <= 300; id += 1) insert.run(id, 'a long name '.repeat(9), 100 + id);
  database.pragma('cache_size = 1');
  database.exec(`BEGIN; DELETE FROM templates WHERE id > 20; UPDATE templates SET name = 'half written';`);
  const killed = join(fixture.folder, 'killed.db');
  for (const part of ['', '-journal']) copyFileSync(file + part, killed + part);
  database.close();
  expect((await runImport(fixture.store, killed)).created.templates).toBe(300);
  expect(await fixture.store.prisma.template.count({ where: { name: 'half written' } })).toBe(0);
});

it("the importer replaces a cluster's alternative host with its primary host", async () => {
  const clusters = [
    {
      id: 'lab',
      name: 'Lab',
      host: 'pve1.example.org',
      port: 8006,
      alternatives: [{ host: '10.0.0.1', port: 8006 }],
    },
  ];
  const file =
    createFile(`${beforeTracking} INSERT INTO templates (id, name, proxmox_vmid, cluster_ip, node) VALUES
    (1, 'a', 101, '10.0.0.1', 'pve1'), (2, 'b', 102, '10.0.0.1:8006', 'pve1'), (3, 'c', 103, '10.0.0.2', 'pve1');`);
  await runImport(fixture.store, file, { clusters });
  const lab = { clusterId: 'lab', clusterIp: 'pve1.example.org' };
  expect((await dumpStore(fixture.store)).templates).toMatchObject([
    lab,
    lab,
    { clusterId: null, clusterIp: '10.0.0.2' },
  ]);
});

it('the importer uses the port to distinguish two clusters on the same host', async () => {
  const clusters = [8006, 8007].map((port) => ({ id: `at${port}`, name: 'Lab', host: '10.0.0.1', port }));
  const file =
    createFile(`${beforeTracking} INSERT INTO templates (id, name, proxmox_vmid, cluster_ip, node) VALUES
    (1, 'a', 101, '10.0.0.1', 'pve1'), (2, 'b', 102, '10.0.0.1:8007', 'pve1');`);
  await runImport(fixture.store, file, { clusters });
  expect((await dumpStore(fixture.store)).templates).toMatchObject([
    { clusterId: 'at8006' },
    { clusterId: 'at8007' },
  ]);
});
