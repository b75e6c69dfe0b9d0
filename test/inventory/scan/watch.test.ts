import { expect, test } from 'vitest';
import { fingerprintResources, listChangedVmids } from '../../../src/inventory/scan/watch.ts';
import type { ClusterResources, GuestResource } from '../../../src/proxmox/endpoints/cluster-resources.ts';

const machine: GuestResource = {
  kind: 'qemu',
  vmid: 100,
  node: 'pve1',
  status: 'stopped',
  template: false,
  tags: [],
};
const template = { ...machine, vmid: 9000, name: 'debian', template: true, tags: ['a', 'b'] };
const other = { ...template, vmid: 9001 };
const node = { node: 'pve1', status: 'online' };
const storage = { storage: 'data', node: 'pve1', available: true, shared: false, content: ['images'] };
const before: ClusterResources = { guests: [template, other], nodes: [node], storages: [storage] };

test.each<[string, Partial<ClusterResources>, boolean]>([
  ['a new template', { guests: [template, other, { ...machine, template: true }] }, true],
  ['a deleted template', { guests: [other] }, true],
  ['a moved template', { guests: [{ ...template, node: 'pve2' }, other] }, true],
  ['more memory', { guests: [{ ...template, memory: 2 ** 31 }, other] }, true],
  ['another pool', { guests: [{ ...template, pool: 'trusted' }, other] }, true],
  ['a node that is off', { nodes: [{ ...node, status: 'offline' }] }, true],
  ['an unavailable storage', { storages: [{ ...storage, available: false }] }, true],
  ['another order', { guests: [other, { ...template, tags: ['b', 'a'] }] }, false],
  ['a VM', { guests: [template, other, machine] }, false],
  [
    'a guest that has not been reported yet',
    { guests: [template, other, { ...machine, template: undefined }] },
    false,
  ],
  [
    'an incomplete copy',
    { guests: [template, other, { ...template, vmid: 101, name: 'x-incomplete-101' }] },
    false,
  ],
  ['usage', { nodes: [{ ...node, memoryUsed: 1 }], storages: [{ ...storage, used: 1 }] }, false],
])('%s', (_, change, isChange) => {
  expect(fingerprintResources({ ...before, ...change }) !== fingerprintResources(before)).toBe(isChange);
});

test.each([
  ['qmcreate', 'OK', true],
  ['qmtemplate', 'OK', true],
  ['qmrestore', 'OK', true],
  ['qmdestroy', 'OK', true],
  ['vzcreate', 'WARNINGS: 1', true],
  ['vzrestore', 'OK', true],
  ['resize', 'OK', true],
  ['qmrestore', undefined, false],
  ['qmdestroy', 'base volume is still in use by linked cloned', false],
  ['qmclone', 'OK', false],
  ['vzclone', 'OK', false],
  ['qmigrate', 'OK', false],
  ['vzdump', 'OK', false],
])('a %s task with the result %s has changed its guest: %s', (type, exitStatus, isSelected) => {
  expect(listChangedVmids([{ type, id: '9000', exitStatus }])).toEqual(isSelected ? [9000] : []);
});
