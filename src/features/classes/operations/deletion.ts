import { markForRemoval } from '../../../guests/index.ts';
import { readAvailability } from '../../../inventory/cloneable.ts';
import { toRowKind } from '../../../inventory/template-rows.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import type { Database } from '../../../store/database.ts';
import { endStandingOrders, findManagedBaseVmids, readBases } from '../bases.ts';
import {
  findClass,
  findDeployableClass,
  getRetryingClient,
  refreshInventory,
  type ClassContext,
} from '../context.ts';
import { inspectClassGuest, type ClassGuestInspection } from '../guest-inspection.ts';
import {
  parseClassInput,
  deleteClassSchema,
  removeStudentsSchema,
  type DeleteClassInput,
  type RemoveStudentsInput,
} from '../input.ts';
import { findStudent, readMachines, syncMachines } from '../machines.ts';
import {
  parseClassSettings,
  updateClassSettings,
  type ClassRow,
  type MachineRow,
  type TemplateRow,
} from '../model.ts';
import { inspectPendingRemovals, markLateCopies, toPendingRemoval } from '../pending-removals.ts';
import { listHeldBases, planClassDeletion, planDeletion, type ClassGuest } from '../plan/deletion.ts';
import { listLastCopyWarnings } from '../plan/last-copies.ts';
import type { GuestPlan } from '../plan/types.ts';
import { computeDeletionState, computeDeploymentState } from '../state.ts';
import { submitClassRequest, type ClassResult } from './submission.ts';

/** Deletes a class, removing only the guests that Template Hub created for it. */
export async function deleteClass(context: ClassContext, input: DeleteClassInput): Promise<ClassResult> {
  const { classId, confirm, ...options } = parseClassInput(deleteClassSchema, input);
  const classRow = await findClass(context.store.prisma, classId);
  return submitClassRequest(context, {
    ...options,
    classRow: { ...classRow, clusterId: classRow.clusterId ?? '' },
    kind: 'CLASS_DELETE',
    confirmed: { confirm },
    request: {},
    createPlan: () => loadDeletionPlan(context, classRow),
    onAccepted: (database, plan) => recordDeletion(database, plan, classRow, new Date(context.clock.now())),
    onNoChanges: (database) => markDeleted(database, classRow),
  });
}

/** Puts the deletion in force, and leaves late copies and the bases that linked clones hold to later replication runs. */
async function recordDeletion(
  database: Database,
  plan: GuestPlan,
  { id: classId, clusterId }: ClassRow,
  now: Date,
): Promise<void> {
  await database.class.updateMany({ where: { id: classId, deletedAt: null }, data: { deletedAt: now } });
  if (clusterId === null) return;
  const base = { clusterId, classId, kind: toRowKind(plan.guestKind), number: null, baseVmid: null };
  for (const { role, vmid, node, name, reason: code, message } of listHeldBases(plan))
    await markForRemoval(database, { ...base, role, vmid, node, name, reason: { code, message } }, now);
  const planned = new Set([...plan.remove, ...plan.keep].map(({ vmid }) => vmid));
  const unplanned = (await findManagedBaseVmids(database, classId)).difference(planned);
  await markLateCopies(database, { classId, vmids: [...unplanned] }, now);
}

/** Removes students from a class, and deletes the guests that Template Hub created for them. */
export async function removeStudents(
  context: ClassContext,
  input: RemoveStudentsInput,
): Promise<ClassResult> {
  const { classId, confirm, numbers: requested, ...options } = parseClassInput(removeStudentsSchema, input);
  const numbers = [...new Set(requested)];
  const classRow = await findDeployableClass(context.store.prisma, classId);
  return submitClassRequest(context, {
    ...options,
    classRow,
    kind: 'CLASS_STUDENTS',
    confirmed: { confirm },
    leaving: numbers,
    request: { removed: numbers },
    createPlan: async () => {
      const client = getRetryingClient(context, classRow.clusterId);
      await refreshInventory(context, classRow.clusterId, classRow.sourceVmid);
      const { machines } = await syncMachines(context.store, client, classId);
      const students = numbers.map((number) => findStudent(machines, number));
      const inspected = await Promise.all(
        students.map((student) => inspectMachine(client, classRow, student)),
      );
      const guestKind = (await isContainer(context, classRow)) ? 'lxc' : 'qemu';
      const { publication } = parseClassSettings(classRow);
      const remaining = machines.filter((machine) => !students.includes(machine));
      const isSuperseded = ({ vmid, sourceGeneration }: TemplateRow) =>
        sourceGeneration !== publication && remaining.every(({ baseVmid }) => baseVmid !== vmid);
      const bases = publication ? await inspectBases(context, client, classRow, isSuperseded) : [];
      return planDeletion({ guestKind, guests: [...inspected.flat(), ...bases] });
    },
    onAccepted: (database, plan) =>
      recordRemovedStudents(database, plan, { classId, numbers, now: new Date(context.clock.now()) }),
    onNoChanges: async (database) => {
      const state = await computeDeploymentState(database, classId);
      await database.class.updateMany({ where: { id: classId, state: { not: 'DRAFT' } }, data: { state } });
    },
  });
}

/** Deletes the students' rows, and tracks their guests as pending removals in case the run fails. */
async function recordRemovedStudents(
  database: Database,
  { remove, attempt, guestKind }: GuestPlan,
  { classId, numbers, now }: { classId: number; numbers: number[]; now: Date },
): Promise<void> {
  const vmids = new Set([...remove, ...attempt].map(({ vmid }) => vmid));
  for (const machine of await readMachines(database, classId)) {
    const removal = toPendingRemoval(machine, toRowKind(guestKind));
    if (removal && vmids.has(removal.vmid)) await markForRemoval(database, removal, now);
  }
  await database.classMachine.deleteMany({ where: { classId, role: 'STUDENT', number: { in: numbers } } });
  const classRow = await findClass(database, classId);
  const removedStudents = [...(parseClassSettings(classRow).removedStudents ?? []), ...numbers];
  await updateClassSettings(database, classId, { removedStudents });
}

async function loadDeletionPlan(context: ClassContext, classRow: ClassRow): Promise<GuestPlan> {
  if (classRow.clusterId === null) return planDeletion({ guestKind: 'qemu', guests: [] });
  const client = getRetryingClient(context, classRow.clusterId);
  await refreshInventory(context, classRow.clusterId, classRow.sourceVmid);
  const { machines } = await syncMachines(context.store, client, classRow.id);
  const inspected = await Promise.all(machines.map((machine) => inspectMachine(client, classRow, machine)));
  const bases = await inspectBases(context, client, classRow);
  const members = [...inspected.flat(), ...bases];
  const pendingRemovals = await inspectPendingRemovals(context.store, client, classRow.id);
  const others = pendingRemovals.filter(({ vmid }) => !members.some((guest) => guest.vmid === vmid));
  const guestKind = (await isContainer(context, classRow)) ? 'lxc' : 'qemu';
  const plan = planClassDeletion({ guestKind, guests: [...members, ...others] });
  return { ...plan, warnings: await readLastCopyWarnings(context.store.prisma, classRow.clusterId, plan) };
}

/** A copy counts even if its removal must wait, because nobody is asked again. */
async function readLastCopyWarnings(
  database: Database,
  clusterId: string,
  plan: GuestPlan,
): Promise<string[]> {
  const templates = await database.template.findMany({
    where: { clusterId, state: { not: 'MISSING' } },
    orderBy: { vmid: 'asc' },
  });
  const selected = new Set([...plan.remove, ...plan.attempt, ...listHeldBases(plan)].map(({ vmid }) => vmid));
  return listLastCopyWarnings({
    templates,
    selected,
    availability: await readAvailability(database, clusterId),
  });
}

async function inspectMachine(
  client: ProxmoxClient,
  owner: ClassRow,
  machine: MachineRow,
): Promise<ClassGuest[]> {
  const { role, number, vmid, node, name, managed, baseVmid, state } = machine;
  if (vmid === null) return [];
  const inspection: ClassGuestInspection =
    state === 'MISSING' ? { status: 'GONE' } : await inspectClassGuest(client, { vmid, owner });
  return [
    {
      role,
      number: number ?? undefined,
      vmid,
      name: name ?? String(vmid),
      managed,
      baseVmid: baseVmid ?? undefined,
      ...inspection,
      node: inspection.node ?? node ?? '',
    },
  ];
}

async function inspectBases(
  context: ClassContext,
  client: ProxmoxClient,
  classRow: ClassRow,
  isSelected: (base: TemplateRow) => boolean = () => true,
): Promise<ClassGuest[]> {
  const { prisma } = context.store;
  // In the other order, a copy that is finished in between would count as someone else's.
  const rows = await readBases(prisma, classRow);
  const managedVmids = await findManagedBaseVmids(prisma, classRow.id);
  return Promise.all(
    rows.filter(isSelected).map(async ({ vmid, node, name }): Promise<ClassGuest> => {
      const inspection = await inspectClassGuest(client, { vmid, owner: classRow });
      return {
        role: 'BASE',
        vmid,
        name,
        managed: managedVmids.has(vmid),
        ...inspection,
        node: inspection.node ?? node,
      };
    }),
  );
}

async function isContainer({ store }: ClassContext, { id }: ClassRow): Promise<boolean> {
  const step = await store.prisma.replicationStep.findFirst({ where: { classId: id, guestKind: 'LXC' } });
  return step !== null;
}

/** Finishes deleting a class that has no guests to remove from Proxmox. */
async function markDeleted(database: Database, classRow: ClassRow): Promise<void> {
  await database.classMachine.deleteMany({ where: { classId: classRow.id, vmid: null } });
  const state = await computeDeletionState(database, classRow);
  await database.class.update({ where: { id: classRow.id }, data: { state } });
  await endStandingOrders(database, classRow.id);
}
