import { readRegularName } from '../inventory/assigned-name.ts';
import { fingerprintGeneration, isCopiedDisk } from '../inventory/lineage/generation.ts';
import { markDescription, registeredToken, unknownGeneration } from '../inventory/lineage/marker.ts';
import { signMarker } from '../inventory/proof/signature.ts';
import { StepFailure, type StepContext, type StepRow } from '../jobs/index.ts';
import { quoteShell } from '../lib/shell.ts';
import type { ProxmoxClient } from '../proxmox/client.ts';
import { updateGuestConfig, type GuestConfig } from '../proxmox/endpoints/guest-config.ts';
import { getGuestStatus } from '../proxmox/endpoints/guests.ts';
import type { GuestAddress } from '../proxmox/guests/address.ts';
import { hasOwnBase } from '../proxmox/guests/disks.ts';
import { describeLineage } from './clone-source.ts';
import { getOwnGuestLookup, getSourceLookup } from './expected-address.ts';
import { describeHidden, inspectVmid, type GuestInspection, type PresentGuest } from './inspection.ts';
import { hasStaleLock, isDeletionStub } from './locks.ts';
import { readClassKey } from './marked-class.ts';
import { isPlannedGuest } from './planned-guest.ts';
import { readCloneState, requireVmid } from './step-state.ts';
import {
  describeLastFailure,
  getEarliestTaskTime,
  hasRunningTask,
  readTaskHistory,
  type TaskFilter,
  type TaskHistory,
} from './tasks.ts';
import { findUnreferencedVolumes, type UnreferencedVolume } from './volumes.ts';

/**
 * Returns the guest that this step created, or undefined if it is locked and the caller must poll again.
 *
 * @throws {StepFailure} `GUEST_VANISHED`, `NOT_MANAGED`, `MARKER_LOST`, `STALE_LOCK`, `FORBIDDEN`
 */
export async function findOwnGuest(
  context: StepContext,
  step: StepRow,
  taskTypes: readonly string[],
): Promise<PresentGuest | undefined> {
  const vmid = requireVmid(step);
  const inspection = await inspectVmid(context.client, getOwnGuestLookup(step), context.signal);
  if (inspection.state === 'hidden') throw new StepFailure('retry', describeHidden(vmid));
  const ownership = classifyOwnership(inspection, step);
  if (ownership === 'OURS' && inspection.state === 'present') {
    const manualStart = await detectManualStart(context, step, inspection);
    if (manualStart !== undefined) throw new StepFailure('new-vmid', manualStart);
    return ensureMarked(context, step, inspection);
  }
  if (ownership === 'LOCKED' && inspection.state === 'present') {
    const nodes = [
      ...new Set([inspection.address.node, step.targetNode, step.cloneSourceNode ?? step.targetNode]),
    ];
    await awaitUnlock(context, step, { types: taskTypes, nodes, vmid });
    return undefined;
  }
  if (ownership === 'ABSENT') {
    const message = `Guest ${vmid} was deleted outside Template Hub while it was being created.`;
    throw new StepFailure('restart', { code: 'GUEST_VANISHED', message });
  }
  const message = `VMID ${vmid} no longer belongs to the guest that this step created, so the guest that now uses it was left untouched.`;
  throw new StepFailure('new-vmid', { code: 'NOT_MANAGED', message });
}

export type Ownership = 'ABSENT' | 'HIDDEN' | 'FOREIGN' | 'STUB' | 'LOCKED' | 'OURS';

/**
 * Determines whether the guest at a step's VMID belongs to the step.
 * - HIDDEN: the account cannot read the guest, so its owner is unknown.
 * - STUB: a clone has started but has no marker yet.
 * - OURS, LOCKED: the marker has the step's token, or an unmarked guest matches the step's fingerprint.
 * - FOREIGN: any other guest, including one that a user has repurposed. It must not be modified.
 */
export function classifyOwnership(inspection: GuestInspection, step: OwningStep): Ownership {
  if (inspection.state === 'absent') return 'ABSENT';
  if (inspection.state === 'hidden') return 'HIDDEN';
  if (isOwn(inspection, step)) {
    if (inspection.config.lock !== undefined) return 'LOCKED';
    return isRepurposed(inspection, step) ? 'FOREIGN' : 'OURS';
  }
  return isBeingCreated(inspection) ? 'STUB' : 'FOREIGN';
}

export type OwningStep = Pick<StepRow, 'kind' | 'token' | 'parameters'>;

/** The user's own script makes guests with the VMID and name of a recovery, so there only the marker is proof. */
export function mayOwnUnmarkedGuest({ kind }: OwningStep): boolean {
  return kind !== 'REMOVE' && kind !== 'RECOVER';
}

function isOwn({ marker, address, config }: PresentGuest, step: OwningStep): boolean {
  if (marker !== undefined) return marker.token === step.token && !isReplaced({ address, config }, step);
  return mayOwnUnmarkedGuest(step) && hasFingerprint({ address, config }, readCloneState(step).made);
}

/**
 * Returns whether another guest has taken the place of the step's clone. That guest's owner may have copied
 * the marker.
 */
function isReplaced(guest: Pick<PresentGuest, 'address' | 'config'>, step: OwningStep): boolean {
  // The configuration of a locked guest may be incomplete.
  if (step.kind === 'REMOVE' || guest.config.lock !== undefined) return false;
  return !isPlannedGuest(guest, { identity: readCloneState(step).identity });
}

/**
 * Returns whether a user has taken over a guest that looks like an unfinished template. The evidence is a snapshot, or
 * base volumes that belong to the guest.
 *
 * Proxmox sets a VM's template flag before it creates base volumes (`template` in qemu-server). A VM with base volumes
 * but no flag was therefore once a finished template, and the step's record is out of date. For a container the order
 * is reversed (`template` in pve-container), so its base volumes may come from an interrupted conversion and prove
 * nothing.
 */
function isRepurposed({ address: { kind, vmid }, config }: PresentGuest, step: OwningStep): boolean {
  if (config.template || step.kind === 'REMOVE' || !readCloneState(step).recipe.convert) return false;
  return config.parent !== undefined || (kind === 'qemu' && hasOwnBase(config.disks, vmid));
}

/** Identifies a guest by generation and name, to distinguish it from a later guest with the same VMID. */
export function fingerprintGuest({ address, config }: Pick<PresentGuest, 'address' | 'config'>): string {
  return `${fingerprintGeneration(address.kind, config)} ${readRegularName(address.vmid, config) ?? ''}`;
}

/** Compares a guest with a stored result of `fingerprintGuest`. */
export function hasFingerprint(
  { address, config }: Pick<PresentGuest, 'address' | 'config'>,
  fingerprint = '',
): boolean {
  const generation = fingerprintGeneration(address.kind, config, fingerprint.split(' ')[0]);
  return fingerprint === `${generation} ${readRegularName(address.vmid, config) ?? ''}`;
}

/** Returns whether a task has reserved the VMID for a guest that has neither disks nor a marker yet. */
function isBeingCreated({ config, marker }: PresentGuest): boolean {
  const isLocked = config.lock === 'clone' || config.lock === 'create' || config.lock === 'disk';
  return isLocked && marker === undefined && config.disks.length === 0;
}

/**
 * Returns whether the guest is the empty placeholder that Proxmox creates when a clone starts. It is recognized by its
 * state, because only some versions give it a description. A VM's placeholder has the lock `clone` and no name
 * (`clone_vm` in qemu-server). A container's gets its options before its disks (`clone_vm` in pve-container).
 */
export function isClonePlaceholder(guest: PresentGuest): boolean {
  const { address, config } = guest;
  if (!isBeingCreated(guest)) return false;
  return address.kind === 'lxc' || (config.lock === 'clone' && config.name === undefined);
}

/**
 * Returns whether a clone has its own volume for every disk and cloud-init drive of its source. Proxmox adds them to
 * the configuration one by one (`clone_vm` in qemu-server), so an interrupted clone lacks some.
 */
export function isComplete(copy: GuestConfig, source: GuestConfig): boolean {
  const originals = new Set(source.disks.map(({ volume }) => volume));
  const own = copy.disks.filter((disk) => !originals.has(disk.volume));
  return source.disks.every((disk) => {
    const cloned = own.find(({ drive }) => drive === disk.drive);
    // A cloud-init drive is recreated rather than copied (`clone_disk` in qemu-server), so its size may differ.
    if (disk.cloudinit) return cloned?.cloudinit === true;
    if (!isCopiedDisk(disk)) return true;
    return (
      cloned !== undefined && isCopiedDisk(cloned) && (disk.size === undefined || cloned.size === disk.size)
    );
  });
}

/**
 * Returns a failure reason if a user has started a guest before its conversion to a template. The guest may
 * now contain user data, so it must be neither converted nor removed, even if it has stopped again.
 *
 * @throws {ProxmoxError} If the node is unreachable.
 */
export async function detectManualStart(
  { client, signal }: StepContext,
  step: StepRow,
  { address, config }: PresentGuest,
): Promise<{ code: 'NOT_MANAGED'; message: string } | undefined> {
  if (config.template || !readCloneState(step).recipe.convert) return undefined;
  const [{ status }, { starts }] = await Promise.all([
    getGuestStatus(client, address, { signal }),
    readTaskHistory(client, address, { since: getEarliestTaskTime(step), signal }),
  ]);
  if (status !== 'running' && starts.length === 0) return undefined;
  const { vmid, node } = address;
  const message = `Guest ${vmid} on ${node} was started manually while it was being created. It may contain user data and was left untouched.`;
  return { code: 'NOT_MANAGED', message };
}

/** The lineage marker kinds of managed guests that are never converted to templates. */
const regularGuestKinds: ReadonlySet<string> = new Set(['teacher', 'student']);

export interface RepurposeCheck {
  client: ProxmoxClient;
  /** Whether the guest is incomplete and therefore not expected to be a template yet. */
  halfMade?: boolean;
  signal?: AbortSignal;
}

/**
 * Checks whether a managed guest may contain a user's work and, if so, returns the reason to keep it. This
 * applies to a guest that a user converted to or from a template, and to a template that has been started.
 *
 * @throws {ProxmoxError} If the node is unreachable.
 */
export async function checkRepurposed(
  { client, halfMade = false, signal }: RepurposeCheck,
  { address, config, marker }: Pick<PresentGuest, 'address' | 'config' | 'marker'>,
): Promise<{ code: 'NOT_MANAGED'; message: string } | undefined> {
  if (marker === undefined) return undefined;
  const notManaged = (reason: string) => ({
    code: 'NOT_MANAGED' as const,
    message: `Cannot remove guest ${address.vmid}: ${reason}, so it may contain user data.`,
  });
  // An operator can register any template, including one that reuses the VMID of a class guest.
  if (marker.token === registeredToken) return notManaged('it was created outside Template Hub');
  if (regularGuestKinds.has(marker.kind))
    return config.template
      ? notManaged('it was created as a regular guest but is now a template')
      : undefined;
  if (!config.template && !halfMade)
    return notManaged('it was created as a template but is now a regular guest');
  const history = await readTaskHistory(client, address, { signal });
  const wasStarted = config.template ? wasStartedAfterConversion(history) : history.starts.length > 0;
  return wasStarted ? notManaged('it was created as a template but has since been started') : undefined;
}

/**
 * Returns whether the guest was started after its first conversion to a template. Earlier starts may belong
 * to another guest that had the same VMID and has left the node.
 */
function wasStartedAfterConversion({ starts, conversions }: TaskHistory): boolean {
  return starts.some((start) => conversions.some((conversion) => conversion < start));
}

/**
 * Restores the lineage marker of the step's guest if it is missing. Without the marker, the next scan would
 * mistake a replica for an original.
 *
 * @throws {StepFailure} `MARKER_LOST` if Proxmox does not save the marker.
 */
export async function ensureMarked(
  context: StepContext,
  step: StepRow,
  guest: PresentGuest,
): Promise<PresentGuest> {
  if (guest.marker !== undefined) return guest;
  const { client, logger, signal } = context;
  const { address, config } = guest;
  const classKey = await readClassKey(context.store.prisma, step);
  const marker = describeLineage(step, step.sourceGeneration ?? unknownGeneration, classKey);
  const description = markDescription(
    config.description,
    signMarker(context.store.vault, step.clusterId, marker),
  );
  await updateGuestConfig(client, address, { set: { description }, digest: config.digest, signal });
  const inspection = await inspectVmid(client, address, signal);
  if (inspection.state === 'present' && inspection.marker?.token === step.token) {
    logger.warn({ stepId: step.id, vmid: address.vmid }, 'Restored the missing lineage marker of a guest');
    return inspection;
  }
  const message = `Cannot use guest ${address.vmid} on ${address.node}: Proxmox did not save the notes that identify it.`;
  throw new StepFailure('give-up', { code: 'MARKER_LOST', message });
}

/**
 * Waits one poll interval for a locked guest, after which the caller must inspect the guest again.
 *
 * @throws {StepFailure} `STALE_LOCK` if no running task can release the lock.
 */
export async function awaitUnlock(context: StepContext, step: StepRow, holders: TaskFilter): Promise<void> {
  const wasRunning = await hasRunningTask(context, holders);
  await context.waitFor(`the task that has locked guest ${requireVmid(step)}`);
  if (wasRunning || (await hasRunningTask(context, holders))) return;
  // The task may have finished and released the lock since the guest was inspected.
  const inspection = await inspectVmid(context.client, getOwnGuestLookup(step), context.signal);
  if (inspection.state !== 'present' || !(await hasStaleLock(context, inspection))) return;
  const stub = isClonePlaceholder(inspection);
  const volumes = stub ? await findUnreferencedVolumes(context, step) : [];
  // Find the task that left the lock, in order to quote its error. For a placeholder, this is the clone task, which
  // Proxmox lists under the source's VMID (`clone_vm` in qemu-server), so `holders` matches it. Otherwise, search all
  // tasks of the guest's own VMID, because a resumed step may be in a later phase than the one that started the task.
  const { node, vmid } = inspection.address;
  const tasks = stub ? holders : { nodes: [...new Set([node, ...holders.nodes])], vmid };
  const source = holders.types?.includes('vzclone')
    ? await findLockedSource(context, step, inspection)
    : undefined;
  const taskFailure = await describeLastFailure(context, tasks);
  throw toStaleLockFailure(inspection, { volumes, taskFailure, source });
}

/**
 * Returns the source of an unfinished container clone if it has a stale lock too. Proxmox locks both containers before
 * it starts the task, and only that task unlocks them (`clone_vm` in pve-container).
 */
async function findLockedSource(
  context: StepContext,
  step: StepRow,
  { address, config }: PresentGuest,
): Promise<PresentGuest | undefined> {
  if (address.kind !== 'lxc' || config.lock !== 'create') return undefined;
  const source = await inspectVmid(context.client, getSourceLookup(step), context.signal);
  if (source.state !== 'present' || source.address.node !== address.node) return undefined;
  return source.config.lock === 'disk' && (await hasStaleLock(context, source)) ? source : undefined;
}

/**
 * Returns a shell command that unlocks a guest only if it still has the given lock, and fails otherwise. Callers append
 * `&& qm destroy …`. An administrator may run the command long after it was shown, when the VMID belongs to another
 * guest, and the check keeps that guest from being destroyed.
 */
export function formatUnlockCommand({ kind, vmid }: Pick<GuestAddress, 'kind' | 'vmid'>, lock = ''): string {
  const tool = kind === 'qemu' ? 'qm' : 'pct';
  const search = `grep -qx 'lock: ${lock.replaceAll(/[^\w-]/g, '')}'`;
  // `qm config` fails on this lock, which its schema lacks (`lock` in qemu-server's `QemuServer.pm`).
  const check =
    kind === 'qemu' && lock === 'destroyed'
      ? `${search} /etc/pve/qemu-server/${vmid}.conf`
      : `${tool} config ${vmid} | ${search}`;
  return `${check} && ${tool} unlock ${vmid}`;
}

/**
 * Builds the failure for a stale lock, including the commands that resolve it. A clone placeholder and the stub of a
 * deleted guest must also be destroyed manually, because they have no marker. A placeholder does not reference its
 * partially written volumes either.
 */
export function toStaleLockFailure(
  guest: PresentGuest,
  {
    volumes = [],
    taskFailure,
    source,
  }: { volumes?: readonly UnreferencedVolume[]; taskFailure?: string; source?: PresentGuest },
): StepFailure {
  const { address, config } = guest;
  const { vmid, node, kind } = address;
  const tool = kind === 'qemu' ? 'qm' : 'pct';
  const removal = [
    `${tool} destroy ${vmid}`,
    ...volumes.map(({ volume }) => `pvesm free ${quoteShell(volume)}`),
  ];
  const command = [
    formatUnlockCommand(address, config.lock),
    ...(source ? [formatUnlockCommand(source.address, source.config.lock)] : []),
    ...(isClonePlaceholder(guest) || isDeletionStub(guest) ? removal : []),
  ].join(' && ');
  const message =
    `Guest ${vmid} on ${node} has a stale "${config.lock ?? ''}" lock from a task that is no longer running. ` +
    (source ? `Its source ${source.address.vmid} is still locked, too. ` : '') +
    (taskFailure === undefined ? '' : `${taskFailure.replace(/\.$/, '')}. `) +
    `Run "${command}" as root on ${node}; the next run will then continue automatically.`;
  return new StepFailure('leave', { code: 'STALE_LOCK', message, cause: { type: 'lock', vmid } });
}
