import { expect, test } from 'vitest';
import { createGuest, digestGuest } from '../../src/simulator/engine/guests.ts';

const place = { vmid: 500, node: 'pve1' };

// These configurations and their digests were recorded from Proxmox VE.
test('the digest of a VM with notes outside ASCII is the one that Proxmox gives', () => {
  const config = {
    description: 'golden image\nline 2 äöü # & % <b>',
    name: 'x-deb12',
    agent: '1',
    boot: 'order=scsi0',
    ciuser: 'lab',
    cores: '1',
    ide2: 'local:500/vm-500-cloudinit.qcow2,media=cdrom,size=4M',
    ipconfig0: 'ip=dhcp',
    kvm: '0',
    memory: '64',
    meta: 'creation-qemu=7.2.22,ctime=1795810419',
    net0: 'virtio=BC:24:11:1B:B5:5C,bridge=vmbr0,firewall=1',
    ostype: 'l26',
    scsi0: 'local:500/vm-500-disk-0.qcow2,discard=on,iothread=1,size=64M',
    scsihw: 'virtio-scsi-single',
    smbios1: 'uuid=b7ff28aa-97dd-4904-9813-243085e5dee1',
    tags: 'base;lab',
    vmgenid: 'ed4f5fe3-0a05-418c-8225-d297631d4288',
  };
  const guest = createGuest({ ...place, type: 'qemu' }, Object.entries(config));
  expect(digestGuest(guest)).toBe('bc95a5da426a93484464f61e6164f1c0d9e37671');
});

test('the digest of a container with colons in its notes is the one that Proxmox gives', () => {
  const config = {
    description:
      'template-hub-settings: fa81f3ec5dd0ac07\n\ntemplate-hub: v1 kind=replica vmid=90003 source=9010 generation=56e76415145b3c47 build=56e76415145b3c47 token=iujdv384q58u5j4nawf9 guest=7fca10b83a935e29 sig=81d89c6c904804d99b6b7fbb8095c626 check=b09ac4cf\n',
    arch: 'amd64',
    hostname: 'linked-lvm',
    memory: '64',
    net0: 'name=eth0,bridge=vmbr0,hwaddr=BC:24:11:70:84:3F,type=veth',
    ostype: 'unmanaged',
    rootfs: 'local-lvm:vm-812-disk-0,size=32M',
    swap: '512',
    unprivileged: '1',
  };
  const guest = createGuest({ ...place, type: 'lxc' }, Object.entries(config));
  expect(digestGuest(guest)).toBe('b670386c69e247982a2662447a982637724b5ee9');
});

test('pending changes and snapshots change the digest', () => {
  const guest = createGuest({ ...place, type: 'qemu' }, [['cores', '1']]);
  const digests = new Set([digestGuest(guest)]);
  guest.pending.set('cores', '2');
  digests.add(digestGuest(guest));
  guest.snapshots.set('before', { name: 'before', time: 0, config: {} });
  digests.add(digestGuest(guest));
  expect(digests.size).toBe(3);
});
