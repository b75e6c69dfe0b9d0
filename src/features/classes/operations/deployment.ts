import { listPools } from '../../../proxmox/endpoints/access.ts';
import type { Database } from '../../../store/database.ts';
import {
  findDeployableClass,
  getRetryingClient,
  type ClassContext,
  type DeployableClass,
} from '../context.ts';
import { ClassError } from '../errors.ts';
import { loadClassFacts } from '../fact-loader.ts';
import { inspectClassGuest, type ClassGuestInspection } from '../guest-inspection.ts';
import {
  addStudentsSchema,
  deployClassSchema,
  parseClassInput,
  resetStudentSchema,
  type AddStudentsInput,
  type DeployClassInput,
  type ResetStudentInput,
} from '../input.ts';
import { mergeClassSettings, parseClassSettings, type ClassSettings } from '../model.ts';
import { addPendingRemovals } from '../plan/deletion.ts';
import { planDeployment } from '../plan/deployment.ts';
import type { ClassFacts } from '../plan/facts.ts';
import { findOlderBases, planReset } from '../plan/reset.ts';
import type { GuestPlan } from '../plan/types.ts';
import { computeDeploymentState } from '../state.ts';
import { submitClassRequest, type ClassResult } from './submission.ts';

/** Queues a run that creates the guests of a class that do not exist yet. */
export async function deployClass(context: ClassContext, input: DeployClassInput): Promise<ClassResult> {
  const { classId, students, allowFullClones, ...options } = parseClassInput(deployClassSchema, input);
  const classRow = await findDeployableClass(context.store.prisma, classId);
  const settings = parseClassSettings(classRow);
  const overrides = {
    students: students ?? settings.students,
    allowFullClones: allowFullClones ?? settings.allowFullClones,
  };
  return submitClassRequest(context, {
    ...options,
    classRow,
    kind: 'CLASS_DEPLOY',
    request: overrides,
    settings: overrides,
    createPlan: () => planMachines(context, classRow, overrides),
    onNoChanges: (database) => markDeployed(database, classRow),
  });
}

/** Creates guests for `count` additional students. */
export async function addStudents(context: ClassContext, input: AddStudentsInput): Promise<ClassResult> {
  const { classId, count, ...options } = parseClassInput(addStudentsSchema, input);
  const classRow = await findDeployableClass(context.store.prisma, classId);
  const overrides = { students: (await countStudents(context, classRow)) + count };
  return submitClassRequest(context, {
    ...options,
    classRow,
    kind: 'CLASS_STUDENTS',
    request: { count },
    settings: overrides,
    createPlan: () => planMachines(context, classRow, overrides),
  });
}

/** Returns the highest student number, whether or not that student's guest exists. */
async function countStudents({ store }: ClassContext, { id }: DeployableClass): Promise<number> {
  const { _max } = await store.prisma.classMachine.aggregate({
    where: { classId: id, role: 'STUDENT' },
    _max: { number: true },
  });
  return _max.number ?? 0;
}

/** Plans the creation of a class's missing guests. Settings passed as overrides apply only to this plan. */
export async function planMachines(
  context: ClassContext,
  classRow: DeployableClass,
  overrides: Partial<ClassSettings>,
): Promise<GuestPlan> {
  const changed = { ...classRow, settings: mergeClassSettings(classRow, overrides) };
  await checkPool(context, classRow);
  const facts = await loadClassFacts(context, changed);
  const { students, teacherMachine } = parseClassSettings(changed);
  const plan = planDeployment(facts, { students, teacher: teacherMachine });
  return addPendingRemovals(plan, facts.pendingRemovals);
}

/**
 * Recomputes the state of a class that has nothing to deploy, because a user may have repaired a degraded
 * class manually.
 */
async function markDeployed(database: Database, { id }: DeployableClass): Promise<void> {
  await database.class.update({ where: { id }, data: { state: await computeDeploymentState(database, id) } });
}

/**
 * Checks that the class's pool exists. Proxmox filters the pool list by privileges, so an empty list is
 * inconclusive.
 */
async function checkPool(context: ClassContext, { pool, clusterId }: DeployableClass): Promise<void> {
  if (pool === null) return;
  const pools = await listPools(getRetryingClient(context, clusterId));
  if (pools.length === 0 || pools.some(({ id }) => id === pool)) return;
  const poolIds = pools.map(({ id }) => id).join(', ');
  const message = `Pool "${pool}" does not exist in cluster "${clusterId}". Available pools: ${poolIds}.`;
  throw new ClassError('POOL_NOT_FOUND', message, { field: ['pool'] });
}

/** Replaces the guests of the given students with fresh clones. */
export async function resetStudent(context: ClassContext, input: ResetStudentInput): Promise<ClassResult> {
  const { classId, numbers, refreshBase, confirm, ...options } = parseClassInput(resetStudentSchema, input);
  const classRow = await findDeployableClass(context.store.prisma, classId);
  const unique = [...new Set(numbers)];
  return submitClassRequest(context, {
    ...options,
    classRow,
    kind: 'CLASS_RESET',
    confirmed: { confirm },
    request: { numbers: unique, refreshBase },
    createPlan: async () => {
      const facts = await loadClassFacts(context, classRow);
      const inspections = await inspectReplacedGuests(context, classRow, { facts, numbers: unique });
      return addPendingRemovals(
        planReset(facts, { numbers: unique, refreshBase, inspections }),
        facts.pendingRemovals,
      );
    },
  });
}

/** Inspects the guests and outdated base templates that a reset may remove, before any change is made. */
async function inspectReplacedGuests(
  context: ClassContext,
  { id: classId, clusterId }: DeployableClass,
  { facts, numbers }: { facts: ClassFacts; numbers: readonly number[] },
): Promise<Map<number, ClassGuestInspection>> {
  const client = getRetryingClient(context, clusterId);
  const students = facts.students.filter(({ number }) => numbers.includes(number));
  const vmids = [...students, ...findOlderBases(facts)].map(({ vmid }) => vmid);
  const inspections = await Promise.all(
    vmids.map(async (vmid) => [vmid, await inspectClassGuest(client, { vmid, classId })] as const),
  );
  return new Map(inspections);
}
