import { expect, test } from 'vitest';
import { findPoolShortage, listTargetStorages } from '../../src/guests/thin-pools.ts';
import { parseDisks } from '../../src/proxmox/guests/disks.ts';

const gib = 1024 ** 3;

/** Builds the usage of a pool with `size` GiB, given its free GiB and the used percentage of its metadata. */
function usage(free: number, metadata = 10, size = 100) {
  return { data: { size: size * gib, used: (size - free) * gib }, metadata: { size: 100, used: metadata } };
}

test.each([
  ['a full pool', usage(0), undefined, 'data'],
  ['an idle pool with less than 1% free', usage(0.9), undefined, 'data'],
  ['an idle pool with 2% free', usage(2), undefined, undefined],
  ['a large pool with less than 1% but more than 1 GiB free', usage(5, 10, 10_000), undefined, undefined],
  ['a pool that will be full in 10 seconds', usage(2), usage(3), 'data'],
  ['a pool that grows slowly', usage(2), usage(2.1), undefined],
  ['a pool that grows fast but has more than 5% free', usage(6), usage(20), undefined],
  ['full metadata', usage(50, 100), undefined, 'metadata'],
  ['metadata that will be full in 10 seconds', usage(50, 96), usage(50, 94), 'metadata'],
  ['unreadable metadata', { data: usage(50).data }, undefined, undefined],
])('the shortage of %s', (_, now, before, expected) => {
  expect(findPoolShortage(now, before && { usage: before, ageMs: 5000 })).toBe(expected);
});

test.each([
  [undefined, ['a', 'b']],
  ['x', ['x', 'x']],
  ['a:x', ['x', 'b']],
  ['a:x,b:y', ['x', 'y']],
])('the mapping %s writes to %j', (mapping, expected) => {
  const disks = parseDisks({
    scsi0: 'a:vm-100-disk-0,size=1G',
    scsi1: 'b:vm-100-cloudinit,media=cdrom',
    ide2: 'c:iso/debian.iso,media=cdrom',
  });
  expect(listTargetStorages({ disks }, mapping).toSorted()).toEqual(expected.toSorted());
});
