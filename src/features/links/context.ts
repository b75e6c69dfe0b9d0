import type { FamilyLookup } from '../../inventory/lineage/lineage.ts';
import type { ClusterObservation } from '../../inventory/observation.ts';
import { createTemplateCache, type TemplateCache } from '../../inventory/scan/cache.ts';
import { confirmObservation } from '../../inventory/scan/confirmation.ts';
import { observeCluster } from '../../inventory/scan/scanner.ts';
import { readTrackedTemplates, readTemplateRows } from '../../inventory/template-rows.ts';
import { JobError, type JobLogger } from '../../jobs/index.ts';
import type { Clock, Random } from '../../lib/clock.ts';
import { describeUnknownCluster } from '../../lib/suggestions.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import type { Store } from '../../store/store.ts';
import type { LinkEndpoint, Link } from './link.ts';
import type { LinkSide } from './plan/types.ts';

export interface LinksOptions {
  readonly links: readonly Link[];
  /** With the accounts of the clusters' own entries, by cluster id. */
  readonly clients: ReadonlyMap<string, ProxmoxClient>;
  /** Opens a client of the target as the link's token; whoever asked closes it. */
  connect(link: Link, entry: LinkEndpoint): ProxmoxClient;
  loadFamilyLookup(clusterId: string): Promise<FamilyLookup>;
  readonly store: Store;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: JobLogger;
}

/** What the parts of links work with. */
export interface LinkContext extends LinksOptions {
  /** What was read of each cluster's templates; theirs alone, as several look at once. */
  readonly caches: ReadonlyMap<string, TemplateCache>;
}

export function createLinkContext(options: LinksOptions): LinkContext {
  const ids = [...options.clients.keys()];
  return { ...options, caches: new Map(ids.map((id) => [id, createTemplateCache()])) };
}

/** @throws ReplicationError CLUSTER_NOT_FOUND */
export function getClient({ clients }: Pick<LinkContext, 'clients'>, clusterId: string): ProxmoxClient {
  const client = clients.get(clusterId);
  if (client) return client;
  throw new JobError('CLUSTER_NOT_FOUND', describeUnknownCluster(clusterId, [...clients.keys()]));
}

/** Looks at one of the two clusters, and writes nothing: its own scans do. */
export async function observeLinkedCluster(
  tools: LinkContext,
  clusterId: string,
  signal?: AbortSignal,
): Promise<ClusterObservation> {
  const { store, clock } = tools;
  const known = await readTrackedTemplates(store.prisma, await readClusterKey(tools, clusterId));
  const cache = tools.caches.get(clusterId) ?? createTemplateCache();
  return observeCluster({ client: getClient(tools, clusterId), clusterId, known, cache, clock, signal });
}

/** The same by what the nodes themselves say: the cluster's lists do not show yet what has just come. */
export function confirmLinkedCluster(
  tools: LinkContext,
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
export async function loadLinkSide(tools: LinkContext, observation: ClusterObservation): Promise<LinkSide> {
  const key = await readClusterKey(tools, observation.clusterId);
  const findFamily = await tools.loadFamilyLookup(key.id);
  return { observation, findFamily, rows: await readTemplateRows(tools.store.prisma, key) };
}

function readClusterKey({ store }: LinkContext, id: string) {
  return store.prisma.cluster.findUniqueOrThrow({ where: { id }, select: { id: true, host: true } });
}
