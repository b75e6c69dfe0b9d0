/** Reads and writes `Template.diskRecord`, the volumes with which a later move is compared. */
import { z } from 'zod';
import type { Disk } from '../../proxmox/guests/disks.ts';
import { isCopiedDisk } from '../lineage/generation.ts';
import type { TemplateDetails } from '../observation.ts';
import type { TemplateRow } from '../template-rows.ts';

const recordSchema = z.object({
  /** The generation that these volumes stand for. After a move, it may differ from their hash. */
  generation: z.string(),
  disks: z.array(z.object({ drive: z.string(), volume: z.string().optional(), size: z.number().optional() })),
  /** The volume ID of the cloud-init drive. */
  cloudinit: z.string().optional(),
  /** When the configuration was first read in its recorded form, in epoch milliseconds. */
  readAt: z.number(),
  /** The UPIDs of the moves that led to these volumes. Each task counts as evidence only once. */
  moves: z.array(z.string()),
});

export type DiskRecord = z.output<typeof recordSchema>;

type RecordRow = Pick<TemplateRow, 'diskRecord' | 'generation'>;

/** Returns undefined if no scan has recorded the disks of the guest's present generation. */
export function readDiskRecord({ diskRecord, generation }: RecordRow): DiskRecord | undefined {
  const record = diskRecord ? recordSchema.parse(JSON.parse(diskRecord)) : undefined;
  return record?.generation === generation ? record : undefined;
}

/**
 * Returns the record to store, or undefined to keep the stored one, so that an unchanged template costs no write.
 *
 * @param at - The start of the scan, in epoch milliseconds.
 */
export function formatDiskRecord(
  details: TemplateDetails,
  row: (RecordRow & Pick<TemplateRow, 'configDigest'>) | undefined,
  at: number,
): string | undefined {
  const stored = row && readDiskRecord(row);
  const record: DiskRecord = {
    generation: details.generation,
    disks: details.disks.filter(isCopiedDisk).map(({ drive, volume, size }) => ({ drive, volume, size })),
    cloudinit: findCloudinitVolume(details.disks),
    // `details.readAt` is the time of the response, and a move may have ended while that was in progress.
    readAt: Math.min(details.readAt, at),
    moves: details.moves ?? stored?.moves ?? [],
  };
  const hasSameDisks = JSON.stringify({ ...record, readAt: stored?.readAt }) === row?.diskRecord;
  return hasSameDisks && row.configDigest === details.digest ? undefined : JSON.stringify(record);
}

export function findCloudinitVolume(disks: readonly Disk[]): string | undefined {
  return disks.find(({ cloudinit, unused }) => cloudinit && !unused)?.volume;
}
