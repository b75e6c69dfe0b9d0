import { pack } from '../../lib/pack.ts';
import type { GuestResource } from '../../proxmox/endpoints/cluster-resources.ts';
import type { TaskStatus } from '../../proxmox/endpoints/tasks.ts';
import type { ObservedAccess, TemplateDetails } from '../observation.ts';
import { facts, isExpiredBy, type ClusterEvent } from './freshness.ts';
import { VolumeListings } from './schedule.ts';

/** The fields of a guest's resource list entry that are compared to detect configuration changes. */
export type ListedGuest = Pick<
  GuestResource,
  'kind' | 'vmid' | 'node' | 'name' | 'template' | 'tags' | 'lock' | 'cores' | 'memory' | 'diskSize'
>;

/** The parts of a scan's result that `detectChange` compares with the cluster's current state. */
export interface ScanSummary {
  /** The length of the resource list, which determines the cost of a poll. */
  readonly rows: number;
  /** See `fingerprintResources`. */
  resources: string;
  /** The digest of a response in which a poll has found no change (see `pollTemplateResources`). */
  unchangedDigest?: string;
  /**
   * The VMIDs of all templates. The list shows a deletion at once, but a new template only with the next statistics
   * update (`pvestatd` in pve-manager).
   */
  vmids: number[];
  /** The VMIDs in `ClusterObservation.gone`, and those of the originals whose rebuild is awaited. */
  gone: number[];
  /** The names of the originals whose rebuild is awaited (see `listAwaitedOriginals`). */
  awaitedNames: string[];
  /** The originals that the scan could read, with the digests of their configurations. */
  originals: (Pick<GuestResource, 'kind' | 'node' | 'vmid'> & { digest: string })[];
  /**
   * The VMIDs of all templates that are not known to be copies. Unlike `originals`, this includes a template that the
   * scan met in the middle of its rebuild, while the list still showed the old one.
   */
  possibleOriginals: number[];
}

/** What a `ClusterReader` keeps between scans, so that only new or changed guests are read. */
export interface TemplateCache {
  guests: GuestCache;
  /** When the last scan began to read the configurations that were due, in epoch milliseconds. */
  scannedAt?: number;
  /** The same moment on the clock of the copies (see `toCopyInterval`). */
  copiesScannedAt?: number;
  /**
   * The summary of the last scan. Undefined before the first scan, if the last scan could not reach the cluster, or if
   * a change has been detected since.
   */
  lastScan?: ScanSummary;
  /** The latest finished tasks when `detectChange` last handled them. */
  seenTasks?: readonly TaskStatus[];
  /** The number of scans in progress. While it is above 0, neither the timer nor change detection starts a scan. */
  activeScans: number;
  listings: VolumeListings;
  /**
   * Keys (see `toContradictionKey`) of the template rows that contradicted the cached volume checks before the last scan.
   * They are remembered so that the same contradiction triggers only one new check.
   */
  contradictions: ReadonlySet<string>;
  /** Whether the next scan must read the firewall of every copy. */
  areFirewallsExpired: boolean;
  /** The VMIDs of the copies whose firewalls must be read again. */
  dueFirewalls: Set<number>;
  /** The pool of each possible template at the last scan, by VMID. */
  pools: ReadonlyMap<number, string | undefined>;
  /** The last successful reading of the permissions. */
  access?: ObservedAccess;
  /** See `ClusterReader.withNewTemplates`. */
  requested: Set<number>;
  /** VMIDs that Proxmox confirmed as unused. A VMID is not checked again until a guest has used it. */
  free: Set<number>;
  /** VMIDs that are in use but absent from the cluster's resource list. */
  taken: Set<number>;
  /** The conflicts with the guest list that the last scan ended with (see `repetition.ts`). */
  conflicts: readonly string[];
  /** The Proxmox version of each online node, and when it was fetched (in epoch milliseconds). */
  versions: Map<string, { version: string; readAt: number }>;
  /**
   * For each storage of an unknown type: whether it supports linked clones, and the configuration digest of the
   * template with which that was checked (see `checkStoragePlugins`).
   */
  plugins: Map<string, { digest: string; canLink: boolean }>;
}

export function createTemplateCache(): TemplateCache {
  return {
    guests: new GuestCache(),
    activeScans: 0,
    listings: new VolumeListings(),
    contradictions: new Set(),
    areFirewallsExpired: false,
    dueFirewalls: new Set(),
    pools: new Map(),
    requested: new Set(),
    free: new Set(),
    taken: new Set(),
    conflicts: [],
    versions: new Map(),
    plugins: new Map(),
  };
}

/** The guests that an event concerns. By default, it concerns all. */
export interface EventScope {
  readonly vmids?: readonly number[];
  readonly except?: readonly number[];
}

/** Expires the facts that name the event in `freshness.ts`. */
export function noteEvent(
  cache: TemplateCache,
  event: ClusterEvent,
  { vmids, except }: EventScope = {},
): void {
  const { guests, listings } = cache;
  // Without a summary, every poll reports a change until the next scan.
  if (isExpiredBy(facts.resources, event)) cache.lastScan = undefined;
  if (isExpiredBy(facts.configurations, event) || isExpiredBy(facts.copies, event))
    guests.expire(vmids ?? guests.listVmids().difference(new Set(except)));
  if (isExpiredBy(facts.volumes, event)) listings.expire();
  if (isExpiredBy(facts.copyFirewalls, event)) cache.areFirewallsExpired = true;
}

/** Makes the scan read the given guests again. */
export function noteOutdated(cache: TemplateCache, guests: readonly { vmid: number }[]): void {
  noteEvent(cache, 'reading-outdated', { vmids: guests.map(({ vmid }) => vmid) });
}

/**
 * Makes a scan read the guests whose pool has changed. Another guest may have taken the VMID and the name, and with
 * the cached configuration its pool would be recorded as that of the deleted template.
 */
export function expirePoolChanges(cache: TemplateCache, rows: readonly GuestResource[]): void {
  const changed = rows.filter(({ vmid, pool }) => cache.pools.get(vmid) !== pool);
  noteOutdated(cache, changed);
  cache.pools = new Map(rows.map(({ vmid, pool }) => [vmid, pool]));
}

/** Fingerprints a guest's entry in the resource list to detect changes. It omits the pool, as per-node lists do. */
export function fingerprintRow(row: ListedGuest): string {
  const { kind, node, name, tags, lock, cores, memory, diskSize } = row;
  return JSON.stringify([kind, node, name, [...tags].sort(), lock, cores, memory, diskSize]);
}

/** The result of the last read of a guest's configuration. */
export interface CachedGuest {
  /** Fingerprint of the guest's resource list entry at the time its configuration was read. */
  fingerprint: string;
  name: string;
  tags: string[];
  /** Creation time in epoch milliseconds. Not available for containers. */
  builtAt?: number;
  /** The template details; undefined if the guest is not a template. */
  details?: TemplateDetails;
}

/**
 * Guest configurations by VMID. This cache dominates memory use but is needed only once per scan, so it is
 * compressed about 20:1 between scans and decompressed on access.
 */
export class GuestCache {
  #guests: Map<number, CachedGuest> | undefined;
  /** Reads the compressed copy of `#guests`. Cleared on modification. */
  #unpack: (() => Map<number, CachedGuest>) | undefined;

  get(vmid: number): CachedGuest | undefined {
    return this.#open().get(vmid);
  }

  listVmids(): Set<number> {
    return new Set(this.#open().keys());
  }

  set(vmid: number, guest: CachedGuest): void {
    this.#openForWrite().set(vmid, guest);
  }

  /**
   * Makes the next scan read the given guests and check their volumes again. Expired entries are still used for
   * offline nodes.
   */
  expire(vmids: Iterable<number>): void {
    for (const vmid of vmids) {
      const guest = this.get(vmid);
      if (guest?.fingerprint) this.set(vmid, { ...guest, fingerprint: '' });
    }
  }

  retainOnly(vmids: ReadonlySet<number>): void {
    for (const vmid of this.#open().keys()) if (!vmids.has(vmid)) this.delete(vmid);
  }

  delete(vmid: number): void {
    if (this.#open().has(vmid)) this.#openForWrite().delete(vmid);
  }

  /** Compresses the cache. The next access decompresses it automatically. */
  pack(): void {
    if (!this.#guests) return;
    this.#unpack ??= pack(this.#guests);
    this.#guests = undefined;
  }

  #openForWrite(): Map<number, CachedGuest> {
    const guests = this.#open();
    this.#unpack = undefined;
    return guests;
  }

  #open(): Map<number, CachedGuest> {
    return (this.#guests ??= this.#unpack?.() ?? new Map<number, CachedGuest>());
  }
}
