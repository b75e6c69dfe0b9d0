/** Says which tasks hold which lock of a guest. */
import { cloneTypes } from './task-types.ts';

/**
 * The locks that a backup can hold. They include the snapshot locks, because the backup of a running container takes
 * a snapshot (`snapshot` in pve-container's `VZDump/LXC.pm`).
 */
export const backupLocks: ReadonlySet<string | undefined> = new Set([
  'backup',
  'snapshot',
  'snapshot-delete',
]);

/** Returns whether a running task may hold a guest's lock. `source` is the VMID it was cloned from. */
export function mayHoldLock(
  { type, id }: { type: string; id?: string },
  { vmid, lock, source }: { vmid: number; lock: string; source?: number },
): boolean {
  // The task of a backup job that covers several guests has no VMID, and locks each guest in turn (`vzdump` in
  // pve-manager's `API2/VZDump.pm`).
  if (id === undefined) return type === 'vzdump' && backupLocks.has(lock);
  // An open console is a task, too, but takes no lock (`vncproxy` and `termproxy` in qemu-server).
  if (Number(id) === vmid) return !type.endsWith('proxy');
  return Number(id) === source && cloneTypes.includes(type) && (lock === 'clone' || lock === 'create');
}
