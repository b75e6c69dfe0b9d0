import { fingerprintGeneration, isCopiedDisk } from '../inventory/lineage/generation.ts';
import { markDescription, unknownGeneration } from '../inventory/lineage/marker.ts';
import { StepFailure, type StepContext, type StepRow } from '../jobs/index.ts';
import type { ProxmoxClient } from '../proxmox/client.ts';
import { updateGuestConfig, type GuestConfig } from '../proxmox/endpoints/guest-config.ts';
import { getGuestStatus } from '../proxmox/endpoints/guests.ts';
import { listNodeTasks } from '../proxmox/endpoints/tasks.ts';
import { hasOwnBase } from '../proxmox/guests/disks.ts';
import { describeLineage } from './clone-source.ts';
import { describeHidden, inspectVmid, type GuestInspection, type PresentGuest } from './inspection.ts';
import { readCloneState, requireVmid } from './step-state.ts';
import { earliestTask, findRunningTasks, readTaskHistory, type TaskHistory } from './tasks.ts';
import { findUnreferencedVolumes, type UnreferencedVolume } from './volumes.ts';

/**
 * The guest this step made, unlocked. Undefined when it is locked by a task that still runs: look again.
 * @throws StepFailure GUEST_VANISHED, NOT_OURS, MARKER_LOST, STALE_LOCK, FORBIDDEN
 */
export async function findOwnGuest(
  context: StepContext,
  step: StepRow,
  taskTypes: readonly string[],
): Promise<PresentGuest | undefined> {
  const vmid = requireVmid(step);
  const sight = await inspectVmid(context.client, vmid, context.signal);
  if (sight.state === 'hidden') throw new StepFailure('retry', describeHidden(vmid));
  const judgement = classifyOwnership(sight, step);
  if (judgement === 'OURS' && sight.state === 'present') {
    const user = await detectManualStart(context, step, sight);
    if (user !== undefined) throw new StepFailure('new-vmid', user);
    return ensureMarked(context, step, sight);
  }
  if (judgement === 'LOCKED' && sight.state === 'present') {
    const nodes = [...new Set([sight.address.node, step.targetNode, step.copyNode ?? step.targetNode])];
    await awaitUnlock(context, step, { types: taskTypes, nodes, vmid });
    return undefined;
  }
  if (judgement === 'ABSENT') {
    const message = `Guest ${vmid} was removed by somebody else while it was being made.`;
    throw new StepFailure('begin-again', { code: 'GUEST_VANISHED', message });
  }
  const message = `Guest ${vmid} is no longer the one that this step made; it is left alone.`;
  throw new StepFailure('new-vmid', { code: 'NOT_OURS', message });
}

/** What the guest under a step's vmid is to the step. */
export type Ownership = 'ABSENT' | 'HIDDEN' | 'FOREIGN' | 'STUB' | 'LOCKED' | 'OURS';

/**
 * - HIDDEN: something is there that we may not see: whose it is, is not known.
 * - STUB: a clone has begun, and does not say yet whose it is.
 * - LOCKED and OURS: it carries the marker with this step's own token, or it is the very guest that the step's task
 *   made, and has no marker any more.
 * - FOREIGN: anything else, other steps' guests included; it is not touched. So is what we made and a person has taken.
 */
export function classifyOwnership(sight: GuestInspection, step: OwningStep): Ownership {
  if (sight.state === 'absent') return 'ABSENT';
  if (sight.state === 'hidden') return 'HIDDEN';
  if (isOwn(sight, step)) {
    if (sight.config.lock !== undefined) return 'LOCKED';
    return isRepurposed(sight, step) ? 'FOREIGN' : 'OURS';
  }
  return isCloneStub(sight) ? 'STUB' : 'FOREIGN';
}

/** What is known of the step's own guest. */
export type OwningStep = Pick<StepRow, 'kind' | 'token' | 'parameters'>;

function isOwn({ marker, address, config }: PresentGuest, step: OwningStep): boolean {
  if (marker !== undefined) return marker.token === step.token;
  return step.kind !== 'REMOVE' && readCloneState(step).made === fingerprintGuest({ address, config });
}

/**
 * What is to be a template, and is none, is a person's with a snapshot, and with base volumes of its own: Proxmox makes a VM a
 * template before it makes the first, so it was one, and a database that knows it as half made is an old one. (A
 * container may have them from a conversion that broke off.)
 */
function isRepurposed({ address: { kind, vmid }, config }: PresentGuest, step: OwningStep): boolean {
  if (config.template || step.kind === 'REMOVE' || !readCloneState(step).recipe.convert) return false;
  return config.parent !== undefined || (kind === 'qemu' && hasOwnBase(config.disks, vmid));
}

/** Tells a guest from whatever else may come under its id: what it is made of, and its name. */
export function fingerprintGuest({ address, config }: Pick<PresentGuest, 'address' | 'config'>): string {
  return `${fingerprintGeneration(address.kind, config)} ${config.name ?? ''}`;
}

/** Containers' stubs have no text of their own, only the lock. */
function isCloneStub({ stub, config, marker }: PresentGuest): boolean {
  const beingCloned = config.lock === 'clone' || config.lock === 'create' || config.lock === 'disk';
  return beingCloned && marker === undefined && (stub || config.disks.length === 0);
}

/** Whether a copy that nobody saw to its end has every drive of its source: drives are entered as they are copied. */
export function isComplete(copy: GuestConfig, source: GuestConfig): boolean {
  // A drive that still names its source's volume was not copied yet.
  const originals = new Set(source.disks.map(({ volume }) => volume));
  const copied = copy.disks.filter((disk) => isCopiedDisk(disk) && !originals.has(disk.volume));
  const sizes = new Map(copied.map((disk) => [disk.drive, disk.size]));
  return source.disks
    .filter(isCopiedDisk)
    .every(({ drive, size }) => sizes.has(drive) && (size === undefined || sizes.get(drive) === size));
}

/**
 * Why what a step still makes is left to somebody: only a person starts what is to be a template. There may be work of
 * theirs in it from then on, so it is neither finished nor removed, whether it runs or not.
 * @throws ProxmoxError when its node does not answer.
 */
export async function detectManualStart(
  { client, signal }: StepContext,
  step: StepRow,
  { address, config }: PresentGuest,
): Promise<{ code: 'NOT_OURS'; message: string } | undefined> {
  if (config.template || !readCloneState(step).recipe.convert) return undefined;
  const [{ status }, { starts }] = await Promise.all([
    getGuestStatus(client, address, { signal }),
    readTaskHistory(client, address, { since: earliestTask(step), signal }),
  ]);
  if (status !== 'running' && starts.length === 0) return undefined;
  const { vmid, node } = address;
  const message = `Guest ${vmid} on ${node} was started while it was being made: it is somebody's machine and is left alone.`;
  return { code: 'NOT_OURS', message };
}

/** Made to stay machines; everything else of ours is a template as soon as it is finished. */
const machineKinds: ReadonlySet<string> = new Set(['teacher', 'student']);

export interface RepurposeCheck {
  client: ProxmoxClient;
  /** It was never finished: what is to be a template is none yet. */
  halfMade?: boolean;
  signal?: AbortSignal;
}

/**
 * Why something of ours is somebody's by now, whatever its marker says, and is not removed: a person made a machine of a
 * template or a template of a machine, and may have worked in it since. A template that was started in between is theirs, too.
 * @throws ProxmoxError when its node does not answer.
 */
export async function checkRepurposed(
  { client, halfMade = false, signal }: RepurposeCheck,
  { address, config, marker }: Pick<PresentGuest, 'address' | 'config' | 'marker'>,
): Promise<{ code: 'NOT_OURS'; message: string } | undefined> {
  if (marker === undefined) return undefined;
  const refuse = (why: string) => ({
    code: 'NOT_OURS' as const,
    message: `Guest ${address.vmid} stays: ${why}, so it is somebody's.`,
  });
  if (machineKinds.has(marker.kind))
    return config.template ? refuse('it was made as a machine and is a template by now') : undefined;
  if (!config.template && !halfMade) return refuse('it was made as a template and is a machine by now');
  const done = await readTaskHistory(client, address, { signal });
  const wasStarted = config.template ? wasStartedBetween(done) : done.starts.length > 0;
  return wasStarted ? refuse('it was made as a template and was started as a machine since') : undefined;
}

/** Only a start after a conversion: one before it may be of a guest that had the id and left the node. */
function wasStartedBetween({ starts, conversions }: TaskHistory): boolean {
  return starts.some((start) => conversions.some((conversion) => conversion < start));
}

/**
 * A guest that is the step's own, with its marker: written again where it is gone. Without it the next scan would take a
 * finished replica for an original, so a server that keeps no notes gets none.
 * @throws StepFailure MARKER_LOST
 */
export async function ensureMarked(
  context: StepContext,
  step: StepRow,
  guest: PresentGuest,
): Promise<PresentGuest> {
  if (guest.marker !== undefined) return guest;
  const { client, logger, signal } = context;
  const { address, config } = guest;
  const marker = describeLineage(step, step.sourceGeneration ?? unknownGeneration);
  const description = markDescription(config.description, marker);
  await updateGuestConfig(client, address, { set: { description }, digest: config.digest, signal });
  const sight = await inspectVmid(client, address.vmid, signal);
  if (sight.state === 'present' && sight.marker?.token === step.token) {
    logger.warn(
      { stepId: step.id, vmid: address.vmid },
      'the guest had lost its marker, which was written again',
    );
    return sight;
  }
  const message = `Guest ${address.vmid} on ${address.node} does not keep the line in its notes that marks it as ours, so it cannot be used.`;
  throw new StepFailure('give-up', { code: 'MARKER_LOST', message });
}

export interface LockedGuest {
  /** Types of the tasks that may hold the lock. */
  types: readonly string[];
  /** Nodes they may run on. */
  nodes: readonly string[];
  /** The guest in the tasks' ids. */
  vmid: number;
}

/**
 * A guest of ours is locked and we wait on no task. While a task that may hold the lock runs, it pauses and returns, for
 * another look. When none runs, nobody will ever take the lock off: that is a failure an administrator has to deal with.
 */
export async function awaitUnlock(context: StepContext, step: StepRow, by: LockedGuest): Promise<void> {
  const running = await countRunning(context, by);
  await context.clock.sleep(context.settings.lookMs, context.signal);
  if (running > 0 || (await countRunning(context, by)) > 0) return;
  // The task may have ended, and taken the lock off, between the look and the search.
  const sight = await inspectVmid(context.client, requireVmid(step), context.signal);
  if (sight.state !== 'present' || sight.config.lock === undefined) return;
  if (await isBusy(context, sight)) return;
  const volumes = sight.stub ? await findUnreferencedVolumes(context, step) : [];
  throw staleLock(sight, volumes);
}

/** Whether any task works on the guest itself: a migration, say, that a server began whose database was lost. */
async function isBusy({ client, signal }: StepContext, { address }: PresentGuest): Promise<boolean> {
  const { node, vmid } = address;
  const tasks = await listNodeTasks(client, node, { source: 'active', vmid, signal });
  return tasks.some((task) => task.running && task.id === String(vmid));
}

/**
 * What the administrator has to know. A stub is not marked as ours, so we would not remove it even when it is unlocked,
 * and it does not name the volume that was being written.
 */
function staleLock(
  { address, config, stub }: PresentGuest,
  volumes: readonly UnreferencedVolume[],
): StepFailure {
  const { vmid, node, kind } = address;
  const tool = kind === 'qemu' ? 'qm' : 'pct';
  const removal = [`${tool} destroy ${vmid}`, ...volumes.map(({ volume }) => `pvesm free ${volume}`)];
  const command = [`${tool} unlock ${vmid}`, ...(stub ? removal : [])].join(' && ');
  const message =
    `Guest ${vmid} on ${node} kept the lock "${config.lock ?? ''}" of a task that no longer runs. ` +
    `Only root can take it off: run "${command}" on ${node}; the next pass goes on by itself.`;
  return new StepFailure('leave', { code: 'STALE_LOCK', message });
}

async function countRunning(context: StepContext, { types, nodes, vmid }: LockedGuest): Promise<number> {
  const { client, signal } = context;
  const searches = nodes.flatMap((node) => types.map((type) => ({ node, type, vmid, signal })));
  const found = await Promise.all(searches.map((search) => findRunningTasks(client, search)));
  return found.flat().length;
}
