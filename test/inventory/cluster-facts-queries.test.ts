import { expect, it } from 'vitest';
import { listFactQueries, type GuestRequirements } from '../../src/inventory/cluster-facts.ts';
import { parseDisks } from '../../src/proxmox/guests/disks.ts';
import { parseHostRequirements } from '../../src/proxmox/guests/host-requirements.ts';

const guest = (config: Record<string, string>): GuestRequirements => ({
  needs: parseHostRequirements('qemu', config),
  disks: parseDisks(config),
});
const storage = (node: string, name: string, active = true) => ({
  node,
  name,
  active,
  type: 'dir',
  shared: false,
  content: ['images', 'snippets'],
});
const storages = [
  storage('pve2', 'local'),
  storage('pve1', 'local'),
  storage('pve3', 'local'),
  storage('pve1', 'nas', false),
  storage('pve1', 'other'),
];
const listQueries = (...configs: Record<string, string>[]) =>
  listFactQueries({ guests: configs.map(guest), nodes: ['pve2', 'pve1'], storages });
const empty = { bridges: [], files: [], storages: [], mappings: [], paths: [] };

it.each([
  [{}, {}],
  [{ scsi0: 'gone:100/base-100-disk-0.raw' }, {}],
  [{ net0: 'virtio,bridge=vmbr0' }, { bridges: ['pve1', 'pve2'] }],
  [{ hookscript: 'local:snippets/a.pl' }, { files: ['pve1/local', 'pve2/local'] }],
  [{ hookscript: 'nas:snippets/a.pl' }, {}],
  [{ hookscript: 'gone:snippets/a.pl' }, { storages: ['gone'] }],
  [{ ide2: 'gone:iso/a.iso,media=cdrom' }, { storages: ['gone'] }],
  [{ ide2: 'none,media=cdrom' }, {}],
  [{ ide2: 'cdrom,media=cdrom' }, { paths: ['/'] }],
  [{ hostpci0: 'mapping=gpu' }, { mappings: ['pci/gpu'], paths: ['/mapping/pci/gpu'] }],
  [{ hostpci0: '0000:01:00' }, {}],
])('a guest configured with %j requires the cluster lookups %j', (config, queries) => {
  expect(listQueries(config)).toEqual({ ...empty, ...queries });
});

it('listFactQueries lists a lookup only once if several guests need it', () => {
  const config = { usb0: 'mapping=key', cicustom: 'user=gone:a,meta=gone:b', net0: 'virtio,bridge=vmbr0' };
  const queries = {
    bridges: ['pve1', 'pve2'],
    storages: ['gone'],
    mappings: ['usb/key'],
    paths: ['/mapping/usb/key'],
  };
  expect(listQueries(config, {}, config)).toEqual({ ...empty, ...queries });
});
