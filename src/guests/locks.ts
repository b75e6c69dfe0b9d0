/** Distinguishes a stale lock on a guest from a lock that a running task will release. */
import type { Reason } from '../domain/reason.ts';
import type { StepContext } from '../jobs/index.ts';
import type { ProxmoxClient } from '../proxmox/client.ts';
import { listNodeTasks, type TaskStatus } from '../proxmox/endpoints/tasks.ts';
import { ignoreProxmoxError } from '../proxmox/errors.ts';
import {
  findGuestConfig,
  inspectVmid,
  type GuestInspection,
  type GuestLookup,
  type PresentGuest,
} from './inspection.ts';
import { cloneTypes } from './tasks.ts';

/**
 * The locks that a backup can hold. They include the snapshot locks, because the backup of a running container takes
 * a snapshot (`snapshot` in pve-container's `VZDump/LXC.pm`).
 */
const backupLocks: ReadonlySet<string | undefined> = new Set(['backup', 'snapshot', 'snapshot-delete']);

/** Returns whether a running task on the guest's node may hold its lock. `source` is the VMID it was cloned from. */
export function mayHoldLock(
  { type, id }: Pick<TaskStatus, 'type' | 'id'>,
  { vmid, lock, source }: { vmid: number; lock: string; source?: number },
): boolean {
  // The task of a backup job that covers several guests has no VMID, and locks each guest in turn (`vzdump` in
  // pve-manager's `API2/VZDump.pm`).
  if (id === undefined) return type === 'vzdump' && backupLocks.has(lock);
  // An open console is a task, too, but takes no lock (`vncproxy` and `termproxy` in qemu-server).
  if (Number(id) === vmid) return !type.endsWith('proxy');
  return Number(id) === source && cloneTypes.includes(type) && (lock === 'clone' || lock === 'create');
}

/**
 * Returns whether a guest has a lock that no running task will release.
 *
 * @throws {ProxmoxError} If the node is unreachable.
 */
export async function hasStaleLock(
  { client, signal }: { client: ProxmoxClient; signal?: AbortSignal },
  { address, config: { lock }, marker }: PresentGuest,
): Promise<boolean> {
  if (lock === undefined) return false;
  const tasks = await listNodeTasks(client, address.node, { source: 'active', signal });
  const locked = { vmid: address.vmid, lock, source: marker?.source };
  if (tasks.some((task) => task.running && mayHoldLock(task, locked))) return false;
  // The task may have ended since the guest was inspected.
  return (await findGuestConfig(client, address, signal))?.lock === lock;
}

/** Inspects a VMID like `inspectVmid`, but first waits for a running backup to release the guest. */
export async function inspectAfterBackup(
  context: StepContext,
  lookup: GuestLookup,
): Promise<GuestInspection> {
  const { client, signal } = context;
  for (;;) {
    const guest = await inspectVmid(client, lookup, signal);
    if (guest.state !== 'present' || !backupLocks.has(guest.config.lock)) return guest;
    if (await hasStaleLock(context, guest)) return guest;
    await context.waitFor(`the backup of guest ${guest.address.vmid} on ${guest.address.node}`);
  }
}

/**
 * Returns whether a task is cloning a guest, and so holds its lock (`clone_vm` in qemu-server and pve-container).
 * Returns false if the tasks cannot be read. Other users' tasks are visible only with `Sys.Audit` on the node.
 */
export async function isBeingCloned(
  { client, signal }: { client: ProxmoxClient; signal?: AbortSignal },
  { node, vmid }: { node: string; vmid: number },
): Promise<boolean> {
  const tasks = (await ignoreProxmoxError(listNodeTasks(client, node, { source: 'active', signal }))) ?? [];
  return tasks.some(({ running, type, id }) => running && cloneTypes.includes(type) && Number(id) === vmid);
}

/** Returns the reason for deferring the removal of a template that is being cloned. */
export function describeBeingCloned(vmid: number): Reason<'BEING_CLONED'> {
  return { code: 'BEING_CLONED', message: `Template ${vmid} is being cloned. A later run removes it.` };
}
