import type { Clock } from '../../lib/clock.ts';
import type { Limiter } from '../../lib/concurrency.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import type { ClusterResources, GuestResource } from '../../proxmox/endpoints/cluster-resources.ts';
import type {
  ClusterObservation,
  ObservedGuest,
  ObservedNode,
  ObservedTemplate,
  ScanFailure,
} from '../observation.ts';
import type { TemplateCache } from './cache.ts';
import { findConnectionFailure, listCluster, requestStatus, type ClusterLists } from './cluster-lists.ts';
import { findFreeVmids, readGuests, type GuestReadOptions, type GuestReadResult } from './guests.ts';
import { observeNodes, observeStorages, readNodeVersions } from './nodes.ts';

/** A template that the store knows and does not hold for missing. */
export interface TrackedTemplate {
  vmid: number;
}

export interface ObserveOptions {
  client: ProxmoxClient;
  clusterId: string;
  known: readonly TrackedTemplate[];
  /** Kept for the life of the process, one a cluster. */
  cache: TemplateCache;
  clock: Clock;
  /** A template's configuration is read again after so many milliseconds even if no list shows a change. Default 10 min. */
  maxAgeMs?: number;
  /** Shared by all clusters that are scanned at the same time: who answers waits here until others are read. */
  limiter?: Pick<Limiter, 'run'>;
  signal?: AbortSignal;
}

const defaultMaxAgeMs = 10 * 60_000;

/**
 * Scans one cluster: three list calls, one configuration for each template that is new or changed, one question for each
 * known template that is in no list any more, and at times one for the version of each node. A cluster that cannot be
 * reached is an observation too; the promise rejects only when it is aborted.
 */
export async function observeCluster(options: ObserveOptions): Promise<ClusterObservation> {
  const { client, clusterId, clock, limiter, signal } = options;
  const at = clock.now();
  const status = await requestStatus(client, signal);
  const failure = findConnectionFailure(status);
  if (failure) return describeUnreachable({ clusterId, at, lists: { failure } });
  const read = async () => readCluster(options, { at, status });
  return limiter ? limiter.run(read, signal) : read();
}

async function readCluster(
  options: ObserveOptions,
  { at, status }: { at: number; status: Awaited<ReturnType<typeof requestStatus>> },
): Promise<ClusterObservation> {
  const { client, clusterId, cache, signal } = options;
  const lists = await listCluster(client, status, signal);
  if (!lists.resources) return describeUnreachable({ clusterId, at, lists });
  try {
    return await observeGuests(options, { at, lists, resources: lists.resources });
  } finally {
    cache.guests.pack();
  }
}

async function observeGuests(
  options: ObserveOptions,
  { at, lists, resources }: { at: number; lists: ClusterLists; resources: ClusterResources },
): Promise<ClusterObservation> {
  const { client, clusterId, cache, signal, maxAgeMs = defaultMaxAgeMs } = options;
  const guests = resources.guests.sort((a, b) => a.vmid - b.vmid);
  const known = new Set(options.known.map(({ vmid }) => vmid));
  pruneCache(cache, guests);

  const nodes = await readNodeVersions(observeNodes(resources, lists.status), { client, cache, signal });
  const online = new Set(nodes.filter(({ state }) => state === 'ONLINE').map(({ name }) => name));
  const suspects = guests.filter(({ vmid, template }) => template !== false || known.has(vmid));
  const reading = { client, cache, maxAgeMs, signal };
  const read = await readGuests(
    suspects.filter(({ node }) => online.has(node)),
    reading,
  );
  const sources = await readSources({ guests: guests.filter(({ node }) => online.has(node)), read, reading });

  const listed = new Set(guests.map(({ vmid }) => vmid));
  const wanted = new Set([...known, ...listMarkerSources(read)]);
  const absent = [...wanted].filter((vmid) => !listed.has(vmid)).sort((a, b) => a - b);
  const free = await findFreeVmids(client, { vmids: absent, cache, signal });

  const unseen = suspects.filter(
    ({ node, vmid, template }) => !online.has(node) && (template || known.has(vmid)),
  );
  const unconfirmed = absent.filter((vmid) => !free.includes(vmid));
  const guestReads = [...read, ...sources];
  return assembleObservation({
    clusterId,
    at,
    lists,
    resources,
    nodes,
    guestReads,
    unseen,
    known,
    free,
    unconfirmed,
    cache,
  });
}

/** Originals that markers name, but that no list calls a template: they were turned back, or their id was used again. */
function readSources({ guests, read, reading }: SourceReadInput): Promise<GuestReadResult[]> {
  const already = new Set(read.map(({ row }) => row.vmid));
  const named = new Set(listMarkerSources(read));
  return readGuests(
    guests.filter(({ vmid }) => named.has(vmid) && !already.has(vmid)),
    reading,
  );
}

interface SourceReadInput {
  guests: readonly GuestResource[];
  read: readonly GuestReadResult[];
  reading: GuestReadOptions;
}

/** Sources of other clusters' copies are not here. */
function listMarkerSources(read: readonly GuestReadResult[]): number[] {
  const markers = read.flatMap(({ read }) => read?.details?.marker ?? []);
  return markers.flatMap(({ source, passage }) => (passage === undefined ? source : []));
}

/** An id that is listed is not free, and a guest that is not listed is read afresh if it comes back. */
function pruneCache(cache: TemplateCache, guests: readonly GuestResource[]): void {
  const listed = new Set(guests.map(({ vmid }) => vmid));
  cache.guests.retainOnly(listed);
  for (const vmid of listed) cache.free.delete(vmid);
}

function describeUnreachable({ clusterId, at, lists }: UnreachableInput): ClusterObservation {
  const nothing = { nodes: [], storages: [], guests: [], templates: [], gone: [] };
  return { clusterId, at, reachable: false, failure: lists.failure, complete: false, ...nothing };
}

interface UnreachableInput {
  clusterId: string;
  at: number;
  lists: ClusterLists;
}

/** Everything that a scan collected. */
export interface ScanData {
  clusterId: string;
  at: number;
  lists: ClusterLists;
  resources: ClusterResources;
  nodes: readonly ObservedNode[];
  /** Guests on nodes that are online and may be templates. */
  guestReads: readonly GuestReadResult[];
  /** Rows of templates on nodes that are not. */
  unseen: readonly GuestResource[];
  /** Vmids that the store knows as templates. */
  known: ReadonlySet<number>;
  /** Vmids that are free for certain. */
  free: readonly number[];
  /** Vmids of known templates that are in no list, and not certainly gone. */
  unconfirmed: readonly number[];
  cache: TemplateCache;
}

/** Puts what a scan collected into its final form. */
export function assembleObservation(collected: ScanData): ClusterObservation {
  const { clusterId, at, lists, resources, guestReads, unseen, cache, unconfirmed } = collected;
  const { guestsHidden, storagesHidden } = lists.visibility ?? {};
  const nodes = collected.nodes.map((node) => applyNodeFailures(node, collected));
  const seen = guestReads.flatMap((one) => toObservedTemplate(one, collected.known));
  const templates = [...seen, ...unseen.map((row) => toOfflineTemplate(row, cache))].sort(
    (a, b) => a.vmid - b.vmid,
  );
  return {
    clusterId,
    at,
    reachable: true,
    failure: guestsHidden ?? lists.failure ?? storagesHidden ?? describeIncompleteList(unconfirmed),
    guestsHidden,
    quorate: lists.status?.quorate,
    version: lists.version,
    certificateEnd: lists.certificateEnd,
    pveName: lists.status?.name,
    nodes,
    storages: observeStorages(resources),
    guests: toObservedGuests(resources.guests, guestReads),
    templates,
    gone: [...collected.free, ...findFormerTemplates(guestReads)].sort((a, b) => a - b),
    complete:
      nodes.every(({ listed }) => listed) &&
      guestReads.every(({ failure }) => !failure) &&
      unconfirmed.length === 0,
  };
}

/** Guests that are no templates (any more) by the lists and by their configuration: one word alone is no proof. */
function findFormerTemplates(guestReads: readonly GuestReadResult[]): number[] {
  return guestReads
    .filter(({ row, read }) => row.template === false && read && !read.details)
    .map(({ row }) => row.vmid);
}

/** A node is not listed while we see nothing there, or a guest on it could be a template that nobody knows yet. */
function applyNodeFailures(node: ObservedNode, { guestReads, known, lists }: ScanData): ObservedNode {
  const doubt = guestReads.find(
    ({ row, failure }) => failure && row.node === node.name && !known.has(row.vmid),
  );
  const failure = node.failure ?? lists.visibility?.guestsHidden ?? doubt?.failure;
  return failure ? { ...node, listed: false, failure } : node;
}

function toObservedTemplate(
  { row, read, failure }: GuestReadResult,
  known: ReadonlySet<number>,
): ObservedTemplate[] {
  const { vmid, kind, node, pool, lock } = row;
  if (read?.details) {
    return [
      { vmid, kind, node, name: read.name, tags: read.tags, pool, lock, seen: true, details: read.details },
    ];
  }
  const isTemplate = row.template === true || (row.template === undefined && known.has(vmid));
  if (!failure || !isTemplate) return [];
  return [
    { vmid, kind, node, name: row.name ?? `VM ${vmid}`, tags: row.tags, pool, lock, seen: false, failure },
  ];
}

function toOfflineTemplate(row: GuestResource, cache: TemplateCache): ObservedTemplate {
  const { vmid, kind, node, tags, pool, lock } = row;
  const cached = cache.guests.get(vmid);
  const name = row.name ?? cached?.name ?? `VM ${vmid}`;
  return { vmid, kind, node, name, tags, pool, lock, seen: false, details: cached?.details };
}

/** What was read stands over what the lists say: those lag behind. */
function toObservedGuests(
  rows: readonly GuestResource[],
  guestReads: readonly GuestReadResult[],
): ObservedGuest[] {
  const reads = new Map(guestReads.map(({ row, read }) => [row.vmid, read]));
  return rows.map(({ vmid, kind, node, name, status, lock, tags, pool, ...row }) => {
    const read = reads.get(vmid);
    const template = read ? read.details !== undefined : row.template;
    const running = status !== 'stopped' && status !== 'unknown';
    const builtAt = read?.builtAt;
    return { vmid, kind, node, name: name ?? read?.name, template, running, lock, tags, pool, builtAt };
  });
}

function describeIncompleteList(unconfirmed: readonly number[]): ScanFailure | undefined {
  if (unconfirmed.length === 0) return undefined;
  return {
    code: 'LIST_CUT',
    message: `Known templates ${unconfirmed.join(', ')} are in no list, but their ids are not free: give the account VM.Audit on /vms`,
  };
}
