/**
 * Moves a guest's disk to another storage, like `qm disk move` and `pct move-volume`. A VM holds only its file lock
 * meanwhile, so its configuration does not show the move until the end. A container has the lock `disk`.
 */
import { describeError } from '../../lib/hub-error.ts';
import type { Cluster } from '../engine/cluster.ts';
import {
  changeDrive,
  type Drive,
  formatDrive,
  isCdrom,
  isCloudinit,
  isDriveKey,
  parseDrive,
  parseVolumeId,
} from '../engine/drives.ts';
import { describeConfigPath, digestGuest, type Guest, isTemplate } from '../engine/guests.ts';
import { describeVolume, type Volume } from '../engine/volumes.ts';
import { parameterError, serverError, WorkerKilled } from '../errors.ts';
import { requireUsable } from '../storage/access.ts';
import { cleanUp } from '../storage/allocation.ts';
import { holdsDisks } from '../storage/content.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import { isBaseInUse, requireVolume } from '../storage/volumes.ts';
import { formatSize } from '../world/schema.ts';
import { copyContainerVolume } from './clone-container.ts';
import { copyDrive } from './clone-vm.ts';
import { convertDrive } from './conversion.ts';
import { addUnusedVolume } from './drives.ts';
import { requireUnlocked, withGuestLock } from './guest-lock.ts';

export interface DiskMove {
  readonly guest: Guest;
  /** The configuration key, such as `scsi0` or `rootfs`. */
  readonly disk: string;
  readonly storage: string;
  /** Whether to delete the source volume, which otherwise becomes `unusedN`. */
  readonly deleteSource: boolean;
  readonly format?: string | undefined;
  readonly digest?: string | undefined;
  /** The bandwidth limit in KiB per second. */
  readonly bwlimit?: number | undefined;
}

export const moveTaskTypes = { qemu: 'qmmove', lxc: 'move_volume' } as const;

/**
 * Checks a move, locks the guest if it is a container, and returns the work of the task.
 *
 * @throws {ApiError} If Proxmox refuses the move without starting a task.
 */
export function beginMove(cluster: Cluster, move: DiskMove): (call: StorageCall) => Promise<void> {
  if (move.guest.type === 'qemu') {
    checkVmMove(cluster, move);
    return (call) => withGuestLock(call, move.guest, () => moveVmDisk(call, move));
  }
  if (move.guest.running) throw serverError('cannot move volumes of a running container');
  if (!isDriveKey(move.disk))
    throw serverError(
      `cannot move volume '${move.disk}', only configured volumes can be moved to another storage`,
    );
  const drive = requireMovableDrive(move);
  cluster.guests.setLock(move.guest, 'disk');
  return (call) => moveContainerVolume(call, move, drive);
}

function requireMovableDrive({ guest, disk, digest, deleteSource }: DiskMove): Drive {
  const noun = guest.type === 'qemu' ? 'disk' : 'volume';
  requireUnlocked(guest);
  if (digest !== undefined && digest !== digestGuest(guest))
    throw serverError('detected modified configuration - file changed by other user? Try again.');
  const line = guest.config.get(disk);
  if (line === undefined) throw serverError(`${noun} '${disk}' does not exist`);
  const drive = parseDrive(disk, line);
  if (deleteSource && isInSnapshot(guest, drive))
    throw serverError(`you can't move a ${noun} with snapshots and delete the source`);
  return drive;
}

function isInSnapshot({ snapshots }: Guest, { volume }: Drive): boolean {
  return [...snapshots.values()].some(({ config }) =>
    Object.entries(config).some(([key, line]) => parseDrive(key, line).volume === volume),
  );
}

/** Returns the drive to move. Called by the request handler and again by the worker. */
function checkVmMove(cluster: Cluster, move: DiskMove): Drive {
  const drive = requireMovableDrive(move);
  if (isCdrom(drive) && !isCloudinit(drive)) throw serverError(`you can't move a cdrom`);
  const source = parseVolumeId(drive.volume);
  if (!source) throw serverError(`unable to parse volume ID '${drive.volume}'`);
  cluster.requireStorage(source.storage);
  const format = cluster.volumes.findById(drive.volume, move.guest.node)?.format;
  if (source.storage === move.storage && (move.format ?? format) === format)
    throw serverError(`you can't move to the same storage with same format`);
  if (!holdsDisks(requireUsable(cluster, move.storage, move.guest.node), 'qemu'))
    throw parameterError({ storage: `storage '${move.storage}' does not support vm images` });
  return drive;
}

async function moveVmDisk(call: StorageCall, move: DiskMove): Promise<void> {
  const { cluster, worker } = call;
  const { guest, storage, format, bwlimit } = move;
  const logDetail = (line: string) => cluster.behaviourOn(call.node).logsCloneIds && worker.log(line);
  const drive = checkVmMove(cluster, move);
  const source = requireVolume(call, drive.volume);
  logDetail(
    `copying volume '${drive.volume}' from current storage '${source.storage}' to target storage '${storage}'`,
  );
  if (isInSnapshot(guest, drive)) worker.log('moving disk with snapshots, snapshots will not be moved!');
  const created: Volume[] = [];
  try {
    const method = isCloudinit(drive) ? 'cloudinit' : 'full';
    const request = { newid: guest.vmid, storage, format, bwlimit };
    const copy = await copyDrive(call, source, { drive, method, request, created });
    const options = { size: isDriveKey(drive.key) ? formatSize(copy.size) : undefined, format: undefined };
    await replaceDrive(call, guest, changeDrive(drive, describeVolume(copy), options));
  } catch (error) {
    if (error instanceof WorkerKilled) throw error;
    await cleanUp(call, created);
    throw serverError(`storage migration failed: ${describeError(error)}`);
  }
  if (move.deleteSource) {
    logDetail(`removing source volume '${drive.volume}' after successful copy`);
    await freeSource(call, source);
  } else {
    const key = addUnusedVolume(cluster, guest, drive.volume);
    logDetail(`adding source volume '${drive.volume}' as '${key}' to config`);
  }
}

async function moveContainerVolume(call: StorageCall, move: DiskMove, drive: Drive): Promise<void> {
  const { cluster } = call;
  const { guest, storage, bwlimit } = move;
  const created: Volume[] = [];
  try {
    const source = requireVolume(call, drive.volume);
    const { type } = cluster.requireStorage(storage);
    const request = { newid: guest.vmid, storage, bwlimit };
    const copy = await copyContainerVolume(call, source, { request, created });
    if (isTemplate(guest) && type === 'lvm') throw serverError(`can't create base images in lvm storage`);
    // Unlike a VM, a container records the size of the source, which the target may have rounded up.
    await replaceDrive(
      call,
      guest,
      changeDrive(drive, describeVolume(copy), { size: formatSize(source.size) }),
    );
    if (move.deleteSource) await freeSource(call, source);
    // A container also lists a source that could not be deleted.
    if (cluster.volumes.findById(drive.volume, call.node)) addUnusedVolume(cluster, guest, drive.volume);
  } catch (error) {
    if (error instanceof WorkerKilled) throw error;
    await cleanUp(call, created);
    cluster.guests.setLock(guest, undefined);
    throw error;
  }
  cluster.guests.setLock(guest, undefined);
}

/** Writes the moved drive to the configuration. The volume of a template first becomes a base volume. */
async function replaceDrive(call: StorageCall, guest: Guest, drive: Drive): Promise<void> {
  call.cluster.requireWritable(call.node, describeConfigPath(guest.type, call.node, guest.vmid));
  const line =
    isTemplate(guest) && isDriveKey(drive.key) ? await convertDrive(call, drive) : formatDrive(drive);
  call.cluster.guests.write(guest, ({ config }) => config.set(drive.key, line));
}

/** Deletes the source volume. A failure is only logged, so the task still ends with `OK`. */
async function freeSource(call: StorageCall, source: Volume): Promise<void> {
  if (isBaseInUse(call, source))
    call.worker.log(`base volume '${source.name}' is still in use by linked clones`);
  else await cleanUp(call, [source]);
}
