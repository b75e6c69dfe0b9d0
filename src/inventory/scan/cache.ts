import { deserialize, serialize } from 'node:v8';
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import type { GuestResource } from '../../proxmox/endpoints/cluster-resources.ts';
import type { TemplateDetails } from '../observation.ts';

/** The part of a list row that tells that a configuration may have changed. */
export type ListedGuest = Pick<
  GuestResource,
  'kind' | 'vmid' | 'node' | 'name' | 'template' | 'tags' | 'lock' | 'cores' | 'memory' | 'diskSize'
>;

/** What one process remembers of a cluster between scans, so that only what is new or changed is read again. */
export interface TemplateCache {
  guests: GuestCache;
  /** Ids that were found free; they are not asked for again until a guest has them. */
  free: Set<number>;
  /** Ids that are in no list and yet were not free. */
  taken: Set<number>;
  /** What nodes that are online said of their version, and when, epoch milliseconds. */
  versions: Map<string, { version: string; readAt: number }>;
}

export function createTemplateCache(): TemplateCache {
  return { guests: new GuestCache(), free: new Set(), taken: new Set(), versions: new Map() };
}

/** Changes when anything a list tells of a guest's configuration changes. The pool is no part of it. */
export function fingerprintRow(row: ListedGuest): string {
  const { kind, node, name, tags, lock, cores, memory, diskSize } = row;
  return JSON.stringify([kind, node, name, [...tags].sort(), lock, cores, memory, diskSize]);
}

/** What the last read of a guest's configuration said. */
export interface CachedGuest {
  /** Of the list row at the time of the read. */
  fingerprint: string;
  /** Epoch milliseconds. */
  readAt: number;
  name: string;
  tags: string[];
  /** When it was made, epoch milliseconds; containers do not say. */
  builtAt?: number;
  /** Undefined: the guest is no template. */
  details?: TemplateDetails;
}

/**
 * The guests of a cluster as they were read last, by vmid. It is looked at once a scan and takes more room than all else:
 * between scans it is packed, to a twentieth of that. Whoever looks meanwhile finds it unpacked.
 */
export class GuestCache {
  #guests: Map<number, CachedGuest> | undefined;
  /** What `#guests` was when it was packed; undefined once it has changed. */
  #packed: Buffer | undefined;

  get(vmid: number): CachedGuest | undefined {
    return this.#open().get(vmid);
  }

  set(vmid: number, guest: CachedGuest): void {
    this.#openForWrite().set(vmid, guest);
  }

  /** Forgets all guests but these. */
  retainOnly(vmids: ReadonlySet<number>): void {
    for (const vmid of this.#open().keys()) if (!vmids.has(vmid)) this.delete(vmid);
  }

  delete(vmid: number): void {
    if (this.#open().has(vmid)) this.#openForWrite().delete(vmid);
  }

  /** Takes little room until the next look. */
  pack(): void {
    if (!this.#guests) return;
    this.#packed ??= deflateRawSync(serialize(this.#guests), { level: 1 });
    this.#guests = undefined;
  }

  #openForWrite(): Map<number, CachedGuest> {
    const guests = this.#open();
    this.#packed = undefined;
    return guests;
  }

  #open(): Map<number, CachedGuest> {
    return (this.#guests ??= this.#packed ? unpack(this.#packed) : new Map<number, CachedGuest>());
  }
}

function unpack(packed: Buffer): Map<number, CachedGuest> {
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- pack() serialized this type in the same process
  return deserialize(inflateRawSync(packed)) as Map<number, CachedGuest>;
}
