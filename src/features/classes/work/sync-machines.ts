import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { listClusterResources, type GuestResource } from '../../../proxmox/endpoints/cluster-resources.ts';
import { getNextId } from '../../../proxmox/endpoints/next-id.ts';
import { isProxmoxError } from '../../../proxmox/failures/proxmox-error.ts';
import type { Store } from '../../../store/store.ts';
import { standsFor } from '../facts/stands-for.ts';
import type { MachineRow } from '../rows.ts';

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
    const change = (await hasLostId({ prisma, client, row, isShared, byVmid }))
      ? { state: 'MISSING' as const, vmid: null }
      : await findChange(client, row, byVmid);
    // What a run has written meanwhile is newer.
    if (change) await prisma.classMachine.updateMany({ where: { id, vmid, state }, data: change });
  }
  return { machines: await readRows(), taken: new Set(byVmid.keys()) };
}

interface Identity extends Pick<Store, 'prisma'> {
  client: ProxmoxClient;
  row: MachineRow;
  /** Other machines of the class are said to have the same id. */
  isShared: boolean;
  byVmid: ReadonlyMap<number, GuestResource>;
}

/** Another guest has the id of a machine. It is looked at where that may be so: a machine was gone, or two have one id. */
async function hasLostId({ prisma, client, row, isShared, byVmid }: Identity): Promise<boolean> {
  const { clusterId, vmid, state, madeHere } = row;
  if (clusterId === null || vmid === null || !byVmid.has(vmid)) return false;
  const isDoubtful = isShared || (madeHere && state === 'MISSING');
  return isDoubtful && !(await standsFor(prisma, client, { ...row, vmid }));
}

type Change = Pick<MachineRow, 'state' | 'node'>;

async function findChange(
  client: ProxmoxClient,
  row: MachineRow,
  guests: ReadonlyMap<number, GuestResource>,
): Promise<Change | undefined> {
  if (row.vmid === null || row.clusterId === null) return undefined;
  const guest = guests.get(row.vmid);
  if (guest === undefined)
    return row.state !== 'MISSING' && (await isFree(client, row.vmid)) ? missing(row) : undefined;
  if (guest.node === row.node && row.state === 'PRESENT') return undefined;
  return { state: 'PRESENT', node: guest.node };
}

function missing({ node }: MachineRow): Change {
  return { state: 'MISSING', node };
}

async function isFree(client: ProxmoxClient, vmid: number): Promise<boolean> {
  try {
    return (await getNextId(client, { vmid })) === vmid;
  } catch (error) {
    if (isProxmoxError(error, 'VMID_TAKEN')) return false;
    throw error;
  }
}
