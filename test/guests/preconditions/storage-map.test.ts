import { expect, it } from 'vitest';
import {
  createStorageMap,
  getStorageKey,
  listDestinations,
} from '../../../src/guests/preconditions/storage.ts';
import type { ObservedStorage } from '../../../src/inventory/observation.ts';
import { storage } from '../../features/replication/plan/support/observed.ts';

const names = (storages: readonly { name: string }[]) => storages.map(({ name }) => name);

it('the storage map sorts equivalent storages by free space', () => {
  const map = createStorageMap([
    storage('pve1/unknown', { available: undefined }),
    storage('pve1/small', { available: 1 }),
    storage('pve1/beta', { available: 5 }),
    storage('pve1/alpha', { available: 5 }),
    storage('pve1/none', { available: undefined }),
    storage('pve1/absent', { available: undefined }),
    storage('pve1/down', { active: false }),
    storage('pve1/images', { available: 3, content: ['images'] }),
    storage('pve2/other'),
  ]);
  const common = ['alpha', 'beta', 'small', 'absent', 'none', 'unknown'];
  expect(names(map.usable('pve1', 'qemu'))).toEqual(common.toSpliced(2, 0, 'images'));
  expect(names(map.usable('pve1', 'lxc'))).toEqual(common);
});

const lvm = { type: 'lvmthin', available: 1 };
const nas = { type: 'nfs', shared: true };
const everywhere = (name: string, overrides: Partial<ObservedStorage>) =>
  ['pve1', 'pve2'].map((node) => storage(`${node}/${name}`, overrides));

it.each([
  ['local-lvm', 'over a bulk directory', [...everywhere('local-lvm', lvm), storage('pve1/bulk')]],
  [
    'local-lvm',
    'over a pool that one node has',
    [...everywhere('local-lvm', lvm), storage('pve1/bulk', { type: 'lvmthin' })],
  ],
  ['bulk', 'if guests are there', [...everywhere('local-lvm', lvm), storage('pve1/bulk', { guests: 1 })]],
  [
    'tank',
    'if other nodes use it',
    [...everywhere('local-lvm', lvm), storage('pve1/tank'), storage('pve2/tank', { guests: 1 })],
  ],
  [
    'local-lvm',
    'over a NAS with guests',
    [...everywhere('local-lvm', lvm), ...everywhere('nas', { ...nas, guests: 5 })],
  ],
  [
    'nas',
    'if a node has nothing else',
    [storage('pve1/local-lvm', lvm), ...everywhere('nas', { ...nas, guests: 5 })],
  ],
  [
    'ceph',
    'without guests',
    [...everywhere('local-lvm', lvm), ...everywhere('ceph', { type: 'rbd', shared: true })],
  ],
  [
    'local-lvm',
    'over an unused Ceph',
    [...everywhere('local-lvm', { ...lvm, guests: 1 }), ...everywhere('ceph', { type: 'rbd', shared: true })],
  ],
  [
    'san',
    'if guests are there',
    [...everywhere('local-lvm', lvm), ...everywhere('san', { type: 'lvm', shared: true, guests: 1 })],
  ],
  [undefined, 'rather than the staging storage', everywhere('template-hub', {})],
])('a node prefers %s %s', (expected, _why, storages) => {
  expect(listDestinations(createStorageMap(storages), 'pve1', 'qemu')[0]?.name).toBe(expected);
});

it('the storage map finds a storage by node and name', () => {
  const map = createStorageMap([storage('pve1/b'), storage('pve1/a'), storage('pve2/c')]);
  expect(map.find('pve1', 'a')?.name).toBe('a');
  expect(map.find('pve2', 'a')).toBeUndefined();
  expect(names(map.all('pve1'))).toEqual(['a', 'b']);
  expect([map.isSeen('c'), map.isSeen('d')]).toEqual([true, false]);
});

it('a storage key includes the node name only if the storage is local', () => {
  expect(getStorageKey(storage('pve1/san', { shared: true }))).toBe('san');
  expect(getStorageKey(storage('pve1/local'))).toBe('pve1/local');
});
