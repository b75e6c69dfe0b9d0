/**
 * Recognizes a conversion that stopped halfway. Proxmox sets a VM's template flag first and then turns each disk into a
 * base volume (`template` in qemu-server), so any storage error in between leaves a template with plain disks.
 */
import type { Disk } from '../../proxmox/guests/disks.ts';
import { getLinkedCloneSupport } from '../../proxmox/storage-types.ts';
import { isCopiedDisk } from './generation.ts';

/** Lists the disks of a template that are not base volumes. */
export function listPlainDisks(disks: readonly Disk[]): Disk[] {
  return disks.filter((disk) => isCopiedDisk(disk) && !disk.base);
}

/**
 * Finds a disk that a conversion should have turned into a base volume, but did not. Proxmox silently skips the disks
 * on storages without base volumes, such as thick LVM (`template_create` in qemu-server), so those disks do not count.
 *
 * @param options.hasSucceeded - Whether the conversion's task succeeded. On a storage of an unknown type, a plain disk
 *   counts only if the task failed.
 */
export function findUnconvertedDisk(
  disks: readonly Disk[],
  storages: readonly { name: string; type: string }[],
  { hasSucceeded = true } = {},
): Disk | undefined {
  return listPlainDisks(disks).find((disk) => {
    const type = storages.find(({ name }) => name === disk.storage)?.type ?? 'unknown';
    return getLinkedCloneSupport(type, 'qemu') ?? !hasSucceeded;
  });
}
