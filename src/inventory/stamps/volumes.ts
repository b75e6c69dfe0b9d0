/**
 * The part of a content stamp that describes a VM's disks on ZFS. ZFS reports no creation times, but a volume's usage
 * changes with its content. Linked clones are made from the snapshot `__base__`, which dates from the conversion
 * (`clone_image` in pve-storage's `ZFSPoolPlugin.pm`), whereas copies are made from the volume itself.
 *
 * | The volume has                       | Cause                                    | Its snapshot is |
 * | ------------------------------------ | ---------------------------------------- | --------------- |
 * | Another usage                        | A write, or a replacement that looks so  | stale           |
 * | A second conversion                  | The guest was edited as a VM             | stale           |
 * | Another size                         | A resize                                 | stale           |
 * | Another size and usage, no resize    | A replacement                            | fresh           |
 */
import { z } from 'zod';
import type { Disk } from '../../proxmox/guests/disks.ts';
import { isDataDisk, toVolumeName } from '../lineage/generation.ts';
import type { ObservedStorage, ObservedTemplate, TemplateDetails } from '../observation.ts';

export const volumeStampSchema = z.object({
  volume: z.string(),
  /** In bytes. */
  size: z.number().optional(),
  used: z.number().optional(),
  /** Whether its snapshot differs from it. */
  isStale: z.boolean(),
});

type VolumeStamp = z.output<typeof volumeStampSchema>;

export interface VolumeFacts {
  /** See `createSnapshotCheck`. */
  readonly hasSnapshot: (disk: Disk) => boolean;
  /** Whether the guest is on another node than at the last scan. */
  readonly hasMigrated: boolean;
  /** Whether a task has moved the guest or one of its disks, perhaps away and back. */
  readonly isRelocated: boolean;
  readonly hasNewResize: boolean;
  /** Whether the guest was converted again. That skips its base volumes (`template_create` in qemu-server). */
  readonly isReconverted: boolean;
  /** Whether the guest's tasks are read for the first time, so that a resize may be older than the recorded sizes. */
  readonly isFirstReading: boolean;
}

/** Returns a test for whether a template's disk is a VM's base volume on ZFS. */
export function createSnapshotCheck(
  { kind, node }: Pick<ObservedTemplate, 'kind' | 'node'>,
  storages: readonly ObservedStorage[],
): VolumeFacts['hasSnapshot'] {
  return (disk) =>
    kind === 'qemu' &&
    isDataDisk(disk) &&
    disk.base &&
    storages.some((item) => item.type === 'zfspool' && item.node === node && item.name === disk.storage);
}

/** Returns whether a volume's usage was read, and differs from the recorded one. */
export function hasOtherUsage({ diskUsage }: TemplateDetails, recorded: readonly VolumeStamp[]): boolean {
  return recorded.some(({ volume, used }) => differs(used, diskUsage?.[volume]));
}

function differs(before: number | undefined, after: number | undefined): boolean {
  return before !== undefined && after !== undefined && before !== after;
}

/** Applies the table above. A detached volume keeps its entry, because it can be attached again. */
export function stampVolumes(
  { disks, diskUsage, missingDisks }: TemplateDetails,
  recorded: readonly VolumeStamp[] = [],
  facts: VolumeFacts,
): VolumeStamp[] {
  return disks.flatMap((disk) => {
    const { volume, size } = disk;
    if (volume === undefined || missingDisks?.includes(disk.drive)) return [];
    // A migration between ZFS pools takes the snapshot along. A move to another storage makes a new one.
    const before = recorded.find((old) =>
      facts.hasMigrated && facts.hasSnapshot(disk)
        ? toVolumeName(old.volume) === toVolumeName(volume)
        : old.volume === volume,
    );
    if (!facts.hasSnapshot(disk)) return before ?? [];
    return stampVolume({ volume, size, used: diskUsage?.[volume] }, before, facts);
  });
}

function stampVolume(
  found: Omit<VolumeStamp, 'isStale'>,
  before: VolumeStamp | undefined,
  { hasMigrated, isRelocated, hasNewResize, isReconverted, isFirstReading }: VolumeFacts,
): VolumeStamp {
  // The task does not say which disk it has resized.
  const mayBeResized = isFirstReading && hasNewResize;
  if (!before) return { ...found, isStale: mayBeResized };
  // A migration can change the usage of the same data, even between equal pools.
  const usedBefore = hasMigrated || isRelocated ? undefined : before.used;
  const isWritten = differs(usedBefore, found.used);
  if (differs(before.size, found.size)) return { ...found, isStale: hasNewResize || !isWritten };
  const isStale = before.isStale || isWritten || isReconverted || mayBeResized;
  return { ...found, used: found.used ?? usedBefore, isStale };
}
