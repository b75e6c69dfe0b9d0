import type { ObservedTemplate } from '../observation.ts';
import type { TemplateRow } from '../template-rows.ts';

type DiskColumns = Pick<
  TemplateRow,
  'sourceVmid' | 'node' | 'generation' | 'machineId' | 'integrity' | 'diskBytes' | 'diskCreatedAt'
>;

/**
 * Returns whether a disk of an original was recreated since its row was written. Proxmox reuses the name of a deleted
 * volume, so the generation hash does not show a new disk of the same size.
 *
 * The original keeps its build ID, and with it its version and channels. Only its copies are made again, which makes a
 * false alarm cheap. There are several: moving the disk to another storage, attaching the same disk again, and a `chown`
 * on directory storage, where Proxmox reports the file's `ctime` (`PVE::Storage::Plugin::file_size_info`).
 */
export function hasNewDisk(
  { node, details }: Pick<ObservedTemplate, 'node' | 'details'>,
  row: DiskColumns,
): boolean {
  if (row.sourceVmid !== null || details === undefined) return false;
  const { generation, machineId, diskCreatedAt, diskBytes, missingDisks } = details;
  // A migration recreates the volumes. Without a machine ID, it cannot be told from a rebuild on another node.
  if (row.node !== node && machineId !== undefined) return false;
  if (row.diskCreatedAt !== null && diskCreatedAt !== undefined)
    return row.diskCreatedAt.getTime() !== diskCreatedAt;
  // ZFS reports no time, so there a disk counts as new if a scan has seen the template without it.
  // The generation must have changed too, because Proxmox rewrites the size of an EFI disk.
  const hasGrown = generation !== row.generation && row.diskBytes !== null && diskBytes > row.diskBytes;
  return hasGrown || (row.integrity === 'DISK_MISSING' && diskBytes > 0 && missingDisks?.length === 0);
}
