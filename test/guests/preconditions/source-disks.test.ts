import { expect, it } from 'vitest';
import { resolveCopySource } from '../../../src/guests/preconditions/source-disks.ts';
import { createStorageMap } from '../../../src/guests/preconditions/storage.ts';
import { parseDisks } from '../../../src/proxmox/guests/disks.ts';
import { storage } from '../../features/replication/plan/support/observed.ts';

const describe = (config: Record<string, string>, ...storages: ReturnType<typeof storage>[]) =>
  resolveCopySource({ kind: 'qemu', node: 'pve1', disks: parseDisks(config) }, createStorageMap(storages));

it('the disk list of a source guest includes the cloud-init drive', () => {
  const local = storage('pve1/local');
  const config = {
    scsi0: 'local:100/base-100-disk-0.qcow2,size=2K',
    scsi1: 'local:100/base-100-disk-1.raw',
    ide0: 'local:100/vm-100-cloudinit.qcow2,media=cdrom',
    ide2: 'nas:iso/debian.iso,media=cdrom',
    ide3: 'none,media=cdrom',
  };
  expect(describe(config, local)).toEqual({
    source: {
      kind: 'qemu',
      node: 'pve1',
      disks: [
        { drive: 'ide0', storage: local, format: 'qcow2', size: 0 },
        { drive: 'scsi0', storage: local, format: 'qcow2', size: 2048 },
        { drive: 'scsi1', storage: local, format: 'raw', size: 0 },
      ],
      cds: [{ drive: 'ide2', storage: 'nas' }],
    },
  });
});

it('the source disk check reports STORAGE_UNAVAILABLE if the storage of a disk is hidden or inactive', () => {
  const config = { scsi0: 'local:100/base-100-disk-0.raw,size=2K' };
  const unseen = { reason: { code: 'STORAGE_UNAVAILABLE' } };
  expect(describe(config)).toMatchObject(unseen);
  expect(describe(config, storage('pve2/local'))).toMatchObject(unseen);
  expect(describe(config, storage('pve1/local', { active: false }))).toMatchObject(unseen);
});
