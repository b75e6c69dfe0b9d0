import { finalPhases, isTransient, type StepContext, type StepRow } from '../jobs/index.ts';
import { quoteShell } from '../lib/shell.ts';
import { listStorageContent } from '../proxmox/endpoints/storages.ts';
import { ignoreProxmoxError, isProxmoxError } from '../proxmox/errors.ts';
import { inspectVmid, type PresentGuest, type GuestInspection } from './inspection.ts';
import { readCloneState, requireVmid } from './step-state.ts';

/** A volume that is named after a VMID but not referenced by a guest configuration. */
export interface UnreferencedVolume {
  node: string;
  volume: string;
}

/**
 * Finds volumes left by a killed Proxmox worker or a failed migration. They are only reported, never deleted,
 * because on shared storage they may belong to another cluster. Returns an empty list if the account cannot
 * list volumes.
 */
export async function findUnreferencedVolumes(
  context: StepContext,
  step: StepRow,
): Promise<UnreferencedVolume[]> {
  const vmid = requireVmid(step);
  return emptyIfForbidden(async () => {
    const volumes = await listVolumes(context, step, vmid);
    const inspection = await inspectVmid(context.client, vmid, context.signal);
    return volumes.filter((volume) => !isUsed(volume, inspection));
  });
}

async function emptyIfForbidden(find: () => Promise<UnreferencedVolume[]>): Promise<UnreferencedVolume[]> {
  try {
    return await find();
  } catch (error) {
    if (isProxmoxError(error) && error.retryable === 'never' && !isTransient(error)) return [];
    throw error;
  }
}

/**
 * Finds volumes named after a free VMID, which could make a clone to that VMID fail. Ignores listing errors,
 * because the clone itself reports any conflict.
 */
export async function findConflictingVolumes(
  context: StepContext,
  step: StepRow,
  vmid: number,
): Promise<UnreferencedVolume[]> {
  return (await ignoreProxmoxError(listVolumes(context, step, vmid))) ?? [];
}

/**
 * Finds the volumes that deleting an incomplete guest would leave behind, because an interrupted clone has
 * not added them to its configuration. Searches only the storages that the configuration references.
 */
export async function findLeftoverVolumes(
  { client, signal }: Pick<StepContext, 'client' | 'signal'>,
  { address: { node, vmid }, config: { disks } }: PresentGuest,
): Promise<UnreferencedVolume[]> {
  const storages = new Set(disks.flatMap(({ storage }) => storage ?? []));
  const referenced = new Set(disks.map(({ volume }) => volume));
  return emptyIfForbidden(async () => {
    const lists = await Promise.all(
      [...storages].map((storage) => listStorageContent(client, { node, storage }, { vmid, signal })),
    );
    const leftovers = lists.flat().filter((entry) => entry.vmid === vmid && !referenced.has(entry.volume));
    return leftovers.map(({ volume }) => ({ node, volume }));
  });
}

/** Returns a copy of the state whose `advice` also explains how to delete the volumes. */
export function addVolumeAdvice<State extends { advice?: string }>(
  state: State,
  volumes: readonly UnreferencedVolume[],
): State {
  if (volumes.length === 0) return state;
  const commands = volumes.map(({ node, volume }) => `run "pvesm free ${quoteShell(volume)}" on ${node}`);
  const text = `Proxmox left behind volumes that no guest in this cluster uses. To delete them, ${commands.join(', ')}.`;
  return { ...state, advice: addAdvice(state.advice, text) };
}

/** Matches a command from `addVolumeAdvice`, in a message or in JSON. Captures the volume and the node. */
const volumeCommand = /run \\?"pvesm free '?([^"'\\]+)'?\\?" on ([\w-]+)/g;

/**
 * Removes obsolete `pvesm free` commands from finished steps before `step` reuses a VMID. The new guest's
 * volumes get the names of the deleted volumes, so the commands would destroy that guest's disks.
 *
 * @throws {ProxmoxError} If such commands exist and the step's storages cannot be listed.
 */
export async function withdrawVolumeAdvice(context: StepContext, step: StepRow): Promise<void> {
  const vmid = requireVmid(step);
  const infix = `-${vmid}-`;
  const where = {
    clusterId: step.clusterId,
    // The commands of a transfer may refer to the other cluster.
    remoteClusterId: null,
    phase: { in: [...finalPhases] },
    AND: ['pvesm free', infix].map((contains) => ({ errorMessage: { contains } })),
  };
  if ((await context.store.prisma.replicationStep.count({ where })) === 0) return;
  const existing = await listVolumes(context, step, vmid);
  const locations = listLocations(step);
  const withdraw = (command: string, volume: string, node: string): string => {
    const isOnNode = (other: { node: string; shared: boolean }) => other.shared || other.node === node;
    const isDeleted =
      volume.includes(infix) &&
      locations.some((location) => isOnNode(location) && volume.startsWith(`${location.storage}:`)) &&
      !existing.some((other) => isOnNode(other) && other.volume === volume);
    return isDeleted ? `skip the already deleted volume of VMID ${vmid} on ${node}` : command;
  };
  await context.journal.transaction(async ({ replicationStep }) => {
    for (const { id, errorMessage, parameters } of await replicationStep.findMany({ where })) {
      const data = {
        errorMessage: errorMessage?.replaceAll(volumeCommand, withdraw),
        parameters: parameters.replaceAll(volumeCommand, withdraw),
      };
      await replicationStep.update({ where: { id }, data });
    }
  });
}

/** Appends `text` to the warnings that a step reports to the user, unless the text is already included. */
export function addAdvice(advice: string | undefined, text: string): string {
  if (advice === undefined) return text;
  return advice.includes(text) ? advice : `${advice} ${text}`;
}

interface StorageLocation {
  node: string;
  storage: string;
  shared: boolean;
}

/** Lists a VMID's volumes on the storages that the step reads and writes. */
async function listVolumes(
  { client, signal }: StepContext,
  step: StepRow,
  vmid: number,
): Promise<(UnreferencedVolume & { shared: boolean })[]> {
  const content = step.guestKind === 'LXC' ? 'rootdir' : 'images';
  const lists = await Promise.all(
    listLocations(step).map(async ({ node, storage, shared }) => {
      const volumes = await listStorageContent(client, { node, storage }, { content, vmid, signal });
      return volumes.filter((entry) => entry.vmid === vmid).map(({ volume }) => ({ node, volume, shared }));
    }),
  );
  return lists.flat();
}

function listLocations(step: StepRow): StorageLocation[] {
  return readCloneState(step).recipe.storages.map((key) => parseStorageKey(key, step));
}

/** Parses a key created by `getStorageKey`. */
function parseStorageKey(key: string, { cloneSourceNode, sourceNode, targetNode }: StepRow): StorageLocation {
  const [first = key, second] = key.split('/');
  if (second !== undefined) return { node: first, storage: second, shared: false };
  return { node: cloneSourceNode ?? sourceNode ?? targetNode, storage: first, shared: true };
}

/**
 * Returns whether the guest uses the volume. A local volume must also be on the guest's node, because a
 * migration may leave behind a volume with the same ID on the source node.
 */
function isUsed(
  { node, volume, shared }: UnreferencedVolume & { shared: boolean },
  inspection: GuestInspection,
): boolean {
  if (inspection.state !== 'present' || (!shared && inspection.address.node !== node)) return false;
  return Object.values(inspection.config.options).some((value) => value.includes(volume));
}
