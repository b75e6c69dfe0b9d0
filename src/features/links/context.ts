import { describeUnknownCluster } from '../../domain/unknown-cluster.ts';
import type { FamilyLookup } from '../../inventory/lineage/successors.ts';
import type { ClusterObservation } from '../../inventory/observation.ts';
import { proveObservation } from '../../inventory/proof/verification.ts';
import { ClusterReader } from '../../inventory/scan/reader.ts';
import { JobError, type JobLogger } from '../../jobs/index.ts';
import type { Clock, Random } from '../../lib/clock.ts';
import { createLimiter, type Limiter } from '../../lib/concurrency.ts';
import type { NodeEndpoint } from '../../lib/endpoint.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import type { Store } from '../../store/store.ts';
import type { ReplicationPolicy } from '../placements/index.ts';
import { createTrustSources, observeAndProve, readStoredCluster } from '../replication/index.ts';
import type { Link } from './link.ts';
import type { LinkSide } from './plan/types.ts';

export interface LinksOptions {
  readonly links: readonly Link[];
  /** Proxmox clients by cluster ID. They authenticate with the cluster credentials, not a link token. */
  readonly clients: ReadonlyMap<string, ProxmoxClient>;
  /** Creates a client that authenticates to the target with the link's token. The caller must close it. */
  connect(link: Link, entry: NodeEndpoint): ProxmoxClient;
  loadFamilyLookup(clusterId: string): Promise<FamilyLookup>;
  readNewestVmids(clusterId: string): Promise<ReadonlySet<number>>;
  readPolicy(clusterId: string): Promise<ReplicationPolicy>;
  readonly store: Store;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: JobLogger;
}

export interface LinkContext extends LinksOptions {
  /** By cluster ID. A link records nothing that it reads, so with the inventory's reader it would hide changes from the watch. */
  readonly readers: ReadonlyMap<string, ClusterReader>;
  /** By `<from> <to>`. The scans of a link's two clusters take turns, so that the later one has the last word. */
  readonly refreshes: ReadonlyMap<string, Limiter>;
}

export function createLinkContext(options: LinksOptions): LinkContext {
  return {
    ...options,
    readers: new Map([...options.clients].map(([id, client]) => [id, new ClusterReader(client)])),
    refreshes: new Map(options.links.map(({ from, to }) => [`${from} ${to}`, createLimiter(1)])),
  };
}

/** Returns a cluster's Proxmox client. Throws `CLUSTER_NOT_FOUND` for an unknown cluster. */
export function getClient({ clients }: Pick<LinkContext, 'clients'>, clusterId: string): ProxmoxClient {
  const client = clients.get(clusterId);
  if (client) return client;
  throw new JobError('CLUSTER_NOT_FOUND', describeUnknownCluster(clusterId, [...clients.keys()]));
}

export function getReader(context: LinkContext, clusterId: string): ClusterReader {
  return context.readers.get(clusterId) ?? new ClusterReader(getClient(context, clusterId));
}

/** Makes the next plan of a link read both clusters again. */
export function expireLinkedClusters({ readers }: LinkContext, { from, to }: Link): void {
  for (const id of [from, to]) readers.get(id)?.note('request-made');
}

/** Reads the state of a link's source or target cluster without updating the stored inventory. */
export async function observeLinkedCluster(
  context: LinkContext,
  clusterId: string,
  signal?: AbortSignal,
): Promise<ClusterObservation> {
  const trustSources = createTrustSources(context, clusterId);
  const cluster = {
    id: clusterId,
    client: getClient(context, clusterId),
    reader: getReader(context, clusterId),
  };
  return observeAndProve({ ...context, trustSources }, cluster, signal);
}

/**
 * Verifies a cluster's observed state by querying each node, because the cluster-wide guest list may not show
 * recent transfers yet.
 */
export async function confirmLinkedCluster(
  context: LinkContext,
  observation: ClusterObservation,
  signal?: AbortSignal,
): Promise<ClusterObservation> {
  const { clusterId } = observation;
  const client = getClient(context, clusterId);
  const confirmed = await getReader(context, clusterId).confirm(observation, { sources: [], signal });
  const trustSources = createTrustSources(context, clusterId);
  return proveObservation({ ...context, client, signal, trustSources }, confirmed);
}

/** Combines a cluster's scan result with what the database holds about it. */
export async function loadLinkSide(context: LinkContext, observation: ClusterObservation): Promise<LinkSide> {
  const findFamily = await context.loadFamilyLookup(observation.clusterId);
  const policy = await context.readPolicy(observation.clusterId);
  return { observation, policy, stored: await readStoredCluster(context, observation, findFamily) };
}
