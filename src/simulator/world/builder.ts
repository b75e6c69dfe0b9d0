import type { Clock, Random } from '../../lib/clock.ts';
import { Cluster } from '../engine/cluster.ts';
import { createGuest } from '../engine/guests.ts';
import { broadcast, broadcastInterval, refreshStatistics } from '../engine/statistics.ts';
import { parseUpid, restoreTask, type UpidParts } from '../engine/tasks.ts';
import { ControlError } from '../errors.ts';
import { hasSharedContent } from '../storage/kinds.ts';
import { formatBaseName, formatVolumeName } from '../storage/volume-names.ts';
import {
  formatSize,
  type WorldCluster,
  type WorldDisk,
  type WorldGuest,
  type WorldStorage,
  type WorldTask,
  type WorldToken,
  type WorldVolume,
} from './schema.ts';

/** Creates the runtime state of a simulated cluster from the cluster's definition. */
export function buildCluster(
  world: WorldCluster,
  { clock, random }: { clock: Clock; random: Random },
): Cluster {
  const expanded = expandCluster(world);
  const cluster = new Cluster({ world: expanded, clock, random, refresh: refreshStatistics });
  addNodes(cluster, expanded);
  for (const storage of expanded.storages) cluster.setStorage(storage);
  addAccess(cluster, expanded);
  for (const pool of expanded.pools) setPool(cluster, pool);
  for (const volume of expanded.volumes) cluster.volumes.add({ ...volume });
  for (const guest of expanded.guests) addGuest(cluster, guest);
  for (const task of expanded.tasks) addTask(cluster, task);
  // Treat the initial guests as already reported by earlier broadcasts.
  for (const guest of cluster.guests.list()) cluster.statistics.guestNodes.add(guest.node);
  broadcast(cluster, clock.now());
  cluster.statistics.nextTick = clock.now() + broadcastInterval;
  for (const vmid of expanded.unseen) cluster.statistics.guests.delete(vmid);
  return cluster;
}

function addNodes(cluster: Cluster, world: WorldCluster): void {
  for (const [index, node] of world.nodes.entries()) {
    const bootedAt = cluster.clock.now() - 3_600_000;
    cluster.nodes.set(node.name, { ...node, id: node.id ?? index + 1, bootedAt, lastPid: 1000 });
    if (!node.online) cluster.faults.enable({ kind: 'node-off', node: node.name }, `offline-${node.name}`);
  }
}

function addAccess(cluster: Cluster, world: WorldCluster): void {
  const { access } = cluster;
  for (const user of world.users) access.setUser(user);
  for (const group of world.groups) access.setGroup(group.id, group.comment);
  for (const role of world.roles) access.setRole(role);
  for (const token of world.tokens) setToken(cluster, token);
  for (const entry of world.acl) access.setAcl(entry);
}

/** Adds or replaces a token. Returns its secret, which is generated if the definition has none. */
export function setToken(cluster: Cluster, token: WorldToken): string {
  const { secret = cluster.randomUuid() } = token;
  cluster.access.setToken({ ...token, secret });
  return secret;
}

export function setPool(
  cluster: Cluster,
  { id, comment, guests, storages }: WorldCluster['pools'][number],
): void {
  cluster.pools.set(id, { id, comment, guests: new Set(guests), storages: new Set(storages) });
}

/** Adds a guest to the cluster. The definition must already be expanded by `expandCluster`. */
export function addGuest(cluster: Cluster, world: WorldGuest): void {
  const { vmid, type, node } = world;
  const guest = createGuest({ vmid, type, node }, Object.entries(world.config));
  for (const snapshot of world.snapshots) guest.snapshots.set(snapshot.name, snapshot);
  for (const [key, value] of Object.entries(world.pending ?? {})) guest.pending.set(key, value ?? undefined);
  guest.running = world.running;
  guest.startedAt = world.running ? (world.startedAt ?? cluster.nowSeconds()) : 0;
  guest.ha = world.ha;
  guest.firewall = world.firewall;
  guest.pid = world.running ? cluster.nextPid(node) : 0;
  cluster.guests.add(guest);
}

/** Records a finished task and returns its UPID. */
export function addTask(cluster: Cluster, world: WorldTask): string {
  const provided = world.upid === undefined ? undefined : parseUpid(world.upid);
  const parts: UpidParts = provided ?? {
    node: world.node,
    pid: cluster.nextPid(world.node),
    pstart: Math.max(1, (world.startTime % 1_000_000) * 100),
    startTime: world.startTime,
    type: world.type,
    id: world.id,
    user: world.user,
  };
  const task = restoreTask(world, parts);
  cluster.tasks.add(task);
  cluster.tasks.archive(task);
  return task.upid;
}

/**
 * Expands the shorthand guest fields (`count`, `name`, `template`, `disks`) into configurations and volumes.
 */
export function expandCluster(cluster: WorldCluster): WorldCluster {
  const guests = cluster.guests.flatMap((guest) => repeatGuest(cluster, guest));
  const volumes = [...cluster.volumes];
  const templates = new Map(guests.map((guest) => [guest.vmid, guest]));
  const expanded = guests.map((guest) => expandGuest(cluster, guest, { volumes, templates }));
  return { ...cluster, guests: expanded, volumes };
}

function repeatGuest(cluster: WorldCluster, guest: WorldGuest): WorldGuest[] {
  if (guest.count === undefined) return [guest];
  const first = cluster.nodes.findIndex((node) => node.name === guest.node);
  return Array.from({ length: guest.count }, (_, index) => ({
    ...guest,
    count: undefined,
    vmid: guest.vmid + index,
    name: (guest.name ?? 'guest-{n}').replaceAll('{n}', String(index + 1)),
    node: cluster.nodes[(first + index) % cluster.nodes.length]?.name ?? guest.node,
  }));
}

interface Context {
  readonly volumes: WorldVolume[];
  readonly templates: ReadonlyMap<number, WorldGuest>;
}

function expandGuest(cluster: WorldCluster, guest: WorldGuest, context: Context): WorldGuest {
  const config = { ...guest.config };
  const nameKey = guest.type === 'qemu' ? 'name' : 'hostname';
  if (guest.name !== undefined) config[nameKey] = guest.name;
  if (guest.template) config['template'] = '1';
  const numbers = new Map<string, number>();
  for (const disk of guest.disks) {
    const storage = cluster.storages.find((candidate) => candidate.id === disk.storage);
    if (!storage)
      throw new ControlError(
        `Guest ${guest.vmid} has a disk on storage '${disk.storage}', which is not defined in cluster '${cluster.id}'.`,
      );
    const number = numbers.get(storage.id) ?? 0;
    if (!disk.cloudinit) numbers.set(storage.id, number + 1);
    const volume = createVolume(guest, { disk, storage, number }, context);
    context.volumes.push(volume);
    config[disk.key] = describeLine(disk, volume);
  }
  if (guest.type === 'qemu' && guest.disks.length > 0 && config['boot'] === undefined) {
    const boot = guest.disks.find((disk) => !disk.cloudinit && /^(?:scsi|virtio|sata|ide)/.test(disk.key));
    if (boot) config['boot'] = `order=${boot.key}`;
  }
  return { ...guest, name: undefined, template: false, disks: [], count: undefined, config };
}

interface DiskSlot {
  readonly disk: WorldDisk;
  readonly storage: WorldStorage;
  readonly number: number;
}

function createVolume(guest: WorldGuest, { disk, storage, number }: DiskSlot, context: Context): WorldVolume {
  const isShared = hasSharedContent(storage);
  const base = disk.base === undefined ? undefined : context.templates.get(disk.base);
  const isFile = ['dir', 'nfs', 'cifs', 'btrfs'].includes(storage.type);
  const format =
    disk.format ?? (isFile && guest.type === 'qemu' && storage.type !== 'btrfs' ? 'qcow2' : 'raw');
  const parent = base && findParent(base, { disk, storage, format });
  const suffix = disk.cloudinit ? 'cloudinit' : `disk-${number}`;
  const plain = formatVolumeName(storage.type, { vmid: guest.vmid, suffix, format, parent });
  const becomesBase = guest.template && !disk.cloudinit && storage.type !== 'lvm';
  return {
    storage: storage.id,
    ...(isShared ? {} : { node: guest.node }),
    name: becomesBase ? formatBaseName(storage.type, plain) : plain,
    vmid: guest.vmid,
    format,
    content: guest.type === 'lxc' ? 'rootdir' : 'images',
    size: disk.size,
    data: disk.data,
    image: disk.image,
    ...(parent === undefined || ['lvmthin', 'btrfs'].includes(storage.type) ? {} : { parent }),
    createdAt: 0,
  };
}

function findParent(
  base: WorldGuest,
  { disk, storage, format }: { disk: WorldDisk; storage: WorldStorage; format: string },
): string {
  const same = base.disks.filter((other) => other.storage === storage.id && !other.cloudinit);
  const number = Math.max(
    0,
    same.findIndex((other) => other.key === disk.key),
  );
  const plain = formatVolumeName(storage.type, {
    vmid: base.vmid,
    suffix: `disk-${number}`,
    format: same[number]?.format ?? format,
  });
  return formatBaseName(storage.type, plain);
}

function describeLine(disk: WorldDisk, volume: WorldVolume): string {
  const parts = [`${volume.storage}:${volume.name}`];
  if (disk.cloudinit) parts.push('media=cdrom');
  if (disk.options) parts.push(disk.options);
  if (!disk.cloudinit) parts.push(`size=${formatSize(disk.size)}`);
  return parts.join(',');
}
