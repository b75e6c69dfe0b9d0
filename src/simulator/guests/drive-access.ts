import {
  type Drive,
  isCdrom,
  isDriveKey,
  parseDrive,
  parseVolumeId,
  type VolumeId,
} from '../engine/drives.ts';
import type { Storage } from '../engine/cluster.ts';
import { refuse, refuseParameters } from '../errors.ts';
import { findKind } from '../storage/kinds.ts';
import { parseVolumeName } from '../storage/volume-names.ts';
import { type Asking, requireAnyRight, requireOfGuest, requireRight } from './rights.ts';

/** Refuses drives whose storages or volumes the caller may not use, or that they cannot be. */
export function checkDriveAccess(asking: Asking, options: ReadonlyMap<string, string>): void {
  const { cluster, identity } = asking;
  for (const [key, value] of [...options].toSorted(([left], [right]) => (left < right ? -1 : 1))) {
    if (!isDriveKey(key)) continue;
    const drive = parseDrive(key, value);
    const id = parseVolumeId(drive.volume);
    if (drive.volume === 'cdrom') requireRight(cluster, identity, '/', 'Sys.Console');
    if (!id || id.name === 'cloudinit') continue;
    if (!isCdrom(drive) && isNewDisk(id)) checkNewDisk(asking, id);
    else checkVolume(asking, drive, id);
  }
}

/** `store:10` asks for a new disk of so many GiB. */
function isNewDisk({ name }: VolumeId): boolean {
  return /^\d+(?:\.\d+)?$/.test(name);
}

function checkNewDisk({ cluster, identity }: Asking, { storage: id }: VolumeId): void {
  requireRight(cluster, identity, `/storage/${id}`, 'Datastore.AllocateSpace');
  if (cluster.requireStorage(id).content.includes('images')) return;
  throw refuseParameters({ storage: `storage '${id}' does not support vm images` });
}

/** A volume that is there already: an image of the guest itself, of another one, or a CD. */
function checkVolume(asking: Asking, drive: Drive, id: VolumeId): void {
  const { cluster, identity, vmid } = asking;
  const storage = cluster.requireStorage(id.storage);
  const isIso = /^iso\/[^/]+\.(?:iso|img)$/i.test(id.name);
  const owner = isIso ? undefined : readOwner(storage, id.name);
  const path = `/storage/${storage.id}`;
  if (!cluster.permissions.has(identity, path, 'Datastore.Allocate')) {
    if (isIso) requireAnyRight(cluster, identity, path, ['Datastore.AllocateSpace', 'Datastore.Audit']);
    if (owner !== undefined && owner !== vmid) {
      requireRight(cluster, identity, path, 'Datastore.Audit');
      requireOfGuest({ cluster, identity, vmid: owner }, 'VM.Config.Disk');
    }
  }
  if (!isIso && owner === undefined)
    throw refuseParameters({ [drive.key]: `content type needs to be 'images' or 'iso'` });
  if (isIso && !isCdrom(drive))
    throw refuseParameters({ [drive.key]: `explicit 'media=cdrom' is required for iso images` });
}

/** The guest that a volume belongs to; undefined for backups and the like. */
function readOwner({ type }: Storage, name: string): number | undefined {
  const parsed = parseVolumeName(type, name);
  if (parsed) return parsed.vmid;
  const isFile = findKind(type).layout === 'file';
  if (isFile && /^(?:vztmpl|backup|snippets|import)\/[^/]+$/.test(name)) return undefined;
  const kind = isFile ? 'directory' : type === 'rbd' ? 'rbd' : type.startsWith('zfs') ? 'zfs' : 'lvm';
  throw refuse(`unable to parse ${kind} volume name '${name}'`);
}
