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

/** Makes what is missing of a class. */
export async function deployClass(context: ClassContext, input: DeployClassInput): Promise<ClassResult> {
  const { classId, students, allowFullClones, ...order } = parseClassInput(deployClassSchema, input);
  const found = await findDeployableClass(context.store.prisma, classId);
  const settings = parseClassSettings(found);
  const wanted = {
    students: students ?? settings.students,
    allowFullClones: allowFullClones ?? settings.allowFullClones,
  };
  return submitClassRequest(context, {
    ...order,
    found,
    kind: 'CLASS_DEPLOY',
    request: wanted,
    settings: wanted,
    createPlan: () => planMachines(context, found, wanted),
    onNoChanges: (database) => markDeployed(database, found),
  });
}

/** Makes machines for so many students more. */
export async function addStudents(context: ClassContext, input: AddStudentsInput): Promise<ClassResult> {
  const { classId, count, ...order } = parseClassInput(addStudentsSchema, input);
  const found = await findDeployableClass(context.store.prisma, classId);
  const wanted = { students: (await countStudents(context, found)) + count };
  return submitClassRequest(context, {
    ...order,
    found,
    kind: 'CLASS_STUDENTS',
    request: { count },
    settings: wanted,
    createPlan: () => planMachines(context, found, wanted),
  });
}

/** The highest number that a student has, whether or not the machine is there. */
async function countStudents({ store }: ClassContext, { id }: DeployableClass): Promise<number> {
  const { _max } = await store.prisma.classMachine.aggregate({
    where: { classId: id, role: 'STUDENT' },
    _max: { number: true },
  });
  return _max.number ?? 0;
}

/** What is missing of a class that is to be as it is wanted from now on. Writes nothing. */
export async function planMachines(
  context: ClassContext,
  found: DeployableClass,
  wanted: Partial<ClassSettings>,
): Promise<GuestPlan> {
  const changed = { ...found, settings: mergeClassSettings(found, wanted) };
  await checkPool(context, found);
  const facts = await loadClassFacts(context, changed);
  const { students, teacherMachine } = parseClassSettings(changed);
  const made = planDeployment(facts, { students, teacher: teacherMachine });
  return addPendingRemovals(made, facts.pendingRemovals);
}

/** Everything that was asked for is there already: a class that was damaged may have been mended by hand. */
async function markDeployed(database: Database, { id }: DeployableClass): Promise<void> {
  await database.class.update({ where: { id }, data: { state: await computeDeploymentState(database, id) } });
}

/** Pools that we may not see are not in the list, so an empty list says nothing. */
async function checkPool(context: ClassContext, { pool, clusterId }: DeployableClass): Promise<void> {
  if (pool === null) return;
  const pools = await listPools(getRetryingClient(context, clusterId));
  if (pools.length === 0 || pools.some(({ id }) => id === pool)) return;
  const known = pools.map(({ id }) => id).join(', ');
  const message = `There is no pool "${pool}" in cluster "${clusterId}"; there are: ${known}.`;
  throw new ClassError('POOL_NOT_FOUND', message, { field: ['pool'] });
}

/** Replaces students' machines by fresh ones. */
export async function resetStudent(context: ClassContext, input: ResetStudentInput): Promise<ClassResult> {
  const { classId, numbers, refreshBase, confirm, ...order } = parseClassInput(resetStudentSchema, input);
  const found = await findDeployableClass(context.store.prisma, classId);
  const unique = [...new Set(numbers)];
  return submitClassRequest(context, {
    ...order,
    found,
    kind: 'CLASS_RESET',
    confirmed: { confirm },
    request: { numbers: unique, refreshBase },
    createPlan: async () => {
      const facts = await loadClassFacts(context, found);
      const inspections = await inspectReplacedGuests(context, found, { facts, numbers: unique });
      return addPendingRemovals(
        planReset(facts, { numbers: unique, refreshBase, inspections }),
        facts.pendingRemovals,
      );
    },
  });
}

/** Looks at what the reset may leave without a use, before anything is made or touched. */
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
