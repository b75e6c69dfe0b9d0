/** Distinguishes a stale lock on a guest from a lock that a running task will release. */
import type { Reason } from '../domain/reason.ts';
import type { StepContext } from '../jobs/index.ts';
import type { ProxmoxClient } from '../proxmox/client.ts';
import { listNodeTasks } from '../proxmox/endpoints/tasks.ts';
import { ignoreProxmoxError } from '../proxmox/errors.ts';
import { backupLocks, mayHoldLock } from '../proxmox/tasks/locks.ts';
import { cloneTypes } from '../proxmox/tasks/task-types.ts';
import {
  findGuestConfig,
  inspectVmid,
  type GuestInspection,
  type GuestLookup,
  type PresentGuest,
} from './inspection.ts';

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

/**
 * Returns whether only the stub of a deleted guest is left. It has no disks and no marker, and keeps the VMID taken
 * until Proxmox has removed the guest's permissions (`destroy_vm` in qemu-server and pve-container).
 */
export function isDeletionStub(inspection: GuestInspection): boolean {
  return inspection.state === 'present' && inspection.config.lock === 'destroyed';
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
