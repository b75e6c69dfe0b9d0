import { deserialize, serialize } from 'node:v8';
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import type { TemplateDetails } from './observation.ts';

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
export class GuestMemory {
  #guests: Map<number, CachedGuest> | undefined;
  /** What `#guests` was when it was packed; undefined once it has changed. */
  #packed: Buffer | undefined;

  get(vmid: number): CachedGuest | undefined {
    return this.#open().get(vmid);
  }

  set(vmid: number, guest: CachedGuest): void {
    this.#change().set(vmid, guest);
  }

  /** Forgets all guests but these. */
  keep(vmids: ReadonlySet<number>): void {
    for (const vmid of this.#open().keys()) if (!vmids.has(vmid)) this.delete(vmid);
  }

  delete(vmid: number): void {
    if (this.#open().has(vmid)) this.#change().delete(vmid);
  }

  /** Takes little room until the next look. */
  pack(): void {
    if (!this.#guests) return;
    this.#packed ??= deflateRawSync(serialize(this.#guests), { level: 1 });
    this.#guests = undefined;
  }

  #change(): Map<number, CachedGuest> {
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
