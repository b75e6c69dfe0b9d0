import { parseClassImage } from '../../domain/class-image.ts';
import { readMarkedClass, inspectProvenVmid, inspectVmid } from '../../guests/index.ts';
import { isMarkedFor } from '../../inventory/lineage/marker.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { listClusterResources, type GuestResource } from '../../proxmox/endpoints/cluster-resources.ts';
import { isVmidVacant } from '../../proxmox/endpoints/vmids.ts';
import { ignoreProxmoxError, isProxmoxError } from '../../proxmox/errors.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import type { RecordedScan } from '../replication/index.ts';
import { ClassError } from './errors.ts';
import { matchesCreatedGuest } from './identity.ts';
import { parseClassSettings, type ClassRow, type MachineRow } from './model.ts';
import type { MachineFacts, StudentFacts } from './plan/facts.ts';

/**
 * Updates the node and state of each class guest from Proxmox. A guest is marked as missing only if Proxmox
 * confirms that its VMID is free or belongs to another guest. In the latter case the row's VMID is cleared.
 *
 * @returns The updated rows, and all VMIDs in use in the cluster.
 */
export async function syncMachines(
  { prisma }: Pick<Store, 'prisma'>,
  client: ProxmoxClient,
  classId: number,
): Promise<{ machines: MachineRow[]; taken: Set<number> }> {
  const { guests } = await listClusterResources(client, { type: 'vm' });
  const byVmid = new Map(guests.map((guest) => [guest.vmid, guest]));
  const rows = await readMachines(prisma, classId);
  const owners = Map.groupBy(rows, ({ vmid }) => vmid);
  const failedRemovals = await prisma.replicationStep.findMany({
    where: { classId, kind: 'REMOVE', phase: 'FAILED' },
    select: { vmid: true },
  });
  for (const row of rows) {
    const { id, vmid, state } = row;
    const isShared = (owners.get(vmid)?.length ?? 0) > 1;
    const hasFailedRemoval = failedRemovals.some((step) => step.vmid === vmid);
    const change = (await isVmidReused({ prisma, client, row, isShared, hasFailedRemoval, byVmid }))
      ? { state: 'MISSING' as const, vmid: null, reservedVmid: null }
      : await findChange(client, row, byVmid);
    // The condition avoids overwriting a concurrent update by a run.
    if (change) await prisma.classMachine.updateMany({ where: { id, vmid, state }, data: change });
  }
  return { machines: await readMachines(prisma, classId), taken: new Set(byVmid.keys()) };
}

/** Updates the idle classes whose guests a scan did not find as they are recorded. */
export async function syncScannedMachines({ store, client, observation }: RecordedScan): Promise<void> {
  const guests = new Map(observation.guests.map((guest) => [guest.vmid, guest]));
  const rows = await store.prisma.classMachine.findMany({
    where: {
      clusterId: observation.clusterId,
      // `reconcileUntrackedGuests` decides whether a managed guest has come back.
      OR: [{ state: 'PRESENT' }, { state: 'MISSING', managed: false }],
      class: { state: { not: 'DELETED' }, runs: { none: { status: { not: 'FINISHED' } } } },
    },
    select: { classId: true, vmid: true, node: true, state: true, name: true, managed: true },
  });
  const changed = rows.filter((row) => {
    const guest = guests.get(row.vmid ?? 0);
    return guest?.node !== (row.state === 'PRESENT' ? row.node : undefined) || hasOtherName(row, guest);
  });
  for (const id of new Set(changed.map(({ classId }) => classId)))
    await ignoreProxmoxError(syncMachines(store, client, id));
}

/** Returns whether a managed guest is listed under another name. It has then been renamed or replaced. */
function hasOtherName(row: Pick<MachineRow, 'name' | 'managed'>, guest?: { name?: string }): boolean {
  return row.managed && guest?.name !== undefined && guest.name !== row.name;
}

interface IdentityCheck extends Pick<Store, 'prisma'> {
  client: ProxmoxClient;
  row: MachineRow;
  /** Whether another guest record in the same class has the same VMID. */
  isShared: boolean;
  hasFailedRemoval: boolean;
  byVmid: ReadonlyMap<number, GuestResource>;
}

/**
 * Returns whether the row's VMID now belongs to a different guest. Queries Proxmox only if the guest was
 * missing or has another name, two rows share the VMID, or a failed removal may have deleted the guest.
 */
async function isVmidReused({
  prisma,
  client,
  row,
  isShared,
  hasFailedRemoval,
  byVmid,
}: IdentityCheck): Promise<boolean> {
  const { clusterId, vmid, state, managed } = row;
  if (clusterId === null || vmid === null || !byVmid.has(vmid)) return false;
  const needsCheck = isShared || (managed && state === 'MISSING');
  if (needsCheck) return !(await isSameGuest(prisma, client, { ...row, vmid }));
  const isInDoubt = (managed && hasFailedRemoval) || hasOtherName(row, byVmid.get(vmid));
  return isInDoubt && isReplaced(prisma, client, { ...row, vmid });
}

/** Returns whether a readable, unlocked guest that the class did not create has the row's VMID. */
async function isReplaced(
  database: Pick<Database, 'class' | 'replicationStep'>,
  client: ProxmoxClient,
  { classId, vmid }: Machine,
): Promise<boolean> {
  try {
    const guest = await inspectVmid(client, vmid);
    // While Proxmox deletes a guest, the configuration contains only a lock.
    if (guest.state !== 'present' || guest.config.lock !== undefined) return false;
    const owner = await readMarkedClass(database, classId);
    return !isMarkedFor(guest.marker, owner) && !(await matchesCreatedGuest(database, classId, guest));
  } catch (error) {
    if (isProxmoxError(error)) return false;
    throw error;
  }
}

async function findChange(
  client: ProxmoxClient,
  row: MachineRow,
  guests: ReadonlyMap<number, GuestResource>,
): Promise<Pick<MachineRow, 'state' | 'node'> | undefined> {
  if (row.vmid === null || row.clusterId === null) return undefined;
  const guest = guests.get(row.vmid);
  if (guest === undefined)
    return row.state !== 'MISSING' && (await isVmidVacant(client, row.vmid))
      ? { state: 'MISSING', node: row.node }
      : undefined;
  if (guest.node === row.node && row.state === 'PRESENT') return undefined;
  return { state: 'PRESENT', node: guest.node };
}

type Machine = Pick<MachineRow, 'classId' | 'name' | 'managed'> & { vmid: number };

/**
 * Returns whether a row describes the guest that currently has its VMID. Managed guests are matched by the
 * step token in their lineage marker, attached guests by name. An unreadable guest counts as a match, so that
 * it is not created twice.
 */
export async function isSameGuest(
  database: Pick<Database, 'class' | 'replicationStep'>,
  client: ProxmoxClient,
  { classId, vmid, name, managed }: Machine,
): Promise<boolean> {
  try {
    const inspection = await inspectVmid(client, vmid);
    if (inspection.state !== 'present') return true;
    const { marker, config } = inspection;
    if (!managed) return config.name === name;
    if (!marker || !isMarkedFor(marker, await readMarkedClass(database, classId))) return false;
    const step = await database.replicationStep.findUnique({ where: { token: marker.token } });
    return (step?.name ?? config.name) === name;
  } catch (error) {
    if (isProxmoxError(error)) return true;
    throw error;
  }
}

/** Returns whether a row's VMID is known to belong to a guest created for the class, even after a rename. */
export async function isCreatedGuest(
  store: Store,
  client: ProxmoxClient,
  { classId, vmid, managed }: MachineRow,
  signal?: AbortSignal,
): Promise<boolean> {
  if (vmid === null || !managed) return false;
  const guest = await inspectProvenVmid({ store, client, signal }, vmid);
  // Registering a template also writes the class's marker.
  if (guest.state !== 'present' || guest.marker?.kind === 'class-base') return false;
  const owner = await readMarkedClass(store.prisma, classId);
  return isMarkedFor(guest.marker, owner) || matchesCreatedGuest(store.prisma, classId, guest);
}

/** Returns the student guests that the database records as existing. */
export function listStudents(machines: readonly MachineRow[]): StudentFacts[] {
  return machines.filter(machineExists).flatMap((row) => {
    const { role, number, vmid, node, name, baseVmid, managed } = row;
    if (role !== 'STUDENT' || number === null || vmid === null || node === null) return [];
    const image = parseClassImage(row.image);
    return [
      { number, vmid, node, name: name ?? String(vmid), baseVmid: baseVmid ?? undefined, managed, image },
    ];
  });
}

/** Returns the rows of the students who have no guest. */
export function listAbsentStudents(machines: readonly MachineRow[]): (MachineRow & { number: number })[] {
  return machines.flatMap((row) =>
    row.number === null || machineExists(row) ? [] : { ...row, number: row.number },
  );
}

/** Returns the VMIDs reserved for students without a guest, by student number. */
export function listReservedVmids(machines: readonly MachineRow[]): Map<number, number> {
  return new Map(
    machines.flatMap((row) => {
      const vmid = (row.managed ? row.vmid : null) ?? row.reservedVmid;
      return machineExists(row) || row.number === null || vmid === null ? [] : [[row.number, vmid] as const];
    }),
  );
}

/** Returns the teacher's guest if it exists, preferring one that was created for the class. */
export function findTeacher(machines: readonly MachineRow[]): MachineFacts | undefined {
  const rows = machines.filter((machine) => machine.role === 'TEACHER' && machineExists(machine));
  const row = rows.find(({ managed }) => managed) ?? rows[0];
  if (!row?.vmid) return undefined;
  return { vmid: row.vmid, node: row.node ?? '', name: row.name ?? String(row.vmid), managed: row.managed };
}

/**
 * Returns whether a class guest exists. An imported guest is assumed to exist until a scan shows otherwise,
 * so that it is not created twice.
 */
function machineExists({ vmid, state }: MachineRow): boolean {
  return vmid !== null && state !== 'MISSING' && state !== 'PLANNED';
}

/** Reads the rows of a class's guests, with the students in numerical order. */
export function readMachines(
  database: Pick<Database, 'classMachine'>,
  classId: number,
): Promise<MachineRow[]> {
  return database.classMachine.findMany({ where: { classId }, orderBy: [{ number: 'asc' }, { id: 'asc' }] });
}

/** Returns a student's row. Throws `STUDENT_NOT_FOUND` for the input field `field` if there is none. */
export function findStudent(machines: readonly MachineRow[], number: number, field = 'numbers'): MachineRow {
  const student = machines.find((row) => row.role === 'STUDENT' && row.number === number);
  if (student) return student;
  throw new ClassError('STUDENT_NOT_FOUND', `The class has no student ${number}.`, { field: [field] });
}

/** Returns the highest student number that a class has used, or 0 if it never had a student. */
export function findLastNumber(classRow: ClassRow, machines: readonly MachineRow[]): number {
  const { removedStudents = [] } = parseClassSettings(classRow);
  return Math.max(0, ...removedStudents, ...machines.map(({ number }) => number ?? 0));
}
