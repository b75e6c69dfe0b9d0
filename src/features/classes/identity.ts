/** Recognizes the guests that a class created. */
import { hasFingerprint, readCloneState, type PresentGuest } from '../../guests/index.ts';
import { fingerprintMachine } from '../../inventory/lineage/generation.ts';
import type { Database } from '../../store/database.ts';

/** Returns whether the class created this student or teacher guest, without relying on the guest's notes. */
export async function matchesCreatedGuest(
  database: Pick<Database, 'replicationStep'>,
  classId: number,
  guest: PresentGuest,
): Promise<boolean> {
  const step = await database.replicationStep.findFirst({
    where: {
      classId,
      kind: { in: ['CLASS_STUDENT', 'CLASS_TEACHER'] },
      phase: 'DONE',
      vmid: guest.address.vmid,
    },
    orderBy: { finishedAt: 'desc' },
  });
  if (step === null) return false;
  const { made, machine } = readCloneState(step);
  if (machine === undefined) return hasFingerprint(guest, made);
  return machine === fingerprintMachine(guest.config.options);
}

/** Returns whether a guest is the teacher VM that the class created and still uses. */
export async function isOwnTeacher(
  database: Pick<Database, 'classMachine' | 'replicationStep'>,
  classId: number,
  guest: PresentGuest,
): Promise<boolean> {
  const where = { classId, vmid: guest.address.vmid };
  const rows = await database.classMachine.count({ where: { ...where, role: 'TEACHER', managed: true } });
  const step = await database.replicationStep.findFirst({
    where: { ...where, kind: 'CLASS_TEACHER', phase: 'DONE' },
    orderBy: { finishedAt: 'desc' },
  });
  return rows > 0 && step !== null && isSameMachine({ ...step, ...readCloneState(step) }, guest);
}

/**
 * Compares a guest with the token and machine fingerprint of the step that created it. Notes, names, disks,
 * snapshots and added network devices do not count. Only a container without a network depends on its marker.
 */
export function isSameMachine(
  { token, machine }: { token: string; machine?: string },
  {
    config,
    marker,
  }: { config: Pick<PresentGuest['config'], 'options' | 'template'>; marker?: { token: string } },
): boolean {
  if (config.template) return false;
  if (machine === undefined) return marker?.token === token;
  const options = Object.entries(config.options);
  // A guest has at most 32 network devices.
  return Array.from({ length: 32 }, (_, last) =>
    Object.fromEntries(options.filter(([key]) => Number(/^net(\d+)$/.exec(key)?.[1] ?? 0) <= last)),
  ).some((earlier) => fingerprintMachine(earlier) === machine);
}
