/** What people do in Proxmox without changing an image. Each act returns a description of itself. */
import type { Random } from '../../../../src/lib/clock.ts';
import type { WorldGuest } from '../../../../src/simulator/world/schema.ts';
import { stockVersion } from '../../../support/stock-storages.ts';
import { pick } from '../year/plan.ts';
import { findGuest, findPool, isOlderNode, listReplicas } from './model.ts';
import type { Site } from './site.ts';
import { cards, nodes, originals, pools } from './world.ts';

type Act = (site: Site, random: Random) => Promise<string>;

const commonValues = {
  memory: ['2048', '4096'],
  cores: ['2', '4'],
  cpulimit: ['1', '2'],
  cpuunits: ['50', '200'],
  nameserver: ['192.0.2.53', '192.0.2.54'],
  searchdomain: ['example.org'],
  description: ['Ask before you change this', 'Patched monthly'],
  tags: ['linux', 'linux;prod'],
  protection: ['1'],
  onboot: ['1'],
};

/** The values that people give each option. They also delete options. */
const values: Readonly<Record<WorldGuest['type'], Readonly<Record<string, readonly string[]>>>> = {
  qemu: {
    ...commonValues,
    balloon: ['0', '512'],
    sockets: ['2'],
    cpu: ['host', 'x86-64-v2-AES'],
    numa: ['1'],
    machine: ['q35'],
    scsihw: ['virtio-scsi-single', 'virtio-scsi-pci'],
    vga: ['std', 'qxl'],
    serial0: ['socket'],
    rng0: ['source=/dev/urandom'],
    tablet: ['0'],
    hotplug: ['disk,network'],
    agent: ['1', 'enabled=1,fstrim_cloned_disks=1'],
    boot: ['order=scsi0', 'order=scsi0;scsi1'],
    ciuser: ['admin', 'debian'],
    ipconfig0: ['ip=dhcp'],
    net0: ['virtio,bridge=vmbr0,firewall=1', 'virtio,bridge=vmbr0,tag=10'],
    net1: ['virtio,bridge=vmbr0', 'e1000,bridge=vmbr0,tag=20'],
  },
  lxc: {
    ...commonValues,
    swap: ['0', '1024'],
    features: ['nesting=1'],
    startup: ['order=2'],
    timezone: ['host'],
    tty: ['1', '4'],
    cmode: ['shell'],
    net0: [`${cards.lxc},firewall=1`, `${cards.lxc},tag=10`],
    net1: ['name=eth1,bridge=vmbr0,ip=dhcp', 'name=eth1,bridge=vmbr0,tag=20'],
  },
};

const defaultFirewall = { enable: '0', macfilter: '1', ndp: '1', policy_in: 'DROP', policy_out: 'ACCEPT' };
const firstClone = 1000;

function toPath({ node, type, vmid }: WorldGuest): string {
  return `/nodes/${node}/${type}/${vmid}`;
}

/** People wait for a lock to end. */
async function awaitGuest(site: Site, vmid: number): Promise<WorldGuest> {
  await site.waitUntil(() => !('lock' in findGuest(site.cluster, vmid).config));
  return findGuest(site.cluster, vmid);
}

function awaitOriginal(site: Site, random: Random): Promise<WorldGuest> {
  return awaitGuest(site, pick(random, originals).vmid);
}

/** Returns the template that a lookup gives on some node, once no task can be deleting it. */
async function awaitServed(site: Site, random: Random): Promise<WorldGuest> {
  await site.waitUntil(() => !site.hasRunningTask);
  const served = (await site.lookUp()).flatMap(({ vmid }) => vmid ?? []);
  return findGuest(site.cluster, pick(random, served.length > 0 ? served : [originals[0].vmid]));
}

const editSettings: Act = async (site, random) => {
  const guest = await awaitOriginal(site, random);
  const changes: string[] = [];
  for (let count = pick(random, [1, 2, 4]); count > 0; count -= 1) {
    const [key, choices] = pick(random, Object.entries(values[guest.type]));
    // Without its first MAC address, a container cannot be told from a rebuild.
    const isIdentity = guest.type === 'lxc' && key === 'net0';
    const isDeleted = key in findGuest(site.cluster, guest.vmid).config && !isIdentity && random() < 0.3;
    const change = isDeleted ? { delete: key } : { [key]: pick(random, choices) };
    await site.send('PUT', `${toPath(guest)}/config`, change);
    changes.push(JSON.stringify(change));
  }
  return `edit ${guest.vmid}: ${changes.join(' ')}`;
};

const editDrive: Act = async (site, random) => {
  const { vmid, type, config } = await awaitOriginal(site, random);
  const [key, option] = type === 'qemu' ? ['scsi0', ',discard=on'] : ['mp0', ',backup=1'];
  const before = config[key] ?? '';
  const value = before.includes(option) ? before.replace(option, '') : before + option;
  await site.simulator.control({ do: 'set-guest', vmid, config: { [key]: value } });
  return `edit ${vmid}: ${key} ${value}`;
};

const editFirewall: Act = async (site, random) => {
  const guest = await awaitOriginal(site, random);
  const isEmpty = !guest.firewall?.rules.length;
  if (isEmpty && random() < 0.5) {
    await site.send('PUT', `${toPath(guest)}/firewall/options`, defaultFirewall);
    return `write the default firewall options of ${guest.vmid}`;
  }
  const rule = { type: 'in', action: 'ACCEPT', proto: 'tcp', dport: '22', enable: '1' };
  await site.send('POST', `${toPath(guest)}/firewall/rules`, rule);
  return `add a firewall rule to ${guest.vmid}`;
};

const changePool: Act = async (site, random) => {
  const original = pick(random, originals);
  const { cluster } = site;
  const replicas = random() < 0.3 ? listReplicas(cluster, original) : [];
  const target = random() < 0.2 ? undefined : pick(random, pools);
  const vmids = [original, ...replicas].map(({ vmid }) => vmid);
  for (const vmid of vmids.filter((id) => findPool(cluster, id) !== target)) {
    const change: Record<string, string> = target ? { 'allow-move': '1' } : { delete: '1' };
    await site.send('PUT', `/pools/${target ?? findPool(cluster, vmid)}`, { vms: String(vmid), ...change });
  }
  return `put ${vmids.join(', ')} in ${target ?? 'no pool'}`;
};

const changeGrant: Act = async ({ cluster, simulator }, random) => {
  const path = pick(random, ['/vms', '/pool/templates', '/pool/infra', '/pool/course']);
  const acl = { path, id: 'developer@pve', role: 'PVETemplateUser' };
  const isGranted = cluster.acl.some((entry) => entry.path === path && entry.id === acl.id);
  await simulator.control({ do: isGranted ? 'remove-acl' : 'set-acl', acl });
  return `${isGranted ? 'revoke' : 'grant'} the developer's role on ${path}`;
};

const grantOnReplica: Act = async (site, random) => {
  const { vmid } = await awaitServed(site, random);
  if (originals.some((original) => original.vmid === vmid)) return changeGrant(site, random);
  const acl = { path: `/vms/${vmid}`, id: 'guest@pve', role: 'PVETemplateUser' };
  await site.simulator.control({ do: 'set-acl', acl });
  return `let a guest clone replica ${vmid}`;
};

/** An account that is closed keeps its entries. */
const addClosedAccount: Act = async ({ simulator, clock }, random) => {
  const closed = pick(random, [{ enabled: false }, { expire: Math.floor(clock.now() / 1000) - 86_400 }]);
  const id = 'leaver@pve';
  const { vmid } = pick(random, originals);
  await simulator.control({ do: 'set-user', user: { id, ...closed } });
  await simulator.control({ do: 'set-acl', acl: { path: '/vms', id, role: 'PVETemplateUser' } });
  await simulator.control({ do: 'set-acl', acl: { path: `/vms/${vmid}`, id, role: 'NoAccess' } });
  return `keep ${vmid} from an account with ${JSON.stringify(closed)}`;
};

const changeStudents: Act = async ({ simulator }, random) => {
  const groups = pick(random, [[], ['students']]);
  await simulator.control({ do: 'set-user', user: { id: 'second-student@pve', groups } });
  return `a student ${groups.length > 0 ? 'joins' : 'leaves'}`;
};

const cloneTemplate: Act = async (site, random) => {
  const source = await awaitServed(site, random);
  const taken = site.cluster.guests.map(({ vmid }) => vmid).filter((vmid) => vmid < 2 * firstClone);
  const newid = String(Math.max(firstClone, ...taken) + 1);
  // A container on a directory has no linked clones.
  const canLink = !source.config['rootfs']?.includes('.raw');
  const full = random() < 0.5 && canLink ? '0' : '1';
  const pool = pick(random, ['infra', 'students']);
  await site.send('POST', `${toPath(source)}/clone`, { newid, full, pool });
  site.oracle.obstruct();
  return `clone ${source.vmid} to ${newid} in ${pool} (full: ${full})`;
};

const backUp: Act = async ({ simulator, oracle }, random) => {
  const msPerGuest = pick(random, [30_000, 180_000]);
  const skipped = pick(random, nodes);
  const selected = nodes.filter((node) => node !== skipped);
  for (const node of selected) await simulator.control({ do: 'start-backup', node, msPerGuest });
  oracle.obstruct();
  return `back up ${selected.join(' and ')}, in ${msPerGuest / 1000} s per guest`;
};

/** Makes two acts meet more often than chance would. */
function combine(first: Act, second: Act): Act {
  return async (site, random) => `${await first(site, random)}, then ${await second(site, random)}`;
}

const restartServer: Act = async ({ hub }) => {
  await hub.stop();
  await hub.start();
  return 'restart the server';
};

/** Reboots a node once no task is running. A node that has the older version comes first, and is upgraded. */
const rebootNode: Act = async (site, random) => {
  const { simulator, cluster } = site;
  const older = nodes.filter((name) => isOlderNode(cluster, name));
  const node = pick(random, older.length > 0 ? older : nodes);
  await site.waitUntil(() => !site.hasRunningTask);
  site.oracle.obstruct();
  await simulator.control({ do: 'fault-on', fault: { kind: 'node-off', node } });
  const canEdit = originals.every(({ vmid }) => findGuest(cluster, vmid).node !== node);
  const edit = canEdit ? `, and meanwhile ${await editSettings(site, random)}` : '';
  await site.wait(120_000);
  await simulator.control({ do: 'upgrade', version: stockVersion, nodes: [node] });
  await simulator.control({ do: 'fault-off', kind: 'node-off' });
  return `${older.length > 0 ? 'upgrade and ' : ''}reboot ${node}${edit}`;
};

const weights: readonly (readonly [Act, number])[] = [
  [editSettings, 5],
  [editDrive, 1],
  [editFirewall, 1],
  [changePool, 4],
  [changeGrant, 1],
  [grantOnReplica, 1],
  [addClosedAccount, 1],
  [changeStudents, 1],
  [cloneTemplate, 2],
  [backUp, 1],
  [combine(editSettings, backUp), 1],
  [combine(backUp, editSettings), 1],
  [restartServer, 1],
  [rebootNode, 3],
];

/** Has each act as often as its weight says. */
export const acts = weights.flatMap(([act, weight]) => Array.from({ length: weight }, () => act));
