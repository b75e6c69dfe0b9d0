import { findPartition } from '../faults.ts';
import { parseSize } from '../world/schema.ts';
import type { Cluster } from './cluster.ts';
import { isCdrom, listBootDrives, listDrives, readBootOrder } from './drives.ts';
import { isTemplate, type Guest } from './guests.ts';
import type { GuestMetrics, GuestStatistics } from './statistics-cache.ts';

/** Milliseconds between status broadcasts. */
export const broadcastInterval = 10_000;
const statisticsTtlMs = 300_000;
/** Each of pveproxy's workers caches the statistics for this long (`rrd_dump` in pve-cluster). */
const workerCacheMs = 2000;

/**
 * Updates the cached statistics if a periodic broadcast is due. Calling this function before every read and
 * write makes a background timer unnecessary.
 */
export function refreshStatistics(cluster: Cluster): void {
  const { statistics, clock } = cluster;
  const now = clock.now();
  if (now < statistics.nextTick) return;
  const missed = Math.floor((now - statistics.nextTick) / broadcastInterval);
  const tick = statistics.nextTick + missed * broadcastInterval;
  statistics.nextTick = tick + broadcastInterval;
  const isStale = (node: string): boolean =>
    cluster.faults.find('stale-resources', (fault) => fault.node === undefined || fault.node === node) !==
    undefined;
  broadcast(cluster, tick, (node) => !isStale(node));
}

/** Updates the statistics of the running nodes that `canBroadcast` selects. `at` is in epoch ms. */
export function broadcast(
  cluster: Cluster,
  at: number,
  canBroadcast: (node: string) => boolean = () => true,
): void {
  const { statistics } = cluster;
  const senders = new Set(
    [...cluster.nodes.keys()].filter((node) => cluster.isUp(node) && canBroadcast(node)),
  );
  if (senders.size === 0) return;
  statistics.generation += 1;
  if (cluster.faults.find('resources-step-back'))
    statistics.workerCache = { guests: new Map(statistics.guests), until: at + workerCacheMs, lists: 0 };
  for (const node of senders) {
    statistics.nodes.set(node, at);
    if (reachesAllNodes(cluster, node)) statistics.received.set(node, at);
  }
  for (const guest of cluster.guests.list()) {
    if (!senders.has(guest.node)) continue;
    const metrics = measureGuest(cluster, guest, at);
    const name = describeGuestName(guest);
    const host = cluster.behaviourOn(guest.node).hasMemhost && statistics.guestNodes.has(guest.node);
    statistics.guests.set(guest.vmid, {
      ...metrics,
      at,
      name,
      template: isTemplate(guest) ? 1 : 0,
      ...(host ? { memhost: guest.type === 'qemu' ? metrics.mem : 0 } : {}),
    });
    statistics.guestNodes.add(guest.node);
  }
}

/** Counts a guest list, and returns the earlier statistics if it is the turn of the worker that has cached them. */
export function takeCachedStatistics({
  statistics: { workerCache },
  clock,
}: Cluster): ReadonlyMap<number, GuestStatistics> | undefined {
  if (workerCache === undefined || clock.now() >= workerCache.until) return undefined;
  workerCache.lists += 1;
  return workerCache.lists % 2 === 0 ? workerCache.guests : undefined;
}

/** Returns the configured guest name, or the Proxmox default. */
export function describeGuestName({ type, vmid, config }: Guest): string {
  return type === 'qemu' ? (config.get('name') ?? `VM ${vmid}`) : (config.get('hostname') ?? `CT${vmid}`);
}

function reachesAllNodes({ faults, nodes }: Cluster, node: string): boolean {
  return [...nodes.keys()].every((other) => findPartition(faults, node, other) === undefined);
}

/** Returns the guest statistics available to the node `viewer`, or undefined if they have expired. */
export function findStatistics(
  cluster: Cluster,
  { vmid, viewer }: { readonly vmid: number; readonly viewer: string },
): GuestStatistics | undefined {
  const found = cluster.statistics.guests.get(vmid);
  const node = cluster.guests.get(vmid)?.node;
  if (!found || node === undefined) return undefined;
  const limit = findPartition(cluster.faults, viewer, node)
    ? (cluster.statistics.received.get(node) ?? 0)
    : found.at;
  return isFresh(cluster, Math.min(found.at, limit)) ? found : undefined;
}

/** Checks whether `viewer` received a broadcast from the node within the last five minutes. */
export function hasStatistics(
  cluster: Cluster,
  { node, viewer }: { readonly node: string; readonly viewer: string },
): boolean {
  const { received, nodes } = cluster.statistics;
  const at = (findPartition(cluster.faults, viewer, node) ? received : nodes).get(node);
  return at !== undefined && isFresh(cluster, at);
}

function isFresh({ clock }: Cluster, at: number): boolean {
  return clock.now() - at <= statisticsTtlMs;
}

const mebibyte = 1024 ** 2;

/** Generates plausible, deterministic guest metrics for the time `at` (epoch ms). */
export function measureGuest(cluster: Cluster, guest: Guest, at: number): GuestMetrics {
  const uptime = guest.running ? Math.max(0, Math.floor(at / 1000) - guest.startedAt) : 0;
  const maxmem = readMemory(guest) * mebibyte;
  return {
    status: guest.running ? 'running' : 'stopped',
    uptime,
    cpu: guest.running ? (guest.vmid % 50) / 1000 : 0,
    maxcpu: countCpus(cluster, guest),
    mem: guest.running ? Math.floor(maxmem / 32) : 0,
    maxmem,
    disk: 0,
    maxdisk: measureBootDisk(guest),
    netin: uptime * 42,
    netout: uptime * 100,
    diskread: uptime * 1024,
    diskwrite: uptime * 512,
  };
}

/** Returns the configured memory in MiB. */
function readMemory(guest: Guest): number {
  const text = guest.config.get('memory') ?? '512';
  return Number(/^(?:current=)?(\d+)/.exec(text)?.[1] ?? 512);
}

function countCpus(cluster: Cluster, guest: Guest): number {
  const { config } = guest;
  if (guest.type === 'lxc') return Number(config.get('cores') ?? cluster.nodes.get(guest.node)?.cpus ?? 1);
  return Number(config.get('vcpus') ?? Number(config.get('cores') ?? 1) * Number(config.get('sockets') ?? 1));
}

/** Returns the size of the boot disk in bytes. */
function measureBootDisk(guest: Guest): number {
  const disks = listDrives(guest.config).filter((drive) => !isCdrom(drive));
  const order = readBootOrder(guest.config.get('boot') ?? '');
  const candidates = guest.type === 'lxc' ? ['rootfs'] : [...order, guest.config.get('bootdisk') ?? ''];
  const boot = candidates
    .map((key) => disks.find((drive) => drive.key === key))
    .find((drive) => drive !== undefined);
  const fallback = guest.config.has('boot')
    ? undefined
    : listBootDrives(guest.config).find((drive) => !isCdrom(drive));
  return parseSize((boot ?? fallback)?.options.get('size') ?? '0') ?? 0;
}
