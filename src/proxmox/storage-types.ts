/** The capabilities of the storage types that Proxmox VE includes. */
import { quoteShell } from '../lib/shell.ts';
import type { GuestKind } from './guests/address.ts';

const fileTypes = new Set(['dir', 'nfs', 'cifs']);
const snapshotTypes = new Set(['btrfs', 'lvmthin', 'zfspool', 'zfs', 'rbd']);
const fullCloneOnlyTypes = new Set(['lvm', 'iscsi', 'iscsidirect']);

/** Returns whether a storage type supports linked clones of a guest kind, or undefined for an unknown type. */
export function getLinkedCloneSupport(type: string, kind: GuestKind): boolean | undefined {
  if (fileTypes.has(type) || type === 'glusterfs') return kind === 'qemu';
  if (fullCloneOnlyTypes.has(type)) return false;
  return snapshotTypes.has(type) ? true : undefined;
}

/**
 * The content types that allow only a part of a general one. A storage with only `vm-state`, the other part of `images`,
 * accepts no disks.
 */
const generalContent: ReadonlyMap<string, string> = new Map([
  ['vm-vol', 'images'],
  ['ct-vol', 'rootdir'],
]);

/**
 * Adds the general type of each narrow content type, so that `images` and `rootdir` say whether a storage accepts disks.
 * `listConfiguredContent` reverses this: Proxmox never lists a narrow type next to its general one (`decode_value` in
 * pve-storage).
 */
export function expandContent(configured: readonly string[]): string[] {
  const implied = configured.flatMap((type) => generalContent.get(type) ?? []);
  return [...new Set([...configured, ...implied])].sort();
}

/** Returns the content types as the storage's configuration has them. Anything that people see or paste needs these. */
export function listConfiguredContent(content: readonly string[]): string[] {
  const implied = content.map((type) => generalContent.get(type));
  return content.filter((type) => !implied.includes(type));
}

/** Builds the command that adds content types to a storage, and keeps those that it has. */
export function buildContentCommand(
  storage: string,
  content: readonly string[],
  added: readonly string[],
): string {
  const types = listConfiguredContent([...new Set([...content, ...added])]).filter((type) => type !== 'none');
  return `pvesm set ${quoteShell(storage)} --content ${quoteShell(types.join(','))}`;
}

/** The content type under which a storage accepts and lists the disks of each kind of guest. */
export const diskContent: Readonly<Record<GuestKind, string>> = { qemu: 'images', lxc: 'rootdir' };

/** Returns whether a storage with the given content types accepts the disks of VMs or containers. */
export function holdsDisks(content: readonly string[]): boolean {
  return content.includes('images') || content.includes('rootdir');
}

/** Returns whether a storage type stores images as files and therefore supports every image format. */
export function isFileStorage(type: string): boolean {
  return fileTypes.has(type);
}
