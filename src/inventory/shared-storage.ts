/**
 * The rule for "shared": Proxmox clones a guest to another node only if every attached volume is on shared storage
 * (`check_storage_access_clone` in qemu-server). That includes ISO images and cloud-init drives, but not unused volumes
 * or empty and physical CD drives.
 */
import { isHostDisk, type Disk } from '../proxmox/guests/disks.ts';
import { splitNames } from '../proxmox/lenient-schemas.ts';

/** Lists the storages that a clone depends on, sorted. There are none if a host disk makes cloning impossible. */
export function listCloneStorages(disks: readonly Disk[]): string[] {
  if (disks.some(isHostDisk)) return [];
  return [...new Set(disks.flatMap(({ storage, unused }) => (unused ? [] : (storage ?? []))))].sort();
}

/** Reads the stored result of `listCloneStorages`. */
export function readCloneStorages(row: { cloneStorageNames?: string | null } | undefined): string[] {
  return splitNames(row?.cloneStorageNames ?? '');
}

/**
 * Returns whether a row describes a template with a passed-through host disk. `listCloneStorages` returns no storages
 * for such a template, so `cloneStorageNames` is empty although `storageNames` lists those of its ordinary disks.
 */
export function hasHostDisk(row: { cloneStorageNames: string | null; storageNames: string | null }): boolean {
  return row.cloneStorageNames === '' && Boolean(row.storageNames);
}

/**
 * Returns whether all of the named storages are shared. Returns undefined if the list is empty, or if a storage is
 * unknown and all others are shared.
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
