import { maxUnconfirmedRemovals } from '../../../guests/index.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { listAllUsers } from '../../../proxmox/endpoints/access.ts';
import type { Database } from '../../../store/database.ts';
import { readDeployableBases } from '../bases.ts';
import {
  findDeployableClass,
  getRetryingClient,
  type ClassContext,
  type DeployableClass,
} from '../context.ts';
import { ClassError } from '../errors.ts';
import { loadClassFacts } from '../fact-loader.ts';
import { inspectClassGuest } from '../guest-inspection.ts';
import {
  addStudentsSchema,
  deployClassSchema,
  parseClassInput,
  resetStudentsSchema,
  type AddStudentsInput,
  type DeployClassInput,
  type ResetStudentsInput,
} from '../input.ts';
import { findLastNumber, readMachines } from '../machines.ts';
import {
  mergeClassSettings,
  parseClassSettings,
  type ClassRow,
  type ClassSettings,
  type MachineRow,
} from '../model.ts';
import { addPendingRemovals } from '../plan/deletion.ts';
import { planDeployment } from '../plan/deployment.ts';
import type { ClassFacts, RosterStudent } from '../plan/facts.ts';
import { listUnusedBases, nameUser } from '../plan/reset.ts';
import type { GuestPlan, PlannedGuest } from '../plan/types.ts';
import { assertPoolUsable, assertStudentPrivileges } from '../privileges.ts';
import { loadResetPlan } from '../reset-loader.ts';
import { parseRoster } from '../roster.ts';
import { computeDeploymentState } from '../state.ts';
import { planWithUsableVmids } from '../vmid-reservations.ts';
import { findRepeatedResult, submitClassRequest, type ClassResult } from './submission.ts';

/** Queues a run that creates the guests of a class that do not exist yet. */
export async function deployClass(context: ClassContext, input: DeployClassInput): Promise<ClassResult> {
  const { classId, students, allowFullClones, teacherOnly, baseVmid, ...options } = parseClassInput(
    deployClassSchema,
    input,
  );
  const classRow = await findDeployableClass(context.store.prisma, classId);
  const settings = parseClassSettings(classRow);
  const overrides = {
    students: students === undefined ? settings.students : students + (settings.removedStudents?.length ?? 0),
    allowFullClones: allowFullClones ?? settings.allowFullClones,
    teacherMachine: teacherOnly || settings.teacherMachine,
    teacherOnly,
  };
  const hasBases = (await readDeployableBases(context.store.prisma, classRow)).length > 0;
  const planned = await context.store.prisma.classMachine.findMany({ where: { classId, state: 'PLANNED' } });
  if (students !== undefined) assertCoversRoster(overrides.students, planned);
  return submitClassRequest(context, {
    ...options,
    classRow,
    kind: 'CLASS_DEPLOY',
    request: { ...overrides, baseVmid },
    // A class that already serves its students does not go back to waiting.
    settings: { ...overrides, teacherOnly: teacherOnly && !hasBases && !settings.publication },
    createPlan: () => planMachines(context, classRow, { ...overrides, baseVmid }),
    onNoChanges: (database) => markDeployed(database, classRow),
  });
}

/** Creates guests for additional students, given as a number or as a roster. */
export async function addStudents(context: ClassContext, input: AddStudentsInput): Promise<ClassResult> {
  const { classId, count, roster, rosterOptions, baseVmid, ...options } = parseClassInput(
    addStudentsSchema,
    input,
  );
  const classRow = await findDeployableClass(context.store.prisma, classId);
  const submission = { ...options, classRow, kind: 'CLASS_STUDENTS' } as const;
  // The roster of a repeated request is already stored, and would be rejected as a list of duplicates.
  const repeated = await findRepeatedResult(context, submission);
  if (repeated) return repeated;
  const existing = await readMachines(context.store.prisma, classId);
  const settings = parseClassSettings(classRow);
  // Unnamed students have no rows until their guests are planned.
  const lastNumber = Math.max(
    findLastNumber(classRow, existing),
    settings.teacherOnly || classRow.state === 'DRAFT' ? settings.students : 0,
  );
  const added = await readRoster(
    getRetryingClient(context, classRow.clusterId),
    { roster, rosterOptions },
    {
      existing,
      lastNumber,
    },
  );
  const overrides = { students: lastNumber + (count ?? added.length) };
  return submitClassRequest(context, {
    ...submission,
    request: { count: count ?? added.length, baseVmid },
    settings: overrides,
    createPlan: async () => {
      const plan = await planMachines(context, classRow, { ...overrides, baseVmid }, added);
      const waiting = 'The new students get their VMs when you publish the teacher VM.';
      return settings.teacherOnly ? { ...plan, warnings: [...plan.warnings, waiting] } : plan;
    },
    onAccepted: (database) => saveRoster(database, classRow, added),
  });
}

/**
 * Validates a roster against the class's students and the cluster's users, and numbers its entries.
 *
 * @throws {RosterError}
 */
export async function readRoster(
  client: ProxmoxClient,
  { roster: text, rosterOptions }: Pick<AddStudentsInput, 'roster' | 'rosterOptions'>,
  { existing = [], lastNumber = 0 }: { existing?: readonly MachineRow[]; lastNumber?: number } = {},
): Promise<RosterStudent[]> {
  if (text === undefined) return [];
  const users = text.includes('@') || rosterOptions?.realm ? await listAllUsers(client) : undefined;
  return parseRoster(text, { ...rosterOptions, existing, users }).map((entry, index) => ({
    ...entry,
    number: lastNumber + index + 1,
  }));
}

/** Adds students to the stored roster. Their guests are created during deployment. */
export async function saveRoster(
  database: Database,
  { id: classId, clusterId }: ClassRow,
  roster: readonly RosterStudent[],
): Promise<void> {
  await database.classMachine.createMany({
    data: roster.map((student) => ({ ...student, classId, clusterId, role: 'STUDENT' })),
  });
}

/** Rejects a number of students that would leave a student on the roster without a guest. */
export function assertCoversRoster(
  lastNumber: number,
  roster: readonly Pick<MachineRow, 'number' | 'assignedTo'>[],
): void {
  const omitted = roster.find(({ number, assignedTo }) => assignedTo !== null && (number ?? 0) > lastNumber);
  if (!omitted) return;
  const message = `The number of students is too low for the roster: ${omitted.assignedTo} would get no VM. Omit the number, or remove students from the roster.`;
  throw new ClassError('INVALID_INPUT', message, { field: ['students'] });
}

/** Plans the creation of a class's missing guests. `overrides` and `added` apply only to this plan. */
export async function planMachines(
  context: ClassContext,
  classRow: DeployableClass,
  { baseVmid, ...overrides }: Partial<ClassSettings> & { baseVmid?: number },
  added: readonly RosterStudent[] = [],
): Promise<GuestPlan> {
  const changed = { ...classRow, settings: mergeClassSettings(classRow, overrides) };
  const stored = await loadClassFacts(context, changed);
  const facts = { ...stored, roster: [...(stored.roster ?? []), ...added] };
  const { students, removedStudents: removed, teacherMachine, teacherOnly } = parseClassSettings(changed);
  let plan: GuestPlan;
  try {
    await assertPoolUsable(context, classRow);
    const request = { students: teacherOnly ? 0 : students, removed, teacher: teacherMachine, baseVmid };
    const client = getRetryingClient(context, classRow.clusterId);
    plan = await planWithUsableVmids(client, facts, (known) => planDeployment(known, request));
  } catch (error) {
    if (!(error instanceof ClassError)) throw error;
    // Missing privileges are reported too, so that one attempt shows both blockers.
    const create = [{ number: 1 }, ...facts.roster].map(
      ({ number }) => ({ number, role: 'STUDENT' }) as const,
    );
    await assertStudentPrivileges(context, changed, { create, roster: facts.roster }).catch(
      (other: unknown) => {
        if (other instanceof ClassError)
          Object.assign(error, { message: `${error.message} ${other.message}`, commands: other.commands });
      },
    );
    throw error;
  }
  await assertStudentPrivileges(context, changed, { ...plan, roster: facts.roster });
  return addPendingRemovals(plan, [
    ...facts.pendingRemovals,
    ...(await inspectOldBases(context, changed, facts)),
  ]);
}

/** Finds the bases of earlier revisions whose last guest went in a failed reset, or was deleted in Proxmox. */
async function inspectOldBases(context: ClassContext, classRow: DeployableClass, facts: ClassFacts) {
  if (!facts.source.publication) return [];
  const client = getRetryingClient(context, classRow.clusterId);
  const unused = listUnusedBases(facts, { old: [] }).filter(({ vmid }) =>
    facts.bases.some((base) => base.vmid === vmid && base.image.generation !== facts.source.generation),
  );
  return Promise.all(
    unused.map(async (base) => ({
      ...base,
      ...(await inspectClassGuest(client, { vmid: base.vmid, owner: classRow })),
      node: base.node,
    })),
  );
}

/**
 * Recomputes the state of a class that has nothing to deploy, because a user may have repaired a degraded
 * class manually.
 */
async function markDeployed(database: Database, { id }: DeployableClass): Promise<void> {
  await database.class.update({ where: { id }, data: { state: await computeDeploymentState(database, id) } });
}

/** Replaces guests with fresh clones that keep the MAC addresses, permissions, power state and, if allowed, the VMID. */
export async function resetStudents(context: ClassContext, input: ResetStudentsInput): Promise<ClassResult> {
  const { classId, numbers, all, teacher, refreshBase, baseVmid, confirm, mustConfirm, ...options } =
    parseClassInput(resetStudentsSchema, input);
  const classRow = await findDeployableClass(context.store.prisma, classId);
  const request = { numbers: [...new Set(numbers)], all, teacher, refreshBase, baseVmid };
  return submitClassRequest(context, {
    ...options,
    classRow,
    kind: 'CLASS_RESET',
    request,
    createPlan: async () => {
      const plan = await loadResetPlan(context, classRow, request);
      const guests = plan.create.filter(({ role }) => role !== 'BASE');
      const limit = confirm === undefined && !mustConfirm ? maxUnconfirmedRemovals : 0;
      if (options.dryRun || confirm === classRow.name || guests.length <= limit) return plan;
      const lost = describeLostWork(guests, await readMachines(context.store.prisma, classId));
      const message = `${lost} To continue, repeat the request with confirm: "${classRow.name}".`;
      throw new ClassError('CONFIRMATION_NEEDED', message, { field: ['confirm'] });
    },
    // An earlier reset that failed may have saved a power state that no longer applies.
    onAccepted: (database, { remove }) =>
      database.classMachine.updateMany({
        where: {
          classId,
          vmid: { in: remove.map(({ vmid }) => vmid) },
          savedIdentity: { not: null },
        },
        data: { savedIdentity: null },
      }),
  });
}

function describeLostWork(guests: readonly PlannedGuest[], machines: readonly MachineRow[]): string {
  const names = guests.map(({ number, name }) => {
    const user = machines.find((row) => row.number === number)?.assignedTo ?? nameUser(number);
    return `${user} (${name})`;
  });
  return `A reset permanently deletes all files and changes in the VMs of ${names.join(', ')}.`;
}
