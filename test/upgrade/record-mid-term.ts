/** Recorded `test/data/releases/mid-term-0.11.0`. To repeat that, copy this folder into a checkout of 0.11.0, and run it there. */
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createProxmoxClient } from '../../src/proxmox/client.ts';
import { cloneGuest } from '../../src/proxmox/endpoints/guest-tasks.ts';
import { worldSchema } from '../../src/simulator/world/schema.ts';
import { buildCluster, configureCluster, token, type GuestInput } from '../campaigns/fault/sweep/world.ts';
import { createTempFolder } from '../cli/support.ts';
import { createSimulatorTransport } from '../proxmox/support/simulator-transport.ts';
import { driveUntil } from '../support/environment/drive-until.ts';
import { startPostgres } from '../support/postgres.ts';
import { dumpDatabase } from './support/dump.ts';
import { bases, classIds } from './support/mid-term.ts';
import { openSite, type Site } from './support/site.ts';

const originals = { qemu: 300, lxc: 301 };
const clustersFile = { clusters: [configureCluster('lab', ['alpine'])] };

/** Builds a template on pve1, whose disk holds its name. */
function buildTemplate(vmid: number, name: string, more: Partial<GuestInput> = {}): GuestInput {
  const { type = 'qemu', config, disks = [] } = more;
  const mac = `BC:24:11:00:0${String(vmid).slice(0, 1)}:${String(vmid).slice(1)}`;
  const identity: GuestInput['config'] =
    type === 'lxc'
      ? { unprivileged: '1', net0: `name=eth0,bridge=vmbr0,hwaddr=${mac},type=veth` }
      : { smbios1: `uuid=00000000-0000-4000-9000-000000000${vmid}`, net0: `virtio=${mac},bridge=vmbr0` };
  const disk = { key: type === 'lxc' ? 'rootfs' : 'scsi0', storage: 'data', size: '64M', image: name };
  const guest = { vmid, name, type, node: 'pve1', template: true };
  return { ...guest, config: { memory: '512', ...identity, ...config }, disks: [disk, ...disks] };
}

function buildWorld() {
  const cluster = buildCluster('lab', 'zfs');
  const nodes = [...cluster.nodes, { name: 'pve3' }];
  const guests = [
    buildTemplate(originals.qemu, 'ubuntu'),
    buildTemplate(originals.lxc, 'alpine', { type: 'lxc' }),
  ];
  const iso = {
    storage: 'local',
    node: 'pve1',
    name: 'iso/tools.iso',
    format: 'iso',
    content: 'iso',
    size: '4M',
  };
  return worldSchema.parse({ clusters: [{ ...cluster, nodes, guests, volumes: [iso] }] });
}

async function register(
  site: Site,
  name: keyof typeof bases,
  input: object = {},
  guest: Partial<GuestInput> = {},
) {
  const vmid = bases[name];
  await site.simulator.control({ do: 'add-guest', guest: buildTemplate(vmid, name, guest) });
  const defaults = {
    classId: classIds.twoNodes,
    sourceVmid: originals[guest.type ?? 'qemu'],
    replicate: true,
  };
  await site.send('registerClassTemplate', { vmid, ...defaults, ...input });
  if (name !== 'unfinished') await site.settle();
}

async function findCopy(site: Site, baseVmid: number): Promise<number> {
  const vmid = await site.resolve(baseVmid, 'pve2');
  assert(vmid);
  return vmid;
}

async function addLinkedClone(site: Site, baseVmid: number): Promise<void> {
  const { simulator, clock, drive } = site;
  const client = createProxmoxClient({
    connection: { clusterId: 'lab', host: '127.0.1.1', token, tls: { mode: 'insecure' } },
    transport: createSimulatorTransport(simulator),
    clock,
    random: Math.random,
  });
  const copy = { kind: 'qemu', node: 'pve2', vmid: await findCopy(site, baseVmid) } as const;
  await drive(cloneGuest(client, copy, { newid: baseVmid + 100, name: 'student', full: false }));
  await drive(simulator.control({ do: 'wait-all-tasks' }));
}

async function teach(site: Site): Promise<void> {
  const common = { clusterId: 'lab', sourceVmid: originals.qemu };
  await site.send('createClass', { ...common, name: 'Networks' });
  await site.send('createClass', { ...common, name: 'Linux', nodes: ['pve1', 'pve2'] });
  await site.send('createClass', { ...common, name: 'Spring' });

  await register(
    site,
    'autostart',
    { classId: classIds.allNodes },
    { config: { onboot: '1', startup: 'order=2' } },
  );
  await addLinkedClone(site, bases.autostart);
  const withIso = { ide2: 'local:iso/tools.iso,media=cdrom,size=4M', boot: 'order=scsi0' };
  await register(site, 'iso', {}, { config: withIso });
  await register(site, 'bootdisk', {}, { config: { ...withIso, bootdisk: 'scsi0' } });
  const disks = [{ key: 'ide2', storage: 'data', size: '4M', cloudinit: true }];
  await register(
    site,
    'password',
    { writeMarker: true },
    { config: { ciuser: 'student', cipassword: 'first' }, disks },
  );
  await register(site, 'container', {}, { type: 'lxc' });
  await register(site, 'single', { replicate: false });

  await register(site, 'ended', { classId: classIds.deleted });
  await addLinkedClone(site, bases.ended);
  await site.apply('deleteClass', { classId: classIds.deleted, confirm: 'Spring' });

  await register(site, 'corrected');
  await register(site, 'tampered');
  for (const vmid of [bases.corrected, await findCopy(site, bases.tampered)])
    await site.simulator.control({ do: 'set-guest', vmid, config: { memory: '2048' } });
  await site.drive(site.clock.sleep(120_000));
  await site.apply('replicate', {});
}

/** Kills the server while a base's first copy migrates. Proxmox then finishes its tasks. */
async function interruptCopy(site: Site): Promise<void> {
  const { simulator, clock, lifetime } = site;
  const isMigrating = () =>
    simulator
      .state()
      .clusters.some(({ tasks }) =>
        tasks.some(({ type, status }) => type === 'qmigrate' && status === 'running'),
      );
  await register(site, 'unfinished', { classId: classIds.allNodes });
  await driveUntil(clock, [lifetime], { promise: clock.sleep(600_000), over: isMigrating });
  assert(isMigrating());
  lifetime.kill();
  await site.drive(simulator.control({ do: 'wait-all-tasks' }));
}

async function record(provider: string, databaseUrl: string, folder: string): Promise<void> {
  const site = await openSite({ folder, databaseUrl, world: buildWorld(), clustersFile, now: Date.now() });
  await site.drive(site.hub.start());
  await site.settle();
  await teach(site);
  assert.deepEqual(
    (await site.listProblems()).filter(({ severity }) => severity !== 'INFO'),
    [],
  );
  await interruptCopy(site);
  assert.deepEqual(site.errors, []);

  const target = join(import.meta.dirname, '..', 'data', 'releases', 'mid-term-0.11.0');
  const state = { now: site.clock.now(), clustersFile, world: site.simulator.snapshot() };
  mkdirSync(target, { recursive: true });
  writeFileSync(join(target, `${provider}.sql`), dumpDatabase(databaseUrl));
  writeFileSync(join(target, `${provider}.json`), `${JSON.stringify(state)}\n`);
}

const temporary = createTempFolder();
const postgres = await startPostgres();
try {
  await record('sqlite', `file:${join(temporary.folder, 'hub.db')}`, temporary.folder);
  await record('postgresql', await postgres.createDatabase('hub'), temporary.folder);
} finally {
  await postgres.stop();
  temporary.remove();
}
// The killed servers never close their sockets.
process.exit();
