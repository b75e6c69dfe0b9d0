import { whereOfDeletedClass } from '../../domain/class-deletion.ts';
import { isCode } from '../../domain/problem-codes.ts';
import {
  markForRemoval,
  readMarkedClass,
  deleteLeftoverRecord,
  readPendingRemovals,
  readTaskHistory,
  reportLeftover,
  type LeftoverGuestRow,
  type PendingGuestRemoval,
  type PresentGuest,
} from '../../guests/index.ts';
import { StepFailure, type StepContext, type StepRow } from '../../jobs/index.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import { createRetryingClient } from './context.ts';
import { inspectClassGuest, type ClassGuestInspection } from './guest-inspection.ts';
import type { MachineRow } from './model.ts';
import type { ClassGuest } from './plan/deletion.ts';

/** Returns the pending-removal record for a class guest, or undefined if the guest was never created. */
export function toPendingRemoval(
  { clusterId, vmid, node, name, role, classId, number, baseVmid }: MachineRow,
  kind: LeftoverGuestRow['kind'],
): PendingGuestRemoval | undefined {
  if (clusterId === null || vmid === null) return undefined;
  const identity = { node: node ?? '', name: name ?? String(vmid) };
  return { clusterId, vmid, kind, ...identity, role, classId, number, baseVmid };
}

/**
 * Leaves the copies that the deletion of their class did not plan for to the next replication run. An automatic run does
 * not make a class busy, so it can finish a copy at any time. Whichever is recorded later, the copy or the deletion,
 * calls this. It does nothing unless the class is deleted.
 */
export async function markLateCopies(
  database: Database,
  { classId, vmids }: { classId: number; vmids: readonly number[] },
  now: Date,
): Promise<void> {
  const copies = await database.template.findMany({
    where: { ...whereOfDeletedClass, classId, isBaseCopy: true, vmid: { in: [...vmids] } },
  });
  const member = { classId, role: 'BASE', number: null, baseVmid: null } as const;
  for (const { clusterId, vmid, kind, node, name } of copies)
    if (clusterId !== null && node !== null)
      await markForRemoval(database, { ...member, clusterId, vmid, kind, node, name }, now);
}

/**
 * Inspects the guests of a class that are pending removal. Deletes the records of guests that no longer
 * exist, or that a user has taken over by removing the lineage marker.
 */
export async function inspectPendingRemovals(
  store: Store,
  client: ProxmoxClient,
  classId: number,
): Promise<ClassGuest[]> {
  const rows = await readPendingRemovals(store.prisma, classId);
  const owner = await readMarkedClass(store.prisma, classId);
  const inspections = await Promise.all(
    rows.map(async (row) => ({ row, inspection: await inspectClassGuest(client, { ...row, owner }) })),
  );
  const guests: ClassGuest[] = [];
  for (const { row, inspection } of inspections) {
    if (inspection.status === 'GONE' || inspection.status === 'OTHER')
      await store.transaction((database) => deleteLeftoverRecord(database, row));
    else guests.push(toGuest(row, inspection));
  }
  return guests;
}

/** Reports a class guest that was restored after its removal was requested. @throws {StepFailure} `UNKNOWN_GUEST` */
export async function assertNotRestored(
  { client, clock, journal, signal, store }: StepContext,
  { clusterId, classId, createdAt }: StepRow,
  { address }: PresentGuest,
): Promise<void> {
  if (classId === null) return;
  const row = await store.prisma.leftoverGuest.findFirst({ where: { clusterId, vmid: address.vmid } });
  const since = Math.floor(Math.min(createdAt.getTime(), row?.since.getTime() ?? Infinity) / 1000);
  const { restores } = await readTaskHistory(createRetryingClient(client), address, { since, signal });
  if (restores.length === 0 && !isCode(row?.reasonCode, 'UNKNOWN_GUEST')) return;
  const message = `Guest ${address.vmid} was restored after its removal was requested. Attach it to a class, or remove it manually if it is not needed.`;
  const reason = { code: 'UNKNOWN_GUEST', message } as const;
  const now = new Date(clock.now());
  if (row) await journal.transaction((database) => reportLeftover(database, { ...row, reason }, now));
  throw new StepFailure('leave', reason);
}

function toGuest(row: LeftoverGuestRow, inspection: ClassGuestInspection): ClassGuest {
  const { role, number, vmid, node, name, baseVmid, halfMade } = row;
  return {
    // Class guests never have these two roles. BASE is the closest match.
    role: role === 'REPLICA' || role === 'TRANSFER' ? 'BASE' : role,
    number: number ?? undefined,
    vmid,
    name,
    managed: true,
    halfMade,
    baseVmid: baseVmid ?? undefined,
    ...inspection,
    node: inspection.node ?? node,
  };
}
