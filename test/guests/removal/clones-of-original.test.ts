import { expect, test } from 'vitest';
import { isClonedFrom } from '../../../src/guests/removal/linked-clones.ts';
import { formatMarker } from '../../../src/inventory/lineage/marker.ts';
import { parseDisk } from '../../../src/proxmox/guests/disks.ts';

const createdAt = 1_720_000_000;

function guest(vmid: number, volume: string, change: object = {}) {
  return { vmid, config: { disks: [parseDisk('scsi0', volume)], template: false, createdAt, ...change } };
}

const original = { ...guest(100, 'thin:base-100-disk-0', { template: true }), opaqueStorages: ['thin'] };
const description = formatMarker({
  kind: 'replica',
  vmid: 101,
  source: 100,
  generation: 'a'.repeat(16),
  token: 'x',
});

test.each([
  ['a linked clone whose volume names the base', guest(101, 'zfs:base-100-disk-0/vm-101-disk-0'), true],
  ['a guest of the same age where volumes do not tell', guest(101, 'thin:vm-101-disk-0'), true],
  ['a guest of another age there', guest(101, 'thin:vm-101-disk-0', { createdAt: 1 }), false],
  ['a guest of the same age on a storage that tells', guest(101, 'zfs:vm-101-disk-0'), false],
  [
    'the next template, which was built from it',
    guest(101, 'thin:base-101-disk-0', { template: true }),
    false,
  ],
  ['a copy with our marker', guest(101, 'zfs:base-101-disk-0', { template: true, description }), true],
  ['a clone of such a copy', guest(102, 'zfs:vm-102-disk-0', { description }), false],
])('%s', (_what, one, expected) => {
  expect(isClonedFrom(one, original)).toBe(expected);
});
