/** Finds the nodes on which clones cannot start, because they lack a template's bridge or SDN network. */
import { formatTemplate } from '../../inventory/assigned-name.ts';
import { lacksBridge, readBridgeFacts, type BridgeFacts } from '../../inventory/cluster-facts.ts';
import { listOnlineNodes, type ObservedTemplate } from '../../inventory/observation.ts';
import { digest } from '../../lib/digest.ts';
import { listBridges } from '../../proxmox/endpoints/nodes.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import type { ServedTemplate } from '../placements/index.ts';
import type { RecordedScan } from '../replication/index.ts';
import type { ScanFinding } from './scan-findings.ts';

const intervalMs = 60 * 60_000;

/** A bridge that the clones of a template need on a node. */
type BridgeUse = Pick<ServedTemplate, 'source' | 'node'> & { readonly bridge: string };

/**
 * Creates a check that lists the bridges of every online node hourly, and when the bridges or nodes in use change. Other
 * scans ask only the nodes that lack a bridge, so that the warning ends soon after the bridge is created.
 */
export function createBridgeCheck() {
  const checks = new Map<string, { at: number; inputs: string; facts: BridgeFacts }>();
  return async (scan: RecordedScan, served: readonly ServedTemplate[], earlier: readonly ScanFinding[]) => {
    const { clusterId, at, templates } = scan.observation;
    const uses = listBridgeUses(served, templates);
    if (uses.length === 0) return [];
    const nodes = listOnlineNodes(scan.observation);
    const inputs = digest([nodes, [...new Set(uses.map(({ node, bridge }) => `${node} ${bridge}`))].sort()]);
    const last = checks.get(clusterId);
    if (last?.inputs === inputs && Math.abs(at - last.at) < intervalMs)
      if (!(await hasGainedBridge(scan, uses, last.facts)))
        return findMissingBridges(uses, last.facts, earlier);
    const facts = await readBridgeFacts(
      scan,
      nodes,
      uses.map(({ bridge }) => bridge),
    );
    checks.set(clusterId, { at, inputs, facts });
    return findMissingBridges(uses, facts, earlier);
  };
}

/** Returns whether an online node that lacked a needed bridge, or could not be read, now lists a new bridge. */
async function hasGainedBridge(
  { client, observation, signal }: RecordedScan,
  uses: readonly BridgeUse[],
  facts: BridgeFacts,
): Promise<boolean> {
  const open = uses.filter(
    ({ node, bridge }) => !facts.bridges.has(node) || lacksBridge(facts, node, bridge),
  );
  const nodes = listOnlineNodes(observation).filter((name) => open.some(({ node }) => node === name));
  const gains = nodes.map(async (node) => {
    const listed = await ignoreProxmoxError(listBridges(client, node, { signal }));
    return listed?.some((bridge) => !facts.bridges.get(node)?.has(bridge));
  });
  return (await Promise.all(gains)).includes(true);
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
  const missing = uses.filter(({ node, bridge }) =>
    facts.bridges.has(node)
      ? lacksBridge(facts, node, bridge)
      : earlier.some(({ subject, nodes }) => subject === `bridge ${bridge}` && nodes?.includes(node)),
  );
  return [...Map.groupBy(missing, ({ bridge }) => bridge)].map(([bridge, group]) => {
    const nodes = [...new Set(group.map(({ node }) => node))].sort();
    const sources = [...new Set(group.map(({ source }) => source))];
    const describe = (max: number) =>
      `Clones of ${formatList(sources.map(formatTemplate), max)} cannot start on ${formatList(nodes, max)}, because bridge ${bridge} is missing there`;
    return {
      kind: 'DEGRADED',
      code: 'BRIDGE_MISSING',
      subject: `bridge ${bridge}`,
      title: 'Bridge missing',
      summary: describe(4),
      message: describe(Infinity),
      nodes,
      vmids: sources.map(({ vmid }) => vmid),
    };
  });
}

function formatList(names: readonly string[], max: number): string {
  const more = names.length - max;
  return new Intl.ListFormat('en-GB').format(more > 0 ? [...names.slice(0, max), `${more} more`] : names);
}
