import { recordCreatedTemplate } from '../../../guests/index.ts';
import type { StepRow } from '../../../jobs/index.ts';
import type { Database } from '../../../store/database.ts';
import { markForRemoval, deleteLeftoverRecord, toPendingRemoval, type GuestKey } from '../leftover-guests.ts';

/**
 * Saves a new class guest in the database row reserved for it. If the new guest replaces an old one, also
 * marks the old guest as pending removal.
 */
export async function recordClassMachine(database: Database, step: StepRow, now: Date): Promise<void> {
  const { clusterId, classId, vmid, name, targetNode: node } = step;
  if (vmid === null || classId === null) return;
  const role = step.kind === 'CLASS_TEACHER' ? 'TEACHER' : 'STUDENT';
  const { generation } = await database.class.findUniqueOrThrow({ where: { id: classId } });
  const baseVmid = role === 'STUDENT' ? step.sourceVmid : null;
  const data = {
    clusterId,
    vmid,
    node,
    name,
    baseVmid,
    generation,
    state: 'PRESENT',
    managed: true,
  } as const;
  await clearVmidReferences(database, { clusterId, vmid });
  // Ignore attached guests, so that a matching name cannot overwrite their rows.
  const row = await database.classMachine.findFirst({
    where: { classId, role, name, OR: [{ managed: true }, { vmid: null }] },
    orderBy: { id: 'asc' },
  });
  if (row === null) await database.classMachine.create({ data: { ...data, classId, role } });
  else {
    const replaced = toPendingRemoval(row, step.guestKind);
    if (replaced !== undefined && row.state === 'PRESENT') await markForRemoval(database, replaced, now);
    await database.classMachine.update({ where: { id: row.id }, data: { ...data, updatedAt: now } });
  }
}

/**
 * Deletes the records of a removed guest. If a reset replaced the guest, the student's row is kept because it
 * already has the replacement's VMID.
 */
export async function deleteGuestRecords(database: Database, step: StepRow): Promise<void> {
  const { clusterId, classId, vmid } = step;
  if (vmid === null) return;
  await deleteLeftoverRecord(database, { clusterId, vmid });
  if (classId === null) return;
  await database.classMachine.deleteMany({ where: { classId, clusterId, vmid, managed: true } });
}

/** Returns whether a REMOVE step targets a guest that a user attached to a class. Such guests are kept. */
export async function isAttached(
  database: Database,
  { clusterId, classId, vmid }: StepRow,
): Promise<boolean> {
  if (classId === null || vmid === null) return false;
  return (await database.classMachine.count({ where: { clusterId, vmid, managed: false } })) > 0;
}

/** Records a base template that a step has created. */
export async function recordClassBase(database: Database, step: StepRow, now: Date): Promise<void> {
  const { clusterId, vmid } = step;
  if (vmid !== null) await clearVmidReferences(database, { clusterId, vmid });
  await incrementGeneration(database, step);
  await recordCreatedTemplate(database, step, { now, isClassTemplate: true, detail: 'class base' });
}

/**
 * Increments the class generation if the new base is the first one cloned from this generation of the
 * original.
 */
async function incrementGeneration(
  database: Database,
  { classId, sourceGeneration }: StepRow,
): Promise<void> {
  if (classId === null) return;
  const existing = await database.template.findFirst({
    where: { classId, isClassTemplate: true, sourceGeneration },
  });
  if (existing !== null) return;
  await database.class.update({ where: { id: classId }, data: { generation: { increment: 1 } } });
}

/** Clears stale references to a reused VMID, so that old rows do not point to the new guest. */
async function clearVmidReferences(database: Database, { clusterId, vmid }: GuestKey): Promise<void> {
  await deleteLeftoverRecord(database, { clusterId, vmid });
  await database.classMachine.updateMany({
    where: { clusterId, vmid },
    data: { vmid: null, state: 'MISSING' },
  });
}
