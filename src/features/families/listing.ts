/**
 * Compares a channel with `/cluster/resources`, where provisioning tools look templates up. That list takes names
 * and template flags from statistics, so it shows a rename about 10 s late.
 */
import type { Clock } from '../../lib/clock.ts';
import { describeError } from '../../lib/hub-error.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { listClusterResources } from '../../proxmox/endpoints/cluster-resources.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import type { Store } from '../../store/store.ts';
import { planNamesAndTags, toChannelTag, type ManagedCluster } from '../names/index.ts';
import { expandAlias, readEvaluation, toProxmoxName } from '../placements/index.ts';
import { loadFamilyTags } from './naming-inputs.ts';
import { explainListingDelay } from './plan/listing.ts';

/** An online node on which a search for a channel's alias or tag does not give the right result yet. */
export interface ListingDelay {
  readonly clusterId: string;
  readonly node: string;
  readonly reason: string;
}

interface ChannelKey {
  readonly family: string;
  readonly channel: string;
}

export interface ListingService {
  /** Sends one request to each cluster that uses the channel's alias or tag. A failed request is a delay too. */
  findDelays(key: ChannelKey): Promise<ListingDelay[]>;
}

interface ListingContext {
  readonly store: Store;
  readonly clock: Clock;
  readonly clients: ReadonlyMap<string, ProxmoxClient>;
}

/** @param settled - Waits until the channels reflect the runs that have finished. */
export function createListingService(context: ListingContext, settled: () => Promise<void>): ListingService {
  return {
    findDelays: async (key) => {
      await settled();
      const { clusters } = await readEvaluation(context);
      const findFamily = await loadFamilyTags(context);
      const delays = clusters.map((evaluation) =>
        findClusterDelays(context, { evaluation, findFamily }, key),
      );
      return (await Promise.all(delays)).flat();
    },
  };
}

async function findClusterDelays(
  { store, clients }: ListingContext,
  cluster: ManagedCluster,
  key: ChannelKey,
): Promise<ListingDelay[]> {
  const clusterId = cluster.evaluation.id;
  const client = clients.get(clusterId);
  const templates = await listCandidates(store, cluster, key);
  if (!client || templates.length === 0) return [];
  try {
    const { guests } = await listClusterResources(client, { type: 'vm' });
    const listed = new Map(guests.map((guest) => [guest.vmid, guest]));
    return templates.flatMap(({ node, labels, desired }) => {
      const reason = explainListingDelay(labels, desired, listed.get(desired.vmid));
      return reason === undefined ? [] : { clusterId, node, reason };
    });
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    const reason = `Proxmox did not list its guests: ${describeError(error)}`;
    return [...new Set(templates.map(({ node }) => node))].map((node) => ({ clusterId, node, reason }));
  }
}

/** Lists the templates on online nodes that could have the channel's alias or tag. */
async function listCandidates(store: Store, cluster: ManagedCluster, { family, channel }: ChannelKey) {
  const { aliases, nodes } = cluster.evaluation;
  const alias = aliases.find((item) => item.family.name === family && item.channel === channel);
  const online = new Set(nodes.filter(({ state }) => state === 'ONLINE').map(({ name }) => name));
  const { plans } = await planNamesAndTags(store.prisma, cluster);
  return plans.flatMap(({ guest: { row, familyTags }, name, wanted }) => {
    const { node, vmid } = row;
    // All families use the same channel tags, whereas an alias is unique.
    const tags =
      familyTags?.family === family ? familyTags.own.filter((tag) => tag === toChannelTag(channel)) : [];
    if (!online.has(node) || (!alias && tags.length === 0)) return [];
    const labels = { name: alias && expandAlias(alias.pattern, node), tags };
    return { node, labels, desired: { vmid, name: toProxmoxName(name), tags: wanted.channels } };
  });
}
