import type { Cluster } from './cluster.ts';
import type { Guest } from './guests.ts';

/** Checks whether HA manages the guest. A resource in the `ignored` state counts as unmanaged. */
export function isHaManaged(guest: Guest): boolean {
  return guest.ha !== undefined && guest.ha !== 'ignored';
}

/** Returns the HA resource ID, such as `vm:100` or `ct:101`. */
export function describeService(guest: Guest): string {
  return `${guest.type === 'qemu' ? 'vm' : 'ct'}:${guest.vmid}`;
}

export function describeServiceState(guest: Guest): 'started' | 'stopped' {
  return guest.ha === 'started' || guest.ha === 'enabled' ? 'started' : 'stopped';
}

/** Lists the guests that are HA resources, sorted by resource ID. */
export function listServices(cluster: Cluster): Guest[] {
  return cluster.guests
    .list()
    .filter((guest) => guest.ha !== undefined)
    .toSorted((left, right) => (describeService(left) < describeService(right) ? -1 : 1));
}

/** Returns whether the cluster has any HA resource or any node in maintenance mode. */
export function isHaActive(cluster: Cluster): boolean {
  return (
    cluster.guests.list().some((guest) => guest.ha !== undefined) ||
    [...cluster.nodes.values()].some((node) => node.maintenance)
  );
}

/** Returns the node state that the HA manager reports. */
export function describeNodeState(cluster: Cluster, name: string): 'online' | 'maintenance' | 'unknown' {
  if (!cluster.isUp(name)) return 'unknown';
  return cluster.nodes.get(name)?.maintenance ? 'maintenance' : 'online';
}
