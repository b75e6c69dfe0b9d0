import type { LooseGuest } from '../../../prisma/generated/sqlite/client.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import { inspectClassGuest, type ClassGuestInspection } from './guest-inspection.ts';
import type { MachineRow } from './model.ts';
import type { ClassGuest } from './plan/deletion.ts';
import type { GuestRole } from './plan/types.ts';

export type LeftoverGuestRow = LooseGuest;

/** Where a guest is in the books. */
export interface GuestKey {
  clusterId: string;
  vmid: number;
}

/** Why a guest that is to go is still there. */
export interface RemovalBlocker {
  code: string;
  message: string;
}

/** A guest that is to go from now on. */
export interface PendingGuestRemoval extends GuestKey {
  kind: LeftoverGuestRow['kind'];
  node: string;
  name: string;
  role: GuestRole;
  classId: number;
  number: number | null;
  baseVmid: number | null;
  /** It was never finished. */
  halfMade?: boolean;
  reason?: RemovalBlocker;
}

type LeftoverGuestTable = Pick<Database, 'looseGuest'>;

/** Books a guest as leaving: whatever becomes of its removal, it stays in the books until it is gone. */
export async function markForRemoval(
  database: LeftoverGuestTable,
  { reason, ...guest }: PendingGuestRemoval,
  now: Date,
): Promise<void> {
  const { clusterId, vmid } = guest;
  const why = { reasonCode: reason?.code ?? null, reason: reason?.message ?? null, lookedAt: now };
  await database.looseGuest.upsert({
    where: { clusterId_vmid: { clusterId, vmid } },
    create: { ...guest, ...why, state: 'LEAVING', since: now },
    update: { ...guest, ...why, state: 'LEAVING' },
  });
}

/** A machine that is to go, as far as its row tells; undefined when it was never made. */
export function toPendingRemoval(
  { clusterId, vmid, node, name, role, classId, number, baseVmid }: MachineRow,
  kind: LeftoverGuestRow['kind'],
): PendingGuestRemoval | undefined {
  if (clusterId === null || vmid === null) return undefined;
  const placed = { node: node ?? '', name: name ?? String(vmid) };
  return { clusterId, vmid, kind, ...placed, role, classId, number, baseVmid };
}

/** The guest is gone, or is nobody's of ours any more. */
export async function deleteLeftoverRecord(
  database: LeftoverGuestTable,
  { clusterId, vmid }: GuestKey,
): Promise<void> {
  await database.looseGuest.deleteMany({ where: { clusterId, vmid } });
}

/** What is to go of a class. */
export function readPendingRemovals(
  database: LeftoverGuestTable,
  classId: number,
): Promise<LeftoverGuestRow[]> {
  return database.looseGuest.findMany({ where: { classId, state: 'LEAVING' }, orderBy: { vmid: 'asc' } });
}

/** Says why a guest is still there; nothing when it is not in these books. */
export async function recordRemovalBlocker(
  database: LeftoverGuestTable,
  { clusterId, vmid }: GuestKey,
  { reason, now }: { reason: RemovalBlocker | undefined; now: Date },
): Promise<number> {
  const data = { reasonCode: reason?.code ?? null, reason: reason?.message ?? null, lookedAt: now };
  const { count } = await database.looseGuest.updateMany({ where: { clusterId, vmid }, data });
  return count;
}

/**
 * What is to go of a class, as it is now. What is gone, and what a person made their own by taking our marker away, is
 * let go of here.
 */
export async function inspectPendingRemovals(
  store: Store,
  client: ProxmoxClient,
  classId: number,
): Promise<ClassGuest[]> {
  const rows = await readPendingRemovals(store.prisma, classId);
  const inspections = await Promise.all(
    rows.map(async (row) => ({ row, look: await inspectClassGuest(client, { ...row, classId }) })),
  );
  const guests: ClassGuest[] = [];
  for (const { row, look } of inspections) {
    if (look.status === 'GONE' || look.status === 'OTHER')
      await store.transaction((database) => deleteLeftoverRecord(database, row));
    else guests.push(toGuest(row, look));
  }
  return guests;
}

function toGuest(row: LeftoverGuestRow, look: ClassGuestInspection): ClassGuest {
  const { role, number, vmid, node, name, baseVmid, halfMade } = row;
  return {
    // Nothing of a class is ever a replica; what is left of one is no machine either.
    role: role === 'REPLICA' || role === 'TRANSFER' ? 'BASE' : role,
    number: number ?? undefined,
    vmid,
    name,
    madeHere: true,
    halfMade,
    baseVmid: baseVmid ?? undefined,
    ...look,
    node: look.node ?? node,
  };
}

/** Writes why guests of a class that are to go are still there. */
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
