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
  [
    'detects a linked clone whose volume ID includes the base',
    guest(101, 'zfs:base-100-disk-0/vm-101-disk-0'),
    true,
  ],
  [
    'treats a guest on LVM-thin as a clone if its creation time matches that of the original',
    guest(101, 'thin:vm-101-disk-0'),
    true,
  ],
  [
    'ignores a guest with a different creation time on LVM-thin',
    guest(101, 'thin:vm-101-disk-0', { createdAt: 1 }),
    false,
  ],
  ['ignores a full clone with the same creation time on ZFS', guest(101, 'zfs:vm-101-disk-0'), false],
  [
    'ignores a successor template built from the original',
    guest(101, 'thin:base-101-disk-0', { template: true }),
    false,
  ],
  [
    'detects a replica by its lineage marker',
    guest(101, 'zfs:base-101-disk-0', { template: true, description }),
    true,
  ],
  ['ignores a clone of a replica', guest(102, 'zfs:vm-102-disk-0', { description }), false],
])('isClonedFrom %s', (_title, item, expected) => {
  expect(isClonedFrom(item, original)).toBe(expected);
});
