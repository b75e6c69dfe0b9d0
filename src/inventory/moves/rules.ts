/**
 * Decides whether the disks of a copy or a class base were only moved to another storage. In the configuration, a move
 * looks like an exchange, so the task history is the evidence:
 *
 * 1. `findDiskChange` compares the guest with its row, and says what the history would have to show.
 * 2. `judgeDiskChange` looks for that in the history.
 *
 * A moved copy keeps its recorded generation even if its volumes get other numbers, so that the markers, rows and
 * planned steps that refer to it stay valid.
 */
import { getTemplateRole, roleColumns } from '../../domain/template-role.ts';
import { hasSucceeded, type TaskStatus } from '../../proxmox/endpoints/tasks.ts';
import type { Disk } from '../../proxmox/guests/disks.ts';
import { isDiskMove, isMigration, preservesContent } from '../../proxmox/tasks/task-types.ts';
import {
  getStableSize,
  isCopiedDisk,
  isDataDisk,
  isHashedAlike,
  listStorageNames,
} from '../lineage/generation.ts';
import type { TemplateDetails } from '../observation.ts';
import { facts } from '../scan/freshness.ts';
import type { TemplateRow } from '../template-rows.ts';
import { findCloudinitVolume, readDiskRecord, type DiskRecord } from './disk-record.ts';

/** Selects a `MoveRow`. */
export const moveColumns = {
  ...roleColumns,
  vmid: true,
  node: true,
  generation: true,
  identity: true,
  machineId: true,
  integrity: true,
  linkedClones: true,
  diskRecord: true,
  diskCreatedAt: true,
  dataDisks: true,
  diskBytes: true,
  storageNames: true,
  discoveredAt: true,
  lastVerifiedAt: true,
} as const;

export type MoveRow = Pick<TemplateRow, keyof typeof moveColumns>;

/** A template as it is now. */
export interface FoundTemplate {
  readonly node: string;
  readonly details: TemplateDetails;
}

/** A change of a copy's disks that moves could explain. */
export interface DiskChange {
  /** The number of moves that it takes. */
  readonly moveCount: number;
  /** When the old volumes were last certainly read from Proxmox, in epoch milliseconds. */
  readonly since: number;
  /** See `DiskRecord.moves`. */
  readonly usedMoves: readonly string[];
}

/** `moves` has the UPIDs of the tasks that explain the change. A `PENDING` change must be judged again later. */
export type MoveVerdict = { state: 'MOVED'; moves: string[] } | { state: 'PENDING' | 'UNEXPLAINED' };

/** Returns whether a template has the volumes that its row's generation stands for, on whichever storage. */
export function hasRecordedVolumes(details: TemplateDetails, row: MoveRow): boolean {
  const record = readDiskRecord(row);
  return (
    record !== undefined &&
    hasRecordedIdentity(details, row) &&
    matchesEachDisk(details, record, isHashedAlike)
  );
}

/** Returns undefined for an original, if no disk has changed, or if no move could have caused the change. */
export function findDiskChange(found: FoundTemplate, row: MoveRow): DiskChange | undefined {
  if (getTemplateRole(row) === 'original' || !hasRecordedIdentity(found.details, row)) return undefined;
  // A move makes a base volume of a plain one, which may be the only sign that an edited copy has a foreign disk.
  if (row.integrity === 'MODIFIED' && !row.linkedClones && found.details.linkedClones) return undefined;
  const record = readDiskRecord(row);
  const moveCount = record ? countMoves(found, row, record) : estimateMoves(found, row);
  if (moveCount === 0) return undefined;
  return { moveCount, since: findLastRead(row, record), usedMoves: record?.moves ?? [] };
}

/**
 * Accepts a change if enough moves have succeeded since the old volumes were last read, and no task since then could
 * have written to a disk.
 *
 * @param tasks - The tasks of the copy's VMID except removals of unused disks, or undefined if they could not be read.
 */
export function judgeDiskChange(
  { moveCount, since, usedMoves }: DiskChange,
  tasks: readonly Pick<TaskStatus, 'upid' | 'type' | 'running' | 'exitStatus' | 'endTime'>[] | undefined,
): MoveVerdict {
  if (!tasks || tasks.some(({ type, running }) => running && isDiskMove(type))) return { state: 'PENDING' };
  const readSecond = Math.floor(since / 1000);
  // Tasks have whole seconds, and those that made the copy often end in the second of its first read.
  const mayBeWritten = tasks.some(
    ({ type, endTime = Infinity }) => endTime > readSecond && !preservesContent(type) && !isMigration(type),
  );
  const moves = tasks
    .filter((task) => isDiskMove(task.type) && hasSucceeded(task) && !usedMoves.includes(task.upid))
    .filter(({ endTime = 0 }) => endTime >= readSecond)
    .toSorted((a, b) => Number(a.endTime) - Number(b.endTime));
  if (mayBeWritten || moves.length < moveCount) return { state: 'UNEXPLAINED' };
  // Any further move may have ended after the configuration was read, and then explains the next change.
  return { state: 'MOVED', moves: moves.slice(0, moveCount).map(({ upid }) => upid) };
}

/** Returns whether a task is recent enough to matter to `judgeDiskChange`. */
export function isSinceLastRead({ endTime = Infinity }: TaskStatus, { since }: DiskChange): boolean {
  return endTime >= Math.floor(since / 1000);
}

function hasRecordedIdentity({ identity, machineId }: TemplateDetails, row: MoveRow): boolean {
  return row.generation !== null && row.identity === identity && row.machineId === (machineId ?? null);
}

type RecordedDisk = DiskRecord['disks'][number];

/** Returns whether the disks have the recorded keys, and each of them matches its record. */
function matchesEachDisk(
  { disks }: TemplateDetails,
  record: DiskRecord,
  matches: (disk: Disk, recorded: RecordedDisk) => boolean,
): boolean {
  const copied = disks.filter(isCopiedDisk);
  return (
    copied.length === record.disks.length &&
    copied.every((disk) => record.disks.some((old) => old.drive === disk.drive && matches(disk, old)))
  );
}

/** The units in bytes in which ZFS and LVM allocate volumes. */
const allocationUnits = [2 ** 20, 4 * 2 ** 20];

/** A move writes the size of the new volume, which the storage may have rounded up (`clone_disk` in qemu-server). */
function hasKeptSize(disk: Disk, recorded: RecordedDisk): boolean {
  const [size, before] = [getStableSize(disk), getStableSize(recorded)];
  if (size === before) return true;
  if (before === undefined || disk.volume === recorded.volume) return false;
  return allocationUnits.some((unit) => size === Math.ceil(before / unit) * unit);
}

/** Counts the moves that lead from the recorded disks to the present ones. Returns 0 if a key or a size differs. */
function countMoves(found: FoundTemplate, row: MoveRow, record: DiskRecord): number {
  const { node, details } = found;
  if (!matchesEachDisk(details, record, hasKeptSize)) return 0;
  const disks = details.disks.filter(isCopiedDisk);
  // A migration explains other storages and creation times by itself.
  if (node !== row.node)
    return disks.filter((disk) => !record.disks.some((old) => isHashedAlike(disk, old))).length;
  const kept = disks.filter((disk) =>
    record.disks.some(({ drive, volume }) => drive === disk.drive && volume === disk.volume),
  );
  // A volume gets its own ID again only by moving away and back.
  const returned = kept.filter((disk) => isRecreated(disk, found, row));
  const count = disks.length - kept.length + 2 * returned.length;
  // A cloud-init drive has no content of its own and needs no evidence, but its move explains no other disk.
  const cloudinit = findCloudinitVolume(details.disks);
  const hasMovedCloudinit = cloudinit && record.cloudinit && cloudinit !== record.cloudinit;
  return count > 0 && hasMovedCloudinit ? count + 1 : count;
}

/** Works like `countMoves` for a row without a disk record, which has only the storages and totals of the disks. */
function estimateMoves(found: FoundTemplate, row: MoveRow): number {
  const { generation, diskBytes } = found.details;
  const disks = found.details.disks.filter(isCopiedDisk);
  const dataDisks = disks.filter(isDataDisk).length;
  const tolerance = disks.length * Math.max(...allocationUnits);
  if (dataDisks !== row.dataDisks || Math.abs(diskBytes - Number(row.diskBytes)) >= tolerance) return 0;
  const isRenumbered = generation !== row.generation;
  if (found.node !== row.node) return Number(isRenumbered);
  const storages = row.storageNames?.split(',') ?? [];
  const changed = disks.filter(
    (disk) => !storages.includes(disk.storage ?? '') || isRecreated(disk, found, row),
  );
  return Math.max(changed.length, Number(isRenumbered || hasOtherStorages(found, row)));
}

function isRecreated({ drive }: Disk, { details }: FoundTemplate, { diskCreatedAt }: MoveRow): boolean {
  return diskCreatedAt !== null && (details.diskTimes?.[drive] ?? 0) > diskCreatedAt.getTime();
}

function hasOtherStorages({ details }: FoundTemplate, { storageNames }: MoveRow): boolean {
  return listStorageNames(details.disks).join(',') !== storageNames;
}

/**
 * Returns the latest time at which the old volumes are known to have been read. A scan may have used its cache, so it
 * vouches only for the oldest configuration or listing that it may have used.
 */
function findLastRead(row: MoveRow, record: DiskRecord | undefined): number {
  const maxAge = Math.max(facts.copies.maxAge, facts.volumes.maxAge);
  return Math.max(record?.readAt ?? Number(row.discoveredAt), Number(row.lastVerifiedAt) - maxAge);
}
