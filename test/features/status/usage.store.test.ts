import { afterAll, beforeAll, expect, test } from 'vitest';
import { readStorageUsage, readTemplateSizes, sumTemplateBytes } from '../../../src/features/status/index.ts';
import type { Store } from '../../../src/store/store.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';

const clusterId = 'lab';
let store: Store;
let remove: () => Promise<void>;

beforeAll(async () => {
  ({ store, remove } = await openTemporaryStore());
  await store.prisma.cluster.create({ data: { id: clusterId, name: 'Lab', host: '10.0.0.1' } });
});

afterAll(() => remove());

test('storage usage counts each existing template in one category', async () => {
  const template = { clusterId, name: 'debian', node: 'pve1' };
  await store.prisma.template.createMany({
    data: [
      { ...template, vmid: 100, diskBytes: 1 },
      { ...template, vmid: 101, diskBytes: 2, isReplica: true },
      { ...template, vmid: 102, diskBytes: 4, isReplica: true, isClassTemplate: true },
      { ...template, vmid: 103, diskBytes: 8, state: 'MISSING' },
    ],
  });
  expect(await readStorageUsage(store)).toEqual([
    { clusterId, originalBytes: 1n, replicaBytes: 2n, classBytes: 4n, plannedBytes: 0n },
  ]);
});

test("the templates' share of a storage is unknown if one of them spans two storages", async () => {
  await store.prisma.cluster.create({
    data: { id: 'mixed', name: 'Mixed', host: '10.0.0.2', configured: false },
  });
  const template = { clusterId: 'mixed', name: 'debian' };
  await store.prisma.template.createMany({
    data: [
      { ...template, vmid: 200, node: 'pve1', storageNames: 'lvm', diskBytes: 1 },
      { ...template, vmid: 201, node: 'pve1', storageNames: 'lvm', diskBytes: 2, state: 'MISSING' },
      { ...template, vmid: 202, node: 'pve1', storageNames: 'ceph', diskBytes: 4 },
      { ...template, vmid: 203, node: 'pve2', storageNames: 'ceph', diskBytes: 8 },
      { ...template, vmid: 204, node: 'pve2', storageNames: 'lvm,zfs', diskBytes: 16 },
    ],
  });
  const sizes = await readTemplateSizes(store, ['mixed']);
  const sum = (node: string, name: string) =>
    sumTemplateBytes(sizes, { node, name, shared: name === 'ceph' });
  expect([sum('pve1', 'lvm'), sum('pve1', 'ceph'), sum('pve1', 'zfs'), sum('pve2', 'lvm')]).toEqual([
    1n,
    12n,
    0n,
    null,
  ]);
});
