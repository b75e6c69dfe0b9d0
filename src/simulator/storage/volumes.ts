import type { Storage } from '../engine/cluster.ts';
import { parseVolumeId } from '../engine/drives.ts';
import type { Volume } from '../engine/volumes.ts';
import { serverError } from '../errors.ts';
import { describePath, requireActive } from './access.ts';
import { findKind, roundSize } from './kinds.ts';
import { withStorageLock, type StorageCall } from './storage-lock.ts';
import { formatBaseName, parseVolumeName } from './volume-names.ts';

/** Returns the volume with the given ID. Throws if the volume is missing or its storage is inactive. */
export function requireVolume({ cluster, node }: StorageCall, volid: string): Volume {
  const id = parseVolumeId(volid);
  if (!id) throw serverError(`unable to parse volume ID '${volid}'`);
  const storage = requireActive(cluster, id.storage, node);
  const volume = cluster.volumes.find(id.storage, id.name, node);
  if (!volume) throw serverError(describeAbsence(storage, volid, id.name));
  return volume;
}

function describeAbsence(storage: Storage, volid: string, name: string): string {
  const group = storage.options['vgname'] ?? storage.id;
  switch (storage.type) {
    case 'lvmthin':
      return `no such logical volume ${group}/${name}`;
    case 'lvm':
      return `can't activate LV '/dev/${group}/${name}':   Failed to find logical volume "${group}/${name}"`;
    default:
      return `volume '${volid}' does not exist`;
  }
}

/** Converts a volume to a read-only base volume and renames it. */
export async function convertToBase(call: StorageCall, volume: Volume): Promise<Volume> {
  const storage = requireActive(call.cluster, volume.storage, call.node);
  return withStorageLock(call, storage, async () => {
    await call.worker.sleep(20);
    const base: Volume = { ...volume, name: formatBaseName(storage.type, volume.name), isMigrated: false };
    call.cluster.volumes.remove(volume);
    call.cluster.volumes.add(base);
    if (storage.type === 'lvmthin') {
      const group = storage.options['vgname'] ?? storage.id;
      call.worker.log(`  Renamed "${volume.name}" to "${base.name}" in volume group "${group}"`);
      call.worker.log(`  Logical volume ${group}/${base.name} changed.`);
    }
    return base;
  });
}

/** Checks whether the volume has linked clones. Always false on storages that cannot detect them. */
export function isBaseInUse(call: Pick<StorageCall, 'cluster'>, volume: Volume): boolean {
  const storage = call.cluster.storages.get(volume.storage);
  if (!storage || !findKind(storage.type).reportsClones) return false;
  return call.cluster.volumes.listChildren(volume).length > 0;
}

export interface VolumeResize {
  readonly volume: Volume;
  /** The new size in bytes. */
  readonly size: number;
  /** Whether the guest is running. If so, image files are resized by QEMU rather than by qemu-img. */
  readonly running: boolean;
}

/** Enlarges a volume. Throws if the volume is a read-only base image. */
export function growVolume(
  { cluster, worker, node }: StorageCall,
  { volume, size, running }: VolumeResize,
): void {
  const storage = cluster.requireStorage(volume.storage);
  const before = volume.size;
  if (findKind(storage.type).layout === 'file' && !running) {
    const reason = explainReadOnly(storage, volume);
    const path = describePath(storage, volume.name);
    if (reason !== undefined) {
      worker.log(`qemu-img: Could not open '${path}': Could not open '${path}': ${reason}`);
      const preallocation = volume.format === 'qcow2' ? 'metadata' : 'off';
      const option = cluster.behaviourOn(node).major >= 9 ? `'--preallocation=${preallocation}' ` : '';
      const command = `/usr/bin/qemu-img resize ${option}-f ${volume.format} ${path} ${size}`;
      throw serverError(`command '${command}' failed: exit code 1`);
    }
    worker.log('Image resized.');
  }
  setVolumeSize(storage, volume, roundSize(storage.type, size));
  if (storage.type === 'lvm' || storage.type === 'lvmthin')
    logExtents({ worker }, { storage, volume, before });
}

/** Sets a volume's size in bytes. */
export function setVolumeSize(storage: Storage, volume: Volume, size: number): void {
  keepSnapshot(storage, volume);
  volume.size = size;
}

/**
 * Call this before changing a volume. On ZFS, the snapshot of a VM's base volume stays as it is. A container's size is a
 * quota, which a linked clone takes from the volume itself (`clone_image` in pve-storage's `ZFSPoolPlugin.pm`).
 */
export function keepSnapshot({ type }: Storage, volume: Volume): void {
  if (type === 'zfspool' && volume.format === 'raw' && parseVolumeName(type, volume.name)?.isBase)
    volume.snapshot ??= { size: volume.size, image: volume.image };
}

/**
 * Returns the error message for writing to a read-only base volume, or undefined if the volume is writable.
 * Base volumes on network file systems are writable, and so are migrated ones in a directory.
 */
function explainReadOnly(storage: Storage, volume: Volume): string | undefined {
  if (parseVolumeName(storage.type, volume.name)?.isBase !== true) return undefined;
  if (storage.type === 'btrfs') return 'Read-only file system';
  return storage.type === 'dir' && !volume.isMigrated ? 'Operation not permitted' : undefined;
}

function logExtents(
  { worker }: Pick<StorageCall, 'worker'>,
  { storage, volume, before }: { storage: Storage; volume: Volume; before: number },
): void {
  const name = `${storage.options['vgname'] ?? storage.id}/${volume.name}`;
  const [from, to] = [before, volume.size].map((bytes) => {
    const gibibytes = (bytes / 1024 ** 3).toFixed(2);
    return `${gibibytes} GiB (${bytes / (4 * 1024 ** 2)} extents)`;
  });
  worker.log(`  Size of logical volume ${name} changed from ${from} to ${to}.`);
  worker.log(`  Logical volume ${name} successfully resized.`);
}
