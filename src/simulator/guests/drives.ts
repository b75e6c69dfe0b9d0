import type { Identity } from '../access/permissions.ts';
import type { Cluster, Storage } from '../engine/cluster.ts';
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
import { holdsDisks } from '../storage/content.ts';
import { logCopied } from '../storage/copy.ts';
import { findKind } from '../storage/kinds.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import { parseVolumeName } from '../storage/volume-names.ts';
import { convertToBase, growVolume } from '../storage/volumes.ts';
import { formatSize, parseSize } from '../world/schema.ts';
import { checkImport, importDisk } from './disk-import.ts';
import { requireUnlocked, withGuestLock } from './guest-lock.ts';
import {
  type GuestAccess,
  requireAnyPrivilege,
  requireGuestPrivilege,
  requirePrivilege,
} from './privileges.ts';

const cloudinitSize = 4 * 1024 ** 2;

/**
 * Attaches a drive and returns its configuration value. `<storage>:<GiB>` allocates a new disk, and
 * `<storage>:cloudinit` allocates a cloud-init drive. Any other volume must already exist.
 */
export async function attachDrive(call: StorageCall, guest: Guest, drive: Drive): Promise<string> {
  const id = parseVolumeId(drive.volume);
  if (!id) return formatDrive(changeDrive(drive, drive.volume, { size: undefined }));
  const storage = requireUsable(call.cluster, id.storage, call.node).id;
  if (id.name === 'cloudinit') return attachCloudinit(call, guest, { drive, storage });
  const source = drive.options.get('import-from');
  if (source !== undefined) {
    const format = drive.options.get('format');
    const volume = await importDisk(call, { source, storage, vmid: guest.vmid, format });
    const options = { 'import-from': undefined, size: formatSize(volume.size) };
    return finishAttach(call, volume, changeDrive(drive, '', options));
  }
  if (isNewDisk(id)) {
    return attachDisk(call, guest, { drive, storage, gibibytes: Number(id.name) });
  }
  const volume = call.cluster.volumes.find(id.storage, id.name, call.node);
  if (!volume) throw serverError(`volume '${drive.volume}' does not exist`);
  return formatDrive(changeDrive(drive, drive.volume, { size: formatSize(volume.size) }));
}

/** Detaches a drive, keeping its volume as `unusedN`. It is deleted instead with `force`, or if it is a cloud-init or `unusedN` volume. */
export async function detachDrive(
  call: StorageCall,
  guest: Guest,
  { key, force }: { readonly key: string; readonly force?: boolean | undefined },
): Promise<void> {
  const line = guest.config.get(key);
  if (line === undefined || !(isDriveKey(key) || key.startsWith('unused'))) return;
  const drive = parseDrive(key, line);
  const volume = call.cluster.volumes.findById(drive.volume, call.node);
  if (!volume || volume.vmid !== guest.vmid) return;
  if (force || isCdrom(drive) || key.startsWith('unused')) {
    await freeVolume(call, volume);
    return;
  }
  addUnusedVolume(call.cluster, guest, drive.volume);
}

/** Lists a volume under the guest's first free `unusedN` key, and returns that key. */
export function addUnusedVolume(cluster: Cluster, guest: Guest, volume: string): string {
  let number = 0;
  while (guest.config.has(`unused${number}`)) number += 1;
  const key = `unused${number}`;
  cluster.guests.write(guest, ({ config }) => config.set(key, volume));
  return key;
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
  const other = listDrives(guest.config).find(
    (candidate) => isCloudinit(candidate) && candidate.key !== drive.key,
  );
  if (other) throw serverError(`${drive.key} - cloud-init drive is already attached at '${other.key}'`);
  const isFile = findKind(call.cluster.requireStorage(storage).type).layout === 'file';
  const format = chooseFormat(call, storage, drive.options.get('format') ?? (isFile ? 'qcow2' : 'raw'));
  const requested = { storage, vmid: guest.vmid, size: cloudinitSize, format, suffix: 'cloudinit' };
  return finishAttach(
    call,
    await allocateVolume(call, requested),
    changeDrive(drive, '', { media: 'cdrom' }),
  );
}

/** Allocates a new disk. EFI and TPM state disks ignore the requested size. */
async function attachDisk(
  call: StorageCall,
  guest: Guest,
  { drive, storage, gibibytes }: AttachOptions & { readonly gibibytes: number },
): Promise<string> {
  const fixed = findFixedSize(drive);
  // Storage plugins allocate in KiB.
  const size = fixed ?? Math.ceil(gibibytes * 1024 ** 2) * 1024;
  const format = isTpmState(drive)
    ? 'raw'
    : chooseFormat(call, storage, drive.options.get('format') ?? 'raw');
  const volume = await allocateVolume(call, { storage, vmid: guest.vmid, size, format });
  if (isEfiDisk(drive)) fillFirmware(call, volume, size);
  const reportedSize = isEfiDisk(drive) ? volume.size : size;
  const isBase = guest.type === 'qemu' && isTemplate(guest);
  const placed = isBase ? await convertToBase(call, volume) : volume;
  return finishAttach(call, placed, changeDrive(drive, '', { size: formatSize(reportedSize) }));
}

function fillFirmware({ worker }: StorageCall, volume: Volume, size: number): void {
  logCopied(worker, size);
  volume.data = size;
}

function chooseFormat({ cluster }: StorageCall, storage: string, requested: string): string {
  return findKind(cluster.requireStorage(storage).type).formats.includes(requested) ? requested : 'raw';
}

function finishAttach({ worker }: StorageCall, volume: Volume, drive: Drive): string {
  const line = formatDrive(changeDrive(drive, describeVolume(volume), { format: undefined }));
  worker.log(`${drive.key}: successfully created disk '${line}'`);
  return line;
}

/** Rejects drives that are invalid or use a storage or volume the caller cannot access. */
export function checkDriveAccess(access: GuestAccess, options: ReadonlyMap<string, string>): void {
  const { cluster, identity } = access;
  for (const [key, value] of [...options].toSorted(([left], [right]) => (left < right ? -1 : 1))) {
    if (!isDriveKey(key)) continue;
    const drive = parseDrive(key, value);
    const id = parseVolumeId(drive.volume);
    if (drive.volume === 'cdrom') requirePrivilege(cluster, identity, '/', 'Sys.Console');
    if (!id || id.name === 'cloudinit') continue;
    if (!isCdrom(drive) && isNewDisk(id)) checkNewDisk(access, id);
    else checkVolume(access, drive, id);
    checkImport(access, drive);
  }
}

/** Returns whether the volume ID uses the `<storage>:<GiB>` syntax that requests a new disk. */
function isNewDisk({ name }: VolumeId): boolean {
  return /^\d+(?:\.\d+)?$/.test(name);
}

function checkNewDisk({ cluster, identity }: GuestAccess, { storage: id }: VolumeId): void {
  requirePrivilege(cluster, identity, `/storage/${id}`, 'Datastore.AllocateSpace');
  if (holdsDisks(cluster.requireStorage(id), 'qemu')) return;
  throw parameterError({ storage: `storage '${id}' does not support vm images` });
}

/** Checks access to an existing disk image or ISO image. */
function checkVolume(access: GuestAccess, drive: Drive, id: VolumeId): void {
  const { cluster, identity, vmid } = access;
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

/** Returns the VMID that owns a volume, or undefined for other content such as backups. */
function readOwner({ type }: Storage, name: string): number | undefined {
  const parsed = parseVolumeName(type, name);
  if (parsed) return parsed.vmid;
  const isFile = findKind(type).layout === 'file';
  if (isFile && /^(?:vztmpl|backup|snippets|import)\/[^/]+$/.test(name)) return undefined;
  const kind = isFile ? 'directory' : type === 'rbd' ? 'rbd' : type.startsWith('zfs') ? 'zfs' : 'lvm';
  throw serverError(`unable to parse ${kind} volume name '${name}'`);
}

/** A resize request. `size` is relative (`+1G`) or absolute (`10G`). */
export interface Resize {
  readonly disk: string;
  readonly size: string;
  readonly digest: string | undefined;
  readonly identity: Identity;
}

/** Enlarges a guest's disk. Throws if the requested size is smaller than the current size. */
export async function resizeDisk(call: StorageCall, guest: Guest, resize: Resize): Promise<void> {
  const { cluster } = call;
  await withGuestLock(call, { type: guest.type, vmid: guest.vmid }, async () => {
    if (resize.digest !== undefined && resize.digest !== digestGuest(guest)) {
      throw serverError('checksum mismatch (file change by other user?)');
    }
    requireUnlocked(guest);
    const { drive, volume } = findDisk(call, guest, resize.disk);
    const path = `/storage/${volume.storage}`;
    if (!cluster.permissions.has(resize.identity, path, 'Datastore.AllocateSpace'))
      throw serverError(`403 Permission check failed (${path}, Datastore.AllocateSpace)`);
    const requested = parseSize(resize.size.replace(/^\+/, '')) ?? 0;
    const total = resize.size.startsWith('+') ? volume.size + requested : requested;
    if (total < volume.size) throw serverError('shrinking disks is not supported');
    if (total === volume.size) return;
    growVolume(call, { volume, size: total, running: guest.running });
    const changed = formatDrive(changeDrive(drive, drive.volume, { size: formatSize(total) }));
    cluster.guests.write(guest, ({ config }) => config.set(drive.key, changed));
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
