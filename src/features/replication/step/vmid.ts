import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { listClusterResources } from '../../../proxmox/endpoints/cluster-resources.ts';
import { getNextId } from '../../../proxmox/endpoints/next-id.ts';
import { isProxmoxError } from '../../../proxmox/failures/proxmox-error.ts';
import { finalPhases } from '../phases.ts';
import type { Database } from '../../../store/database.ts';
import { StepFailure } from './failure.ts';

const greatest = 999_999_999;

export interface VmidChoice {
  /** The ids to take from; without it Proxmox's own lowest free one and those above it. */
  range?: { first: number; last: number };
  /** Ids that other steps have claimed. */
  claimed: ReadonlySet<number>;
  signal?: AbortSignal;
}

/** The lowest id that nothing has and no step claims. Nothing reserves it in Proxmox: the clone call claims it. */
export async function pickVmid(client: ProxmoxClient, choice: VmidChoice): Promise<number> {
  const { range, claimed, signal } = choice;
  const { guests } = await listClusterResources(client, { type: 'vm', signal });
  const taken = new Set([...guests.map(({ vmid }) => vmid), ...claimed]);
  const first = range?.first ?? (await getNextId(client, { signal }));
  const last = range?.last ?? greatest;
  for (let vmid = first; vmid <= last; vmid += 1) {
    if (!taken.has(vmid) && (await isFree(client, vmid, signal))) return vmid;
  }
  const message = `No id is free between ${first} and ${last}. Widen the policy's vmidRange.`;
  throw new StepFailure('give-up', { code: 'NO_FREE_VMID', message });
}

/**
 * Ids that unfinished steps of the cluster have claimed, failed ones have left something under, and copies from other
 * clusters will have.
 */
export async function readClaimedVmids(database: Database, clusterId: string): Promise<Set<number>> {
  const rows = await database.replicationStep.findMany({
    where: {
      clusterId,
      vmid: { not: null },
      OR: [{ phase: { notIn: [...finalPhases] } }, { phase: { in: ['FAILED', 'CANCELLED'] } }],
    },
    select: { vmid: true },
  });
  const coming = await database.replicationStep.findMany({
    where: { remoteClusterId: clusterId, remoteVmid: { not: null }, phase: { notIn: [...finalPhases] } },
    select: { remoteVmid: true },
  });
  const vmids = [...rows.map(({ vmid }) => vmid), ...coming.map(({ remoteVmid }) => remoteVmid)];
  return new Set(vmids.flatMap((vmid) => vmid ?? []));
}

/**
 * Returns the VMIDs that a new guest must not take: the claimed ones, and those that an existing copy names as its source.
 * A rebuild or restore of that source needs its VMID.
 */
export async function readReservedVmids(database: Database, clusterId: string): Promise<Set<number>> {
  const sources = await database.template.groupBy({
    by: ['sourceVmid'],
    where: {
      state: { not: 'MISSING' },
      OR: [{ clusterId, sourceClusterId: null }, { sourceClusterId: clusterId }],
    },
  });
  const claimed = await readClaimedVmids(database, clusterId);
  return new Set([...claimed, ...sources.flatMap(({ sourceVmid }) => sourceVmid ?? [])]);
}

async function isFree(client: ProxmoxClient, vmid: number, signal?: AbortSignal): Promise<boolean> {
  try {
    return (await getNextId(client, { vmid, signal })) === vmid;
  } catch (error) {
    if (isProxmoxError(error, 'VMID_TAKEN')) return false;
    throw error;
  }
}
