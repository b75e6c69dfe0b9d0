import { isVmidFree } from '../../../guests/index.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import {
  findMissingGuestPrivileges,
  addAclEntry,
  listAcl,
  listAllUsers,
  removeAclEntry,
  type AclEntry,
} from '../../../proxmox/endpoints/access.ts';
import { isProxmoxError } from '../../../proxmox/errors.ts';
import { studentRole } from '../../../proxmox/privileges.ts';
import type { Database } from '../../../store/database.ts';
import { findLiveClass, getRetryingClient, type ClassContext } from '../context.ts';
import { ClassError } from '../errors.ts';
import { parseSavedIdentity } from '../identity.ts';
import {
  parseClassInput,
  updateClassSchema,
  updateStudentSchema,
  type UpdateClassInput,
  type UpdateStudentInput,
} from '../input.ts';
import { findStudent, isCreatedGuest, readMachines } from '../machines.ts';
import { mergeClassSettings, parseClassSettings, type ClassRow, type MachineRow } from '../model.ts';
import { assertNoneMissing } from '../privileges.ts';
import { validateStudent } from '../roster.ts';
import { assertNodesExist } from './creation.ts';
import { findLastRun } from './submission.ts';

/** Changes the settings or the owner of a class. Makes no changes in Proxmox. */
export async function updateClass({ store }: ClassContext, input: UpdateClassInput): Promise<ClassRow> {
  const { classId, nodes, start, allowFullClones, ...columns } = parseClassInput(updateClassSchema, input);
  return store.transaction(async (database) => {
    const classRow = await findLiveClass(database, classId);
    if (nodes) await assertNodesExist(database, { clusterId: classRow.clusterId ?? '', nodes });
    const current = parseClassSettings(classRow);
    const settings = mergeClassSettings(classRow, {
      start: start ?? current.start,
      allowFullClones: allowFullClones ?? current.allowFullClones,
    });
    const owner = columns.ownerId && (await findOwnerName(database, columns.ownerId));
    return database.class.update({
      where: { id: classId },
      data: { ...columns, owner, settings, nodes: nodes?.join(',') },
    });
  });
}

async function findOwnerName(database: Database, ownerId: string): Promise<string> {
  const key = ownerId.slice(ownerId.indexOf(':') + 1);
  if (ownerId.startsWith('oidc:')) return key;
  const token = await database.apiToken.findFirst({ where: { id: Number(key), revokedAt: null } });
  if (token) return token.name;
  const message = `Token ${key} does not exist or was revoked.`;
  throw new ClassError('INVALID_INPUT', message, { field: ['ownerId'] }).suggest('hub token list');
}

/** Changes a student's name or Proxmox user. An existing guest keeps its name. */
export async function updateStudent(context: ClassContext, input: UpdateStudentInput): Promise<MachineRow> {
  const { classId, number, name, proxmoxUser: user } = parseClassInput(updateStudentSchema, input);
  const { prisma } = context.store;
  const classRow = await findLiveClass(prisma, classId);
  const machines = await readMachines(prisma, classId);
  const student = findStudent(machines, number, 'number');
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
    await transferAccess(context, student, entry.proxmoxUser);
  return prisma.classMachine.update({ where: { id: student.id }, data: { assignedTo: name } });
}

/**
 * Replaces a student's Proxmox user. Revokes the old user's access, saves the new user, and then grants
 * access. If the request is interrupted, no unlisted user retains access and a retry is safe.
 */
async function transferAccess(
  context: ClassContext,
  student: MachineRow,
  proxmoxUser: string | null,
): Promise<void> {
  const { prisma } = context.store;
  const classRow = await findLiveClass(prisma, student.classId);
  await findLastRun(prisma, classRow);
  const client = getRetryingClient(context, classRow.clusterId);
  const path = await findAclPath(context, client, student);
  const isRevoked = ({ id }: AclEntry) => id === student.proxmoxUser && id !== proxmoxUser;
  for (const entry of path === undefined ? [] : await listAcl(client))
    if (entry.path === path && isRevoked(entry)) await removeAclEntry(client, entry);
  // Completing an interrupted reset must not restore the previous user's access.
  const saved = parseSavedIdentity(student);
  const savedIdentity =
    saved && JSON.stringify({ ...saved, acl: saved.acl.filter((entry) => !isRevoked(entry)) });
  await prisma.classMachine.update({ where: { id: student.id }, data: { proxmoxUser, savedIdentity } });
  if (path === undefined || proxmoxUser === null) return;
  try {
    await addAclEntry(client, { path, type: 'user', id: proxmoxUser, role: studentRole, propagate: false });
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    const message = `${proxmoxUser} was saved but has no access to the VM. Set the user again after fixing this error: ${error.message}`;
    throw new ClassError('PROXMOX_FAILURE', message, { field: ['proxmoxUser'], cause: error });
  }
}

/**
 * Returns the ACL path of a student's guest, or undefined if the guest does not exist.
 *
 * @throws {ClassError} `NOT_MANAGED` or `PRIVILEGE_MISSING` if the guest's permissions cannot be changed.
 */
async function findAclPath(
  { store }: ClassContext,
  client: ProxmoxClient,
  student: MachineRow,
): Promise<string | undefined> {
  const { vmid } = student;
  if (vmid === null || (await isVmidFree(client, vmid))) return undefined;
  const prefix = `Cannot change the permissions of guest ${vmid}`;
  if (!(await isCreatedGuest(store, client, student)))
    throw new ClassError(
      'NOT_MANAGED',
      `${prefix} because the guest was not created for this class. Change the permissions in Proxmox.`,
    );
  const missing = await findMissingGuestPrivileges(client, { vmid, privileges: [], roles: [studentRole] });
  await assertNoneMissing(client, [{ path: `/vms/${vmid}`, privileges: missing }]);
  return `/vms/${vmid}`;
}
