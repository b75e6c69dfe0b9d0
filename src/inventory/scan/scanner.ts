import type { Reason } from '../../domain/reason.ts';
import type { TrustRule } from '../../domain/trust.ts';
import type { Clock } from '../../lib/clock.ts';
import type { Limiter } from '../../lib/concurrency.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import type { ClusterResources, GuestResource } from '../../proxmox/endpoints/cluster-resources.ts';
import { isIncompleteName, toRegularName } from '../lineage/incomplete-name.ts';
import type {
  ClusterObservation,
  ObservedGuest,
  ObservedNode,
  ObservedStorage,
  ObservedTemplate,
  TemplateDetails,
} from '../observation.ts';
import type { AwaitableOriginal } from '../rebuilds/unconverted.ts';
import { readStamp } from '../stamps/stamp.ts';
import { hasOtherUsage } from '../stamps/volumes.ts';
import type { TemplateRow } from '../template-rows.ts';
import { confirmAbsentGuests, describeIncompleteList } from './absent-guests.ts';
import { expirePoolChanges, noteEvent, noteOutdated, type TemplateCache } from './cache.ts';
import { findConnectionFailure, listCluster, requestStatus, type ClusterLists } from './cluster-lists.ts';
import { expireChangedDisks } from './disk-probes.ts';
import { readGuests, type GuestReadResult } from './guests.ts';
import { hasOtherFirewall, isCopyRow, markDueFirewalls, type InheritanceRow } from './inheritance.ts';
import { addIsos } from './isos.ts';
import { checkLocks } from './locks.ts';
import { observeNodes, observeStorages, readNodeVersions } from './nodes.ts';
import { checkStoragePlugins } from './plugins.ts';
import { listConflicts, repeatUntilStable, type Pass } from './repetition.ts';
import { toCopyInterval } from './schedule.ts';
import { addStampReadings } from './stamps.ts';
import { isUnfinished } from './unfinished.ts';
import { checkTemplateVolumes, expireVolumeChecks } from './volumes.ts';
import { summarizeScan } from './watch.ts';

/** A template in the database that is not marked MISSING. */
export interface TrackedTemplate
  extends
    InheritanceRow,
    Partial<
      Pick<
        TemplateRow,
        | 'isReplica'
        | 'integrity'
        | 'integrityCode'
        | 'diskCreatedAt'
        | 'node'
        | 'contentStamp'
        | 'trustVerdict'
        | 'trustFacts'
        | 'poolClaim'
      >
    > {
  vmid: number;
  /** The recorded digest of the configuration. Null after a step has created or changed the template. */
  configDigest?: string | null;
}

export interface ObserveOptions {
  client: ProxmoxClient;
  clusterId: string;
  known: readonly TrackedTemplate[];
  /** The recorded originals, including deleted ones, whose rebuilds the poll looks for. */
  originals?: readonly AwaitableOriginal[];
  /** The cluster's template cache, which is reused across scans. */
  cache: TemplateCache;
  clock: Clock;
  /** Maximum age of a cached template configuration. Default: 10 minutes. */
  maxAgeMs?: number;
  trust?: TrustRule;
  /** Leaves out the firewalls, passwords and permissions, for a scan that compares no copies. */
  isSurvey?: boolean;
  /** Limits concurrent scans across clusters. A scan takes a slot only after its cluster responds. */
  limiter?: Pick<Limiter, 'run'>;
  signal?: AbortSignal;
}

/**
 * Scans a cluster with three cluster-wide requests, plus one request for each incomplete copy, one for each template
 * that is new, changed or no longer listed, and one for each storage of those templates (see also `stamps.ts`,
 * `disk-probes.ts`, `inheritance.ts` and `isos.ts`).
 * Lists the guests again if one changes meanwhile (see `repetition.ts`).
 * Occasionally also repeats the reads (see `freshness.ts`) and requests each node's version. An unreachable cluster is
 * reported in the result; the promise rejects only if the scan is aborted.
 */
export async function observeCluster(options: ObserveOptions): Promise<ClusterObservation> {
  const { client, clusterId, cache, clock, limiter, signal } = options;
  const at = clock.now();
  const status = await requestStatus(client, signal);
  const failure = findConnectionFailure(status);
  const reportUnreachable = (reason?: Reason) => {
    noteEvent(cache, 'cluster-lost');
    return describeUnreachable(clusterId, at, reason);
  };
  if (failure) return reportUnreachable(failure);
  const runPass = async (): Promise<Pass<ScanData | ClusterLists>> => {
    const lists = await listCluster(client, status, signal);
    if (!lists.resources) return { result: lists, conflicts: [] };
    const result = await collectGuests(options, { at, lists, resources: lists.resources });
    const reads = result.guestReads.map(({ row: { vmid, node }, failure }) => ({ vmid, node, failure }));
    return { result, conflicts: listConflicts(reads, result.unconfirmed) };
  };
  const read = async () => {
    try {
      expireChanged(options);
      markDueFirewalls(cache, options.known, clock.now());
      const { result, conflicts } = await repeatUntilStable(runPass, cache.conflicts);
      cache.conflicts = conflicts;
      if (!('guestReads' in result)) return reportUnreachable(result.failure);
      const checked = await checkTemplateVolumes(assembleObservation(result), options);
      const observation = await addStampReadings(checked, options);
      cache.lastScan = summarizeScan(result.resources, observation, options.originals);
      const withLocks = await checkLocks(await addIsos(observation, options), options);
      return { ...(await checkStoragePlugins(withLocks, options)), trust: options.trust };
    } finally {
      cache.guests.pack();
    }
  };
  return limiter ? limiter.run(read, signal) : read();
}

/** Expires the cached configurations that a step or another server's scan has superseded. */
function expireChanged({ known, cache }: ObserveOptions): void {
  const { guests } = cache;
  const changed = known.filter((row) => {
    const cached = guests.get(row.vmid)?.details;
    return (
      (row.configDigest !== undefined && row.configDigest !== cached?.digest) || hasOtherFirewall(row, cached)
    );
  });
  noteOutdated(cache, changed);
  // Check the volumes again if a row contradicts the cached check. A row's integrity depends on more than its volumes,
  // so the contradiction can persist. Each one therefore triggers only one new check.
  const contradictions = known.filter((row) => contradictsVolumeCheck(row, guests.get(row.vmid)?.details));
  const added = contradictions.filter((row) => !cache.contradictions.has(toContradictionKey(row)));
  noteOutdated(cache, added);
  cache.contradictions = new Set(contradictions.map(toContradictionKey));
}

function toContradictionKey({ vmid, integrity, diskCreatedAt, contentStamp }: TrackedTemplate): string {
  return JSON.stringify([vmid, integrity, diskCreatedAt, contentStamp]);
}

/** Returns whether a row contradicts the cached volume check, as it does after a newer check by another process. */
function contradictsVolumeCheck(
  { integrity, diskCreatedAt, contentStamp }: TrackedTemplate,
  details?: TemplateDetails,
): boolean {
  if (integrity === undefined || !details?.missingDisks) return false;
  if (hasOtherUsage(details, readStamp({ contentStamp })?.volumes ?? [])) return true;
  const isDamaged = details.missingDisks.length > 0;
  if (isDamaged !== (integrity === 'DISK_MISSING')) return true;
  return (diskCreatedAt?.getTime() ?? 0) > (details.diskCreatedAt ?? Infinity);
}

async function collectGuests(
  options: ObserveOptions,
  { at, lists, resources }: { at: number; lists: ClusterLists; resources: ClusterResources },
): Promise<ScanData> {
  const { client, clusterId, cache, clock, signal, maxAgeMs } = options;
  const guests = resources.guests.sort((a, b) => a.vmid - b.vmid);
  const known = new Set(options.known.map(({ vmid }) => vmid));
  pruneCache(cache, guests);
  const alwaysRead = known.union(cache.requested);
  const isExpected = ({ vmid, template }: GuestResource) => template !== false || alwaysRead.has(vmid);
  // The list's name and template flag lag by about 10 s (`pvestatd` in pve-manager), so a copy that looks incomplete
  // may be finished.
  const candidates = guests.filter((row) => isExpected(row) || isIncompleteName(row.name));
  // A configuration that was cached before the conversion would hide a new template.
  for (const { vmid, template } of candidates) if (template === false) cache.guests.delete(vmid);
  expirePoolChanges(cache, candidates);

  const nodes = await readNodeVersions(observeNodes(resources, lists.status), { client, cache, signal });
  const online = new Set(nodes.filter(({ state }) => state === 'ONLINE').map(({ name }) => name));
  // A scan may have waited minutes for its slot. Counting from its start would make the next scan repeat these reads.
  const interval = { from: cache.scannedAt, to: clock.now(), periodMs: maxAgeMs };
  // Guests on offline nodes miss their periodic rereads. Expire them, so that they are read when their node returns.
  const unreachable = guests.filter(({ node }) => !online.has(node));
  noteOutdated(cache, unreachable);
  const storages = resources.storages.filter(({ node, available }) => available && online.has(node));
  expireVolumeChecks(cache, { guests: candidates, storages, interval });
  await expireChangedDisks(options, { guests: candidates, storages, interval });
  const rows = new Map(options.known.map((row) => [row.vmid, row]));
  const copyInterval = toCopyInterval(
    interval,
    cache.copiesScannedAt,
    options.known.filter(isCopyRow).length,
  );
  const readOptions = {
    client,
    cache,
    interval,
    copyInterval,
    rows,
    skipsInheritance: options.isSurvey,
    signal,
  };
  const results = await readGuests(
    candidates.filter(({ node }) => online.has(node)),
    readOptions,
  );
  // Keep a guest that was read only because of its temporary name only if it turned out to be a template. An incomplete
  // copy may be migrating, so a failure to read it is not a failure of the scan.
  const read = results.filter((result) => isExpected(result.row) || result.read?.details);
  const readVmids = new Set(read.map(({ row }) => row.vmid));
  const markerSources = new Set(listMarkerSources(read));
  // A marker's source is not listed as a template if it was converted back or its VMID was reused.
  const sources = await readGuests(
    guests.filter(({ node, vmid }) => online.has(node) && markerSources.has(vmid) && !readVmids.has(vmid)),
    readOptions,
  );
  cache.scannedAt = interval.to;
  cache.copiesScannedAt = copyInterval.to;

  const listed = new Set(guests.map(({ vmid }) => vmid));
  const expected = new Set([...known, ...markerSources]);
  const absent = [...expected].filter((vmid) => !listed.has(vmid)).sort((a, b) => a - b);
  const { free, failure: probeFailure } = await confirmAbsentGuests(client, { vmids: absent, cache, signal });

  const offline = candidates.filter(
    ({ node, vmid, template }) => !online.has(node) && (template || known.has(vmid)),
  );
  const unconfirmed = absent.filter((vmid) => !free.includes(vmid));
  const guestReads = [...read, ...sources];
  return {
    clusterId,
    at,
    lists,
    resources,
    nodes,
    guestReads,
    offline,
    known,
    free,
    unconfirmed,
    probeFailure,
    cache,
  };
}

/** Lists the source VMIDs recorded in the guests' lineage markers, except for sources in other clusters. */
function listMarkerSources(read: readonly GuestReadResult[]): number[] {
  const markers = read.flatMap(({ read }) => read?.details?.marker ?? []);
  return markers.flatMap(({ source, transfer }) => (transfer === undefined ? source : []));
}

/** Evicts cached guests that are no longer listed, and stops treating listed VMIDs as free. */
function pruneCache(cache: TemplateCache, guests: readonly GuestResource[]): void {
  const listed = new Set(guests.map(({ vmid }) => vmid));
  cache.guests.retainOnly(listed);
  for (const vmid of listed) cache.free.delete(vmid);
}

function describeUnreachable(clusterId: string, at: number, failure?: Reason): ClusterObservation {
  const emptyLists = { nodes: [], storages: [], guests: [], templates: [], gone: [] };
  return { clusterId, at, reachable: false, failure, complete: false, ...emptyLists };
}

/** The raw data collected by a scan. */
export interface ScanData {
  clusterId: string;
  at: number;
  lists: ClusterLists;
  resources: ClusterResources;
  nodes: readonly ObservedNode[];
  /** The results of reading the configuration of each possible template on an online node. */
  guestReads: readonly GuestReadResult[];
  /** Templates on nodes that are not online. */
  offline: readonly GuestResource[];
  /** VMIDs of the tracked templates. */
  known: ReadonlySet<number>;
  free: readonly number[];
  /** VMIDs of known templates that Proxmox no longer lists but whose deletion has not been confirmed. */
  unconfirmed: readonly number[];
  /** Set if Proxmox gave no usable response about one of those VMIDs. */
  probeFailure?: Reason;
  cache: TemplateCache;
}

/** Builds the result of a cluster scan from the raw data that the scan collected. */
export function assembleObservation(collected: ScanData): ClusterObservation {
  const { clusterId, at, lists, resources, offline, cache, unconfirmed, probeFailure } = collected;
  const storages = observeStorages(resources);
  const guestReads = collected.guestReads.map((result) => hideUnfinished(result, storages));
  const { guestsHidden, storagesHidden } = lists.visibility ?? {};
  const nodes = collected.nodes.map((node) => applyNodeFailures(node, collected));
  const observed = guestReads.flatMap((result) => toObservedTemplate(result, collected.known));
  const templates = [...observed, ...offline.map((row) => toOfflineTemplate(row, cache))].sort(
    (a, b) => a.vmid - b.vmid,
  );
  return {
    clusterId,
    at,
    reachable: true,
    failure:
      guestsHidden ?? lists.failure ?? storagesHidden ?? describeIncompleteList(unconfirmed, probeFailure),
    guestsHidden,
    quorate: lists.status?.quorate,
    version: lists.version,
    certificateEnd: lists.certificateEnd,
    pveName: lists.status?.name,
    nodes,
    storages,
    guests: toObservedGuests(resources.guests, guestReads),
    templates,
    gone: [...collected.free, ...findFormerTemplates(guestReads, collected.known)].sort((a, b) => a - b),
    complete:
      nodes.every(({ listed }) => listed) &&
      guestReads.every(({ failure }) => !failure) &&
      unconfirmed.length === 0,
  };
}

function hideUnfinished(result: GuestReadResult, storages: readonly ObservedStorage[]): GuestReadResult {
  const { row, read } = result;
  return read && isUnfinished(row, read.details, storages)
    ? { ...result, read: { ...read, details: undefined } }
    : result;
}

/**
 * Finds guests that are not templates according to both the resource list and their configuration. The list has no flag
 * yet for a guest that has just taken a template's VMID, and no later poll would show that change.
 */
function findFormerTemplates(guestReads: readonly GuestReadResult[], known: ReadonlySet<number>): number[] {
  return guestReads
    .filter(({ row }) => row.template === false || (row.template === undefined && known.has(row.vmid)))
    .filter(({ read }) => read && !read.details)
    .map(({ row }) => row.vmid);
}

/** Marks a node as not fully listed if a hidden or unreadable guest could be an untracked template. */
function applyNodeFailures(node: ObservedNode, { guestReads, known, lists }: ScanData): ObservedNode {
  const failedRead = guestReads.find(
    ({ row, failure }) => failure && row.node === node.name && !known.has(row.vmid),
  );
  const failure = node.failure ?? lists.visibility?.guestsHidden ?? failedRead?.failure;
  return failure ? { ...node, listed: false, failure } : node;
}

function toObservedTemplate(
  { row, read, failure }: GuestReadResult,
  known: ReadonlySet<number>,
): ObservedTemplate[] {
  const { vmid, kind, node, pool, lock } = row;
  if (read?.details) {
    const { name, tags, details } = read;
    // A lock counts only if both show it, because the list lags and the configuration may come from the cache.
    return [{ vmid, kind, node, name, tags, pool, lock: lock && details.lock, isRead: true, details }];
  }
  const isTemplate = row.template === true || (row.template === undefined && known.has(vmid));
  if (!failure || !isTemplate) return [];
  return [
    {
      vmid,
      kind,
      node,
      name: toRegularName(row.name ?? `VM ${vmid}`, vmid),
      tags: row.tags,
      pool,
      lock,
      isRead: false,
      failure,
    },
  ];
}

function toOfflineTemplate(row: GuestResource, cache: TemplateCache): ObservedTemplate {
  const { vmid, kind, node, tags, pool, lock } = row;
  const cached = cache.guests.get(vmid);
  const known = cached?.details?.assignedName ? cached.name : (row.name ?? cached?.name);
  const name = toRegularName(known ?? `VM ${vmid}`, vmid);
  return { vmid, kind, node, name, tags, pool, lock, isRead: false, details: cached?.details };
}

/** Merges each guest's resource list entry with the data read from its configuration. */
function toObservedGuests(
  rows: readonly GuestResource[],
  guestReads: readonly GuestReadResult[],
): ObservedGuest[] {
  const reads = new Map(guestReads.map((result) => [result.row.vmid, result]));
  return rows.map(({ vmid, kind, node, name, status, lock, tags, pool, ...row }) => {
    const { read, failure } = reads.get(vmid) ?? {};
    const template = read ? read.details !== undefined : row.template;
    const running = status !== 'stopped' && status !== 'unknown';
    const builtAt = read?.builtAt;
    return {
      vmid,
      kind,
      node,
      name: name ?? read?.name,
      template,
      running,
      lock,
      tags,
      pool,
      builtAt,
      failure,
    };
  });
}
