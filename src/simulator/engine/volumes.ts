import type { WorldVolume } from '../world/schema.ts';
import { parseVolumeId } from './drives.ts';

export interface Volume {
  readonly storage: string;
  /** The node that holds the volume, or undefined if the storage is shared. */
  readonly node?: string;
  /** The part of the volume ID after the colon. */
  readonly name: string;
  readonly vmid?: number;
  readonly format: string;
  readonly content: string;
  size: number;
  /** The snapshot `__base__`, from which ZFS makes linked clones, if the volume was resized or written to since. */
  snapshot?: Readonly<Pick<Volume, 'size' | 'image'>>;
  /** The number of bytes written to the volume. */
  data: number;
  /** While a copy writes through the page cache: the part of `data` that has reached the storage, until `flushAt`. */
  cache?: { readonly flushed: number; readonly flushAt: number };
  /** The bytes that a linked clone without a `parent`, as on LVM-thin, shares with its base. They take no space. */
  readonly sharedData?: number;
  /** A label for the data on the volume. Complete copies inherit it, and the Proxmox API never reveals it. */
  image?: string;
  /** Whether a full thin pool has discarded writes to the volume. */
  isDamaged?: boolean;
  /** Whether a migration wrote the volume. It does not protect a base volume, as a conversion does. */
  isMigrated?: boolean;
  system?: WorldVolume['system'];
  readonly file?: WorldVolume['file'];
  readonly backup?: WorldVolume['backup'];
  /** The name of the base volume, if this is a linked clone. */
  readonly parent?: string;
  /** The time at which the volume was created, in epoch seconds. */
  readonly createdAt: number;
}

export class VolumeRegistry {
  /** Volumes keyed by storage, then by node (`*` if shared) and name. */
  readonly #storages = new Map<string, Map<string, Volume>>();

  add(volume: Volume): void {
    const volumes = this.#storages.get(volume.storage) ?? new Map<string, Volume>();
    volumes.set(describeKey(volume), volume);
    this.#storages.set(volume.storage, volumes);
  }

  remove(volume: Volume): void {
    this.#storages.get(volume.storage)?.delete(describeKey(volume));
  }

  /** Finds a volume by name on shared storage or on the node's local storage. */
  find(storage: string, name: string, node: string | undefined): Volume | undefined {
    const volumes = this.#storages.get(storage);
    return volumes?.get(describeKey({ name, node })) ?? volumes?.get(describeKey({ name, node: undefined }));
  }

  /** Finds a volume by its `<storage>:<name>` ID. Returns undefined for `none`, `cdrom` and paths. */
  findById(volumeId: string, node: string): Volume | undefined {
    const id = parseVolumeId(volumeId);
    return id && this.find(id.storage, id.name, node);
  }

  list(): Volume[] {
    return [...this.#storages.values()].flatMap((volumes) => [...volumes.values()]);
  }

  /** Lists the volumes of a storage that are visible from the node. */
  listOn(storage: string, node: string | undefined): Volume[] {
    return [...(this.#storages.get(storage)?.values() ?? [])].filter(
      (volume) => volume.node === undefined || node === undefined || volume.node === node,
    );
  }

  /** Lists the linked clones of a base volume. */
  listChildren(base: Volume): Volume[] {
    return this.listOn(base.storage, base.node).filter((volume) => volume.parent === readOwnName(base));
  }

  /** Finds the base volume of a linked clone. */
  findParent({ storage, node, parent }: Volume): Volume | undefined {
    if (parent === undefined) return undefined;
    return this.listOn(storage, node).find((volume) => readOwnName(volume) === parent);
  }
}

/** Returns a volume's name without that of its base. Its own linked clones refer to it by this name. */
export function readOwnName({ name, parent }: Volume): string {
  return parent === undefined ? name : name.replace(`${parent}/`, '');
}

/** Gives a finished copy the contents of its source, with another `image` label if the copy is damaged. */
export function inheritContents(copy: Volume, { image, system }: Volume, data: number): void {
  if (!copy.isDamaged) copy.data = data;
  // Closing the device flushes it.
  delete copy.cache;
  Object.assign(copy, { image: copy.isDamaged ? `damaged ${image ?? 'data'}` : image, system });
}

export function describeVolume(volume: Pick<Volume, 'storage' | 'name'>): string {
  return `${volume.storage}:${volume.name}`;
}

function describeKey({ name, node }: Pick<Volume, 'name' | 'node'>): string {
  return `${node ?? '*'}|${name}`;
}
