import { expect, test } from 'vitest';
import { findChangedOptions } from '../../../../src/features/builds/plan/changes.ts';
import { parseDisks } from '../../../../src/proxmox/guests/disks.ts';

const expected = {
  options: {
    name: 'build',
    agent: true,
    kvm: false,
    memory: 512,
    net0: 'virtio,tag=20,firewall=on,bridge=vmbr0',
  },
  diskStorage: 'fast',
  volume: 'fast:700/vm-700-disk-0.qcow2',
  seed: 'local:iso/seed.iso',
};

/** Adapted from a template that was built on Proxmox VE 9.2. */
const template = {
  agent: '1',
  boot: 'order=scsi0',
  description: 'being built',
  digest: 'd2892218c949d5d0d5bc4e08a6ad47b7ad75cc1c',
  kvm: '0',
  memory: '512',
  meta: 'creation-qemu=10.0.13,ctime=1798158071',
  name: 'build',
  net0: 'virtio=BC:24:11:C5:2C:CD,bridge=vmbr0,firewall=1,tag=20',
  scsi0: 'fast:700/base-700-disk-0.qcow2,discard=on,size=2G',
  scsi1: 'fast:700/vm-700-cloudinit.qcow2,media=cdrom',
  smbios1: 'uuid=9216ca16-2661-42d3-9106-d1569434ca55',
  template: '1',
  vmgenid: 'e8219785-05aa-48d8-a7b7-65d451ba2bad',
};

function compare(change: Record<string, string>) {
  const options = { ...template, ...change };
  return findChangedOptions({ options, disks: parseDisks(options) }, expected);
}

test.each<Record<string, string>>([
  {},
  { scsi0: 'fast:700/vm-700-disk-0.qcow2,discard=on,size=2G' },
  { scsi1: 'local:iso/seed.iso,media=cdrom,size=64K', boot: 'order=scsi0;scsi1' },
  { tags: 'linux', lock: 'backup' },
])('%j is not a change', (change) => expect(compare(change)).toEqual([]));

test.each([
  ['cipassword', '**********'],
  ['parent', 'snapshot'],
  ['memory', '1024'],
  ['agent', ''],
  ['net0', 'virtio=BC:24:11:C5:2C:CD,bridge=vmbr1,firewall=1,tag=20'],
  ['boot', 'order=net0;scsi0'],
  ['smbios1', `${template.smbios1},serial=ds=nocloud`],
  ['scsi0', 'fast:700/base-700-disk-1.qcow2,discard=on,size=2G'],
  ['scsi0', 'slow:700/base-700-disk-0.qcow2,discard=on,size=2G'],
  ['scsi0', `${template.scsi0},snapshot=1`],
  ['scsi1', 'local:iso/other.iso,media=cdrom'],
  ['ide2', 'local:iso/seed.iso,media=cdrom'],
  ['unused0', 'fast:700/vm-700-disk-1.qcow2'],
])('%s: %s is a change', (key, value) => expect(compare({ [key]: value })).toEqual([key]));

const efiDisk = 'fast:700/base-700-disk-1.qcow2,efitype=4m,pre-enrolled-keys=0';

test.each([
  [`${efiDisk},size=528K`, []],
  [`${efiDisk},size=4M`, []],
  [efiDisk.replace('keys=0', 'keys=1'), ['efidisk0']],
  [efiDisk.replace('fast', 'slow'), ['efidisk0']],
  [efiDisk.replaceAll('700', '701'), ['efidisk0']],
  [undefined, ['efidisk0']],
])('the EFI disk %s of a UEFI build changes %j', (efidisk0, changed) => {
  const options = { ...template, bios: 'ovmf', ...(efidisk0 && { efidisk0 }) };
  const uefi = { ...expected, options: { ...expected.options, bios: 'ovmf' }, efiOwner: 700 };
  expect(findChangedOptions({ options, disks: parseDisks(options) }, uefi)).toEqual(changed);
});

test('an EFI disk is a change to a BIOS build', () =>
  expect(compare({ efidisk0: efiDisk })).toEqual(['efidisk0']));
