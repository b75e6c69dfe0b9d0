import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { listProblems } from '../../src/features/status/summary.ts';
import { forgetCluster, readUnmatchedAddresses } from '../../src/inventory/unmatched-records.ts';
import { recordConfiguredClusters } from '../../src/store/clusters.ts';
import type { Store } from '../../src/store/store.ts';
import { createImportFixture, dumpStore, findSample, runImport } from '../features/legacy-import/support.ts';
import { ManualClock } from '../support/manual-clock.ts';

const file = findSample('lab_portal');
const old = { id: 'old', name: 'Old', host: '10.220.15.249', port: 8006 };
const lab = { id: 'lab', name: 'Lab', host: '127.0.0.1', port: 8006 };
const others = [{ address: '10.220.12.6', templates: 8 }];

describe.each([
  ['without a cluster', [], old.host],
  ['of a cluster that is not configured', [old], old.id],
])('imported records %s', (_title, clusters, target) => {
  let fixture: Awaited<ReturnType<typeof createImportFixture>>;
  let store: Store;
  const forget = (cluster: string) => forgetCluster({ store }, { cluster, confirm: cluster });
  const readNotes = async () =>
    (await listProblems(store, new ManualClock())).filter(({ code }) => code === 'IMPORT_UNMATCHED');

  beforeEach(async () => {
    fixture = await createImportFixture();
    store = fixture.store;
    await runImport(store, file, { clusters });
    await recordConfiguredClusters(store, [lab]);
    const replica = { name: 'ubuntu-22.04-template-replica-pve2', vmid: 201, node: 'pve2' };
    await store.prisma.template.create({ data: { ...replica, clusterId: lab.id, clusterIp: lab.host } });
  });
  afterEach(() => fixture.close());

  test('have one note until they are forgotten', async () => {
    expect(await readNotes()).toMatchObject([{ severity: 'INFO' }]);
    await forget(target);
    expect(await readUnmatchedAddresses(store.prisma)).toEqual(others);
    await forget('10.220.12.6');
    expect(await readNotes()).toEqual([]);
    expect(await dumpStore(store)).toMatchObject({
      clusters: [{ id: 'lab' }],
      templates: [{ clusterId: 'lab' }],
      classes: [],
      machines: [],
    });
  });

  test('stay after a preview or a refusal', async () => {
    await store.prisma.cluster.create({
      data: { id: 'gone', name: 'Gone', host: '127.0.0.2', configured: false, lastScanAt: new Date(0) },
    });
    const before = await dumpStore(store);
    const records = await forgetCluster({ store }, { cluster: old.host, dryRun: true });
    expect(records.filter(({ kind }) => kind === 'TEMPLATE')).toHaveLength(28);
    await expect(forgetCluster({ store }, { cluster: target })).rejects.toMatchObject({
      code: 'CONFIRMATION_NEEDED',
    });
    for (const cluster of [lab.id, lab.host, 'gone', '127.0.0.2'])
      await expect(forget(cluster)).rejects.toMatchObject({ code: 'CLUSTER_IN_USE' });
    const justAdded = forgetCluster({ store, clusters: [old] }, { cluster: target, confirm: target });
    await expect(justAdded).rejects.toMatchObject({ code: 'CLUSTER_IN_USE' });
    await expect(forget('nowhere')).rejects.toMatchObject({ code: 'CLUSTER_NOT_FOUND' });
    expect(await dumpStore(store)).toEqual(before);
  });

  test('stay if their address is that of a configured cluster', async () => {
    await store.prisma.cluster.update({ where: { id: lab.id }, data: { host: old.host } });
    await expect(forget(old.host)).rejects.toMatchObject({ code: 'CLUSTER_IN_USE' });
  });

  test('leave a class that has a template in a configured cluster', async () => {
    await store.prisma.template.updateMany({ where: { clusterId: 'lab' }, data: { classId: 1 } });
    await forget(target);
    expect(await store.prisma.class.findMany()).toMatchObject([{ id: 1 }]);
  });

  test('are connected by an entry with their own address and ID', async () => {
    await runImport(store, file, { clusters: [lab, old] });
    expect(await readUnmatchedAddresses(store.prisma)).toEqual(others);
  });

  test.each([false, true])('are connected as the warning advises (restart first: %s)', async (restarts) => {
    const connected = [{ ...lab, alternatives: [old] }];
    if (restarts) await recordConfiguredClusters(store, connected);
    expect((await runImport(store, file, { clusters: connected })).unmatched).toEqual(others);
    expect(await readUnmatchedAddresses(store.prisma)).toEqual(others);
    const after = await dumpStore(store);
    expect(after.clusters).toMatchObject([{ id: 'lab' }]);
    expect(after.templates).toHaveLength(36);
    const templates = after.templates.filter(({ clusterIp }) => clusterIp === lab.host);
    expect(templates).toHaveLength(28);
    expect(templates.filter(({ vmid }) => vmid === 201)).toMatchObject([
      { imported: false, sourceVmid: 111 },
    ]);
    expect([after.classes[0]?.clusterId, after.machines[0]?.clusterId]).toEqual(['lab', 'lab']);
    await runImport(store, file, { clusters: connected });
    expect(await dumpStore(store)).toEqual(after);
  });
});
