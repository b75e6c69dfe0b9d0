import type { LeftoverGuest } from '../../../prisma/generated/sqlite/client.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import { inspectClassGuest, type ClassGuestInspection } from './guest-inspection.ts';
import type { MachineRow } from './model.ts';
import type { ClassGuest } from './plan/deletion.ts';
import type { GuestRole } from './plan/types.ts';

export type LeftoverGuestRow = LeftoverGuest;

export interface GuestKey {
  clusterId: string;
  vmid: number;
}

/** The reason why a guest could not be removed. */
export interface RemovalBlocker {
  code: string;
  message: string;
}

export interface PendingGuestRemoval extends GuestKey {
  kind: LeftoverGuestRow['kind'];
  node: string;
  name: string;
  role: GuestRole;
  classId: number;
  number: number | null;
  baseVmid: number | null;
  /** Whether the guest was only partially created. */
  halfMade?: boolean;
  reason?: RemovalBlocker;
}

type LeftoverGuestTable = Pick<Database, 'leftoverGuest'>;

/** Marks a guest as pending removal, so that it stays tracked even if the removal fails. */
export async function markForRemoval(
  database: LeftoverGuestTable,
  { reason, ...guest }: PendingGuestRemoval,
  now: Date,
): Promise<void> {
  const { clusterId, vmid } = guest;
  const blockerColumns = {
    reasonCode: reason?.code ?? null,
    reason: reason?.message ?? null,
    lastCheckedAt: now,
  };
  await database.leftoverGuest.upsert({
    where: { clusterId_vmid: { clusterId, vmid } },
    create: { ...guest, ...blockerColumns, state: 'PENDING_REMOVAL', since: now },
    update: { ...guest, ...blockerColumns, state: 'PENDING_REMOVAL' },
  });
}

/** Returns the pending-removal record for a class guest, or undefined if the guest was never created. */
export function toPendingRemoval(
  { clusterId, vmid, node, name, role, classId, number, baseVmid }: MachineRow,
  kind: LeftoverGuestRow['kind'],
): PendingGuestRemoval | undefined {
  if (clusterId === null || vmid === null) return undefined;
  const identity = { node: node ?? '', name: name ?? String(vmid) };
  return { clusterId, vmid, kind, ...identity, role, classId, number, baseVmid };
}

/** Stops tracking a guest that no longer exists or is no longer managed by Template Hub. */
export async function deleteLeftoverRecord(
  database: LeftoverGuestTable,
  { clusterId, vmid }: GuestKey,
): Promise<void> {
  await database.leftoverGuest.deleteMany({ where: { clusterId, vmid } });
}

export function readPendingRemovals(
  database: LeftoverGuestTable,
  classId: number,
): Promise<LeftoverGuestRow[]> {
  return database.leftoverGuest.findMany({
    where: { classId, state: 'PENDING_REMOVAL' },
    orderBy: { vmid: 'asc' },
  });
}

/**
 * Records why a guest could not be removed. Returns the number of updated rows, which is 0 for an untracked
 * guest.
 */
export async function recordRemovalBlocker(
  database: LeftoverGuestTable,
  { clusterId, vmid }: GuestKey,
  { reason, now }: { reason: RemovalBlocker | undefined; now: Date },
): Promise<number> {
  const data = { reasonCode: reason?.code ?? null, reason: reason?.message ?? null, lastCheckedAt: now };
  const { count } = await database.leftoverGuest.updateMany({ where: { clusterId, vmid }, data });
  return count;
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
  const inspections = await Promise.all(
    rows.map(async (row) => ({ row, inspection: await inspectClassGuest(client, { ...row, classId }) })),
  );
  const guests: ClassGuest[] = [];
  for (const { row, inspection } of inspections) {
    if (inspection.status === 'GONE' || inspection.status === 'OTHER')
      await store.transaction((database) => deleteLeftoverRecord(database, row));
    else guests.push(toGuest(row, inspection));
  }
  return guests;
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

/** Records in the database why each of the given guests could not be removed. */
export async function recordRemovalBlockers(
  store: Store,
  clusterId: string,
  { keep, now }: { keep: readonly { vmid: number; reason: string; message: string }[]; now: Date },
): Promise<void> {
  if (keep.length === 0) return;
  await store.transaction(async (database) => {
    for (const { vmid, reason: code, message } of keep)
      await recordRemovalBlocker(database, { clusterId, vmid }, { reason: { code, message }, now });
  });
}
