import type { Storage } from '../engine/cluster.ts';
import {
  changeDrive,
  findFixedSize,
  formatDrive,
  isCdrom,
  isCloudinit,
  isDriveKey,
  isEfiDisk,
  isTpmState,
  listDrives,
  parseDrive,
  parseVolumeId,
  type Drive,
  type VolumeId,
} from '../engine/drives.ts';
import { digestGuest, isTemplate, type Guest } from '../engine/guests.ts';
import { describeVolume, type Volume } from '../engine/volumes.ts';
import { parameterError, serverError } from '../errors.ts';
import { requireActive, requireUsable } from '../storage/access.ts';
import { allocateVolume, freeVolume } from '../storage/allocation.ts';
import { logCopied } from '../storage/copy.ts';
import { findKind } from '../storage/kinds.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import { parseVolumeName } from '../storage/volume-names.ts';
import { convertToBase, growVolume } from '../storage/volumes.ts';
import { formatSize, parseSize } from '../world/schema.ts';
import { requireUnlocked, withGuestLock } from './guest-lock.ts';
import {
  type GuestAccess,
  requireAnyPrivilege,
  requireGuestPrivilege,
  requirePrivilege,
} from './privileges.ts';

const cloudinitSize = 4 * 1024 ** 2;

/**
 * Puts a drive into a guest: `store:10` makes a new volume (of a template a base volume at once), `store:cloudinit` a
 * cloud-init drive; others must exist. Returns the drive's line.
 */
export async function attachDrive(call: StorageCall, guest: Guest, drive: Drive): Promise<string> {
  const id = parseVolumeId(drive.volume);
  if (!id) return formatDrive(changeDrive(drive, drive.volume, { size: undefined }));
  const storage = requireUsable(call.cluster, id.storage, call.node).id;
  if (id.name === 'cloudinit') return attachCloudinit(call, guest, { drive, storage });
  if (/^\d+(?:\.\d+)?$/.test(id.name)) {
    return attachDisk(call, guest, { drive, storage, gibibytes: Number(id.name) });
  }
  const volume = call.cluster.volumes.find(id.storage, id.name, call.node);
  if (!volume) throw serverError(`volume '${drive.volume}' does not exist`);
  return formatDrive(changeDrive(drive, drive.volume, { size: formatSize(volume.size) }));
}

/** Takes a drive out: its volume stays as `unusedN`, that of a cloud-init drive or of an unused line is removed. */
export async function detachDrive(call: StorageCall, guest: Guest, key: string): Promise<void> {
  const line = guest.config.get(key);
  if (line === undefined || !(isDriveKey(key) || key.startsWith('unused'))) return;
  const drive = parseDrive(key, line);
  const id = parseVolumeId(drive.volume);
  const volume = id && call.cluster.volumes.find(id.storage, id.name, call.node);
  if (!volume || volume.vmid !== guest.vmid) return;
  if (isCdrom(drive) || key.startsWith('unused')) return freeVolume(call, volume);
  const number = Array.from({ length: 256 }, (_, index) => index).find(
    (one) => !guest.config.has(`unused${one}`),
  );
  call.cluster.guests.change(guest, ({ config }) => config.set(`unused${number}`, drive.volume));
}

interface AttachOptions {
  readonly drive: Drive;
  readonly storage: string;
}

async function attachCloudinit(
  call: StorageCall,
  guest: Guest,
  { drive, storage }: AttachOptions,
): Promise<string> {
  const other = listDrives(guest.config).find((one) => isCloudinit(one) && one.key !== drive.key);
  if (other) throw serverError(`${drive.key} - cloud-init drive is already attached at '${other.key}'`);
  const isFile = findKind(call.cluster.requireStorage(storage).type).layout === 'file';
  const format = chooseFormat(call, storage, drive.options.get('format') ?? (isFile ? 'qcow2' : 'raw'));
  const wanted = { storage, vmid: guest.vmid, size: cloudinitSize, format, suffix: 'cloudinit' };
  return finishAttach(call, await allocateVolume(call, wanted), changeDrive(drive, '', { media: 'cdrom' }));
}

/** A new disk: those of firmware and TPM have a size of their own, whatever was asked for. */
async function attachDisk(
  call: StorageCall,
  guest: Guest,
  { drive, storage, gibibytes }: AttachOptions & { readonly gibibytes: number },
): Promise<string> {
  const fixed = findFixedSize(drive);
  // Storages are told sizes in KiB.
  const size = fixed ?? Math.ceil(gibibytes * 1024 ** 2) * 1024;
  const format = isTpmState(drive)
    ? 'raw'
    : chooseFormat(call, storage, drive.options.get('format') ?? 'raw');
  const volume = await allocateVolume(call, { storage, vmid: guest.vmid, size, format });
  if (isEfiDisk(drive)) fillFirmware(call, volume, size);
  const shown = isEfiDisk(drive) ? volume.size : size;
  const isBase = guest.type === 'qemu' && isTemplate(guest);
  const placed = isBase ? await convertToBase(call, volume) : volume;
  return finishAttach(call, placed, changeDrive(drive, '', { size: formatSize(shown) }));
}

function fillFirmware({ worker }: StorageCall, volume: Volume, size: number): void {
  logCopied(worker, size);
  volume.data = size;
}

function chooseFormat({ cluster }: StorageCall, storage: string, wanted: string): string {
  return findKind(cluster.requireStorage(storage).type).formats.includes(wanted) ? wanted : 'raw';
}

function finishAttach({ worker }: StorageCall, volume: Volume, drive: Drive): string {
  const line = formatDrive(changeDrive(drive, describeVolume(volume), { format: undefined }));
  worker.log(`${drive.key}: successfully created disk '${line}'`);
  return line;
}

/** Refuses drives whose storages or volumes the caller may not use, or that they cannot be. */
export function checkDriveAccess(asking: GuestAccess, options: ReadonlyMap<string, string>): void {
  const { cluster, identity } = asking;
  for (const [key, value] of [...options].toSorted(([left], [right]) => (left < right ? -1 : 1))) {
    if (!isDriveKey(key)) continue;
    const drive = parseDrive(key, value);
    const id = parseVolumeId(drive.volume);
    if (drive.volume === 'cdrom') requirePrivilege(cluster, identity, '/', 'Sys.Console');
    if (!id || id.name === 'cloudinit') continue;
    if (!isCdrom(drive) && isNewDisk(id)) checkNewDisk(asking, id);
    else checkVolume(asking, drive, id);
  }
}

/** `store:10` asks for a new disk of so many GiB. */
function isNewDisk({ name }: VolumeId): boolean {
  return /^\d+(?:\.\d+)?$/.test(name);
}

function checkNewDisk({ cluster, identity }: GuestAccess, { storage: id }: VolumeId): void {
  requirePrivilege(cluster, identity, `/storage/${id}`, 'Datastore.AllocateSpace');
  if (cluster.requireStorage(id).content.includes('images')) return;
  throw parameterError({ storage: `storage '${id}' does not support vm images` });
}

/** A volume that is there already: an image of the guest itself, of another one, or a CD. */
function checkVolume(asking: GuestAccess, drive: Drive, id: VolumeId): void {
  const { cluster, identity, vmid } = asking;
  const storage = cluster.requireStorage(id.storage);
  const isIso = /^iso\/[^/]+\.(?:iso|img)$/i.test(id.name);
  const owner = isIso ? undefined : readOwner(storage, id.name);
  const path = `/storage/${storage.id}`;
  if (!cluster.permissions.has(identity, path, 'Datastore.Allocate')) {
    if (isIso) requireAnyPrivilege(cluster, identity, path, ['Datastore.AllocateSpace', 'Datastore.Audit']);
    if (owner !== undefined && owner !== vmid) {
      requirePrivilege(cluster, identity, path, 'Datastore.Audit');
      requireGuestPrivilege({ cluster, identity, vmid: owner }, 'VM.Config.Disk');
    }
  }
  if (!isIso && owner === undefined)
    throw parameterError({ [drive.key]: `content type needs to be 'images' or 'iso'` });
  if (isIso && !isCdrom(drive))
    throw parameterError({ [drive.key]: `explicit 'media=cdrom' is required for iso images` });
}

/** The guest that a volume belongs to; undefined for backups and the like. */
function readOwner({ type }: Storage, name: string): number | undefined {
  const parsed = parseVolumeName(type, name);
  if (parsed) return parsed.vmid;
  const isFile = findKind(type).layout === 'file';
  if (isFile && /^(?:vztmpl|backup|snippets|import)\/[^/]+$/.test(name)) return undefined;
  const kind = isFile ? 'directory' : type === 'rbd' ? 'rbd' : type.startsWith('zfs') ? 'zfs' : 'lvm';
  throw serverError(`unable to parse ${kind} volume name '${name}'`);
}

/** A disk and its new size: `+1G` grows it by so much, `10G` to so much. */
export interface Resize {
  readonly disk: string;
  readonly size: string;
  readonly digest: string | undefined;
}

/** The work of a `resize` task. Disks only grow. */
export async function resizeDisk(call: StorageCall, guest: Guest, resize: Resize): Promise<void> {
  const { cluster } = call;
  await withGuestLock(call, { type: guest.type, vmid: guest.vmid }, async () => {
    if (resize.digest !== undefined && resize.digest !== digestGuest(guest)) {
      throw serverError('checksum mismatch (file change by other user?)');
    }
    requireUnlocked(guest);
    const { drive, volume } = findDisk(call, guest, resize.disk);
    const wanted = parseSize(resize.size.replace(/^\+/, '')) ?? 0;
    const total = resize.size.startsWith('+') ? volume.size + wanted : wanted;
    if (total < volume.size) throw serverError('shrinking disks is not supported');
    if (total === volume.size) return;
    growVolume(call, { volume, size: total, running: guest.running });
    const changed = formatDrive(changeDrive(drive, drive.volume, { size: formatSize(total) }));
    cluster.guests.change(guest, ({ config }) => config.set(drive.key, changed));
  });
}

function findDisk(
  { cluster, node }: StorageCall,
  guest: Guest,
  disk: string,
): { readonly drive: Drive; readonly volume: Volume } {
  const line = guest.config.get(disk);
  if (line === undefined) throw serverError(`disk '${disk}' does not exist`);
  const drive = parseDrive(disk, line);
  const id = parseVolumeId(drive.volume);
  if (!id) throw serverError(`unable to parse volume ID '${drive.volume}'`);
  if (isCdrom(drive)) throw serverError(`you can't resize a cdrom`);
  requireActive(cluster, id.storage, node);
  const volume = cluster.volumes.find(id.storage, id.name, node);
  if (!volume) throw serverError(`volume '${drive.volume}' does not exist`);
  return { drive, volume };
}
