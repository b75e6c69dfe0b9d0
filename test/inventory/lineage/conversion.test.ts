import { expect, test } from 'vitest';
import { findUnconvertedDisk } from '../../../src/inventory/lineage/conversion.ts';
import { parseDisks } from '../../../src/proxmox/guests/disks.ts';

const storages = [
  { name: 'thin', type: 'lvmthin' },
  { name: 'thick', type: 'lvm' },
  { name: 'plugin', type: 'linstor' },
];

test.each<[string, string, boolean, string?]>([
  ['a base volume', 'thin:base-100-disk-1', false],
  ['a plain disk, even if the task succeeded', 'thin:vm-100-disk-1', true, 'scsi1'],
  ['a plain disk on a storage without base volumes', 'thick:vm-100-disk-1', false],
  ['a plain disk that a plugin has skipped', 'plugin:vm-100-disk-1', true],
  ['a plain disk on a plugin after a failed task', 'plugin:vm-100-disk-1', false, 'scsi1'],
  ['a cloud-init drive', 'thin:vm-100-cloudinit,media=cdrom', false],
])('a conversion that leaves %s', (...[_name, scsi1, hasSucceeded, drive]) => {
  const disks = parseDisks({ scsi0: 'thin:base-100-disk-0', scsi1 });
  expect(findUnconvertedDisk(disks, storages, { hasSucceeded })?.drive).toBe(drive);
});
