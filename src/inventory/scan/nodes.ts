import { compareStrings } from '../../lib/compare.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import type { ClusterResources, NodeResource } from '../../proxmox/endpoints/cluster-resources.ts';
import type { ClusterMember, ClusterStatus } from '../../proxmox/endpoints/cluster.ts';
import { findNodeVersion } from '../../proxmox/endpoints/nodes.ts';
import { isTooOldToReceive } from '../../proxmox/versions.ts';
import type { ObservedNode, ObservedNodeState, ObservedStorage } from '../observation.ts';
import type { TemplateCache } from './cache.ts';
import { facts, isFresh } from './freshness.ts';

/** Builds the cluster's node list, sorted by name, from its resource list and membership status. */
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

/**
 * Determines a node's state from the live cluster membership and from statistics that are up to 10 s old (`pvestatd`
 * in pve-manager). The node is offline if either source says so.
 */
function decideState(row: NodeResource | undefined, member: ClusterMember | undefined): ObservedNodeState {
  if (member?.online === false || row?.status === 'offline') return 'OFFLINE';
  return row?.status === 'online' ? 'ONLINE' : 'UNKNOWN';
}

function describeState(name: string, state: ObservedNodeState): ObservedNode['failure'] {
  if (state === 'ONLINE') return undefined;
  if (state === 'OFFLINE') return { code: 'NODE_OFFLINE', message: `Node ${name} is offline` };
  return {
    code: 'NODE_UNKNOWN',
    message: `Node ${name} is a cluster member but reports no statistics. Check its pvestatd service`,
  };
}

/** Returns all storages, sorted by node and name. */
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

interface VersionReadOptions {
  client: ProxmoxClient;
  cache: Pick<TemplateCache, 'versions'>;
  signal?: AbortSignal;
}

/**
 * Returns the nodes with their Proxmox versions added. A version is fetched when its node first appears or
 * comes back online, and hourly after that. The next scan retries failed requests. A node that is too old for another is
 * asked in every scan, because lookups fail there until its upgrade is seen.
 */
export function readNodeVersions(
  nodes: readonly ObservedNode[],
  readOptions: VersionReadOptions,
): Promise<ObservedNode[]> {
  const { versions } = readOptions.cache;
  const known = [...new Set(nodes.map(({ name }) => versions.get(name)?.version))];
  for (const [name, { version }] of versions)
    if (known.some((other) => isTooOldToReceive(version, other))) versions.delete(name);
  return Promise.all(
    nodes.map(async (node) => ({ ...node, version: await readNodeVersion(node, readOptions) })),
  );
}

async function readNodeVersion(
  { name, state }: ObservedNode,
  { client, cache: { versions }, signal }: VersionReadOptions,
): Promise<string | undefined> {
  const now = client.clock.now();
  const cached = versions.get(name);
  if (state === 'ONLINE' && cached && isFresh(facts.versions, cached.readAt, now)) return cached.version;
  versions.delete(name);
  if (state !== 'ONLINE') return undefined;
  const version = await findNodeVersion(client, name, signal);
  signal?.throwIfAborted();
  if (version !== undefined) versions.set(name, { version, readAt: now });
  return version;
}
