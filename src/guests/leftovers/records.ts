/**
 * Reads and writes the `LeftoverGuest` table. No other file writes to it. A row has one of two states:
 * - PENDING_REMOVAL: every run tries to remove the guest.
 * - UNKNOWN: the guest is only reported, and an administrator decides what to do with it.
 */
import type { LeftoverGuest } from '../../../prisma/types.ts';
import type { ProblemCode } from '../../domain/problem-codes.ts';
import type { Reason } from '../../domain/reason.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';

export type LeftoverGuestRow = LeftoverGuest;

export type GuestKey = Pick<LeftoverGuest, 'clusterId' | 'vmid'>;

export type LeftoverIdentity = GuestKey & Pick<LeftoverGuest, 'kind' | 'node' | 'name' | 'role'>;

interface LeftoverRecord extends LeftoverIdentity {
  /** Whether the guest was only partially created. */
  halfMade?: boolean;
  reason?: Reason;
}

export interface PendingGuestRemoval extends LeftoverRecord, Pick<LeftoverGuest, 'number' | 'baseVmid'> {
  classId: number;
}

type LeftoverGuestTable = Pick<Database, 'leftoverGuest'>;

function toBlockerColumns(reason: Reason | undefined, now: Date) {
  return { reasonCode: reason?.code ?? null, reason: reason?.message ?? null, lastCheckedAt: now };
}

/** Marks a guest as pending removal, so that it stays tracked even if the removal fails. */
export async function markForRemoval(
  database: LeftoverGuestTable,
  { reason, ...guest }: PendingGuestRemoval,
  now: Date,
): Promise<void> {
  const { clusterId, vmid } = guest;
  const update = { ...guest, ...toBlockerColumns(reason, now), state: 'PENDING_REMOVAL' } as const;
  const create = { ...update, since: now };
  await database.leftoverGuest.upsert({ where: { clusterId_vmid: { clusterId, vmid } }, create, update });
}

/**
 * Reports a guest that Template Hub must not or cannot remove, replacing any record of a previous guest with its
 * VMID. Returns false if the guest is already reported for this reason, as when two scans find it concurrently.
 */
export async function reportLeftover(
  database: LeftoverGuestTable,
  { reason, ...guest }: LeftoverRecord & { reason: Reason },
  now: Date,
): Promise<boolean> {
  const { clusterId, vmid, name, node } = guest;
  const same = { clusterId, vmid, name, node, state: 'UNKNOWN', reasonCode: reason.code } as const;
  if ((await database.leftoverGuest.count({ where: same })) > 0) return false;
  const where = { clusterId_vmid: { clusterId, vmid } };
  const data = { ...guest, ...toBlockerColumns(reason, now), state: 'UNKNOWN', since: now } as const;
  await database.leftoverGuest.upsert({ where, create: data, update: { ...data, classId: null } });
  return true;
}

/** Adds the discovery of an untracked guest to the history. */
export async function recordDiscovery(
  database: Database,
  { clusterId, vmid, name, node }: LeftoverIdentity,
  { detail, now }: { detail: string; now: Date },
): Promise<void> {
  const data = { at: now, kind: 'UNTRACKED_FOUND', clusterId, vmid, name, node, detail } as const;
  await database.templateChange.create({ data });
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
  { reason, now }: { reason: Reason | undefined; now: Date },
): Promise<number> {
  const data = toBlockerColumns(reason, now);
  const { count } = await database.leftoverGuest.updateMany({ where: { clusterId, vmid }, data });
  return count;
}

/** Records in the database why each of the given guests could not be removed. */
export async function recordRemovalBlockers(
  store: Store,
  clusterId: string,
  { keep, now }: { keep: readonly { vmid: number; reason: ProblemCode; message: string }[]; now: Date },
): Promise<void> {
  if (keep.length === 0) return;
  await store.transaction(async (database) => {
    for (const { vmid, reason: code, message } of keep)
      await recordRemovalBlocker(database, { clusterId, vmid }, { reason: { code, message }, now });
  });
}
