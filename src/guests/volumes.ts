import { isTransient, type StepContext, type StepRow } from '../jobs/index.ts';
import { listStorageContent } from '../proxmox/endpoints/storages.ts';
import { isProxmoxError } from '../proxmox/errors.ts';
import { inspectVmid, type PresentGuest, type GuestInspection } from './inspection.ts';
import { readCloneState, requireVmid } from './step-state.ts';

/** A volume with the step's vmid that no line of a configuration names. */
export interface UnreferencedVolume {
  node: string;
  volume: string;
}

/**
 * Volumes that a killed worker or a broken migration left behind. Proxmox has forgotten them and an API user may not
 * tell whose they are on storage that clusters share, so they are reported and never removed. Where rights to
 * list them are missing, none are reported.
 */
export async function findUnreferencedVolumes(
  context: StepContext,
  step: StepRow,
): Promise<UnreferencedVolume[]> {
  const vmid = requireVmid(step);
  return emptyIfForbidden(async () => {
    const volumes = await listVolumes(context, step, vmid);
    const sight = await inspectVmid(context.client, vmid, context.signal);
    return volumes.filter((volume) => !isUsed(volume, sight));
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
 * Volumes under an id that no guest has: a clone to it could be refused because their names are taken. Where they cannot
 * be listed now, that will show.
 */
export async function findConflictingVolumes(
  context: StepContext,
  step: StepRow,
  vmid: number,
): Promise<UnreferencedVolume[]> {
  try {
    return await listVolumes(context, step, vmid);
  } catch (error) {
    if (isProxmoxError(error)) return [];
    throw error;
  }
}

/**
 * Volumes that stay when a half-made guest is removed: a clone that broke off names its disks in its configuration only at
 * its end. They are looked for on the storages that it does name.
 */
export async function findLeftoverVolumes(
  { client, signal }: Pick<StepContext, 'client' | 'signal'>,
  { address: { node, vmid }, config: { disks } }: PresentGuest,
): Promise<UnreferencedVolume[]> {
  const storages = new Set(disks.flatMap(({ storage }) => storage ?? []));
  const named = new Set(disks.map(({ volume }) => volume));
  return emptyIfForbidden(async () => {
    const lists = await Promise.all(
      [...storages].map((storage) => listStorageContent(client, { node, storage }, { vmid, signal })),
    );
    const left = lists.flat().filter((one) => one.vmid === vmid && !named.has(one.volume));
    return left.map(({ volume }) => ({ node, volume }));
  });
}

/** The step's state with a sentence for the administrator, besides what it had to say before. */
export function addVolumeAdvice<State extends { advice?: string }>(
  state: State,
  loose: readonly UnreferencedVolume[],
): State {
  if (loose.length === 0) return state;
  const commands = loose.map(({ node, volume }) => `run "pvesm free ${volume}" on ${node}`);
  const text = `Proxmox left volumes behind that belong to no guest of this cluster: ${commands.join(', ')}.`;
  return { ...state, advice: addAdvice(state.advice, text) };
}

/** What an administrator is told once a step is over, with a text more; none twice. */
export function addAdvice(advice: string | undefined, text: string): string {
  if (advice === undefined) return text;
  return advice.includes(text) ? advice : `${advice} ${text}`;
}

interface StorageLocation {
  node: string;
  storage: string;
  shared: boolean;
}

/** Volumes of an id on the storages that the step reads and writes. */
async function listVolumes(
  { client, signal }: StepContext,
  step: StepRow,
  vmid: number,
): Promise<(UnreferencedVolume & { shared: boolean })[]> {
  const content = step.guestKind === 'LXC' ? 'rootdir' : 'images';
  const places = readCloneState(step).recipe.storages.map((key) => parseStorageKey(key, step));
  const lists = await Promise.all(
    places.map(async ({ node, storage, shared }) => {
      const volumes = await listStorageContent(client, { node, storage }, { content, vmid, signal });
      return volumes.filter((one) => one.vmid === vmid).map(({ volume }) => ({ node, volume, shared }));
    }),
  );
  return lists.flat();
}

/** `node/name`, or `name` alone where the storage is shared. */
function parseStorageKey(key: string, { copyNode, sourceNode, targetNode }: StepRow): StorageLocation {
  const [first = key, second] = key.split('/');
  if (second !== undefined) return { node: first, storage: second, shared: false };
  return { node: copyNode ?? sourceNode ?? targetNode, storage: first, shared: true };
}

/** A migrated volume may keep its name: on another node the same words mean another volume. */
function isUsed(
  { node, volume, shared }: UnreferencedVolume & { shared: boolean },
  sight: GuestInspection,
): boolean {
  if (sight.state !== 'present' || (!shared && sight.address.node !== node)) return false;
  return Object.values(sight.config.options).some((value) => value.includes(volume));
}
