import { recordCreatedTemplate } from '../../../guests/index.ts';
import type { StepRow } from '../../../jobs/index.ts';
import type { Database } from '../../../store/database.ts';
import { markForRemoval, deleteLeftoverRecord, toPendingRemoval, type GuestKey } from '../leftover-guests.ts';
import type { MachineRow } from '../model.ts';

/**
 * Writes the row of a machine that a step has made: the booked one of the same name. A reset finds it taken by the old
 * machine, which is booked as leaving in the same transaction: it is there until its removal is done.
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
    madeHere: true,
  } as const;
  await clearVmidReferences(database, { clusterId, vmid });
  const booked = await findMachineRow(database, { classId, role, name });
  if (booked === null) await database.classMachine.create({ data: { ...data, classId, role } });
  else {
    await markReplacedForRemoval(database, booked, { step, now });
    await database.classMachine.update({ where: { id: booked.id }, data: { ...data, updatedAt: now } });
  }
}

/** The guest of a REMOVE step is gone: its row is freed; the row of one that was replaced has the new id already. */
export async function deleteGuestRecords(database: Database, step: StepRow): Promise<void> {
  const { clusterId, classId, vmid } = step;
  if (vmid === null) return;
  await deleteLeftoverRecord(database, { clusterId, vmid });
  if (classId === null) return;
  await database.classMachine.deleteMany({ where: { classId, clusterId, vmid, madeHere: true } });
}

/** The machine that a REMOVE step of a class is about was attached: nothing that is attached is removed. */
export async function isAttached(
  database: Database,
  { clusterId, classId, vmid }: StepRow,
): Promise<boolean> {
  if (classId === null || vmid === null) return false;
  return (await database.classMachine.count({ where: { clusterId, vmid, madeHere: false } })) > 0;
}

async function markReplacedForRemoval(
  database: Database,
  booked: MachineRow,
  { step, now }: { step: StepRow; now: Date },
): Promise<void> {
  const leaving = toPendingRemoval(booked, step.guestKind);
  if (leaving !== undefined && booked.state === 'PRESENT') await markForRemoval(database, leaving, now);
}

/** Of machines that others made none is written over, whatever they are called. */
function findMachineRow(
  database: Database,
  where: Pick<MachineRow, 'classId' | 'role'> & { name: string },
): Promise<MachineRow | null> {
  return database.classMachine.findFirst({
    where: { ...where, OR: [{ madeHere: true }, { vmid: null }] },
    orderBy: { id: 'asc' },
  });
}

/** Writes the row of a base template that a step has made. */
export async function recordClassBase(database: Database, step: StepRow, now: Date): Promise<void> {
  const { clusterId, vmid } = step;
  if (vmid !== null) await clearVmidReferences(database, { clusterId, vmid });
  await incrementGeneration(database, step);
  await recordCreatedTemplate(database, step, { now, isClassTemplate: true, detail: 'base of a class' });
}

/** A class has a new generation when a base is made of an original that none of its bases was made of. */
async function incrementGeneration(
  database: Database,
  { classId, sourceGeneration }: StepRow,
): Promise<void> {
  if (classId === null) return;
  const same = await database.template.findFirst({
    where: { classId, isClassTemplate: true, sourceGeneration },
  });
  if (same !== null) return;
  await database.class.update({ where: { id: classId }, data: { generation: { increment: 1 } } });
}

/** A guest was made with an id that was free: what rows still name by it is gone, and the new guest is not theirs. */
async function clearVmidReferences(database: Database, { clusterId, vmid }: GuestKey): Promise<void> {
  await deleteLeftoverRecord(database, { clusterId, vmid });
  await database.classMachine.updateMany({
    where: { clusterId, vmid },
    data: { vmid: null, state: 'MISSING' },
  });
}
