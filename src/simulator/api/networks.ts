import type { Node } from '../engine/cluster.ts';
import { findZone, listVnets } from '../engine/networks.ts';
import type { ApiCall, Handlers } from './call.ts';

export const networkHandlers: Handlers = {
  'GET /nodes/{node}/network': listInterfaces,
  'GET /cluster/sdn/vnets': (call) =>
    call.cluster.world.vnets
      .filter(({ id }) => isVisible(call, id))
      .map(({ id, zone }) => ({ vnet: id, zone, type: 'vnet' })),
};

function isVisible({ cluster, identity }: ApiCall, bridge: string): boolean {
  const path = `/sdn/zones/${findZone(cluster, bridge)}/${bridge}`;
  return ['SDN.Audit', 'SDN.Use'].some((privilege) => cluster.permissions.has(identity, path, privilege));
}

function listInterfaces(call: ApiCall): object[] {
  const { cluster, node: name, parameters } = call;
  const node = cluster.requireNode(name);
  const requested = parameters.text('type');
  const isAll = requested === undefined || requested === 'include_sdn';
  const wantsBridges = isAll || ['bridge', 'any_bridge', 'any_local_bridge'].includes(requested);
  const bridges = [...new Set([...node.bridges, ...node.pendingBridges])].flatMap((bridge, index) =>
    wantsBridges && isVisible(call, bridge) && !node.unlistedBridges.includes(bridge)
      ? [describeBridge(node, bridge, index)]
      : [],
  );
  const cards = isAll || requested === 'eth' ? node.bridges.map((_, index) => describeCard(index)) : [];
  const withVnets = requested === 'any_bridge' || requested === 'include_sdn' || requested === 'vnet';
  const vnets = listVnets(cluster, name).filter(({ id }) => withVnets && isVisible(call, id));
  return [...cards, ...bridges, ...vnets.map(({ id }) => ({ iface: id, type: 'vnet', active: '1' }))];
}

/** Builds a bridge's entry in the interface list. The first bridge has the node's IP address. */
function describeBridge(node: Node, bridge: string, index: number): object {
  const [first = '10'] = node.ip.split('.');
  const address = { address: node.ip, netmask: '24', cidr: `${node.ip}/24`, gateway: `${first}.0.0.1` };
  const isApplied = node.bridges.includes(bridge);
  return {
    iface: bridge,
    type: 'bridge',
    ...(isApplied && { active: 1 }),
    autostart: 1,
    method: index === 0 ? 'static' : 'manual',
    method6: 'manual',
    families: ['inet'],
    bridge_ports: isApplied ? describeCardName(index) : '',
    bridge_stp: 'off',
    bridge_fd: '0',
    priority: 10 + index,
    ...(index === 0 ? address : {}),
  };
}

function describeCard(index: number): object {
  const iface = describeCardName(index);
  return {
    iface,
    type: 'eth',
    active: 1,
    exists: 1,
    method: 'manual',
    method6: 'manual',
    families: ['inet'],
    priority: 3 + index,
  };
}

function describeCardName(index: number): string {
  return `enp${index + 1}s0`;
}
