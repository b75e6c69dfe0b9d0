import { expect, it } from 'vitest';
import { fromRowKind, toRowKind } from '../../../src/inventory/template-rows.ts';
import { template } from '../../features/replication/plan/support/observed.ts';

const base = 'local:100/base-100-disk-0.raw';
const describe = (config: Record<string, string>) => template({ vmid: 100, node: 'pve1', config }).details;

it.each([
  [{ scsi0: base }, true, 0],
  [{ scsi0: `${base},size=2K`, scsi1: 'local:100/base-100-disk-1.raw,size=1K' }, true, 3072],
  [{ scsi0: base, scsi1: 'local:100/vm-100-disk-1.raw,size=1K' }, false, 1024],
  [{ scsi0: base, unused0: 'local:100/vm-100-disk-1.raw,size=1K' }, true, 0],
  [{ ide2: 'local:iso/debian.iso,media=cdrom,size=1K' }, false, 0],
  [{}, false, 0],
])('a scanned template with the disks %j has linkedClones set to %s', (config, linkedClones, diskBytes) => {
  expect(describe(config)).toMatchObject({ linkedClones, diskBytes, onboot: false, description: '' });
});

it('a scan parses the onboot option of a template as a boolean', () => {
  expect([describe({ onboot: '1' })?.onboot, describe({ onboot: '0' })?.onboot]).toEqual([true, false]);
});

it('guest types can be converted to and from the database enum', () => {
  expect(['qemu', 'lxc'].map((kind) => toRowKind(kind === 'qemu' ? 'qemu' : 'lxc'))).toEqual(['QEMU', 'LXC']);
  expect([fromRowKind('QEMU'), fromRowKind('LXC')]).toEqual(['qemu', 'lxc']);
});
