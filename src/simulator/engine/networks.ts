import type { Cluster } from './cluster.ts';

/** The zone that Proxmox assigns to bridges that are not managed by SDN. */
const localZone = 'localnetwork';

/** Returns the bridge of a `netN` option, if any. */
export function readBridge(key: string, value: string): string | undefined {
  return /^net\d+$/.test(key) ? /(?:^|,)bridge=([^,]+)/.exec(value)?.[1] : undefined;
}

export function findZone(cluster: Cluster, bridge: string): string {
  return cluster.world.vnets.find((vnet) => vnet.id === bridge)?.zone ?? localZone;
}

/** Lists the local bridges and VNets available on a node. */
export function listBridges(cluster: Cluster, node: string): string[] {
  const own = cluster.nodes.get(node)?.bridges ?? [];
  return [...own, ...listVnets(cluster, node).map(({ id }) => id)];
}

export function listVnets(cluster: Cluster, node: string): Cluster['world']['vnets'] {
  return cluster.world.vnets.filter(({ nodes }) => nodes?.includes(node) ?? true);
}

/** Lists all SDN zones, starting with the built-in `localnetwork` zone. */
export function listZones(cluster: Cluster): string[] {
  return [...new Set([localZone, ...cluster.world.vnets.map(({ zone }) => zone)])];
}
