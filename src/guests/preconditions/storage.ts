import type { Reason } from '../../domain/reason.ts';
import type { ObservedStorage } from '../../inventory/observation.ts';
import { compareStrings } from '../../lib/compare.ts';
import type { GuestKind } from '../../proxmox/guests/address.ts';
import type { Disk } from '../../proxmox/guests/disks.ts';
import { diskContent, getLinkedCloneSupport, isFileStorage } from '../../proxmox/storage-types.ts';

/** A cluster's storages, indexed by node and name. */
export interface StorageMap {
  find(node: string, name: string): ObservedStorage | undefined;
  /** Lists a node's storages, sorted by name. */
  all(node: string): ObservedStorage[];
  /** Whether the scan found a storage with this name on any node. */
  isSeen(name: string): boolean;
  /** Lists a node's storages that accept disks of this guest kind, in order of preference (see `sortByPreference`). */
  usable(node: string, kind: GuestKind): readonly ObservedStorage[];
}

export function createStorageMap(storages: readonly ObservedStorage[]): StorageMap {
  const byKey = new Map(storages.map((storage) => [`${storage.node}/${storage.name}`, storage]));
  const usable = new Map<string, readonly ObservedStorage[]>();
  return {
    find: (node, name) => byKey.get(`${node}/${name}`),
    all: (node) =>
      storages.filter((storage) => storage.node === node).sort((a, b) => compareStrings(a.name, b.name)),
    isSeen: (name) => storages.some((storage) => storage.name === name),
    usable: (node, kind) => {
      const key = `${node}/${kind}`;
      const sorted =
        usable.get(key) ??
        sortByPreference(
          node,
          storages.filter((storage) => acceptsDisks(storage, kind)),
        );
      usable.set(key, sorted);
      return sorted;
    },
  };
}

/**
 * The directory storage that the setup creates for downloads. It may also allow guest disks, but only to hold a
 * temporary clone whose disk format is converted. It receives templates only if it is chosen by name.
 */
export const stagingStorage = 'template-hub';

/**
 * The content types of the staging storage. `images` lets a template on ZFS be cloned there first, so that it can then
 * be migrated to a node without ZFS.
 */
export const stagingContent = 'import,iso,images';

/** Lists the storages of a node that may receive a template: the one that is `named`, or all in order of preference. */
export function listDestinations(
  map: StorageMap,
  node: string,
  kind: GuestKind,
  named?: string,
): ObservedStorage[] {
  return map.usable(node, kind).filter(({ name }) => (named ? name === named : name !== stagingStorage));
}

/**
 * Sorts a node's storages so that the one that it uses for guests comes first. Each criterion only breaks the ties of
 * the previous ones.
 *
 * @param all - The storages of all nodes that accept the same kind of guest.
 */
function sortByPreference(node: string, all: readonly ObservedStorage[]): ObservedStorage[] {
  const candidates = all.filter(({ name }) => name !== stagingStorage);
  const withLocal = new Set(candidates.flatMap((storage) => (storage.shared ? [] : storage.node)));
  const hasLocalEverywhere = candidates.every((storage) => withLocal.has(storage.node));
  const rank = (storage: ObservedStorage): number[] => {
    const onAllNodes = candidates.filter(({ name }) => name === storage.name);
    const isFile = isFileStorage(storage.type);
    return [
      // Rank a NAS last if every node has local storage. A local template can be cloned to the NAS, but a template on
      // the NAS cannot be cloned to another node's local storage (`clone_vm` in qemu-server).
      !(storage.shared && isFile && hasLocalEverywhere),
      storage.guests ?? 0,
      onAllNodes.reduce((sum, { guests = 0 }) => sum + guests, 0),
      // If the guest counts do not decide, guess from the storage type. Ceph is usually installed to hold guests, and
      // so is the local block storage that the Proxmox installer creates.
      storage.type === 'rbd',
      supportsLinkedClones(storage),
      !storage.shared,
      !isFile,
      onAllNodes.length,
    ].map(Number);
  };
  const ranked = all.flatMap((storage) => (storage.node === node ? { storage, ranks: rank(storage) } : []));
  return ranked
    .sort(
      (a, b) =>
        b.ranks.map((value, index) => value - (a.ranks[index] ?? 0)).find(Boolean) ??
        byFreeSpace(a.storage, b.storage),
    )
    .map(({ storage }) => storage);
}

/** Returns whether the storage is active and allows disks of this guest kind. */
export function acceptsDisks(storage: ObservedStorage, kind: GuestKind): boolean {
  return storage.active && storage.content.includes(diskContent[kind]);
}

/** The storages that will hold a guest's disks. */
export interface DiskRequest {
  kind: GuestKind;
  storages: readonly string[];
  /** Whether the storages must support linked clones. */
  linkedClones?: boolean;
}

/** Lists the reasons why storages of a node cannot hold a guest's disks. */
export function findStorageBlockers(map: StorageMap, node: string, request: DiskRequest): Reason[] {
  return request.storages.flatMap((name): Reason[] => {
    const storage = map.find(node, name);
    if (!storage || !acceptsDisks(storage, request.kind)) {
      const message = `Storage ${name} is unavailable on node ${node} or does not accept guest disks`;
      const cause = storage?.active
        ? undefined
        : ({ type: 'inactive-storage', storage: name, node } as const);
      return [{ code: 'STORAGE_UNAVAILABLE', message, cause }];
    }
    if (!request.linkedClones || supportsLinkedClones(storage)) return [];
    const message = `Storage ${name} (${storage.type}) on node ${node} does not support linked clones`;
    return [{ code: 'STORAGE_CANNOT_HOLD_BASES', message }];
  });
}

/** Returns a cluster-wide key: `name` for shared storage, `node/name` for local storage. */
export function getStorageKey({
  node,
  name,
  shared,
}: Pick<ObservedStorage, 'node' | 'name' | 'shared'>): string {
  return shared ? name : `${node}/${name}`;
}

/** Parses a key of `getStorageKey`. Shared storage has no node. */
export function parseStorageKey(key: string): { storage: string; node?: string } {
  const [first = key, second] = key.split('/');
  return second === undefined ? { storage: first } : { storage: second, node: first };
}

export function byFreeSpace(a: ObservedStorage, b: ObservedStorage): number {
  return (b.available ?? 0) - (a.available ?? 0) || compareStrings(a.name, b.name);
}

export type VolumeFormat = 'raw' | 'qcow2' | 'vmdk' | 'subvol';

const blockTypes = new Set(['lvmthin', 'lvm', 'btrfs', 'rbd']);
const thinTypes = new Set(['dir', 'nfs', 'cifs', 'btrfs', 'lvmthin', 'rbd']);

/**
 * Returns whether a storage supports linked clones of VMs. An unknown storage type (a third-party plugin) is assumed to
 * support them, unless Proxmox's feature check has reported otherwise (`canLink`).
 */
export function supportsLinkedClones({ type, canLink }: Pick<ObservedStorage, 'type' | 'canLink'>): boolean {
  return getLinkedCloneSupport(type, 'qemu') ?? canLink ?? true;
}

/** Returns whether a storage is thin-provisioned. ZFS counts as thick unless it is known to be sparse. */
export function isThinStorage({ type, sparse }: Pick<ObservedStorage, 'type' | 'sparse'>): boolean {
  return type === 'zfspool' ? sparse === true : thinTypes.has(type);
}

/** Infers a volume's format from its name and storage type. */
export function getVolumeFormat(disk: Pick<Disk, 'volume'>, type: string): VolumeFormat {
  const volume = disk.volume ?? '';
  if (volume.endsWith('.qcow2')) return 'qcow2';
  if (volume.endsWith('.vmdk')) return 'vmdk';
  if (volume.endsWith('.subvol')) return 'subvol';
  return type === 'zfspool' && /[:/](?:subvol|basevol)-/.test(volume) ? 'subvol' : 'raw';
}

export interface VolumeMigration {
  from: string;
  format: VolumeFormat;
  to: string;
}

/**
 * Returns whether an offline migration can move a local volume between two storage types. Migration never changes a
 * volume's format, so non-raw images can move only between file storages, and ZFS volumes only between ZFS pools. See
 * `volume_transfer_formats` in pve-storage.
 */
export function canMigrateVolume({ from, format, to }: VolumeMigration): boolean {
  if (from === 'zfspool' || to === 'zfspool') return from === to;
  if (format === 'subvol') return from === to;
  if (format !== 'raw') return isFileStorage(from) && isFileStorage(to);
  if (isFileStorage(from) || blockTypes.has(from)) return isFileStorage(to) || blockTypes.has(to);
  return from === to;
}
