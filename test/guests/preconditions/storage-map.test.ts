import { expect, it } from 'vitest';
import { getStorageKey, createStorageMap } from '../../../src/guests/preconditions/storage.ts';
import { storage } from '../../features/replication/plan/support/observed.ts';

const names = (storages: readonly { name: string }[]) => storages.map(({ name }) => name);

it('the storage map sorts usable storages by free space', () => {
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
