import { isVmidFree, inspectVmid } from '../../guests/index.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { listClusterResources, type GuestResource } from '../../proxmox/endpoints/cluster-resources.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import type { MachineRow } from './model.ts';
import type { StudentFacts } from './plan/facts.ts';

/** The machines of a class as they are now, and the ids that guests of the cluster have. */
export interface SyncedMachines {
  machines: MachineRow[];
  taken: Set<number>;
}

/**
 * Brings the rows of a class's machines up to date: nodes they moved to, and those that are gone. "Gone" is said only when
 * Proxmox calls the id free, or another guest has it: then the row has no id any more.
 */
export async function syncMachines(
  { prisma }: Pick<Store, 'prisma'>,
  client: ProxmoxClient,
  classId: number,
): Promise<SyncedMachines> {
  const { guests } = await listClusterResources(client, { type: 'vm' });
  const byVmid = new Map(guests.map((guest) => [guest.vmid, guest]));
  const readRows = () =>
    prisma.classMachine.findMany({ where: { classId }, orderBy: [{ number: 'asc' }, { id: 'asc' }] });
  const rows = await readRows();
  const owners = Map.groupBy(rows, ({ vmid }) => vmid);
  for (const row of rows) {
    const { id, vmid, state } = row;
    const isShared = (owners.get(vmid)?.length ?? 0) > 1;
    const change = (await isVmidReused({ prisma, client, row, isShared, byVmid }))
      ? { state: 'MISSING' as const, vmid: null }
      : await findChange(client, row, byVmid);
    // What a run has written meanwhile is newer.
    if (change) await prisma.classMachine.updateMany({ where: { id, vmid, state }, data: change });
  }
  return { machines: await readRows(), taken: new Set(byVmid.keys()) };
}

interface IdentityCheck extends Pick<Store, 'prisma'> {
  client: ProxmoxClient;
  row: MachineRow;
  /** Other machines of the class are said to have the same id. */
  isShared: boolean;
  byVmid: ReadonlyMap<number, GuestResource>;
}

/** Another guest has the id of a machine. It is looked at where that may be so: a machine was gone, or two have one id. */
async function isVmidReused({ prisma, client, row, isShared, byVmid }: IdentityCheck): Promise<boolean> {
  const { clusterId, vmid, state, madeHere } = row;
  if (clusterId === null || vmid === null || !byVmid.has(vmid)) return false;
  const isDoubtful = isShared || (madeHere && state === 'MISSING');
  return isDoubtful && !(await isSameGuest(prisma, client, { ...row, vmid }));
}

type MachineChange = Pick<MachineRow, 'state' | 'node'>;

async function findChange(
  client: ProxmoxClient,
  row: MachineRow,
  guests: ReadonlyMap<number, GuestResource>,
): Promise<MachineChange | undefined> {
  if (row.vmid === null || row.clusterId === null) return undefined;
  const guest = guests.get(row.vmid);
  if (guest === undefined)
    return row.state !== 'MISSING' && (await isVmidFree(client, row.vmid))
      ? { state: 'MISSING', node: row.node }
      : undefined;
  if (guest.node === row.node && row.state === 'PRESENT') return undefined;
  return { state: 'PRESENT', node: guest.node };
}

type Machine = Pick<MachineRow, 'classId' | 'name' | 'madeHere'> & { vmid: number };

/**
 * Whether a row stands for the guest that has its id now. Of machines that were made here the marker tells, by the step
 * that made the guest; of others their name. What cannot be read counts as the machine: it is not made again.
 */
export async function isSameGuest(
  database: Pick<Database, 'replicationStep'>,
  client: ProxmoxClient,
  { classId, vmid, name, madeHere }: Machine,
): Promise<boolean> {
  try {
    const sight = await inspectVmid(client, vmid);
    if (sight.state !== 'present') return true;
    const { marker, config } = sight;
    if (!madeHere) return config.name === name;
    if (marker?.classId !== classId) return false;
    const step = await database.replicationStep.findUnique({ where: { token: marker.token } });
    return (step?.name ?? config.name) === name;
  } catch (error) {
    if (isProxmoxError(error)) return true;
    throw error;
  }
}

/** Students' machines that are there, by the rows of a class. Pure. */
export function listStudents(machines: readonly MachineRow[]): StudentFacts[] {
  return machines.filter(machineExists).flatMap(({ role, number, vmid, node, name, baseVmid, madeHere }) => {
    if (role !== 'STUDENT' || number === null || vmid === null || node === null) return [];
    return [{ number, vmid, node, name: name ?? String(vmid), baseVmid: baseVmid ?? undefined, madeHere }];
  });
}

/** Whether the teacher's machine is there, by the rows of a class. Pure. */
export function hasTeacher(machines: readonly MachineRow[]): boolean {
  return machines.some((machine) => machine.role === 'TEACHER' && machineExists(machine));
}

/** Imported machines that no scan has seen count as there: what is not known is not made again. */
function machineExists({ vmid, state }: MachineRow): boolean {
  return vmid !== null && state !== 'MISSING' && state !== 'PLANNED';
}
