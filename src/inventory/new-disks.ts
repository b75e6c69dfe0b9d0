import type { ObservedTemplate } from './observation.ts';
import { findContentChange } from './stamps/stamp.ts';
import type { TemplateRow } from './template-rows.ts';

type DiskColumns = Pick<
  TemplateRow,
  'sourceVmid' | 'node' | 'generation' | 'machineId' | 'integrity' | 'diskBytes' | 'diskCreatedAt'
> &
  Partial<Pick<TemplateRow, 'replicate' | 'contentStamp'>>;

/**
 * Returns whether a disk of an original was recreated or written to since its row was written. Proxmox reuses the name of a deleted
 * volume (`get_next_vm_diskname` in pve-storage), so the generation hash does not show a new disk of the same size.
 *
 * Unless it was converted again, the original keeps its build ID, and with it its version and channels. Only its copies are made again, so a false
 * positive loses nothing, although a container's old copies may then need approval (see `proof/history.ts`).
 * Known false positives are moving the disk to another storage, attaching the same disk again, and a
 * `chown` on directory storage, where Proxmox reports the file's `ctime` (`PVE::Storage::Plugin::file_size_info`).
 */
export function hasNewDisk(
  { node, details }: Pick<ObservedTemplate, 'node' | 'details'>,
  row: DiskColumns,
): boolean {
  // A class base with a standing order is the source of its copies, as an original is.
  const isCopy = row.sourceVmid !== null && !row.replicate;
  if (isCopy || details === undefined) return false;
  if (findContentChange({ node, details }, row)) return true;
  if (details.moves) return false;
  const { generation, machineId, diskCreatedAt, diskBytes, missingDisks } = details;
  // A migration recreates the volumes, so a template that has moved is not checked. Without a machine ID, however, a
  // migration looks the same as a rebuild on another node, so the check continues.
  if (row.node !== node && machineId !== undefined) return false;
  if (row.diskCreatedAt !== null && diskCreatedAt !== undefined)
    return row.diskCreatedAt.getTime() !== diskCreatedAt;
  // ZFS reports no creation time (`list_images` in pve-storage's `ZFSPoolPlugin.pm`). There, a disk also counts as new if
  // the last scan saw the template without it: the total size has grown, or a missing disk is back. Growth counts only
  // together with a new generation, because Proxmox also rewrites the size of an EFI disk (see `firmwareSizes` in
  // `lineage/generation.ts`).
  const hasGrown = generation !== row.generation && row.diskBytes !== null && diskBytes > row.diskBytes;
  return hasGrown || (row.integrity === 'DISK_MISSING' && diskBytes > 0 && missingDisks?.length === 0);
}
