import type { ObservedStorage } from '../../inventory/observation.ts';
import { compareStrings } from '../../lib/compare.ts';
import type { GuestKind } from '../../proxmox/guests/address.ts';
import type { Disk } from '../../proxmox/guests/disks.ts';

/** The storages of a cluster, found by node and name. */
export interface StorageMap {
  find(node: string, name: string): ObservedStorage | undefined;
  /** Every storage of a node, by name. */
  all(node: string): ObservedStorage[];
  /** Whether any node has a storage of this name, as far as was seen. */
  isSeen(name: string): boolean;
  /** Storages of a node that can take disks of this kind of guest now, the roomiest first. */
  usable(node: string, kind: GuestKind): ObservedStorage[];
}

export function createStorageMap(storages: readonly ObservedStorage[]): StorageMap {
  const byKey = new Map(storages.map((storage) => [`${storage.node}/${storage.name}`, storage]));
  return {
    find: (node, name) => byKey.get(`${node}/${name}`),
    all: (node) =>
      storages.filter((storage) => storage.node === node).sort((a, b) => compareStrings(a.name, b.name)),
    isSeen: (name) => storages.some((storage) => storage.name === name),
    usable: (node, kind) =>
      storages.filter((storage) => storage.node === node && acceptsDisks(storage, kind)).sort(byFreeSpace),
  };
}

/** Whether new disks can be put on the storage now. */
export function acceptsDisks(storage: ObservedStorage, kind: GuestKind): boolean {
  return storage.active && storage.content.includes(kind === 'qemu' ? 'images' : 'rootdir');
}

/** One name for what is one disk behind it: a shared storage is the same from every node. */
export function getStorageKey({
  node,
  name,
  shared,
}: Pick<ObservedStorage, 'node' | 'name' | 'shared'>): string {
  return shared ? name : `${node}/${name}`;
}

function byFreeSpace(a: ObservedStorage, b: ObservedStorage): number {
  return (b.available ?? 0) - (a.available ?? 0) || compareStrings(a.name, b.name);
}

/** How a volume's bytes are laid out; what an offline migration keeps as it is. */
export type VolumeFormat = 'raw' | 'qcow2' | 'vmdk' | 'subvol';

const fileTypes = new Set(['dir', 'nfs', 'cifs']);
const blockTypes = new Set(['lvmthin', 'lvm', 'btrfs', 'rbd']);
const thinTypes = new Set(['dir', 'nfs', 'cifs', 'btrfs', 'lvmthin', 'rbd']);
const fullCloneOnlyTypes = new Set(['lvm', 'iscsi', 'iscsidirect']);

/** Whether bases of linked clones can lie on a storage of this type; of unknown types nobody can tell, so they may. */
export function supportsLinkedClones(type: string): boolean {
  return !fullCloneOnlyTypes.has(type);
}

/** Whether a storage of this type keeps images as files, and so in any format. */
export function isFileStorage(type: string): boolean {
  return fileTypes.has(type);
}

/** Whether volumes on a storage of this type take only as much room as is written; of ZFS its options decide. */
export function isThinStorage(type: string): boolean {
  return thinTypes.has(type);
}

/** A volume's format, by its name and where it lies. */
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
 * Whether an offline migration can carry a local volume from one type of storage to another. It never converts: images
 * of other formats than raw go from files to files only, and ZFS talks to ZFS only.
 */
export function canMigrateVolume({ from, format, to }: VolumeMigration): boolean {
  if (from === 'zfspool' || to === 'zfspool') return from === to;
  if (format === 'subvol') return from === to;
  if (format !== 'raw') return fileTypes.has(from) && fileTypes.has(to);
  if (fileTypes.has(from) || blockTypes.has(from)) return fileTypes.has(to) || blockTypes.has(to);
  return from === to;
}
