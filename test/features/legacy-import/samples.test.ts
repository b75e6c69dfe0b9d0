import { createHash } from 'node:crypto';
import { copyFileSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { dumpStore, findSample, createImportFixture, readRows, runImport, samples } from './support.ts';

let fixture: Awaited<ReturnType<typeof createImportFixture>>;

beforeEach(async () => {
  fixture = await createImportFixture();
});

afterEach(() => fixture.close());

/** Copies a sample, because even reading a WAL database creates files next to it. */
function copySample(name: (typeof samples)[number]): string {
  const copy = join(fixture.folder, `${name}.db`);
  copyFileSync(findSample(name), copy);
  return copy;
}

function cutToMilliseconds(text: unknown): string | null {
  return typeof text === 'string' ? `${text.slice(0, 10)}T${text.slice(11, 23).padEnd(12, '.000')}Z` : null;
}

describe.each(samples)('importing %s.db', (name) => {
  it('preserves the values of every template row', async () => {
    await runImport(fixture.store, findSample(name));
    const { templates } = await dumpStore(fixture.store);
    const legacy = readRows(copySample(name), 'templates');
    const shown = templates.map((row) => ({
      id: row.id,
      name: row.name,
      proxmox_vmid: row.vmid,
      cluster_ip: row.clusterIp,
      node: row.node,
      is_replica: row.isReplica,
      source_vmid: row.sourceVmid,
      source_node: row.sourceNode,
      is_class_template: row.isClassTemplate,
      class_id: row.classId,
      original_template_id: row.originalTemplateId,
      created_at: row.createdAt.toISOString(),
      last_verified_at: row.lastVerifiedAt?.toISOString() ?? null,
    }));
    expect(shown).toEqual(
      legacy.map((row) => ({
        id: row['id'],
        name: row['name'],
        proxmox_vmid: row['proxmox_vmid'],
        cluster_ip: row['cluster_ip'],
        node: row['node'],
        is_replica: row['is_replica'] === 1,
        source_vmid: row['source_vmid'] ?? null,
        source_node: row['source_node'] ?? null,
        is_class_template: row['is_class_template'] === 1,
        class_id: row['class_id'],
        original_template_id: row['original_template_id'],
        created_at: cutToMilliseconds(row['created_at']),
        last_verified_at: cutToMilliseconds(row['last_verified_at']),
      })),
    );
    expect(templates.every((row) => row.imported && row.clusterId !== null)).toBe(true);
  });

  it('changes nothing on a second import', async () => {
    const first = await runImport(fixture.store, findSample(name));
    const before = await dumpStore(fixture.store);
    const second = await runImport(fixture.store, findSample(name));
    expect(await dumpStore(fixture.store)).toEqual(before);
    expect(second.created).toEqual({ clusters: 0, templates: 0, classes: 0, machines: 0 });
    expect(second.unchanged).toEqual({ ...first.created, clusters: 2 });
  });

  it('writes nothing in a dry run but returns the same report as a real import', async () => {
    const before = await dumpStore(fixture.store);
    const dry = await runImport(fixture.store, findSample(name), { dryRun: true });
    expect(await dumpStore(fixture.store)).toEqual(before);
    expect(await runImport(fixture.store, findSample(name))).toEqual({ ...dry, dryRun: false });
  });

  it('leaves the source file and its directory unchanged', async () => {
    const file = findSample(name);
    const inspect = () => [
      createHash('sha256').update(readFileSync(file)).digest('hex'),
      readdirSync(join(file, '..')),
    ];
    const before = inspect();
    await runImport(fixture.store, file);
    expect(inspect()).toEqual(before);
  });
});

describe('importing lab_portal.db', () => {
  it('creates the clusters, classes and VMs', async () => {
    const report = await runImport(fixture.store, findSample('lab_portal'));
    expect(report.created).toEqual({ clusters: 2, templates: 36, classes: 2, machines: 3 });
    const { clusters, classes, machines } = await dumpStore(fixture.store);
    expect(clusters.map(({ id, host }) => [id, host])).toEqual([
      ['cluster1', '10.220.15.249'],
      ['cluster2', '10.220.12.6'],
    ]);
    expect(classes).toMatchObject([
      {
        id: 1,
        name: 'Python 101',
        teacher: 'teacher2',
        joinToken: 'tok-1',
        joinExpiresAt: new Date('2030-01-01T00:00:00Z'),
        clusterId: 'cluster1',
        sourceVmid: 111,
        sourceTemplateId: 17,
        settings: '{"pool_size":3}',
        imported: true,
      },
      { id: 2, name: 'Networks 201', sourceVmid: null, clusterId: null },
    ]);
    expect(machines).toMatchObject([
      { id: 1, classId: 1, role: 'TEACHER', number: null, vmid: 400, node: 'pve1', assignedTo: null },
      {
        id: 2,
        role: 'STUDENT',
        number: 1,
        vmid: 410,
        assignedTo: 'student1',
        macAddress: 'AA:BB:CC:DD:EE:01',
      },
      { id: 3, role: 'STUDENT', number: 2, vmid: 411, state: 'IMPORTED', managed: false },
    ]);
  });

  it('reports skipped and repaired rows', async () => {
    const report = await runImport(fixture.store, findSample('lab_portal'));
    expect(report.skipped).toEqual([
      { table: 'users', reason: expect.stringMatching(/^3 rows: accounts and passwords/) },
    ]);
    expect(report.repaired).toEqual([
      {
        table: 'templates',
        id: 18,
        reason: 'created_by_id 999 refers to an unknown user and was imported as null',
      },
    ]);
  });

  it('does not reuse an ID that a dangling reference points to', async () => {
    await runImport(fixture.store, findSample('lab_portal'));
    const created = await fixture.store.prisma.class.create({ data: { name: 'New' } });
    expect(created.id).toBe(4);
    const data = { name: 'new', vmid: 5000, clusterIp: '10.220.12.6', node: 'node-b' };
    const template = await fixture.store.prisma.template.create({ data });
    expect(template.id).toBe(999);
  });

  it('succeeds even if no clusters are configured', async () => {
    const first = await runImport(fixture.store, findSample('lab_portal'), { clusters: [] });
    expect(first.unmatched).toEqual([
      { address: '10.220.12.6', templates: 8 },
      { address: '10.220.15.249', templates: 28 },
    ]);
    const second = await runImport(fixture.store, findSample('lab_portal'));
    expect(second.updated.templates).toBe(36);
    expect(await fixture.store.prisma.template.count({ where: { clusterId: null } })).toBe(0);
  });

  it('adds the imported lineage to a template row that a scan has already created', async () => {
    const replica = {
      name: 'ubuntu-22.04-template-replica-pve2',
      vmid: 201,
      clusterIp: '10.220.15.249',
      node: 'pve2',
    };
    const { id } = await fixture.store.prisma.template.create({ data: replica });
    const report = await runImport(fixture.store, findSample('lab_portal'));
    expect(report.updated.templates).toBe(1);
    const row = await fixture.store.prisma.template.findUnique({ where: { id } });
    expect(row).toMatchObject({ isReplica: true, sourceVmid: 111, sourceNode: 'pve1' });
    expect(await fixture.store.prisma.template.count()).toBe(36);
  });
});

it('converts the hardware columns of later legacy schemas to bytes and cores', async () => {
  const file = copySample('s3_december');
  const { default: Database } = await import('better-sqlite3');
  const database = new Database(file);
  database.exec(`UPDATE templates SET cpu_cores = 4, cpu_sockets = 2, memory_mb = 2048, disk_size_gb = 32.5,
    disk_storage = 'nfs', os_type = 'l26' WHERE id = 1`);
  database.close();
  await runImport(fixture.store, file);
  expect(await fixture.store.prisma.template.findUnique({ where: { id: 1 } })).toMatchObject({
    cores: 8,
    memoryBytes: 2_147_483_648n,
    diskBytes: 34_896_609_280n,
    storageNames: 'nfs',
    osType: 'l26',
  });
});
