import { expect, it } from 'vitest';
import {
  isLinkedCloneIndependent,
  resolveCopySource,
} from '../../../src/guests/preconditions/source-disks.ts';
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
        { drive: 'ide0', storage: local, format: 'qcow2', size: 0, base: false, cloudinit: true },
        { drive: 'scsi0', storage: local, format: 'qcow2', size: 2048, base: true, cloudinit: false },
        { drive: 'scsi1', storage: local, format: 'raw', size: 0, base: true, cloudinit: false },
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

const thin = { scsi0: 'thin:base-100-disk-0,size=1G', ide2: 'thin:vm-100-cloudinit,media=cdrom' };

it.each([
  ['base volumes on LVM-thin', thin, 'qemu', '9.2.11', true],
  ['Proxmox VE 8', thin, 'qemu', '8.4.21', false],
  ['an unknown version', thin, 'qemu', undefined, false],
  ['a container', { rootfs: thin.scsi0 }, 'lxc', '9.2.11', false],
  ['a disk on ZFS', { ...thin, scsi1: 'zfs:base-100-disk-1' }, 'qemu', '9.2.11', false],
  ['a qcow2 disk', { ...thin, scsi1: 'local:100/base-100-disk-1.qcow2' }, 'qemu', '9.2.11', false],
  ['a disk that is no base volume', { ...thin, scsi1: 'thin:vm-100-disk-1' }, 'qemu', '9.2.11', false],
  ['no disk', { ide2: thin.ide2 }, 'qemu', '9.2.11', false],
] as const)('whether a linked clone is independent with %s', (...[, config, kind, version, expected]) => {
  const storages = [
    storage('pve1/thin', { type: 'lvmthin', content: ['images', 'rootdir'] }),
    storage('pve1/zfs', { type: 'zfspool' }),
    storage('pve1/local'),
  ];
  const resolved = describe(config, ...storages);
  if ('reason' in resolved) throw new Error(resolved.reason.message);
  expect(isLinkedCloneIndependent({ ...resolved.source, kind }, [{ name: 'pve1', version }])).toBe(expected);
});
