/** Enforces a cluster's limits on the requests of teachers. Other roles have no limits. */
import { defaultTeacherLimits, type TeacherLimits } from '../../domain/teacher-limits.ts';
import type { Database } from '../../store/database.ts';
import type { ClassContext } from './context.ts';
import { ClassError } from './errors.ts';
import {
  mergeClassSettings,
  parseClassSettings,
  type ClassRow,
  type ClassSettings,
  type MachineRow,
} from './model.ts';
import type { GuestPlan } from './plan/types.ts';

type SizedClass = Pick<ClassRow, 'settings'> & { machines: readonly Pick<MachineRow, 'role' | 'number'>[] };

/** Returns the limits that apply to the request, or undefined if it does not come from a teacher. */
export function getLimits(
  { isTeacher, clusters }: ClassContext,
  clusterId: string,
): TeacherLimits | undefined {
  return isTeacher
    ? (clusters?.find(({ id }) => id === clusterId)?.teachers ?? defaultTeacherLimits)
    : undefined;
}

/** Returns the pool and storage of a teacher's new class. @throws {ClassError} `TEACHER_LIMIT` */
export function choosePlace(limits: TeacherLimits, requested: { pool?: string; storage?: string }) {
  const { pool = limits.pools[0], storage = limits.storages[0] } = requested;
  if (pool !== undefined && limits.pools.length === 0)
    throw limitError('pool', 'Teachers cannot choose a pool in this cluster. Omit the pool', 'pools');
  assertPlace(limits, pool, storage === undefined ? [] : [storage]);
  return { pool, storage };
}

/** An empty list restricts nothing here, because an administrator can place a class and then assign it to a teacher. */
function assertPlace(limits: TeacherLimits, pool: string | undefined, storages: readonly string[]): void {
  for (const [field, key, used] of [
    ['pool', 'pools', [pool]],
    ['storage', 'storages', storages],
  ] as const) {
    const allowed = limits[key];
    if (allowed.length > 0 && used.some((id) => id === undefined || !allowed.includes(id)))
      throw limitError(
        field,
        `Teachers can create VMs only in these ${key}: ${allowed.join(', ')}. Create the class in one of them`,
        key,
      );
  }
}

/**
 * Counts the student VMs that a class has or will have once it is deployed. A class without students counts as one,
 * so that the limit also bounds the number of teacher VMs and base templates.
 */
export function countVms({ machines, ...classRow }: SizedClass): number {
  const { students, removedStudents = [] } = parseClassSettings(classRow);
  const isWanted = (number: number | null) =>
    number !== null && number <= students && !removedStudents.includes(number);
  // Lowering the number of students removes no guest.
  const surplus = machines.filter(({ role, number }) => role !== 'TEACHER' && !isWanted(number));
  const removed = removedStudents.filter((number) => number <= students);
  return Math.max(1, students - removed.length + surplus.length);
}

/**
 * Checks a request that creates a class, changes its size or creates guests. A teacher who is over the limit can
 * still replace and remove guests.
 *
 * @param classRow - Has no `id` if the class is new.
 * @throws {ClassError} `TEACHER_LIMIT`
 */
export async function assertWithinLimits(
  database: Pick<Database, 'class'>,
  limits: TeacherLimits,
  classRow: Pick<ClassRow, 'clusterId' | 'ownerId' | 'settings'> & Partial<Pick<ClassRow, 'id' | 'pool'>>,
  { plan, settings = {} }: { plan?: GuestPlan; settings?: Partial<ClassSettings> } = {},
): Promise<void> {
  const { id, clusterId, ownerId, pool } = classRow;
  if (plan && plan.create.length > 0)
    assertPlace(
      limits,
      pool ?? undefined,
      plan.storages.map(({ name }) => name),
    );
  const classes = await database.class.findMany({
    where: { clusterId, ownerId, state: { not: 'DELETED' } },
    select: {
      id: true,
      settings: true,
      machines: { where: { OR: [{ managed: true }, { vmid: null }] }, select: { role: true, number: true } },
    },
  });
  const stored = classes.find((other) => other.id === id);
  const size = countVms({
    machines: stored?.machines ?? [],
    settings: mergeClassSettings(classRow, settings),
  });
  const total = classes.reduce((sum, other) => sum + (other === stored ? 0 : countVms(other)), size);
  const isGrowing =
    !stored || size > countVms(stored) || countGuests(plan?.create) > countGuests(plan?.remove);
  if (!isGrowing || total <= limits.maxVms) return;
  throw limitError(
    'students',
    `Your classes in this cluster, including drafts, would have ${total} student VMs, but a teacher can have ${limits.maxVms}. Reduce the number of students or delete a class`,
    'maxVms',
  );
}

/** Makes the transaction wait for those of other teachers' requests, so that two requests cannot share the last VMs. */
export async function lockLimits(database: Pick<Database, 'cluster'>, clusterId: string): Promise<void> {
  await database.cluster.updateMany({ where: { id: clusterId }, data: { id: clusterId } });
}

function countGuests(guests: readonly { role: string }[] = []): number {
  return guests.filter(({ role }) => role !== 'BASE').length;
}

function limitError(field: string, advice: string, setting: keyof TeacherLimits): ClassError {
  const message = `${advice}, or ask an administrator to change teachers.${setting} in the clusters file.`;
  return new ClassError('TEACHER_LIMIT', message, { field: [field] });
}
