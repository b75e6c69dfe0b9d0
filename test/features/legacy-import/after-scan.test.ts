/** Tests that an import and a scan produce the same result in either order. */
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { createTemplateCache } from '../../../src/inventory/scan/cache.ts';
import { FakeCluster, fakeTemplate } from '../../inventory/support/fake-cluster.ts';
import { scanCluster } from '../../inventory/support/scan.ts';
import { createLegacyDatabase, createImportFixture, runImport } from './support.ts';

const tables = `CREATE TABLE templates (id INTEGER PRIMARY KEY, name TEXT, proxmox_vmid INTEGER, cluster_ip TEXT, node TEXT,
    is_replica BOOLEAN, source_vmid INTEGER, is_class_template BOOLEAN, class_id INTEGER, created_at DATETIME);
  CREATE TABLE classes (id INTEGER PRIMARY KEY, name TEXT, created_at DATETIME);`;

let fixture: Awaited<ReturnType<typeof createImportFixture>>;
let cluster: FakeCluster;

beforeEach(async () => {
  fixture = await createImportFixture();
  cluster = new FakeCluster();
});
afterEach(() => fixture.close());

async function importRows(rows: string) {
  const file = createLegacyDatabase(join(fixture.folder, 'legacy.db'), `${tables} ${rows}`);
  const clusters = [{ id: 'lab', name: 'Lab', host: '10.0.0.1', port: 8006 }];
  return runImport(fixture.store, file, { clusters, clock: cluster.clock });
}

async function scan(): Promise<void> {
  await cluster.clock.advance(60_000);
  const scanned = {
    id: 'lab',
    name: 'Lab',
    host: '10.0.0.1',
    client: cluster.client,
    cache: createTemplateCache(),
  };
  await scanCluster(scanned, { store: fixture.store, clock: cluster.clock, maxAgeMs: 0 });
}

describe.each(['import', 'scan'] as const)('a legacy import combined with a scan (%s first)', (first) => {
  const work = async (rows: string) => {
    if (first === 'scan') await scan();
    const report = await importRows(rows);
    await scan();
    return report;
  };
  const ubuntu = `(1, 'ubuntu', 100, '10.0.0.1', 'pve1', 0, NULL, 0, NULL, '2025-11-20')`;

  it('does not record an unrelated guest as a replica if it reuses the VMID of a legacy replica', async () => {
    const config = { meta: 'creation-qemu=9.0.2,ctime=1700000001' };
    cluster.guests = [
      fakeTemplate(100, 'pve1', { name: 'ubuntu' }),
      fakeTemplate(101, 'pve2', { name: 'windows', config }),
    ];
    const { skipped } = await work(`INSERT INTO templates VALUES ${ubuntu},
      (2, 'ubuntu-replica-pve2', 101, '10.0.0.1', 'pve2', 1, 100, 0, NULL, '2025-11-20');`);
    expect(await fixture.store.prisma.template.findMany({ orderBy: { vmid: 'asc' } })).toMatchObject([
      { vmid: 100, isReplica: false },
      { vmid: 101, name: 'windows', isReplica: false, sourceVmid: null },
    ]);
    expect(skipped).toEqual(
      first === 'import'
        ? []
        : [
            {
              table: 'templates',
              id: 2,
              reason: expect.stringMatching(/^VMID 101 now belongs to a different guest, "windows"/),
            },
          ],
    );
  });

  it('preserves the relationship between a replica and its original', async () => {
    const name = 'ubuntu-replica-pve2';
    cluster.guests = [fakeTemplate(100, 'pve1', { name: 'ubuntu' }), fakeTemplate(101, 'pve2', { name })];
    await work(`INSERT INTO templates VALUES ${ubuntu},
      (2, '${name}', 101, '10.0.0.1', 'pve2', 1, 100, 0, NULL, '2025-11-20');`);
    const row = { clusterId: 'lab', vmid: 101 };
    expect(await fixture.store.prisma.template.findFirst({ where: row })).toMatchObject({
      isReplica: true,
      sourceVmid: 100,
    });
  });

  it('assigns a base template to the correct class despite a class ID conflict', async () => {
    cluster.guests = [fakeTemplate(101, 'pve2', { name: 'python-basetemplate' })];
    const { id } = await fixture.store.prisma.class.create({ data: { name: 'Rust' } });
    await work(`INSERT INTO classes VALUES (${id}, 'Python', '2025-11-20');
      INSERT INTO templates VALUES (2, 'python-basetemplate', 101, '10.0.0.1', 'pve2', 0, NULL, 1, ${id}, '2025-11-20');`);
    const base = await fixture.store.prisma.template.findFirst({
      where: { vmid: 101 },
      include: { class: true },
    });
    expect(base).toMatchObject({ isClassTemplate: true, class: { name: 'Python' } });
  });
});
