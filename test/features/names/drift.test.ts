import { afterAll, beforeAll, expect, test } from 'vitest';
import { isRenameOverdue, readSyncState } from '../../../src/features/names/drift.ts';
import type { Store } from '../../../src/store/store.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';

let store: Store;
let close: () => Promise<void>;
let versionId: number;
beforeAll(async () => {
  ({ store, remove: close } = await openTemporaryStore());
  const { prisma } = store;
  await prisma.cluster.create({ data: { id: 'lab', name: 'lab', host: 'lab' } });
  const family = await prisma.family.create({ data: { name: 'ubuntu', spec: '{}' } });
  ({ id: versionId } = await prisma.familyVersion.create({
    data: { familyId: family.id, name: '1', firstSeenAt: new Date(0) },
  }));
  const place = { clusterId: 'lab', clusterIp: 'lab', node: 'pve1', tags: 'linux;channel-stable' };
  const copy = { ...place, isReplica: true, sourceVmid: 100 };
  await prisma.template.createMany({
    data: [
      { ...place, vmid: 100, name: 'original', generation: 'a', versionId },
      { ...copy, vmid: 101, name: 'replica', generation: 'b' },
      { ...copy, vmid: 102, name: 'outdated', generation: 'c', state: 'OUTDATED' },
      { ...copy, vmid: 103, name: 'base', generation: 'd', isClassTemplate: true },
      { ...copy, vmid: 104, name: 'copy of the base', generation: 'e', sourceVmid: 103 },
      { ...copy, vmid: 105, name: 'not read yet', generation: null },
      { ...copy, vmid: 106, name: 'gone', generation: 'f', state: 'MISSING' },
      { ...place, vmid: 200, name: 'gone original', generation: 'g', versionId, state: 'MISSING' },
      { ...copy, vmid: 201, name: 'orphan', generation: 'h', sourceVmid: 200, state: 'ORPHANED' },
      { ...place, vmid: 300, name: 'no family', generation: 'i' },
    ],
  });
  await prisma.appliedTags.createMany({
    data: [
      { clusterId: 'lab', vmid: 101, generation: 'b', wanted: 'linux' },
      { clusterId: 'lab', vmid: 102, generation: 'other generation', wanted: 'linux' },
      { clusterId: 'lab', vmid: 106, generation: 'f', channels: 'channel-stable' },
    ],
  });
});
afterAll(() => close());

test('channel tags are assigned only to originals and their up-to-date replicas', async () => {
  const stable = ['channel-stable'];
  const tags = { family: 'ubuntu', own: stable, byVersion: new Map([[versionId, stable]]) };
  const { guests, gone } = await readSyncState(store.prisma, 'lab', (id) =>
    id === versionId ? tags : undefined,
  );
  const seen = guests.map(({ row, channels, originalTags, last }) => [
    row.name,
    channels.own.join(),
    channels.wanted.join(),
    originalTags?.join() ?? null,
    last?.byPolicy?.join() ?? null,
  ]);
  expect(seen).toEqual([
    ['original', 'channel-stable', 'channel-stable', null, null],
    ['replica', 'channel-stable', 'channel-stable', 'linux', 'linux'],
    ['outdated', 'channel-stable', '', 'linux', null],
    ['base', 'channel-stable', '', null, null],
    ['copy of the base', 'channel-stable', '', null, null],
    ['orphan', 'channel-stable', '', null, null],
    ['no family', 'channel-stable', '', null, null],
  ]);
  expect(gone).toEqual([102, 106]);
});

const withdrawn = { regular: 'v1', assigned: 'revoked-100-v1', role: 'withdrawn' } as const;
const holder = { regular: 'v1', assigned: 'os', role: 'alias' } as const;

test.each([
  ['a withdrawn copy after nine minutes', null, withdrawn, 9, false],
  ['a withdrawn copy after ten minutes', null, withdrawn, 10, true],
  ['a copy that has already lost its name', 'outdated-100-v1', withdrawn, 10, false],
  ['a former holder', 'os', { regular: 'v1', assigned: null, role: 'regular' }, 10, true],
  ['a future holder', null, holder, 10, false],
  ['a holder that only needs new tags', 'os', holder, 10, false],
] as const)('whether the rename of %s is overdue', (...[_case, assignedName, wanted, minutes, expected]) => {
  expect(isRenameOverdue({ vmid: 100, assignedName }, wanted, minutes * 60_000)).toBe(expected);
});
