import { listAllUsers } from '../../../proxmox/endpoints/access.ts';
import type { Database } from '../../../store/database.ts';
import { findLiveClass, getRetryingClient, type ClassContext } from '../context.ts';
import { ClassError } from '../errors.ts';
import {
  parseClassInput,
  updateClassSchema,
  updateStudentSchema,
  type UpdateClassInput,
  type UpdateStudentInput,
} from '../input.ts';
import { findStudent, readMachines } from '../machines.ts';
import { mergeClassSettings, parseClassSettings, type ClassRow, type MachineRow } from '../model.ts';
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
  const message = `Token ${key} does not exist or was revoked. Run "hub token list" to find the token ID.`;
  throw new ClassError('INVALID_INPUT', message, { field: ['ownerId'] });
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
  if (user !== undefined) await findLastRun(prisma, classRow);
  return prisma.classMachine.update({ where: { id: student.id }, data: entry });
}
