import { inspectVmid, type PresentGuest, type GuestInspection } from '../../guests/index.ts';
import type { Marker } from '../../inventory/lineage/marker.ts';
import { listOnlineNodes, type ClusterObservation } from '../../inventory/observation.ts';
import { finalPhases } from '../../jobs/index.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { listNodeTasks } from '../../proxmox/endpoints/tasks.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import type { Store } from '../../store/store.ts';

/** A guest of a transfer. */
export interface TransferClone extends PresentGuest {
  marker: Marker & { passage: NonNullable<Marker['passage']> };
}

/** One that no step is at work on: the database was lost, or its step has failed. */
export interface LeftoverClone extends TransferClone {
  /** A task works on it all the same, which nobody waits for. */
  busy: boolean;
}

interface CloneSearch {
  client: ProxmoxClient;
  store: Store;
  observation: ClusterObservation;
  /** Names that it may have: no other guests are read. */
  names: ReadonlySet<string>;
  signal?: AbortSignal;
}

/** Clones that were to be sent, or copies that have come and are no templates yet. */
export async function findLeftoverClones(search: CloneSearch): Promise<LeftoverClone[]> {
  const { client, store, observation, names, signal } = search;
  const online = new Set(listOnlineNodes(observation));
  const suspects = observation.guests.filter(
    ({ template, running, name, node }) =>
      !template && !running && online.has(node) && name !== undefined && names.has(name),
  );
  const looks = await Promise.all(suspects.map(({ vmid }) => inspectClone(client, vmid, signal)));
  const found = looks.flatMap((guest) => guest ?? []);
  const steps = await store.prisma.replicationStep.findMany({
    where: { token: { in: found.map(({ marker }) => marker.token) }, phase: { notIn: [...finalPhases] } },
    select: { token: true },
  });
  const tokens = new Set(steps.map(({ token }) => token));
  const loose = found.filter(({ marker }) => !tokens.has(marker.token));
  return Promise.all(loose.map(async (guest) => ({ ...guest, busy: await hasRunningTask(search, guest) })));
}

/** A guest of a transfer that is no template; one that cannot be read now is looked at by the next pass. */
async function inspectClone(
  client: ProxmoxClient,
  vmid: number,
  signal?: AbortSignal,
): Promise<TransferClone | undefined> {
  try {
    return toTransferClone(await inspectVmid(client, vmid, signal));
  } catch (error) {
    if (isProxmoxError(error)) return undefined;
    throw error;
  }
}

/** What was seen as a guest of a transfer; undefined when it is none, or a template by now. */
export function toTransferClone(sight: GuestInspection): TransferClone | undefined {
  if (sight.state !== 'present' || sight.config.template) return undefined;
  const { marker } = sight;
  return marker?.passage && { ...sight, marker: { ...marker, passage: marker.passage } };
}

/** Whether a task works on a guest of a transfer, or copies to it: clones bear the id of their source. */
export async function hasRunningTask(
  { client, signal }: Pick<CloneSearch, 'client' | 'signal'>,
  { address, marker }: TransferClone,
): Promise<boolean> {
  const tasks = await listNodeTasks(client, address.node, { source: 'active', signal });
  const ids = [address.vmid, marker.source].map(String);
  return tasks.some(({ running, id }) => running && id !== undefined && ids.includes(id));
}
