/**
 * The rule for "shared": Proxmox clones a guest to another node only if every attached volume is on shared storage.
 * That includes ISO images and cloud-init drives, but not unused volumes or empty and physical CD drives.
 */
import { isHostDisk, type Disk } from '../proxmox/guests/disks.ts';
import { splitNames } from '../proxmox/lenient-schemas.ts';

/** Lists the storages that a clone depends on, sorted. There are none if a host disk makes cloning impossible. */
export function listCloneStorages(disks: readonly Disk[]): string[] {
  if (disks.some(isHostDisk)) return [];
  return [...new Set(disks.flatMap(({ storage, unused }) => (unused ? [] : (storage ?? []))))].sort();
}

/** Reads the stored result of `listCloneStorages`. Until it is scanned, a row of 0.4.0 has only its disks' storages. */
export function readCloneStorages(
  row: { cloneStorageNames?: string | null; storageNames?: string | null } | undefined,
): string[] {
  return splitNames(row?.cloneStorageNames ?? row?.storageNames ?? '');
}

/** Returns whether the stored result of `listCloneStorages` shows a disk of the host beside ordinary ones. */
export function hasHostDisk(row: { cloneStorageNames: string | null; storageNames: string | null }): boolean {
  return row.cloneStorageNames === '' && Boolean(row.storageNames);
}

/**
 * Returns whether all storages of a clone are shared, or undefined if there are none or an unknown one would decide.
 *
 * @param find - Looks up a storage on the node in question.
 */
export function areShared(
  names: readonly string[],
  find: (name: string) => { readonly shared: boolean } | undefined,
): boolean | undefined {
  const flags = new Set(names.map((name) => find(name)?.shared));
  if (flags.has(false)) return false;
  return flags.size === 0 || flags.has(undefined) ? undefined : true;
}
