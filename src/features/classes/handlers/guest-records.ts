import { formatClassImage } from '../../../domain/class-image.ts';
import {
  deleteLeftoverRecord,
  readCloneState,
  readRemoveOptions,
  recordCreatedTemplate,
  type GuestKey,
} from '../../../guests/index.ts';
import { isBaseCopyToken } from '../../../inventory/lineage/base-copies.ts';
import type { StepRow } from '../../../jobs/index.ts';
import type { Database } from '../../../store/database.ts';
import { updateClassSettings, type MachineRow } from '../model.ts';
import { markLateCopies } from '../pending-removals.ts';

/** Returns the database row of the guest that a step creates. Ignores manually attached guests. */
export function findMachineRow(database: Database, step: StepRow): Promise<MachineRow | null> {
  const { student: number } = readCloneState(step).recipe;
  return database.classMachine.findFirst({
    where: {
      classId: step.classId ?? 0,
      role: step.kind === 'CLASS_TEACHER' ? 'TEACHER' : 'STUDENT',
      ...(number === undefined ? { name: step.name } : { number }),
      OR: [{ managed: true }, { vmid: null }],
    },
    orderBy: { id: 'asc' },
  });
}

/** Saves a new class guest in its reserved row. The next scan deals with a guest that still held the row. */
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
    image: formatClassImage(readCloneState(step).recipe.image),
    plannedImage: null,
    generation,
    state: 'PRESENT',
    managed: true,
    reservedVmid: role === 'STUDENT' ? vmid : null,
    savedIdentity: null,
  } as const;
  await clearVmidReferences(database, { clusterId, vmid });
  const row = await findMachineRow(database, step);
  if (row === null) await database.classMachine.create({ data: { ...data, classId, role } });
  else await database.classMachine.update({ where: { id: row.id }, data: { ...data, updatedAt: now } });
}

/** Deletes the records of a removed guest. A reset keeps the row for the new guest. */
export async function deleteGuestRecords(database: Database, step: StepRow): Promise<void> {
  const { clusterId, classId, vmid } = step;
  if (vmid === null) return;
  await deleteLeftoverRecord(database, { clusterId, vmid });
  if (classId === null) return;
  const where = { classId, clusterId, vmid, managed: true };
  const { reset } = readRemoveOptions(step);
  if (!reset) {
    await database.classMachine.deleteMany({ where });
    return;
  }
  // All students of a run get the same image.
  const clone = await database.replicationStep.findFirst({
    where: { runId: step.runId, kind: 'CLASS_STUDENT' },
  });
  const plannedImage = formatClassImage(clone ? readCloneState(clone).recipe.image : undefined);
  await database.classMachine.updateMany({
    where,
    data: { vmid: null, reservedVmid: reset.vmid ?? vmid, baseVmid: null, state: 'PLANNED', plannedImage },
  });
}

/** Returns whether a REMOVE step targets a guest that a user attached to a class. Such guests are kept. */
export async function isAttached(
  database: Database,
  { clusterId, classId, vmid }: StepRow,
): Promise<boolean> {
  if (classId === null || vmid === null) return false;
  return (await database.classMachine.count({ where: { clusterId, vmid, managed: false } })) > 0;
}

/** Records a base template, or a copy of one, that a step has created. */
export async function recordClassBase(database: Database, step: StepRow, now: Date): Promise<void> {
  const { clusterId, classId, vmid } = step;
  if (vmid !== null) await clearVmidReferences(database, { clusterId, vmid });
  // A copy of a base brings no new content into the class.
  if (!isBaseCopyToken(step.token)) await incrementGeneration(database, step);
  if (readCloneState(step).recipe.capture) await recordPublication(database, step);
  await recordCreatedTemplate(database, step, { now, isClassTemplate: true, detail: 'class base' });
  if (classId !== null && vmid !== null) await markLateCopies(database, { classId, vmids: [vmid] }, now);
}

/** Puts a publication in force. Bases that are missing on other nodes can now be copied from its first base. */
async function recordPublication(database: Database, { classId, sourceGeneration }: StepRow): Promise<void> {
  const change = { publication: sourceGeneration ?? undefined, teacherOnly: false };
  await updateClassSettings(database, classId ?? 0, change);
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
