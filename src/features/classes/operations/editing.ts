import { assertNoConflict } from '../../../domain/edits.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import {
  findMissingGuestPrivileges,
  addAclEntry,
  listAcl,
  listAllUsers,
  removeAclEntry,
  type AclEntry,
} from '../../../proxmox/endpoints/access.ts';
import { isVmidVacant } from '../../../proxmox/endpoints/vmids.ts';
import { isProxmoxError } from '../../../proxmox/errors.ts';
import { studentRole } from '../../../proxmox/privileges.ts';
import type { Database } from '../../../store/database.ts';
import { assertTeacherAccess, isOwnUser, readAccessRules, toAclEntry } from '../access.ts';
import { findLiveClass, getRetryingClient, type ClassContext } from '../context.ts';
import { ClassError } from '../errors.ts';
import {
  parseClassInput,
  updateClassSchema,
  updateStudentSchema,
  type UpdateClassInput,
  type UpdateStudentInput,
} from '../input.ts';
import { findStudent, isCreatedGuest, readMachines } from '../machines.ts';
import {
  lockClass,
  parseClassSettings,
  splitList,
  updateClassSettings,
  type ClassRow,
  type MachineRow,
} from '../model.ts';
import { parsePreservedSettings } from '../preserved-settings.ts';
import { assertNoneMissing } from '../privileges.ts';
import { validateStudent } from '../roster.ts';
import { assertNodesExist } from './creation.ts';
import { assertNoActiveRun } from './submission.ts';

/** Changes the settings or the owner of a class. In Proxmox, only the teacher's access is changed. */
export async function updateClass(context: ClassContext, input: UpdateClassInput): Promise<ClassRow> {
  const { classId, expected, ...changes } = parseClassInput(updateClassSchema, input);
  const { nodes, start, allowFullClones, dhcp, teacherAccess, ...columns } = changes;
  const { prisma } = context.store;
  const existing = await findLiveClass(prisma, classId);
  assertNoConflict(readEditableFields(existing), changes, expected);
  if (nodes) await assertNodesExist(prisma, { clusterId: existing.clusterId ?? '', nodes });
  const owner = columns.ownerId && (await findOwnerName(prisma, columns.ownerId));
  // Repeating the current value grants the access again.
  if (teacherAccess || (teacherAccess === null && parseClassSettings(existing).teacherAccess))
    await transferAccess(context, existing, teacherAccess);
  return context.store.transaction(async (database) => {
    await lockClass(database, classId);
    const current = readEditableFields(await findLiveClass(database, classId));
    assertNoConflict(current, changes, expected);
    await updateClassSettings(database, classId, {
      start: start ?? current.start,
      allowFullClones: allowFullClones ?? current.allowFullClones,
      ...(dhcp !== undefined && { dhcp }),
    });
    return database.class.update({
      where: { id: classId },
      data: { ...columns, owner, nodes: nodes?.join(',') },
    });
  });
}

function readEditableFields(classRow: ClassRow) {
  const { name, teacher, description, nodes, ownerId } = classRow;
  const { start, allowFullClones, dhcp = false, teacherAccess } = parseClassSettings(classRow);
  const columns = { name, teacher, description, nodes: splitList(nodes), ownerId };
  return { ...columns, start, allowFullClones, dhcp, teacherAccess };
}

async function findOwnerName(database: Database, ownerId: string): Promise<string> {
  const key = ownerId.slice(ownerId.indexOf(':') + 1);
  if (ownerId.startsWith('oidc:')) return key;
  const token = await database.apiToken.findFirst({ where: { id: Number(key), revokedAt: null } });
  if (token) return token.name;
  const message = `Token ${key} does not exist or was revoked.`;
  throw new ClassError('INVALID_INPUT', message, { field: ['ownerId'] }).suggest('template-hub token list');
}

/** Changes a student's name or Proxmox user. An existing guest keeps its name. */
export async function updateStudent(context: ClassContext, input: UpdateStudentInput): Promise<MachineRow> {
  const { classId, number, expected, ...changes } = parseClassInput(updateStudentSchema, input);
  const { name, proxmoxUser: user } = changes;
  const assertCurrent = ({ assignedTo, proxmoxUser }: MachineRow) =>
    assertNoConflict({ name: assignedTo, proxmoxUser }, changes, expected);
  const { prisma } = context.store;
  const classRow = await findLiveClass(prisma, classId);
  const machines = await readMachines(prisma, classId);
  const student = findStudent(machines, number, 'number');
  assertCurrent(student);
  const entry = {
    assignedTo: name ?? student.assignedTo,
    proxmoxUser: user === undefined ? student.proxmoxUser : user,
  };
  const issue = validateStudent(entry, {
    existing: machines.filter((other) => other !== student),
    users: user ? await listAllUsers(getRetryingClient(context, classRow.clusterId)) : undefined,
  });
  if (issue !== undefined)
    throw new ClassError('INVALID_INPUT', issue, { field: [user ? 'proxmoxUser' : 'name'] });
  if (user || entry.proxmoxUser !== student.proxmoxUser)
    await transferAccess(context, classRow, entry.proxmoxUser, student);
  return context.store.transaction(async (database) => {
    await lockClass(database, classId);
    assertCurrent(findStudent(await readMachines(database, classId), number, 'number'));
    return database.classMachine.update({ where: { id: student.id }, data: { assignedTo: name } });
  });
}

/**
 * Replaces a student's Proxmox user or, without `student`, the teacher's user or group. Revokes the old access,
 * saves the new name, and then grants access. If the request is interrupted, no unlisted user retains access and
 * a retry is safe.
 */
async function transferAccess(
  context: ClassContext,
  classRow: ClassRow,
  to: string | null,
  student?: MachineRow,
): Promise<void> {
  const { prisma } = context.store;
  await assertNoActiveRun(prisma, classRow);
  const client = getRetryingClient(context, classRow.clusterId);
  if (!student) await assertTeacherAccess(client, to);
  const machines = student ? [student] : await readMachines(prisma, classRow.id);
  const vmids = [];
  for (const machine of machines) vmids.push(await findChangeableVmid(context, client, machine, !student));
  const acl = vmids.some(Boolean) ? await listAcl(client) : [];
  const rules = to !== null && vmids.some(Boolean) ? await readAccessRules(client) : undefined;
  const { teacherAccess } = parseClassSettings(classRow);
  for (const [index, machine] of machines.entries()) {
    const from = student ? student.proxmoxUser : teacherAccess;
    // A user who is both the guest's student and the teacher still needs the access.
    const isKept = from === to || machine.proxmoxUser === teacherAccess;
    const isRevoked = ({ id }: AclEntry) => id === from && !isKept && !isOwnUser(client, id);
    for (const entry of acl)
      if (entry.path === `/vms/${vmids[index]}` && isRevoked(entry)) await removeAclEntry(client, entry);
    // Completing an interrupted reset must not restore the previous access.
    const saved = parsePreservedSettings(machine);
    if (saved === undefined) continue;
    const savedIdentity = JSON.stringify({ ...saved, acl: saved.acl.filter((entry) => !isRevoked(entry)) });
    await prisma.classMachine.update({ where: { id: machine.id }, data: { savedIdentity } });
  }
  // If someone else has given the access to another user meanwhile, that user would keep it without being listed.
  await context.store.transaction(async (database) => {
    await lockClass(database, classRow.id);
    if (student) {
      const where = { id: student.id };
      const { proxmoxUser } = (await database.classMachine.findUnique({ where })) ?? student;
      assertNoConflict({ proxmoxUser }, { proxmoxUser: to }, { proxmoxUser: student.proxmoxUser });
      return database.classMachine.update({ where, data: { proxmoxUser: to } });
    }
    const current = readEditableFields(await findLiveClass(database, classRow.id));
    assertNoConflict(current, { teacherAccess: to }, { teacherAccess: teacherAccess ?? null });
    return updateClassSettings(database, classRow.id, { teacherAccess: to });
  });
  if (to === null || !rules || rules.isExempt(to)) return;
  try {
    for (const vmid of vmids)
      if (vmid) await addAclEntry(client, { ...toAclEntry(vmid, to, rules.role), propagate: false });
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    const message = `${to} was saved but did not get access. Set it again after fixing this error: ${error.message}`;
    throw new ClassError('PROXMOX_FAILURE', message, {
      field: [student ? 'proxmoxUser' : 'teacherAccess'],
      cause: error,
    });
  }
}

/**
 * Returns the VMID of a guest, or undefined if the guest does not exist.
 *
 * @param skipsOthers - Whether a guest that was not created for the class counts as not existing.
 * @throws {ClassError} `NOT_MANAGED` or `PRIVILEGE_MISSING` if the guest's permissions cannot be changed.
 */
async function findChangeableVmid(
  { store }: ClassContext,
  client: ProxmoxClient,
  machine: MachineRow,
  skipsOthers: boolean,
): Promise<number | undefined> {
  const { vmid } = machine;
  if (vmid === null || (await isVmidVacant(client, vmid))) return undefined;
  if (!(await isCreatedGuest(store, client, machine))) {
    if (skipsOthers) return undefined;
    const message = `Cannot change the permissions of guest ${vmid} because the guest was not created for this class. Change the permissions in Proxmox.`;
    throw new ClassError('NOT_MANAGED', message);
  }
  const missing = await findMissingGuestPrivileges(client, { vmid, privileges: [], roles: [studentRole] });
  await assertNoneMissing(client, [{ path: `/vms/${vmid}`, privileges: missing }]);
  return vmid;
}
