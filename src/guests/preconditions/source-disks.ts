import type { Reason } from '../../domain/reason.ts';
import { isCopiedDisk } from '../../inventory/lineage/generation.ts';
import type { ObservedNode, ObservedStorage } from '../../inventory/observation.ts';
import type { GuestKind } from '../../proxmox/guests/address.ts';
import { isHostDisk, type Disk } from '../../proxmox/guests/disks.ts';
import { requiredTo } from '../../proxmox/privileges.ts';
import { isFileStorage } from '../../proxmox/storage-types.ts';
import { hasBehavior } from '../../proxmox/versions.ts';
import type { SpaceUse } from './space.ts';
import {
  acceptsDisks,
  byFreeSpace,
  canMigrateVolume,
  getStorageKey,
  getVolumeFormat,
  isThinStorage,
  type StorageMap,
  type VolumeFormat,
} from './storage.ts';

/** A disk that a full clone copies. */
export interface CopiedDisk extends Partial<Pick<Disk, 'base' | 'cloudinit'>> {
  drive: string;
  storage: ObservedStorage;
  format: VolumeFormat;
  /** Size of the disk, in bytes. */
  size: number;
  /** Bytes of data on the disk, if known. Compressed on ZFS. */
  written?: number;
}

/** The drives of a source guest and the storages on which those drives are located. */
export interface CopySource {
  kind: GuestKind;
  node: string;
  /** The drives that a full clone copies, including the cloud-init drive. */
  disks: CopiedDisk[];
  /** The CD drives in which an ISO image is mounted. */
  cds: { drive: string; storage: string }[];
}

/**
 * Resolves the storage of each disk. Returns a reason if a storage is unavailable or a disk is passed through
 * from the host.
 */
export function resolveCopySource(
  { kind, node, disks }: { kind: GuestKind; node: string; disks: readonly Disk[] },
  storages: StorageMap,
): { source: CopySource } | { reason: Reason } {
  const copied: CopiedDisk[] = [];
  for (const disk of disks.filter(
    (candidate) => isCopiedDisk(candidate) || candidate.cloudinit || isHostDisk(candidate),
  )) {
    const storage = disk.storage === undefined ? undefined : storages.find(node, disk.storage);
    if (disk.storage === undefined) return { reason: describeHostDisk(disk, node) };
    if (!storage?.active) return { reason: describeUnavailableStorage(disk.storage, node) };
    copied.push({
      drive: disk.drive,
      storage,
      format: getVolumeFormat(disk, storage.type),
      size: disk.size ?? 0,
      written: storage.written?.get(disk.volume ?? ''),
      base: disk.base,
      cloudinit: disk.cloudinit,
    });
  }
  const cds = disks.flatMap(({ cdrom, drive, storage }) =>
    cdrom && storage !== undefined ? [{ drive, storage }] : [],
  );
  return { source: { kind, node, disks: copied, cds } };
}

type StorageAddress = Pick<ObservedStorage, 'node' | 'name' | 'shared' | 'type' | 'sparse'>;

/**
 * Lists the space needed to copy the disks to `storage`, or by default to their current storages. Replication,
 * links and classes all derive the size of a copy here.
 */
export function listSpaceUses(
  disks: readonly { storage: StorageAddress; size: number; written?: number }[],
  { target, storage }: { target: string; storage?: StorageAddress },
): SpaceUse[] {
  return disks.map(({ storage: from, size, written }) => {
    const to = storage ?? from;
    // The copy is known to take only the source's written bytes if both storages are thin. ZFS adds two limits: its
    // written bytes are compressed (observed on Proxmox VE 9.2), so the data grows on another storage type, and the
    // copy of a thick ZFS volume keeps the reservation of the full size (`volume_export` in pve-storage's
    // `ZFSPoolPlugin.pm` sends the volume with its properties).
    const keepsSize =
      isThinStorage(from) && isThinStorage(to) && (from.type !== 'zfspool' || to.type === 'zfspool');
    const data = keepsSize && written !== undefined ? Math.min(written, size || written) : undefined;
    return { key: getStorageKey(to), bytes: size, data, from: getStorageKey(from), target };
  });
}

/**
 * Returns whether a clone can omit the `storage` parameter, which requires that the source storages accept guest
 * disks. Otherwise Proxmox refuses to allocate a container's volume (`alloc_disk` in pve-container). It does clone a
 * VM, but refuses to start the clone there (`check_volume_storage_type` in qemu-server).
 */
export function canCloneInPlace({ disks, kind }: CopySource): boolean {
  return disks.every(({ storage }) => acceptsDisks(storage, kind));
}

/**
 * Returns whether a linked clone of a template can replace a full clone that has no `storage` or `format`. On
 * LVM-thin, such a clone is a snapshot that can be migrated, can become a template and outlives its base. This was
 * observed on Proxmox VE 9.2, and only for VMs, so a node of unknown version does not qualify.
 */
export function isLinkedCloneIndependent(
  source: CopySource,
  nodes: readonly Pick<ObservedNode, 'name' | 'version'>[],
): boolean {
  const version = nodes.find(({ name }) => name === source.node)?.version ?? '';
  // Proxmox creates a new cloud-init drive for every clone (`clone_disk` in qemu-server).
  const disks = source.disks.filter(({ cloudinit }) => !cloudinit);
  return (
    source.kind === 'qemu' &&
    hasBehavior(version, 'independentThinClones') &&
    canCloneInPlace(source) &&
    disks.length > 0 &&
    disks.every(({ base, storage }) => base && storage.type === 'lvmthin' && !storage.shared)
  );
}

/** The storage and format of a clone whose disks can be migrated to their destination. */
export interface DiskConversion {
  via: ObservedStorage;
  format?: 'raw';
}

/**
 * Chooses an intermediate storage on the source node, because a full clone can convert disk formats but a migration
 * cannot (`clone_disk` in qemu-server, and `volume_transfer_formats` in pve-storage). Prefers the candidate with the
 * destination's name, then the one with the most free space.
 */
export function findConversion(
  source: CopySource,
  candidates: readonly ObservedStorage[],
  destination: ObservedStorage,
): DiskConversion | { reason: Reason } {
  const { name, type, node } = destination;
  const suitable = candidates.filter((via) => canMigrateVolume({ from: via.type, format: 'raw', to: type }));
  const via = suitable.find((candidate) => candidate.name === name) ?? suitable.sort(byFreeSpace)[0];
  const allow = `Allow ${source.kind === 'qemu' ? 'disk images' : 'containers'} on a directory storage of node`;
  if (!via && type === 'zfspool') {
    const message = `Proxmox copies to ZFS storage ${name} on ${node} only from ZFS, which ${source.node} does not have. ${allow} ${node}, so that the copy can be stored there`;
    return { reason: { code: 'FORMAT_NOT_CONVERTIBLE', message, cause: { type: 'needs-zfs' } } };
  }
  if (!via) {
    const message = `Disks cannot be migrated from any storage on node ${source.node} to storage ${name} (${type}) on node ${node}. ${allow} ${source.node}, so that the disks can be converted`;
    return { reason: { code: 'FORMAT_NOT_CONVERTIBLE', message, cause: { type: 'needs-conversion' } } };
  }
  // Block storage accepts only raw images, and a clone to file storage keeps the source format by default
  // (`resolve_dst_disk_format` in qemu-server).
  const needsRaw = source.kind === 'qemu' && isFileStorage(via.type) && !isFileStorage(type);
  return { via, format: needsRaw && source.disks.some(({ format }) => format !== 'raw') ? 'raw' : undefined };
}

function describeHostDisk({ drive }: Disk, node: string): Reason {
  const message = `Drive ${drive} is a local device or directory on node ${node} and cannot be copied. Detach it from the template`;
  return { code: 'SOURCE_USES_HOST_DEVICES', message };
}

function describeUnavailableStorage(storage: string, node: string): Reason {
  const message = `Source storage ${storage} is unavailable on node ${node}, or the Proxmox account does not have ${requiredTo.readStorages} on that storage`;
  return { code: 'STORAGE_UNAVAILABLE', message, cause: { type: 'inactive-storage', storage, node } };
}
