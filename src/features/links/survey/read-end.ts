import type { ClusterObservation } from '../../../inventory/observe/observation.ts';
import { readKnownTemplates, readTemplateRows } from '../../../inventory/observe/known-templates.ts';
import { observeCluster } from '../../../inventory/observe/observe.ts';
import { createTemplateCache } from '../../../inventory/observe/template-cache.ts';
import { confirmObservation } from '../../../inventory/record/confirm.ts';
import { describeUnknownCluster } from '../../../lib/unknown-cluster.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { ReplicationError } from '../../replication/replication-error.ts';
import type { LinkTools } from '../links-options.ts';
import type { LinkEnd } from '../plan/link-plan.ts';

/** @throws ReplicationError CLUSTER_NOT_FOUND */
export function getClient({ clients }: Pick<LinkTools, 'clients'>, clusterId: string): ProxmoxClient {
  const client = clients.get(clusterId);
  if (client) return client;
  throw new ReplicationError('CLUSTER_NOT_FOUND', describeUnknownCluster(clusterId, [...clients.keys()]));
}

/** Looks at one of the two clusters, and writes nothing: its own scans do. */
export async function observeEnd(
  tools: LinkTools,
  clusterId: string,
  signal?: AbortSignal,
): Promise<ClusterObservation> {
  const { store, clock } = tools;
  const known = await readKnownTemplates(store.prisma, await readKey(tools, clusterId));
  const cache = tools.caches.get(clusterId) ?? createTemplateCache();
  return observeCluster({ client: getClient(tools, clusterId), clusterId, known, cache, clock, signal });
}

/** The same by what the nodes themselves say: the cluster's lists do not show yet what has just come. */
export function confirmEnd(
  tools: LinkTools,
  observation: ClusterObservation,
  signal?: AbortSignal,
): Promise<ClusterObservation> {
  const { clusterId } = observation;
  const cache = tools.caches.get(clusterId) ?? createTemplateCache();
  const nodes = observation.nodes.map(({ name }) => name);
  const client = getClient(tools, clusterId);
  return confirmObservation({ client, observation, cache, nodes, sources: [], signal });
}

/** What the store knows of it besides. */
export async function addRows(tools: LinkTools, observation: ClusterObservation): Promise<LinkEnd> {
  const key = await readKey(tools, observation.clusterId);
  const findFamily = await tools.retention?.loadFamilyLookup(key.id);
  return { observation, findFamily, rows: await readTemplateRows(tools.store.prisma, key) };
}

function readKey({ store }: LinkTools, id: string) {
  return store.prisma.cluster.findUniqueOrThrow({ where: { id }, select: { id: true, host: true } });
}
