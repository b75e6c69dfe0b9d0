import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fingerprintGeneration } from '../../../src/inventory/lineage/generation.ts';
import { parseDisks } from '../../../src/proxmox/guests/disks.ts';

type Options = Record<string, string>;

const base: Options = {
  name: 'debian',
  scsi0: 'local:100/base-100-disk-0.qcow2,size=10G',
  efidisk0: 'local:100/base-100-disk-1.qcow2,size=528K',
  ide2: 'local:iso/debian.iso,media=cdrom',
  smbios1: 'uuid=2b7e0f5e-0000-4000-8000-000000000001',
  vmgenid: '11111111-0000-4000-8000-000000000001',
  meta: 'creation-qemu=9.0.2,ctime=1700000000',
  net0: 'virtio=BC:24:11:AA:BB:CC,bridge=vmbr0',
};

function fingerprint(changes: Options = {}, kind: 'qemu' | 'lxc' = 'qemu'): string {
  const options = { ...base, ...changes };
  return fingerprintGeneration(kind, { options, disks: parseDisks(options) });
}

describe('fingerprintGeneration', () => {
  it('produces hashes that are compatible with existing lineage markers', () => {
    const container = { rootfs: 'thin:base-200-disk-0', net0: 'name=eth0', net1: 'hwaddr=AA,name=eth1' };
    const generation = fingerprintGeneration('lxc', { options: container, disks: parseDisks(container) });
    expect([fingerprint(), generation]).toEqual(['5a71b48619e06d0a', 'e5e038e88961dc56']);
  });

  it.each<[string, Options]>([
    ['a new name', { name: 'debian-12' }],
    ['tags', { tags: 'gold;linux' }],
    ['a description', { description: 'text' }],
    ['another CD', { ide2: 'none,media=cdrom' }],
    ['a cloud-init drive', { ide0: 'local-lvm:vm-100-cloudinit,media=cdrom' }],
    ['a detached disk', { unused0: 'local:100/vm-100-disk-5.qcow2' }],
    ['another bridge', { net0: 'virtio=BC:24:11:AA:BB:CC,bridge=vmbr1' }],
    ['the size of the EFI disk', { efidisk0: 'local:100/base-100-disk-1.qcow2,size=32M' }],
    ['memory', { memory: '4096' }],
    ['disk options', { scsi0: 'local:100/base-100-disk-0.qcow2,iothread=1,size=10240M' }],
    [
      'a move to another storage',
      {
        scsi0: 'local-lvm:base-100-disk-0,size=10G',
        efidisk0: 'local-lvm:vm-100-disk-1,size=528K',
      },
    ],
  ])('is unaffected by %s', (_, changes) => {
    expect(fingerprint(changes)).toBe(fingerprint());
  });

  it.each<[string, Options]>([
    ['another volume', { scsi0: 'local:100/base-100-disk-2.qcow2,size=10G' }],
    ['another size', { scsi0: 'local:100/base-100-disk-0.qcow2,size=11G' }],
    ['one more disk', { scsi1: 'local:100/base-100-disk-3.qcow2,size=1G' }],
    ['a different UUID', { smbios1: 'uuid=2b7e0f5e-0000-4000-8000-000000000002' }],
    ['a different vmgenid', { vmgenid: '11111111-0000-4000-8000-000000000002' }],
    ['a different creation time', { meta: 'creation-qemu=9.0.2,ctime=1700000001' }],
  ])('returns a different fingerprint if the template has %s', (_, changes) => {
    expect(fingerprint(changes)).not.toBe(fingerprint());
  });

  it.each([
    ['128K', '25aab0f52808a21c'],
    ['528K', '5a71b48619e06d0a'],
    ['1M', '046a05801d5d23a3'],
    ['4M', '8d6f209a6a7d6f2f'],
  ])('keeps a generation that was recorded with an EFI disk of %s', (_, recorded) => {
    const read = (changes: Options) => {
      const options = { ...base, ...changes };
      return fingerprintGeneration('qemu', { options, disks: parseDisks(options) }, recorded);
    };
    for (const size of ['128K', '528K', '1M', '4M'])
      expect(read({ efidisk0: `thin:base-100-disk-1,size=${size}` })).toBe(recorded);
    expect(read({ efidisk0: 'thin:base-100-disk-2,size=4M' })).not.toBe(recorded);
    expect(read({ scsi0: 'thin:base-100-disk-0,size=11G' })).not.toBe(recorded);
  });

  it('ignores the size of the TPM state', () => {
    expect(fingerprint({ tpmstate0: 'thin:base-100-disk-2,size=32M' })).toBe(
      fingerprint({ tpmstate0: 'thin:base-100-disk-2,size=4M' }),
    );
  });

  it('identifies a container by its MAC addresses', () => {
    const container = { smbios1: '', vmgenid: '', meta: '', rootfs: 'local-lvm:base-100-disk-0,size=8G' };
    const first = fingerprint({ ...container, net0: 'name=eth0,hwaddr=AA:BB:CC:00:00:01' }, 'lxc');
    expect(fingerprint({ ...container, net0: 'name=eth0,hwaddr=aa:bb:cc:00:00:01,ip=dhcp' }, 'lxc')).toBe(
      first,
    );
    expect(fingerprint({ ...container, net0: 'name=eth0,hwaddr=AA:BB:CC:00:00:02' }, 'lxc')).not.toBe(first);
  });

  it("is unaffected by a container's further network devices, also if a release has hashed them", () => {
    const one = { rootfs: 'thin:base-200-disk-0', net0: 'name=eth0,hwaddr=AA' };
    const two = { ...one, net1: 'name=eth1,hwaddr=BB' };
    const three = { ...two, net2: 'name=eth2,hwaddr=CC' };
    const hash = (options: Options, recorded?: string) =>
      fingerprintGeneration('lxc', { options, disks: parseDisks(options) }, recorded);
    expect([hash(two), hash(three)]).toEqual([hash(one), hash(one)]);
    const recorded = 'cfa7ab802f483e48';
    expect([hash(two, recorded), hash(three, recorded)]).toEqual([recorded, recorded]);
    expect(hash({ ...two, net0: 'name=eth0,hwaddr=DD' }, recorded)).not.toBe(recorded);
  });

  it('does not depend on the order of keys', async () => {
    await fc.assert(
      fc.property(fc.shuffledSubarray(Object.keys(base), { minLength: Object.keys(base).length }), (keys) => {
        const options = Object.fromEntries(keys.map((key) => [key, base[key] ?? '']));
        expect(fingerprintGeneration('qemu', { options, disks: parseDisks(options) })).toBe(fingerprint());
      }),
    );
  });
});
