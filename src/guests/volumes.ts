import { finalPhases, isTransient, type Advice, type StepContext, type StepRow } from '../jobs/index.ts';
import { quoteShell } from '../lib/shell.ts';
import { listGuestDisks } from '../proxmox/endpoints/storages.ts';
import { getTaskLog, hasSucceeded, type TaskStatus } from '../proxmox/endpoints/tasks.ts';
import { ignoreProxmoxError, isProxmoxError } from '../proxmox/errors.ts';
import { parseUpid } from '../proxmox/tasks/upid.ts';
import type { Database } from '../store/database.ts';
import { getOwnGuestLookup } from './expected-address.ts';
import { inspectVmid, type PresentGuest, type GuestInspection } from './inspection.ts';
import { parseStorageKey } from './preconditions/storage.ts';
import {
  leftVolumesSchema,
  readCloneState,
  readVolumeState,
  requireVmid,
  type LeftoverVolume,
} from './step-state.ts';

/** A volume that is named after a VMID but not referenced by a guest configuration. */
export type UnreferencedVolume = Pick<LeftoverVolume, 'node' | 'volume'>;

export interface ListedVolume extends LeftoverVolume, StorageLocation {
  /** The creation time in epoch seconds, if the storage reports it. */
  ctime?: number;
}

/**
 * Finds volumes left by a killed Proxmox worker or a failed migration. On shared storage, they may belong to
 * another cluster. Returns an empty list if the account cannot list volumes.
 */
export async function findUnreferencedVolumes(context: StepContext, step: StepRow): Promise<ListedVolume[]> {
  const volumes = await emptyIfForbidden(() => listVolumes(context, step, requireVmid(step)));
  if (volumes.length === 0) return [];
  const inspection = await inspectVmid(context.client, getOwnGuestLookup(step), context.signal);
  return volumes.filter((volume) => !isUsed(volume, inspection));
}

/**
 * Returns whether a task provably created a volume: it is on the local storage of the node that the task wrote to, it
 * is not older than the task, and the task's log reports its creation. The log line about the creation does not name
 * the storage (see `test/data/recorded-storage.jsonl`), so only the creation time rules out an older volume with the
 * same name on another storage. If the target node's clock is behind, a volume of the task may look too old, and the
 * result is false.
 */
export function wasCreatedBy(
  { node, volume, shared, ctime = 0 }: Pick<ListedVolume, 'node' | 'volume' | 'shared' | 'ctime'>,
  task: { target: string; startTime: number; log: readonly string[] },
): boolean {
  const name = volume.replace(/^.*[:/]/, '');
  const reportsCreation = (line: string) =>
    line.includes(`Logical volume "${name}" created.`) ||
    (line.includes("Formatting '") && line.includes(`/${name}', `));
  return !shared && node === task.target && ctime >= task.startTime && task.log.some(reportsCreation);
}

/** How many lines of a task's log are searched. A task creates its last volume well within this limit. */
const maxLogLines = 5000;

/**
 * Finds the partial volumes that the step's last task, which must have ended, provably created. Unless the step's guest
 * still exists, the caller must check that no other guest has had its VMID since (see `hasVmidBeenReused`).
 *
 * @throws {ProxmoxError} If the volumes or the task's log cannot be read.
 */
export async function findPartialVolumes(context: StepContext, step: StepRow): Promise<ListedVolume[]> {
  const { client, signal } = context;
  const { write } = readCloneState(step);
  if (step.upid === null || write?.clusterId !== client.clusterId) return [];
  const volumes = await findUnreferencedVolumes(context, step);
  if (volumes.length === 0) return [];
  const log = await getTaskLog(client, step.upid, { limit: maxLogLines, signal });
  const task = { target: write.node, startTime: parseUpid(step.upid).startTime, log };
  return volumes.filter((volume) => wasCreatedBy(volume, task));
}

/**
 * Returns whether the tasks of a VMID show another guest after the one that was deleted first. A clone is logged under its
 * source's VMID, but a guest that has come and gone has left a task that destroyed it or took it away. Without any
 * deletion, the history is incomplete, and proves nothing.
 */
export function hasVmidBeenReused(
  tasks: readonly Pick<TaskStatus, 'type' | 'startTime' | 'exitStatus'>[],
): boolean {
  const inOrder = tasks.toSorted((a, b) => a.startTime - b.startTime);
  const deletion = inOrder.find((task) => task.type.endsWith('destroy') && hasSucceeded(task));
  if (!deletion) return true;
  const isLater = (task: (typeof tasks)[number]) =>
    task.startTime > deletion.startTime ||
    (task.startTime === deletion.startTime && /create|restore/.test(task.type));
  return inOrder.some(isLater);
}

/** Sets `isProven` on the volumes that `findPartialVolumes` returned earlier and that have not been replaced since. */
export function markProven(
  volumes: readonly ListedVolume[],
  proven: readonly Pick<ListedVolume, 'node' | 'volume' | 'ctime'>[] = [],
): ListedVolume[] {
  const isProven = ({ node, volume, ctime }: ListedVolume) =>
    proven.some((other) => other.node === node && other.volume === volume && other.ctime === ctime);
  return volumes.map((volume) => ({ ...volume, isProven: isProven(volume) }));
}

/**
 * Returns the options that add volumes to a VM as unused disks, so that Proxmox deletes them with the VM. Deleting a
 * volume directly needs `Datastore.Allocate`, which allows deleting every volume on the storage (`delete` in
 * pve-storage's `API2/Storage/Content.pm`).
 *
 * @param existing - The VM's current options, which are not overwritten.
 */
export function toUnusedDisks(
  volumes: readonly UnreferencedVolume[],
  existing: Readonly<Record<string, string>> = {},
): Record<string, string> {
  const first =
    Math.max(-1, ...Object.keys(existing).map((key) => Number(/^unused(\d+)$/.exec(key)?.[1] ?? -1))) + 1;
  return Object.fromEntries(volumes.map(({ volume }, index) => [`unused${first + index}`, volume]));
}

async function emptyIfForbidden<Volume>(find: () => Promise<Volume[]>): Promise<Volume[]> {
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
): Promise<LeftoverVolume[]> {
  return (await ignoreProxmoxError(listVolumes(context, step, vmid))) ?? [];
}

/**
 * Finds the volumes that deleting an incomplete guest would leave behind, because an interrupted clone has
 * not added them to its configuration. Searches only the storages that the configuration references.
 */
export async function findUnattachedVolumes(
  { client, signal }: Pick<StepContext, 'client' | 'signal'>,
  { address: { node, vmid }, config: { disks } }: PresentGuest,
): Promise<LeftoverVolume[]> {
  const storages = new Set(disks.flatMap(({ storage }) => storage ?? []));
  const referenced = new Set(disks.map(({ volume }) => volume));
  return emptyIfForbidden(async () => {
    const lists = await Promise.all(
      [...storages].map((storage) => listGuestDisks(client, { node, storage }, { vmid, signal })),
    );
    const leftovers = lists.flat().filter((entry) => !referenced.has(entry.volume));
    return leftovers.map(({ volume }) => ({ clusterId: client.clusterId, node, volume, vmid }));
  });
}

/**
 * Records the unused volumes with a step's VMID, and warns about them. The warning refers to `template-hub status`
 * instead of giving the command that deletes them. A step's message is kept unchanged, and a later guest with the same
 * VMID gets disks with the same names (`get_next_vm_diskname` in pve-storage), so a command in an old message could
 * delete that guest's disks.
 */
export function addLeftoverVolumes<State extends { advice?: Advice; leftVolumes?: LeftoverVolume[] }>(
  state: State,
  volumes: readonly LeftoverVolume[],
): State {
  if (volumes.length === 0) return state;
  const leftVolumes = mergeVolumes(state.leftVolumes, volumes);
  const list = leftVolumes.map(({ node, volume }) => `${volume} on ${node}`).join(', ');
  const text = `No guest in this cluster uses these volumes: ${list}. For details, see: template-hub status.`;
  return { ...state, advice: { ...state.advice, leftVolumes: text }, leftVolumes };
}

/**
 * Records the volumes of unknown origin that made a step skip a free VMID, and warns about them. The command in
 * the warning does nothing once a guest has the VMID.
 */
export function addSkippedVolumes<State extends { advice?: Advice; skippedVolumes?: LeftoverVolume[] }>(
  state: State,
  volumes: readonly LeftoverVolume[],
): State {
  if (volumes.length === 0) return state;
  const skippedVolumes = mergeVolumes(state.skippedVolumes, volumes);
  const commands = skippedVolumes.map(
    ({ node, volume, vmid }) =>
      `run "${formatVacancyCheck(vmid)} && pvesm free ${quoteShell(volume)}" on ${node}`,
  );
  const text = `No guest in this cluster uses some volumes of unknown origin. If nobody needs their data, ${commands.join(', ')}.`;
  return { ...state, advice: { ...state.advice, skippedVolumes: text }, skippedVolumes };
}

/** Returns a shell command that succeeds only if no guest has the VMID, also if the datacenter forbids the VMID. */
function formatVacancyCheck(vmid: number): string {
  return `pvesh get /cluster/nextid --vmid ${vmid} 2>&1 | grep -qE '^${vmid}$|used before|next-id range'`;
}

function mergeVolumes(recorded: readonly LeftoverVolume[] | undefined, found: readonly LeftoverVolume[]) {
  const all = [...(recorded ?? []), ...leftVolumesSchema.parse(found)];
  return [...new Map(all.map((item) => [`${item.clusterId} ${item.node} ${item.volume}`, item])).values()];
}

/** Reads the steps that record left or skipped volumes, with both kinds in one list. */
export async function readRecordedVolumes({ replicationStep }: Database) {
  const steps = await replicationStep.findMany({
    where: { OR: [{ hasLeftVolumes: true }, { hasSkippedVolumes: true }] },
    select: { id: true, phase: true, parameters: true },
  });
  return steps.map(({ id, phase, parameters }) => {
    const state = readVolumeState(parameters);
    return { id, phase, state, volumes: [...(state.leftVolumes ?? []), ...(state.skippedVolumes ?? [])] };
  });
}

/** Removes the records of volumes that no longer exist from finished steps. */
export async function deleteVolumeRecords(
  database: Database,
  isGone: (volume: LeftoverVolume) => boolean,
): Promise<void> {
  const keep = (volumes?: LeftoverVolume[]) => volumes?.filter((volume) => !isGone(volume));
  for (const { id, phase, state, volumes } of await readRecordedVolumes(database)) {
    if (!finalPhases.includes(phase) || !volumes.some(isGone)) continue;
    const kept = { leftVolumes: keep(state.leftVolumes), skippedVolumes: keep(state.skippedVolumes) };
    const parameters = JSON.stringify({ ...state, ...kept });
    await database.replicationStep.update({ where: { id }, data: { parameters } });
  }
}

/**
 * Withdraws the records of deleted volumes before `step` reuses their VMID. The new guest's volumes get the same
 * names, so until the next scan the status would recommend destroying that guest's disks.
 *
 * @throws {ProxmoxError} If such records exist and the step's storages cannot be listed.
 */
export async function forgetDeletedVolumes(context: StepContext, step: StepRow): Promise<void> {
  const vmid = requireVmid(step);
  const hasVmid = (volume: LeftoverVolume) => volume.clusterId === step.clusterId && volume.vmid === vmid;
  const recorded = await readRecordedVolumes(context.store.prisma);
  if (!recorded.some(({ volumes }) => volumes.some(hasVmid))) return;
  const existing = await listVolumes(context, step, vmid);
  const locations = listLocations(step);
  const isGone = (left: LeftoverVolume): boolean => {
    const isOnNode = (other: StorageLocation) => other.shared || other.node === left.node;
    return (
      hasVmid(left) &&
      locations.some((location) => isOnNode(location) && left.volume.startsWith(`${location.storage}:`)) &&
      !existing.some((other) => isOnNode(other) && other.volume === left.volume)
    );
  };
  await context.journal.transaction((database) => deleteVolumeRecords(database, isGone));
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
): Promise<ListedVolume[]> {
  const lists = await Promise.all(
    listLocations(step).map(async ({ node, storage, shared }) => {
      const volumes = await listGuestDisks(client, { node, storage }, { vmid, signal });
      const location = { clusterId: client.clusterId, node, storage, shared, vmid };
      return volumes.map(({ volume, ctime }) => ({ ...location, volume, ctime }));
    }),
  );
  return lists.flat();
}

function listLocations(step: StepRow): StorageLocation[] {
  const fallback = step.cloneSourceNode ?? step.sourceNode ?? step.targetNode;
  return readCloneState(step)
    .recipe.storages.map(parseStorageKey)
    .map(({ storage, node }) => ({ storage, node: node ?? fallback, shared: node === undefined }));
}

/**
 * Returns whether the guest uses the volume. A local volume must also be on the guest's node, because a
 * migration may leave behind a volume with the same ID on the source node.
 */
export function isUsed(
  { node, volume, shared }: UnreferencedVolume & { shared: boolean },
  inspection: GuestInspection,
): boolean {
  if (inspection.state !== 'present' || (!shared && inspection.address.node !== node)) return false;
  return Object.values(inspection.config.options).some((value) => value.includes(volume));
}
