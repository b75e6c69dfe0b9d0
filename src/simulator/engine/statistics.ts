import { findPartition } from '../faults.ts';
import { parseSize } from '../world/schema.ts';
import type { Cluster } from './cluster.ts';
import { isCdrom, listBootDrives, listDrives } from './drives.ts';
import { isTemplate, type Guest } from './guests.ts';
import type { GuestMetrics, GuestStatistics } from './statistics-cache.ts';

/** Milliseconds between two broadcasts, and how long one is believed. */
export const broadcastInterval = 10_000;
const statisticsTtlMs = 300_000;

/**
 * Takes the statistics that are due. It is called before every change and every read, so that a broadcast shows the
 * state as it was at its time although nothing runs in the background.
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

/** Every node that is up (and may, by `mayTell`) tells its statistics as of `at`, epoch milliseconds. */
export function broadcast(
  cluster: Cluster,
  at: number,
  mayTell: (node: string) => boolean = () => true,
): void {
  const { statistics } = cluster;
  const telling = new Set([...cluster.nodes.keys()].filter((node) => cluster.isUp(node) && mayTell(node)));
  if (telling.size === 0) return;
  statistics.generation += 1;
  for (const node of telling) {
    statistics.nodes.set(node, at);
    if (reachesAllNodes(cluster, node)) statistics.received.set(node, at);
  }
  for (const guest of cluster.guests.list()) {
    if (!telling.has(guest.node)) continue;
    const figures = measureGuest(cluster, guest, at);
    const name = describeGuestName(guest.type, guest.vmid, guest.config);
    const host = cluster.behaviour.hasMemhost && statistics.guestNodes.has(guest.node);
    statistics.guests.set(guest.vmid, {
      ...figures,
      at,
      name,
      template: isTemplate(guest) ? 1 : 0,
      ...(host ? { memhost: guest.type === 'qemu' ? figures.mem : 0 } : {}),
    });
    statistics.guestNodes.add(guest.node);
  }
}

/** The name a guest shows: its own, or the stand-in of its type. */
export function describeGuestName(
  type: 'qemu' | 'lxc',
  vmid: number,
  config: ReadonlyMap<string, string>,
): string {
  return type === 'qemu' ? (config.get('name') ?? `VM ${vmid}`) : (config.get('hostname') ?? `CT${vmid}`);
}

function reachesAllNodes({ faults, nodes }: Cluster, node: string): boolean {
  return [...nodes.keys()].every((other) => findPartition(faults, node, other) === undefined);
}

/** Statistics of a guest that are still believed on the node `viewer`. */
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

/** Whether the node's last broadcast that reached `viewer` is not older than five minutes. */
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

/** Measures a guest at a time (epoch ms): a running one gets plausible, steady figures. */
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

/** MiB. */
function readMemory(guest: Guest): number {
  const text = guest.config.get('memory') ?? '512';
  return Number(/^(?:current=)?(\d+)/.exec(text)?.[1] ?? 512);
}

function countCpus(cluster: Cluster, guest: Guest): number {
  const { config } = guest;
  if (guest.type === 'lxc') return Number(config.get('cores') ?? cluster.nodes.get(guest.node)?.cpus ?? 1);
  return Number(config.get('vcpus') ?? Number(config.get('cores') ?? 1) * Number(config.get('sockets') ?? 1));
}

/** Size of the disk a guest boots from. */
function measureBootDisk(guest: Guest): number {
  const disks = listDrives(guest.config).filter((drive) => !isCdrom(drive));
  const order = /order=([^,]+)/.exec(guest.config.get('boot') ?? '')?.[1]?.split(';') ?? [];
  const wanted = guest.type === 'lxc' ? ['rootfs'] : [...order, guest.config.get('bootdisk') ?? ''];
  const boot = wanted
    .map((key) => disks.find((drive) => drive.key === key))
    .find((drive) => drive !== undefined);
  const fallback = guest.config.has('boot')
    ? undefined
    : listBootDrives(guest.config).find((drive) => !isCdrom(drive));
  return parseSize((boot ?? fallback)?.options.get('size') ?? '0') ?? 0;
}
