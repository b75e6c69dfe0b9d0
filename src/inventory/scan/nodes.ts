import { compareStrings } from '../../lib/compare.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import type { ClusterResources, NodeResource } from '../../proxmox/endpoints/cluster-resources.ts';
import type { ClusterMember, ClusterStatus } from '../../proxmox/endpoints/cluster.ts';
import { getNodeVersion } from '../../proxmox/endpoints/nodes.ts';
import type { ObservedNode, ObservedNodeState, ObservedStorage } from '../observation.ts';
import type { TemplateCache } from './cache.ts';

/** All nodes of the cluster, sorted by name. A node is listed when it is online; what is in doubt is found later. */
export function observeNodes(resources: ClusterResources, status: ClusterStatus | undefined): ObservedNode[] {
  const rows = new Map(resources.nodes.map((row) => [row.node, row]));
  const members = new Map(status?.members.map((member) => [member.name, member]));
  return [...new Set([...rows.keys(), ...members.keys()])].sort().map((name) => {
    const row = rows.get(name);
    const state = decideState(row, members.get(name));
    return {
      name,
      state,
      cpus: row?.cores,
      memoryTotal: row?.memory,
      memoryUsed: row?.memoryUsed,
      guests: resources.guests.filter((guest) => guest.node === name).length,
      listed: state === 'ONLINE',
      failure: describeState(name, state),
    };
  });
}

/** Membership is live, statistics may be 10 s old: a node must be well by both to be online. */
function decideState(row: NodeResource | undefined, member: ClusterMember | undefined): ObservedNodeState {
  if (member?.online === false || row?.status === 'offline') return 'OFFLINE';
  return row?.status === 'online' ? 'ONLINE' : 'UNKNOWN';
}

function describeState(name: string, state: ObservedNodeState): ObservedNode['failure'] {
  if (state === 'ONLINE') return undefined;
  if (state === 'OFFLINE') return { code: 'NODE_OFFLINE', message: `Node ${name} is offline` };
  return {
    code: 'NODE_UNKNOWN',
    message: `Node ${name} is a member of the cluster but sends no statistics; look at its pvestatd service`,
  };
}

/** All storages of all nodes, sorted. */
export function observeStorages(resources: ClusterResources): ObservedStorage[] {
  return resources.storages
    .map(({ node, storage, type = 'unknown', shared, content, available, total, used }) => ({
      node,
      name: storage,
      type,
      shared,
      content,
      active: available,
      total,
      available: total === undefined || used === undefined ? undefined : Math.max(0, total - used),
    }))
    .sort((a, b) => compareStrings(a.node, b.node) || compareStrings(a.name, b.name));
}

/** A node is asked again after so long, milliseconds: it can be upgraded without a restart. */
const versionMaxAgeMs = 3_600_000;
/** A scan waits no longer for a version than this, milliseconds. */
const versionTimeoutMs = 5_000;

interface VersionReadOptions {
  client: ProxmoxClient;
  cache: Pick<TemplateCache, 'versions'>;
  signal?: AbortSignal;
}

/**
 * The nodes with their versions, which no list tells: a node is asked when it is new or came back, and each hour. One that
 * does not tell is asked again by the next scan.
 */
export function readNodeVersions(
  nodes: readonly ObservedNode[],
  reading: VersionReadOptions,
): Promise<ObservedNode[]> {
  return Promise.all(nodes.map(async (node) => ({ ...node, version: await readNodeVersion(node, reading) })));
}

async function readNodeVersion(
  { name, state }: ObservedNode,
  { client, cache: { versions }, signal }: VersionReadOptions,
): Promise<string | undefined> {
  const now = client.clock.now();
  const known = versions.get(name);
  if (state === 'ONLINE' && known && now - known.readAt < versionMaxAgeMs) return known.version;
  versions.delete(name);
  if (state !== 'ONLINE') return undefined;
  try {
    const { version } = await getNodeVersion(client, name, { signal, timeoutMs: versionTimeoutMs });
    versions.set(name, { version, readAt: now });
    return version;
  } catch {
    signal?.throwIfAborted();
    return undefined;
  }
}
