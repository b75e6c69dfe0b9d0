/** Tests loading the class planner's input from the database and Proxmox. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { findManagedBaseVmids, readBases } from '../../../src/features/classes/bases.ts';
import { findClass, findDeployableClass } from '../../../src/features/classes/context.ts';
import { readNodes } from '../../../src/features/classes/fact-loader.ts';
import { findOriginal, readSource, readFallbackSource } from '../../../src/features/classes/source.ts';
import type { Store } from '../../../src/store/store.ts';
import { templateRow } from '../../inventory/support/template-row.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';
import { createTestClient } from '../../proxmox/support/recorded.ts';

let store: Store;
let remove: () => Promise<void>;
const clusterId = 'lab';
/** High enough not to collide with PostgreSQL's ID sequence, which ignores explicit IDs. */
const createdClassId = 5000;

beforeAll(async () => {
  ({ store, remove } = await openTemporaryStore());
  const { prisma } = store;
  await prisma.cluster.create({ data: { id: clusterId, name: 'Lab', host: 'pve1' } });
  await prisma.class.create({ data: { id: createdClassId, name: 'Linux', clusterId } });
  const row = { classId: null, clusterIp: null } as const;
  const replica = { ...row, isReplica: true, sourceVmid: 100 };
  await prisma.template.createMany({
    data: [
      templateRow({ id: 1, ...row }),
      templateRow({ id: 2, ...row, vmid: 101, state: 'MISSING' }),
      templateRow({ id: 3, ...row, vmid: 102, node: null }),
      templateRow({ id: 4, ...row, vmid: 103, isClassTemplate: true, classId: createdClassId }),
      templateRow({ id: 5, ...row, vmid: 104, isClassTemplate: true, classId: createdClassId, node: null }),
      templateRow({
        id: 6,
        ...row,
        vmid: 105,
        isClassTemplate: true,
        classId: createdClassId,
        state: 'MISSING',
      }),
      templateRow({ id: 7, ...replica, vmid: 106, node: 'pve2' }),
      templateRow({ id: 8, ...replica, vmid: 107, node: 'pve3', sourceGeneration: 'old' }),
      templateRow({ id: 9, ...replica, vmid: 108, node: null }),
    ].map(({ proxmoxName: _generated, ...columns }) => columns),
  });
});
afterAll(() => remove());

it.each([
  [100, undefined],
  [101, 'SOURCE_NOT_FOUND'],
  [102, 'SOURCE_NOT_FOUND'],
  [103, 'CLASS_TEMPLATE_AS_SOURCE'],
  [900, 'SOURCE_NOT_FOUND'],
])(
  'findOriginal checks whether template %i can be the source of a class (expected error: %s)',
  async (vmid, code) => {
    const found = findOriginal(store.prisma, { clusterId, vmid });
    if (code === undefined) expect(await found).toMatchObject({ vmid, node: 'pve1' });
    else await expect(found).rejects.toMatchObject({ code, field: ['sourceVmid'] });
  },
);

it('the class planner marks base templates as managed if Template Hub created them', async () => {
  const bases = await readBases(store.prisma, { id: createdClassId, clusterId });
  expect(bases.map(({ vmid }) => vmid)).toEqual([103]);
  expect(await findManagedBaseVmids(store.prisma, createdClassId)).toEqual(new Set());
});

describe('the class source loader', () => {
  const config = {
    digest: 'd',
    memory: 512,
    scsi0: 'thin:base-100-disk-0,size=2K',
    scsi1: 'thin:base-100-disk-1,size=1K',
    ide0: 'thin:vm-100-cloudinit,media=cdrom',
    ide2: 'nas:iso/debian.iso,media=cdrom',
    ide3: 'none,media=cdrom',
    unused0: 'thin:vm-100-disk-2',
  };
  const connect = (lines: object) =>
    createTestClient(async ({ path }) => {
      const data = path.includes('feature') ? { hasFeature: 1 } : lines;
      return { status: 200, reason: 'OK', body: JSON.stringify({ data }) };
    }).client;

  it('finds the up-to-date replicas of the original template', async () => {
    const read = () => readSource(store.prisma, connect(config), { clusterId, vmid: 100 });
    const { generation } = await read();
    const current = { where: { vmid: { in: [106, 108] } }, data: { sourceGeneration: generation } };
    await store.prisma.template.updateMany(current);
    const source = await read();
    expect(source).toMatchObject({
      kind: 'qemu',
      vmid: 100,
      node: 'pve1',
      canLink: true,
      baseVolumes: true,
      gone: false,
      bytes: 3072,
      memory: 512 * 2 ** 20,
      replicas: [
        {
          vmid: 106,
          node: 'pve2',
        },
      ],
      drives: [
        {
          drive: 'ide0',
          use: 'CLOUDINIT',
          storage: 'thin',
        },
        {
          drive: 'ide2',
          use: 'CD',
          storage: 'nas',
        },
        {
          drive: 'scsi0',
          use: 'DISK',
          storage: 'thin',
        },
        {
          drive: 'scsi1',
          use: 'DISK',
          storage: 'thin',
        },
      ],
    });
  });

  it('can read a base template in place of a deleted original', async () => {
    const [base] = await readBases(store.prisma, { id: createdClassId, clusterId });
    if (!base) throw new Error('expected a class base');
    const mixed = { digest: 'd', scsi0: 'thin:base-1-disk-0', scsi1: 'thin:vm-1-disk-1' };
    expect(await readFallbackSource(connect(mixed), base)).toMatchObject({
      vmid: 103,
      gone: true,
      generation: undefined,
      baseVolumes: false,
      bytes: 0,
      memory: 0,
    });
    expect(await readFallbackSource(connect({ digest: 'd' }), base)).toMatchObject({ baseVolumes: false });
  });
});

it('reads the nodes, and treats a disabled storage as inactive', async () => {
  const { prisma } = store;
  const storage = {
    clusterId,
    type: 'dir',
    shared: false,
    active: true,
    enabled: true,
    content: 'images, iso',
  };
  await prisma.node.createMany({
    data: [
      { clusterId, name: 'pve2', state: 'OFFLINE', memoryTotal: 10n },
      { clusterId, name: 'pve1', state: 'ONLINE', memoryTotal: 10n },
      { clusterId, name: 'pve3' },
    ],
  });
  await prisma.storage.createMany({
    data: [
      { ...storage, node: 'pve1', name: 'a' },
      { ...storage, node: 'pve1', name: 'b', active: false },
      { ...storage, node: 'pve1', name: 'c', enabled: false },
      { ...storage, node: 'pve1', name: 'd', content: 'rootdir' },
      { ...storage, node: 'pve2', name: 'a' },
    ],
  });
  const measures = { pve1: { used: 4 }, pve3: { used: 4 }, 'pve1/a': { available: 7 } };
  await prisma.cluster.update({ where: { id: clusterId }, data: { measures } });
  const nodes = await readNodes(prisma, clusterId);
  expect(nodes.map(({ name, state, freeMemory }) => [name, state, freeMemory])).toEqual([
    ['pve1', 'ONLINE', 6],
    ['pve2', 'OFFLINE', undefined],
    ['pve3', 'UNKNOWN', undefined],
  ]);
  expect(nodes.map(({ storages }) => storages)).toMatchObject([
    [
      { name: 'a', active: true, content: ['images', 'iso'] },
      { name: 'b', active: false },
      { name: 'c', active: false },
      { name: 'd', active: true, content: ['rootdir'] },
    ],
    [{ name: 'a', active: true }],
    [],
  ]);
  expect(nodes[0]?.storages[0]?.available).toBe(7);
});

describe('class lookup', () => {
  const complete = { clusterId, sourceVmid: 100, vmidFirst: 900, vmidLast: 999 };

  it.each([
    [complete, undefined],
    [{ ...complete, state: 'DELETED', deletedAt: new Date(0) }, 'CLASS_DELETED'],
    [{ ...complete, state: 'DEGRADED', deletedAt: new Date(0) }, 'CLASS_DELETED'],
    ...Object.keys(complete).map((key) => [{ ...complete, [key]: null }, 'CLASS_NOT_DEPLOYED'] as const),
  ] as const)(
    'checks whether a class with the fields %j can be deployed (expected error: %s)',
    async (more, code) => {
      const { id } = await store.prisma.class.create({ data: { name: 'Linux', ...more } });
      const found = findDeployableClass(store.prisma, id);
      if (code === undefined) expect(await found).toMatchObject(complete);
      else await expect(found).rejects.toMatchObject({ code });
    },
  );

  it('throws CLASS_NOT_FOUND for an unknown class', async () => {
    await expect(findClass(store.prisma, 4711)).rejects.toMatchObject({ code: 'CLASS_NOT_FOUND' });
  });
});

it('findOriginal suggests a scan for a template that no scan has found', async () => {
  await expect(findOriginal(store.prisma, { clusterId, vmid: 900 })).rejects.toMatchObject({
    command: 'template-hub scan',
  });
});
