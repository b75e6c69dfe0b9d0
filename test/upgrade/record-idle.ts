/** Recorded `test/data/releases/idle-0.14.0`. To repeat that, copy this file into a checkout of 0.14.0, and run it there. */
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { worldSchema } from '../../src/simulator/world/schema.ts';
import { locations, storages, token, type GuestInput } from '../campaigns/fault/sweep/world.ts';
import { createTempFolder } from '../cli/support.ts';
import { startReceiver } from '../webhooks/support/receiver.ts';
import { dumpDatabase } from './support/dump.ts';
import { openSite, webhookSecret, type Site } from './support/site.ts';

const clustersFile = { clusters: [{ id: 'lab', host: locations[0].ip, token }] };

/** The role of that release's installation guide. */
const privileges = [
  ...['Audit', 'Clone', 'Allocate', 'Migrate'].map((name) => `VM.${name}`),
  ...['Options', 'CDROM', 'Disk', 'Network'].map((name) => `VM.Config.${name}`),
  ...'Datastore.Audit Datastore.AllocateSpace SDN.Use Sys.Audit Pool.Audit'.split(' '),
];

function buildVm(
  vmid: number,
  name: string,
  storage: string,
  { config = {}, image = name } = {},
): GuestInput {
  const smbios1 = `uuid=00000000-0000-4000-9000-${String(vmid + image.length * 1000).padStart(12, '0')}`;
  const net0 = `virtio=BC:24:11:00:00:${vmid % 100},bridge=vmbr0,firewall=1`;
  const disks = [{ key: 'scsi0', storage, size: '64M', data: '16M', image }];
  return { vmid, name, node: 'pve1', template: true, config: { smbios1, net0, ...config }, disks };
}

function buildContainer(vmid: number, name: string, storage: string): GuestInput {
  const disks = [{ key: 'rootfs', storage, size: '64M', data: '16M', image: name }];
  return { vmid, name, type: 'lxc', node: 'pve2', template: true, config: { unprivileged: '1' }, disks };
}

function buildWorld() {
  const login = { ciuser: 'admin', cipassword: '$5$salt$hash', ipconfig0: 'ip=dhcp' };
  const cloud = buildVm(312, 'cloud', 'thin', { config: login });
  cloud.disks?.push({ key: 'ide2', storage: 'thin', size: '4M', cloudinit: true });
  const guests = [
    buildVm(310, 'on-zfs', 'zfs'),
    buildVm(311, 'shared', 'nas'),
    cloud,
    buildVm(313, 'installer', 'dir', { config: { ide2: 'nas:iso/installer.iso,media=cdrom' } }),
    buildVm(314, 'pooled', 'thin', { config: { tags: 'gold' } }),
    buildVm(315, 'by-hand', 'thin'),
    { ...buildVm(316, 'by-hand', 'thin'), node: 'pve2' },
    buildVm(317, 'rebuilt', 'zfs'),
    buildVm(318, 'deleted', 'thin'),
    buildContainer(320, 'container-on-zfs', 'zfs'),
    buildContainer(321, 'container', 'thin'),
  ];
  const cluster = {
    id: 'lab',
    name: 'lab',
    version: '9.2.11',
    nodes: [1, 2, 3].map((number) => ({ name: `pve${number}`, ip: `127.0.1.${number}` })),
    storages: [
      { id: 'thin', ...storages.lvmthin },
      { id: 'zfs', ...storages.zfs },
      { id: 'dir', ...storages.directory },
      { id: 'nas', ...storages.shared, content: ['images', 'iso'] },
    ],
    volumes: [{ storage: 'nas', name: 'iso/installer.iso', format: 'iso', content: 'iso', size: '1M' }],
    users: [{ id: 'hub@pve' }, { id: 'ada@pve' }],
    tokens: [{ user: 'hub@pve', id: 'hub', secret: token.split('=')[1], privsep: false }],
    roles: [{ id: 'TemplateHub', privileges }],
    pools: [{ id: 'team', guests: [314] }],
    acl: [
      { path: '/', id: 'hub@pve', role: 'TemplateHub' },
      { path: '/pool/team', id: 'ada@pve', role: 'PVEVMAdmin' },
    ],
    guests,
  };
  return worldSchema.parse({ clusters: [cluster] });
}

async function wait(site: Site, minutes: number): Promise<void> {
  await site.drive(site.clock.sleep(minutes * 60_000));
  await site.settle();
}

const { folder, remove } = createTempFolder();
const receiver = await startReceiver();
try {
  const databaseUrl = `file:${join(folder, 'hub.db')}`;
  const site = await openSite({ folder, databaseUrl, world: buildWorld(), clustersFile, now: Date.now() });
  await site.send('createWebhook', { url: receiver.url, secret: webhookSecret });
  await site.drive(site.hub.start());
  await wait(site, 1);
  for (const vmid of [317, 318]) await site.simulator.control({ do: 'remove-guest', vmid, task: true });
  await wait(site, 1);
  await site.simulator.control({ do: 'add-guest', guest: buildVm(317, 'rebuilt', 'zfs', { image: 'new' }) });
  await wait(site, 3);
  assert.deepEqual(site.errors, []);
  assert.equal(await site.prisma.webhookDelivery.count({ where: { deliveredAt: null } }), 0);
  await site.drive(site.hub.stop());

  const target = join(import.meta.dirname, '..', 'data', 'releases', 'idle-0.14.0');
  const state = { now: site.clock.now(), clustersFile, world: site.simulator.snapshot() };
  mkdirSync(target, { recursive: true });
  writeFileSync(join(target, 'sqlite.sql'), dumpDatabase(databaseUrl));
  writeFileSync(join(target, 'sqlite.json'), `${JSON.stringify(state)}\n`);
} finally {
  await receiver.close();
  remove();
}
