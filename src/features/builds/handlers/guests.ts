/** Identifies, boots and deletes the two guests of a build: the VM that becomes the template, and its test clone. */
import {
  beginDeletion,
  findPartialVolumes,
  inspectAfterBackup,
  isPlannedGuest,
  describeHidden,
  readTaskHistory,
  toUnusedDisks,
  type PresentGuest,
} from '../../../guests/index.ts';
import { fingerprintIdentity } from '../../../inventory/lineage/generation.ts';
import { isIncompleteNameOf } from '../../../inventory/lineage/incomplete-name.ts';
import { buildOwnerPrefix } from '../../../inventory/proof/provenance.ts';
import { StepFailure, type FailureReason } from '../../../jobs/index.ts';
import { updateGuestConfig } from '../../../proxmox/endpoints/guest-config.ts';
import { startGuest } from '../../../proxmox/endpoints/guest-tasks.ts';
import { getGuestStatus } from '../../../proxmox/endpoints/guests.ts';
import { getNodeUptime } from '../../../proxmox/endpoints/nodes.ts';
import { hasSucceeded, listNodeTasks } from '../../../proxmox/endpoints/tasks.ts';
import { ignoreProxmoxError } from '../../../proxmox/errors.ts';
import { parseUpid } from '../../../proxmox/tasks/upid.ts';
import { cloudInitDrive, findChangedOptions, systemDrive } from '../plan/changes.ts';
import { beginWrite, runTask, saveState, type BuildJob } from './job.ts';
import { getSeedVolume, stageSeed } from './staging.ts';

export type GuestRole = 'vm' | 'clone';

/** Returns the line in a guest's notes that marks it as created by this build. Clones inherit notes, so it names the VMID. */
export function formatOwnerLine({ build }: BuildJob, vmid: number): string {
  return `${buildOwnerPrefix}token=${build.token} vmid=${vmid}`;
}

/** Returns the notes of a guest that the build is working on. */
export function describeUnfinished(job: BuildJob, vmid: number): string {
  const { family, version } = job.build;
  return `Template Hub is using this VM to build ${family} ${version} and may delete it. Do not start or change it.\n\n${formatOwnerLine(job, vmid)}`;
}

/**
 * Returns the build's guest, or undefined if its VMID is free or belongs to another guest. The notes identify
 * the guest only once. After that, its recorded identity does, because anyone who can read the notes can copy them.
 *
 * @throws {StepFailure} `FORBIDDEN` if the guest cannot be read.
 */
export async function findBuildGuest(job: BuildJob, role: GuestRole): Promise<PresentGuest | undefined> {
  const record = job.state[role];
  if (record === undefined) return undefined;
  const guest = await inspectAfterBackup(job, { kind: 'qemu', node: job.step.targetNode, vmid: record.vmid });
  if (guest.state === 'hidden') throw new StepFailure('retry', describeHidden(record.vmid));
  if (guest.state === 'absent') return undefined;
  if (record.identity !== undefined)
    return isPlannedGuest(guest, { identity: record.identity }) ? guest : undefined;
  if (!guest.config.description?.split(/\r?\n/).includes(formatOwnerLine(job, record.vmid))) return undefined;
  const identity = fingerprintIdentity(guest.config.options);
  await saveState(job, { ...job.state, [role]: { ...record, identity } });
  return guest;
}

function readHistory({ client, signal }: BuildJob, { address, config }: PresentGuest) {
  return readTaskHistory(client, address, { since: config.createdAt, signal });
}

/** Returns whether a user has started the guest, so that its disk may differ from the image and the recipe. */
export async function wasStartedManually(
  job: BuildJob,
  role: GuestRole,
  guest: PresentGuest,
): Promise<boolean> {
  const ownStarts = job.state[role]?.startedAt === undefined ? 0 : 1;
  return (await readHistory(job, guest)).starts.length > ownStarts;
}

/** @throws {StepFailure} `GUEST_CHANGED`, which restarts the build, if someone else has changed the guest. */
export async function assertUnchanged(job: BuildJob, role: GuestRole, guest: PresentGuest): Promise<void> {
  const change = describeConfigChange(job, role, guest) ?? (await describeForeignTask(job, role, guest));
  if (change === undefined) return;
  const message = `VM ${guest.address.vmid} was changed outside Template Hub during the build: ${change}. Set source.pool to a pool in which no one else changes guests.`;
  throw new StepFailure('roll-back', { code: 'GUEST_CHANGED', message });
}

function describeConfigChange(job: BuildJob, role: GuestRole, { address, config }: PresentGuest) {
  const { step, plan, state } = job;
  if (address.node !== step.targetNode) return `it was moved to node ${address.node}`;
  const isConfigured = step.phase !== 'IMPORTING' && step.phase !== 'PREPARING';
  const ownName = isIncompleteNameOf(config.name, step.name, address.vmid) ? (config.name ?? '') : step.name;
  const name = role === 'vm' ? ownName : nameTestClone(job);
  const changed = findChangedOptions(config, {
    options: isConfigured ? { ...plan.recipe.options, name } : undefined,
    diskStorage: plan.diskStorage,
    volume: state[role]?.volume,
    seed: role === 'clone' || step.phase === 'CUSTOMIZING' ? getSeedVolume(job) : undefined,
    efiOwner: plan.recipe.options['bios'] === 'ovmf' ? address.vmid : undefined,
  });
  if (step.phase !== 'IMPORTING' && !(systemDrive in config.options)) changed.push(systemDrive);
  return changed.length === 0 ? undefined : `its configuration differs in ${changed.join(', ')}`;
}

export function nameTestClone({ step }: BuildJob): string {
  return `${step.name}-test`;
}

/** A replaced disk can have the same name and size, so that only its task reveals it. */
async function describeForeignTask(job: BuildJob, role: GuestRole, { address, config }: PresentGuest) {
  const { client, signal } = job;
  const filter = { source: 'all', vmid: address.vmid, since: config.createdAt } as const;
  const all = await listNodeTasks(client, address.node, { ...filter, signal });
  // The tasks of an earlier guest with this VMID end with its deletion.
  const deletions = all.filter((task) => task.type.endsWith('destroy') && hasSucceeded(task));
  // A console is the only way to see why a boot fails, so it is allowed.
  const foreign = all
    .filter(
      (task) =>
        !task.type.endsWith('proxy') && deletions.every(({ startTime }) => startTime < task.startTime),
    )
    // Only the UPID always includes the token ID.
    .map(({ upid }) => parseUpid(upid))
    .find(({ user }) => user.toLowerCase() !== client.account?.toLowerCase());
  if (foreign) return `${foreign.user} ran the task ${foreign.type}`;
  const isUnexplained =
    role === 'vm' &&
    job.state.vm?.volume === undefined &&
    systemDrive in config.options &&
    !all.some(({ type }) => type === 'qmconfig');
  return isUnexplained ? 'it has a disk that the build did not import' : undefined;
}

export interface SeededBoot {
  readonly role: GuestRole;
  readonly guest: PresentGuest;
  /** A NoCloud ISO that powers the guest off only if cloud-init succeeds. */
  readonly seed: Uint8Array;
  /** The error to report if the guest is still running at the time limit. */
  readonly timeout: FailureReason;
}

const bootPollMs = 5000;

/**
 * Boots a guest once with a seed, and waits until the guest powers itself off. If the guest has already been
 * started, as after a crash, only waits.
 *
 * @throws {StepFailure} `timeout`, `GUEST_VANISHED`, `GUEST_CHANGED`, or `BOOT_INTERRUPTED` if anything else stopped the guest.
 */
export async function bootWithSeed(job: BuildJob, { role, guest, seed, timeout }: SeededBoot): Promise<void> {
  const { client, clock, signal, plan } = job;
  const { address } = guest;
  if ((await readHistory(job, guest)).starts.length === 0) {
    const set = { [cloudInitDrive]: `${await stageSeed(job, seed)},media=cdrom` };
    await assertIntact(job, role);
    await updateGuestConfig(client, address, { set, signal });
    await setBootOrder(job, guest);
    await beginWrite(job);
    await saveState(job, { ...job.state, [role]: { ...job.state[role], startedAt: clock.now() } });
    // The guest may have booted although the task failed, and cloud-init skips work on a second boot.
    await runTask(job, await startGuest(client, address, { signal }), 'roll-back');
  }
  // If a user started the guest first, the check below reports it.
  const { startedAt = clock.now() } = job.state[role] ?? {};
  let waitingSince = startedAt;
  while ((await getGuestStatus(client, address, { signal })).status === 'running') {
    await job.watch.poll();
    // A clock that is set back must not extend the time limit.
    waitingSince = Math.min(waitingSince, clock.now());
    if (clock.now() > waitingSince + plan.timeoutMinutes * 60_000) {
      await assertIntact(job, role);
      throw new StepFailure('give-up', timeout);
    }
    await job.waitFor(`VM ${address.vmid} to power itself off`, bootPollMs);
  }
  const cause = await findInterruption(job, { role, guest, startedAt });
  if (cause === undefined) return assertIntact(job, role);
  const message = `The boot of VM ${address.vmid} proves nothing, because ${cause}.`;
  throw new StepFailure('roll-back', { code: 'BOOT_INTERRUPTED', message });
}

/** A guest can be replaced or changed during a wait. It must not be started, and its boot says nothing about the image. */
async function assertIntact(job: BuildJob, role: GuestRole): Promise<void> {
  const guest = await findBuildGuest(job, role);
  if (guest) return assertUnchanged(job, role, guest);
  const message = `VM ${job.state[role]?.vmid} was deleted outside Template Hub during the build.`;
  throw new StepFailure('roll-back', { code: 'GUEST_VANISHED', message });
}

/** A stopped guest proves success only if it powered itself off, which Proxmox does not report directly. */
async function findInterruption(
  job: BuildJob,
  { role, guest, startedAt }: Pick<SeededBoot, 'role' | 'guest'> & { startedAt: number },
): Promise<string | undefined> {
  const { client, clock, signal } = job;
  const { node } = guest.address;
  const elapsedMs = clock.now() - startedAt;
  const { starts, stops } = await readHistory(job, guest);
  if (job.state[role]?.startedAt === undefined || starts.length !== 1 || stops.length > 0)
    return 'the VM was started, stopped or reset outside Template Hub';
  if (((await getNodeUptime(client, node, { signal })) + 1) * 1000 < elapsedMs)
    return `node ${node} was restarted`;
  return undefined;
}

/** Must be a separate request after a CD drive is added, because Proxmox appends new drives in random order. */
export function setBootOrder({ client, signal }: BuildJob, { address }: PresentGuest): Promise<void> {
  return updateGuestConfig(client, address, { set: { boot: `order=${systemDrive}` }, signal });
}

/** Lets the deletion of the VM include the volumes of an interrupted import, and returns them in case that fails. */
export async function attachPartialVolumes(job: BuildJob, { address, config }: PresentGuest) {
  const found = (await ignoreProxmoxError(findPartialVolumes(job, job.step))) ?? [];
  const volumes = found.filter(({ node }) => node === address.node);
  if (volumes.length === 0) return [];
  const change = { set: toUnusedDisks(volumes, config.options), digest: config.digest, signal: job.signal };
  await ignoreProxmoxError(updateGuestConfig(job.client, address, change));
  return volumes;
}

/**
 * Stops and deletes a guest of the build, if it exists.
 *
 * @throws {StepFailure} The errors of `beginDeletion`, or `NO_EFFECT`.
 */
export async function removeBuildGuest(job: BuildJob, role: GuestRole): Promise<void> {
  for (let tasks = 0; ; tasks += 1) {
    const guest = await findBuildGuest(job, role);
    if (guest === undefined) return;
    // One task stops the guest, and another deletes it.
    if (tasks === 2) {
      const message = `Guest ${guest.address.vmid} still exists after an attempt to remove it.`;
      throw new StepFailure('retry', { code: 'NO_EFFECT', message });
    }
    const { upid } = await beginDeletion(
      job,
      { ...job.step, upid: null },
      { guest, stop: true, halfMade: false },
    );
    if (upid !== null) await runTask(job, upid);
  }
}
