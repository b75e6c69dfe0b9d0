/** The capabilities of the storage types that Proxmox VE includes. */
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

/** Returns whether a storage with the given content types accepts the disks of VMs or containers. */
export function holdsDisks(content: readonly string[]): boolean {
  return content.includes('images') || content.includes('rootdir');
}

/** Returns whether a storage type stores images as files and therefore supports every image format. */
export function isFileStorage(type: string): boolean {
  return fileTypes.has(type);
}
