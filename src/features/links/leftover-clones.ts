import { inspectProvenVmid, type PresentGuest, type GuestInspection } from '../../guests/index.ts';
import type { Marker } from '../../inventory/lineage/marker.ts';
import { listOnlineNodes, type ClusterObservation } from '../../inventory/observation.ts';
import { finalPhases } from '../../jobs/index.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { listNodeTasks } from '../../proxmox/endpoints/tasks.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import type { Store } from '../../store/store.ts';

/** A guest that a transfer created in the source or target cluster. */
export interface TransferClone extends PresentGuest {
  marker: Marker & { transfer: NonNullable<Marker['transfer']> };
}

/** A clone left by a transfer that is no longer running because it failed or the database was lost. */
export interface LeftoverClone extends TransferClone {
  /** Whether a Proxmox task is still running for the clone. */
  busy: boolean;
}

interface CloneSearch {
  client: ProxmoxClient;
  store: Store;
  observation: ClusterObservation;
  /** The names of the guests to inspect. */
  names: ReadonlySet<string>;
  signal?: AbortSignal;
}

/**
 * Finds guests that unfinished transfers left behind: clones that were not migrated, and copies that were not
 * converted to templates.
 */
export async function findLeftoverClones(search: CloneSearch): Promise<LeftoverClone[]> {
  const { store, observation, names } = search;
  const online = new Set(listOnlineNodes(observation));
  const candidates = observation.guests.filter(
    ({ template, running, name, node }) =>
      !template && !running && online.has(node) && name !== undefined && names.has(name),
  );
  const inspections = await Promise.all(candidates.map(({ vmid }) => inspectClone(search, vmid)));
  const found = inspections.flatMap((guest) => guest ?? []);
  const steps = await store.prisma.replicationStep.findMany({
    where: { token: { in: found.map(({ marker }) => marker.token) }, phase: { notIn: [...finalPhases] } },
    select: { token: true },
  });
  const tokens = new Set(steps.map(({ token }) => token));
  const abandoned = found.filter(({ marker }) => !tokens.has(marker.token));
  return Promise.all(
    abandoned.map(async (guest) => ({ ...guest, busy: await hasRunningTask(search, guest) })),
  );
}

/**
 * Reads a guest that a transfer may have created. Returns undefined if the guest is unrelated or cannot be
 * read; the next run tries again.
 */
async function inspectClone(search: CloneSearch, vmid: number): Promise<TransferClone | undefined> {
  try {
    return toTransferClone(await inspectProvenVmid(search, vmid));
  } catch (error) {
    if (isProxmoxError(error)) return undefined;
    throw error;
  }
}

/**
 * Returns the guest as a transfer clone, or undefined if it has no transfer marker or is already a template.
 */
export function toTransferClone(inspection: GuestInspection): TransferClone | undefined {
  if (inspection.state !== 'present' || inspection.config.template) return undefined;
  const { marker } = inspection;
  return marker?.transfer && { ...inspection, marker: { ...marker, transfer: marker.transfer } };
}

/**
 * Returns whether a task is running for a transfer clone. Proxmox lists clone tasks under the source VMID.
 */
export async function hasRunningTask(
  { client, signal }: Pick<CloneSearch, 'client' | 'signal'>,
  { address, marker }: TransferClone,
): Promise<boolean> {
  const tasks = await listNodeTasks(client, address.node, { source: 'active', signal });
  const ids = [address.vmid, marker.source].map(String);
  return tasks.some(({ running, id }) => running && id !== undefined && ids.includes(id));
}
