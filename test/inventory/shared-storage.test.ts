import { expect, test } from 'vitest';
import { areShared, listCloneStorages, readCloneStorages } from '../../src/inventory/shared-storage.ts';
import { parseDisks } from '../../src/proxmox/guests/disks.ts';

const storages = new Map([
  ['ceph', { shared: true }],
  ['nas', { shared: true }],
  ['local', { shared: false }],
]);

test.each([
  ['ide2', 'local:iso/a.iso,media=cdrom', false],
  ['ide2', 'nas:iso/a.iso,media=cdrom', true],
  ['ide2', 'elsewhere:iso/a.iso,media=cdrom', undefined],
  ['ide2', 'local:vm-100-cloudinit,media=cdrom', false],
  ['ide2', 'ceph:vm-100-cloudinit,media=cdrom', true],
  ['ide2', 'none,media=cdrom', true],
  ['ide2', 'cdrom,media=cdrom', true],
  ['efidisk0', 'local:base-100-disk-1', false],
  ['tpmstate0', 'local:base-100-disk-1', false],
  ['unused0', 'local:vm-100-disk-1', true],
  ['scsi1', '/dev/sdb', undefined],
  ['mp0', 'local:base-100-disk-1,mp=/srv', false],
  ['mp0', '/srv,mp=/srv', undefined],
])('a guest on Ceph with %s: %s is shared: %s', (drive, value, expected) => {
  const disks = parseDisks({
    [drive === 'mp0' ? 'rootfs' : 'scsi0']: 'ceph:base-100-disk-0',
    [drive]: value,
  });
  expect(areShared(listCloneStorages(disks), (name) => storages.get(name))).toBe(expected);
});

test.each([
  [null, []],
  ['', []],
  ['ceph,local', ['ceph', 'local']],
])('the stored value %j gives the storages %j', (cloneStorageNames, expected) => {
  expect(readCloneStorages({ cloneStorageNames })).toEqual(expected);
});
