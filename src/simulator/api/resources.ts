import type { Cluster, Node, Storage } from '../engine/cluster.ts';
import { readIdentity } from '../engine/guest-identity.ts';
import type { Guest } from '../engine/guests.ts';
import { describeNodeState, describeServiceState, isHaActive } from '../engine/high-availability.ts';
import { listZones } from '../engine/networks.ts';
import type { GuestStatistics } from '../engine/statistics-cache.ts';
import { findStatistics, hasStatistics, takeCachedStatistics } from '../engine/statistics.ts';
import { ApiResult } from '../http/envelope.ts';
import { isUsable, measureReportedSpace, type Space } from '../storage/access.ts';
import { hasSharedContent } from '../storage/kinds.ts';
import type { ApiCall } from './call.ts';

interface ListCall extends ApiCall {
  /** Replaces the current statistics of the guests. */
  readonly cached?: ReadonlyMap<number, GuestStatistics>;
}

/** Handles `GET /cluster/resources`. Metrics come from each node's most recent status broadcast. */
export function listResources(call: ApiCall): ApiResult {
  const { order } = call.cluster;
  const type = call.parameters.text('type');
  const wants = (kind: string): boolean => type === undefined || type === kind;
  const rows = [
    ...(type === undefined ? listPoolRows(call) : []),
    ...(wants('node') ? order.shuffle(listNodeResources(call)) : []),
    ...(wants('storage') ? order.shuffle(listStorageRows(call)) : []),
    ...(wants('sdn') ? listSdnRows(call) : []),
  ].map((row) => order.stringify(row));
  const guests = wants('vm') ? joinGuestRows(call) : '';
  return new ApiResult(undefined, { text: `[${[...(guests === '' ? [] : [guests]), ...rows].join(',')}]` });
}

function listNodeResources(call: ApiCall): object[] {
  const { cluster } = call;
  return listNodeRows(call).map((row) => ({
    ...row,
    'cgroup-mode': 2,
    ...(isHaActive(cluster) ? { hastate: describeNodeState(cluster, row.node) } : {}),
  }));
}

/**
 * Lists each node's status and, if the caller has Sys.Audit, its metrics. An unreachable node has no usage
 * metrics, but its capacity is still listed until its cached statistics expire.
 */
export function listNodeRows({ cluster, identity, contacted }: ApiCall) {
  return [...cluster.nodes.values()].map((node) => {
    const hasMetrics = hasStatistics(cluster, { node: node.name, viewer: contacted });
    const isUp = cluster.canReach(contacted, node.name);
    const status = !isUp ? 'offline' : hasMetrics ? 'online' : 'unknown';
    const row = { id: `node/${node.name}`, type: 'node', node: node.name, status } as const;
    if (!hasMetrics) return row;
    const canAudit = cluster.permissions.has(identity, `/nodes/${node.name}`, 'Sys.Audit');
    return {
      ...row,
      level: '',
      ...(canAudit ? describeCapacity(node) : {}),
      ...(canAudit && isUp ? describeUse(cluster, node) : {}),
    };
  });
}

function describeCapacity({ cpus, memory, rootfs }: Node): object {
  return { maxcpu: cpus, maxmem: memory, maxdisk: rootfs.total };
}

function describeUse({ clock }: Cluster, { memory, rootfs, bootedAt }: Node): object {
  const uptime = Math.floor((clock.now() - bootedAt) / 1000);
  return { cpu: 0.0125, mem: Math.floor(memory / 12), disk: rootfs.used, uptime };
}

function listPoolRows({ cluster, identity, contacted }: ApiCall): object[] {
  return [...cluster.pools.values()]
    .filter((pool) => cluster.permissions.has(identity, `/pool/${pool.id}`, 'Pool.Audit'))
    .map((pool) => {
      const guests = [...pool.guests].flatMap(
        (vmid) => findStatistics(cluster, { vmid, viewer: contacted }) ?? [],
      );
      return { id: `/pool/${pool.id}`, type: 'pool', pool: pool.id, ...sumUse(guests) };
    });
}

/** Sums the resource usage of running guests. Returns an empty object if no guest is running. */
function sumUse(guests: readonly GuestStatistics[]): object {
  const running = guests.filter(({ uptime }) => uptime > 0);
  if (running.length === 0) return {};
  const sum = (read: (guest: GuestStatistics) => number): number =>
    running.reduce((total, guest) => total + read(guest), 0);
  const maxcpu = sum((guest) => guest.maxcpu);
  return {
    uptime: Math.max(...running.map(({ uptime }) => uptime)),
    cpu: sum((guest) => guest.cpu * guest.maxcpu) / maxcpu,
    maxcpu,
    mem: sum(({ mem }) => mem),
    maxmem: sum(({ maxmem }) => maxmem),
  };
}

function listStorageRows(call: ApiCall): object[] {
  const { cluster, identity } = call;
  const visible = [...cluster.storages.values()].filter((storage) =>
    cluster.permissions.has(identity, `/storage/${storage.id}`, 'Datastore.Audit'),
  );
  return visible.flatMap((storage) => {
    // A shared storage has the same usage on every node, so measure it once.
    const shared = hasSharedContent(storage) ? measureReportedSpace(cluster, storage, '') : undefined;
    return [...cluster.nodes.keys()]
      .filter((node) => isUsable(storage, node))
      .map((node) => describeStorage(call, storage, node, shared));
  });
}

/** Builds the `/cluster/resources` entry for a storage on one node. */
export function describeStorage(
  { cluster, contacted }: ApiCall,
  storage: Storage,
  node: string,
  space: Space = measureReportedSpace(cluster, storage, node),
): object {
  const hasMetrics =
    hasStatistics(cluster, { node, viewer: contacted }) &&
    !cluster.faults.affectsStorage('storage-offline', storage.id, node);
  return {
    id: `storage/${node}/${storage.id}`,
    type: 'storage',
    storage: storage.id,
    node,
    plugintype: storage.plugin ?? storage.type,
    status: hasMetrics ? 'available' : 'unknown',
    shared: storage.shared ? 1 : 0,
    content: cluster.order.shuffle(storage.content).join(','),
    ...(hasMetrics ? { maxdisk: space.total, disk: space.used } : {}),
  };
}

function listSdnRows({ cluster, identity, contacted }: ApiCall): object[] {
  const zones = listZones(cluster).filter((zone) =>
    cluster.permissions.has(identity, `/sdn/zones/${zone}`, 'SDN.Audit'),
  );
  return zones.flatMap((zone) =>
    [...cluster.nodes.keys()].map((node) => {
      const status = cluster.canReach(contacted, node) ? 'ok' : 'unknown';
      // Since Proxmox VE 9.0, zones are listed as network resources.
      if (cluster.behaviourOn(contacted).networkResources) {
        const id = `network/${node}/zone/${zone}`;
        return { id, type: 'network', network: zone, 'network-type': 'zone', node, status };
      }
      return { id: `sdn/${node}/${zone}`, type: 'sdn', sdn: zone, node, status };
    }),
  );
}

/** Returns the guest rows as comma-separated JSON, cached per caller until the state changes. */
function joinGuestRows(call: ApiCall): string {
  const { cluster, identity } = call;
  const cached = takeCachedStatistics(cluster);
  if (cached) return serializeGuestRows({ ...call, cached }, new Map()).join(',');
  const texts = getRowCache(cluster);
  const pools = [...cluster.pools.values()].map((pool) => `${pool.id}=${[...pool.guests].join()}`);
  const caller = `${identity.user}!${identity.token ?? ''}`;
  const key = `${caller} ${getViewerKey(call)} ${cluster.access.revision} ${pools.join(';')}`;
  const found = texts.get(key) ?? serializeGuestRows(call, texts).join(',');
  texts.set(key, found);
  return found;
}

/**
 * Returns the part of the cache key that identifies the contacted node. Responses differ between nodes only
 * during a network partition or a rolling upgrade.
 */
function getViewerKey({ cluster, contacted }: ApiCall): string {
  const { version } = cluster.behaviourOn(contacted);
  return cluster.faults.find('partition') ? `${contacted} ${version}` : version;
}

/** Serializes the guest rows, sorted lexicographically by VMID. */
function serializeGuestRows(call: ListCall, texts: Map<string, string>): string[] {
  const { cluster, identity } = call;
  return cluster.guests
    .list()
    .filter((guest) => cluster.permissions.has(identity, `/vms/${guest.vmid}`, 'VM.Audit'))
    .map((guest) => ({ guest, key: String(guest.vmid) }))
    .toSorted((left, right) => (left.key < right.key ? -1 : 1))
    .map(({ guest }) => describeGuest(call, guest, texts));
}

/** Returns the cache of serialized guest rows, clearing it first if it is out of date. */
function getRowCache({ clock, guests, statistics }: Cluster): Map<string, string> {
  const stamp = `${guests.revision} ${statistics.generation} ${Math.floor(clock.now() / 10_000)}`;
  if (statistics.rows.stamp !== stamp) statistics.rows = { stamp, texts: new Map() };
  return statistics.rows.texts;
}

function describeGuest(call: ListCall, guest: Guest, texts: Map<string, string>): string {
  const { cluster, identity } = call;
  const pool = cluster.findPool(`/vms/${guest.vmid}`);
  const visiblePool =
    pool !== undefined && cluster.permissions.has(identity, `/pool/${pool}`, 'Pool.Audit') ? pool : '';
  const key = `${guest.vmid} ${getViewerKey(call)} ${visiblePool}`;
  const found = texts.get(key) ?? cluster.order.stringify(composeGuestRow(call, guest, visiblePool));
  texts.set(key, found);
  return found;
}

/** Builds a guest's `/cluster/resources` entry. The name, status and metrics may be up to 10 s old. */
function composeGuestRow(call: ListCall, guest: Guest, pool: string): object {
  const lock = guest.config.get('lock');
  const tags = guest.config.get('tags');
  return {
    ...describeMember(call, guest),
    ...(call.cluster.behaviourOn(call.contacted).keepsIdentity && readIdentity(guest.config.get('meta'))),
    ...(lock ? { lock } : {}),
    ...(tags ? { tags } : {}),
    ...(pool ? { pool } : {}),
    ...(guest.ha === undefined ? {} : { hastate: describeServiceState(guest) }),
  };
}

/** Builds a guest's entry in a pool's member list. */
export function describeMember(
  { cluster, contacted, cached }: ListCall,
  { vmid, type, node }: Guest,
): object {
  const location = { id: `${type}/${vmid}`, type, vmid, node };
  const statistics = cached ? cached.get(vmid) : findStatistics(cluster, { vmid, viewer: contacted });
  if (!statistics) return { ...location, status: 'unknown' };
  const { at: _at, ...metrics } = statistics;
  return { ...location, ...metrics };
}
