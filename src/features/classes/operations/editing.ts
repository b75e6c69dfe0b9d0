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
import { assertTeacherAccess, isOwnUser, toAclEntry } from '../access.ts';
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

/** Changes the settings or the owner of a class. In Proxmox, only the teacher's access is changed. */
export async function updateClass(context: ClassContext, input: UpdateClassInput): Promise<ClassRow> {
  const { classId, nodes, start, allowFullClones, dhcp, teacherAccess, ...columns } = parseClassInput(
    updateClassSchema,
    input,
  );
  const { prisma } = context.store;
  const existing = await findLiveClass(prisma, classId);
  if (nodes) await assertNodesExist(prisma, { clusterId: existing.clusterId ?? '', nodes });
  const owner = columns.ownerId && (await findOwnerName(prisma, columns.ownerId));
  if (teacherAccess !== undefined) await setTeacherAccess(context, existing, teacherAccess);
  return context.store.transaction(async (database) => {
    const classRow = await findLiveClass(database, classId);
    const current = parseClassSettings(classRow);
    const settings = mergeClassSettings(classRow, {
      start: start ?? current.start,
      allowFullClones: allowFullClones ?? current.allowFullClones,
      dhcp: dhcp ?? current.dhcp,
    });
    return database.class.update({
      where: { id: classId },
      data: { ...columns, owner, settings, nodes: nodes?.join(',') },
    });
  });
}

/** Moves the teacher's access to all guests that were created for the class. Repeating a value grants it again. */
async function setTeacherAccess(context: ClassContext, classRow: ClassRow, to: string | null): Promise<void> {
  const { store } = context;
  const from = parseClassSettings(classRow).teacherAccess;
  if (!from && !to) return;
  const client = getRetryingClient(context, classRow.clusterId);
  await assertTeacherAccess(client, to);
  await transferAccess(context, classRow, {
    field: 'teacherAccess',
    machines: await readMachines(store.prisma, classRow.id),
    to,
    getRevoked: ({ proxmoxUser }) => (from === proxmoxUser ? null : from),
    save: () =>
      store.transaction(async (database) => {
        const settings = mergeClassSettings(await findLiveClass(database, classRow.id), {
          teacherAccess: to,
        });
        await database.class.update({ where: { id: classRow.id }, data: { settings } });
      }),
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
    await transferAccess(context, classRow, {
      field: 'proxmoxUser',
      machines: [student],
      to: entry.proxmoxUser,
      getRevoked: ({ proxmoxUser }) =>
        proxmoxUser === parseClassSettings(classRow).teacherAccess ? null : proxmoxUser,
      save: () =>
        prisma.classMachine.update({ where: { id: student.id }, data: { proxmoxUser: entry.proxmoxUser } }),
    });
  return prisma.classMachine.update({ where: { id: student.id }, data: { assignedTo: name } });
}

interface AccessTransfer {
  field: 'proxmoxUser' | 'teacherAccess';
  machines: readonly MachineRow[];
  /** The user or group that gets access. */
  to: string | null;
  /** Returns who loses access to a guest. A user who is both its student and the teacher keeps it. */
  getRevoked(machine: MachineRow): string | null | undefined;
  save(): Promise<unknown>;
}

/**
 * Revokes the old access, saves the new user or group, and then grants access. If the request is interrupted,
 * no unlisted user retains access and a retry is safe.
 */
async function transferAccess(
  context: ClassContext,
  classRow: ClassRow,
  transfer: AccessTransfer,
): Promise<void> {
  const { prisma } = context.store;
  const { field, machines, to } = transfer;
  await findLastRun(prisma, classRow);
  const client = getRetryingClient(context, classRow.clusterId);
  const vmids = await listChangeableVmids(context, client, transfer);
  const acl = vmids.length === 0 ? [] : await listAcl(client);
  for (const machine of machines) {
    const isRevoked = ({ id }: AclEntry) =>
      id === transfer.getRevoked(machine) && id !== to && !isOwnUser(client, id);
    for (const entry of vmids.includes(machine.vmid ?? 0) ? acl : [])
      if (entry.path === `/vms/${machine.vmid}` && isRevoked(entry)) await removeAclEntry(client, entry);
    // Completing an interrupted reset must not restore the previous access.
    const saved = parseSavedIdentity(machine);
    if (saved === undefined) continue;
    const savedIdentity = JSON.stringify({ ...saved, acl: saved.acl.filter((entry) => !isRevoked(entry)) });
    await prisma.classMachine.update({ where: { id: machine.id }, data: { savedIdentity } });
  }
  await transfer.save();
  if (to === null || isOwnUser(client, to)) return;
  try {
    for (const vmid of vmids) await addAclEntry(client, { ...toAclEntry(vmid, to), propagate: false });
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    const message = `${to} was saved but did not get access. Set it again after fixing this error: ${error.message}`;
    throw new ClassError('PROXMOX_FAILURE', message, { field: [field], cause: error });
  }
}

/**
 * Returns the VMIDs of the guests that exist and were created for the class.
 *
 * @throws {ClassError} `PRIVILEGE_MISSING`, or `NOT_MANAGED` if a student's own access cannot be changed.
 */
async function listChangeableVmids(
  { store }: ClassContext,
  client: ProxmoxClient,
  { machines, field }: AccessTransfer,
): Promise<number[]> {
  const vmids = [];
  for (const machine of machines) {
    const { vmid } = machine;
    if (vmid === null || (await isVmidFree(client, vmid))) continue;
    if (await isCreatedGuest(store, client, machine)) vmids.push(vmid);
    else if (field === 'proxmoxUser') {
      const message = `Cannot change the permissions of guest ${vmid} because the guest was not created for this class. Change the permissions in Proxmox.`;
      throw new ClassError('NOT_MANAGED', message);
    }
  }
  for (const vmid of vmids) {
    const missing = await findMissingGuestPrivileges(client, { vmid, privileges: [], roles: [studentRole] });
    await assertNoneMissing(client, [{ path: `/vms/${vmid}`, privileges: missing }]);
  }
  return vmids;
}
