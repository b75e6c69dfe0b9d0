/** Finds the nodes on which clones cannot start, because they lack a template's bridge or SDN network. */
import { formatTemplate } from '../../inventory/assigned-name.ts';
import { lacksBridge, readBridgeFacts, type BridgeFacts } from '../../inventory/cluster-facts.ts';
import { listOnlineNodes, type ObservedTemplate } from '../../inventory/observation.ts';
import { digest } from '../../lib/digest.ts';
import { listBridges } from '../../proxmox/endpoints/nodes.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import type { ServedTemplate } from '../placements/index.ts';
import type { RecordedScan } from '../replication/index.ts';
import { formatList } from './lists.ts';
import type { ScanFinding } from './scan-findings.ts';

const pendingAdvice = 'Apply the network configuration there (System > Network > Apply Configuration)';
const unlistedAdvice =
  'If the bridge is in /etc/network/interfaces.d, it works: acknowledge this warning. Otherwise create it and apply the configuration, or connect the template to another one';

/** A bridge that the clones of a template need on a node. */
type BridgeUse = Pick<ServedTemplate, 'source' | 'node'> & { readonly bridge: string };

/**
 * Lists the bridges of every online node hourly, and when the bridges or nodes in use change. Other
 * scans ask only the nodes that lack a bridge, so that the warning ends soon after the bridge is applied.
 */
export async function checkBridges(
  scan: RecordedScan,
  served: readonly ServedTemplate[],
  earlier: readonly ScanFinding[],
): Promise<ScanFinding[]> {
  const { at, templates } = scan.observation;
  const uses = listBridgeUses(served, templates);
  if (uses.length === 0) return [];
  const nodes = listOnlineNodes(scan.observation);
  const bridges = uses.map(({ bridge }) => bridge);
  const facts = await scan.reader.bridges.get({
    at,
    inputs: digest([nodes, [...new Set(uses.map(({ node, bridge }) => `${node} ${bridge}`))].sort()]),
    isOutdated: (last) => hasGainedBridge(scan, uses, last),
    read: () => readBridgeFacts(scan, nodes, bridges),
  });
  return findMissingBridges(uses, facts, earlier);
}

/** Returns whether an online node that lacked a needed bridge, or could not be read, has created or applied a bridge. */
async function hasGainedBridge(
  { client, observation, signal }: RecordedScan,
  uses: readonly BridgeUse[],
  facts: BridgeFacts,
): Promise<boolean> {
  const open = uses.filter((use) => !facts.bridges.has(use.node) || isMissing(use, facts));
  const nodes = listOnlineNodes(observation).filter((name) => open.some(({ node }) => node === name));
  const gains = nodes.map(async (node) => {
    const listed = await ignoreProxmoxError(listBridges(client, node, { signal }));
    return listed?.some(
      ({ name, isPending }) =>
        !facts.bridges.get(node)?.has(name) || isPending !== facts.pendingBridges.has(`${node}/${name}`),
    );
  });
  return (await Promise.all(gains)).includes(true);
}

/** A bridge counts once it is applied. */
function isMissing({ node, bridge }: BridgeUse, facts: BridgeFacts): boolean {
  return lacksBridge(facts, node, bridge) || facts.pendingBridges.has(`${node}/${bridge}`);
}

/**
 * Lists the bridges that each served template needs. A copy needs those of its source, because it has them or is about
 * to get them. The copy's own bridges are used only while the source cannot be read.
 */
function listBridgeUses(
  served: readonly ServedTemplate[],
  templates: readonly ObservedTemplate[],
): BridgeUse[] {
  const needs = new Map(templates.map(({ vmid, details }) => [vmid, details?.needs]));
  return served.flatMap(({ source, node, vmid }) => {
    const devices = (needs.get(source.vmid) ?? needs.get(vmid))?.networkDevices ?? [];
    return devices.map(({ bridge }) => ({ source, node, bridge }));
  });
}

/** Returns one finding for each bridge. A node that could not be read keeps its `earlier` findings. */
export function findMissingBridges(
  uses: readonly BridgeUse[],
  facts: BridgeFacts,
  earlier: readonly ScanFinding[],
): ScanFinding[] {
  const missing = uses.filter((use) =>
    facts.bridges.has(use.node)
      ? isMissing(use, facts)
      : earlier.some(({ subject, nodes }) => subject === `bridge ${use.bridge}` && nodes?.includes(use.node)),
  );
  return [...Map.groupBy(missing, ({ bridge }) => bridge)].map(([bridge, group]) => {
    const nodes = [...new Set(group.map(({ node }) => node))].sort();
    const sources = [...new Set(group.map(({ source }) => source))];
    const isListed = [...facts.bridges.values()].some((names) => names.has(bridge));
    const isPending = nodes.every((node) => facts.pendingBridges.has(`${node}/${bridge}`));
    const describe = (max: number) => {
      const [templates, where] = [formatList(sources.map(formatTemplate), max), formatList(nodes, max)];
      return isListed
        ? `Clones of ${templates} cannot start on ${where}, because bridge ${bridge} is ${isPending ? 'not applied' : 'missing'} there`
        : `Proxmox does not list bridge ${bridge} on ${where}, so clones of ${templates} may not start there. A bridge in /etc/network/interfaces.d works anyway`;
    };
    return {
      kind: 'DEGRADED',
      code: 'BRIDGE_MISSING',
      subject: `bridge ${bridge}`,
      title: 'Bridge missing',
      summary: describe(4),
      message: describe(Infinity),
      ...(isPending && { advice: pendingAdvice }),
      ...(!isListed && { advice: unlistedAdvice }),
      nodes,
      vmids: sources.map(({ vmid }) => vmid),
    };
  });
}
