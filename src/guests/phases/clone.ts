import type { ProblemCode } from '../../domain/problem-codes.ts';
import { fingerprintIdentity, fingerprintMachine } from '../../inventory/lineage/generation.ts';
import { isIncompleteNameOf, toIncompleteName } from '../../inventory/lineage/incomplete-name.ts';
import { fromRowKind } from '../../inventory/template-rows.ts';
import {
  StepFailure,
  toFailure,
  type FailureReason,
  type StepContext,
  type StepRow,
} from '../../jobs/index.ts';
import type { Vault } from '../../lib/vault.ts';
import { readPrivileges } from '../../proxmox/endpoints/access.ts';
import { cloneGuest, type CloneParameters } from '../../proxmox/endpoints/guest-tasks.ts';
import { isVmidRefusal } from '../../proxmox/endpoints/vmids.ts';
import { ProxmoxError } from '../../proxmox/errors.ts';
import { requiredTo } from '../../proxmox/privileges.ts';
import type { TaskResult } from '../../proxmox/tasks/polling.ts';
import { referencesBase } from '../clone-matcher.ts';
import { assertSourceNotMoved, describeCopy, readSource, type SourceGuest } from '../clone-source.ts';
import { computeBytesAfterClone } from '../copy-progress.ts';
import { getOwnGuestLookup } from '../expected-address.ts';
import { describeHidden, inspectVmid, type PresentGuest, type GuestInspection } from '../inspection.ts';
import { readClassKey } from '../marked-class.ts';
import {
  awaitUnlock,
  classifyOwnership,
  ensureMarked,
  fingerprintGuest,
  isComplete,
  mayOwnUnmarkedGuest,
} from '../ownership.ts';
import { canReplaceSource } from '../source-selection.ts';
import { usesLinkedClone, formatCloneState, readCloneState, requireVmid } from '../step-state.ts';
import {
  awaitTask,
  cloneTaskFilter,
  describeTaskFailure,
  hasCloneStarted,
  isRetryableTask,
  isSuccess,
} from '../tasks.ts';
import { listTargetStorages, PoolWatch } from '../thin-pools.ts';

/**
 * Handles the CLONING phase: waits for the clone task, if any, then inspects the claimed VMID. The state of
 * the guest determines the next action, regardless of what the request or task reported.
 *
 * @param targetClient - The client that will convert and rename the copy.
 */
export async function clonePhase(
  context: StepContext,
  step: StepRow,
  targetClient = context.client,
): Promise<StepRow> {
  const watch = new PoolWatch(context, step);
  const result = step.upid === null ? undefined : await awaitTask(context, step, step.upid, watch.poll);
  const inspection = await inspectVmid(context.client, getOwnGuestLookup(step), context.signal);
  const succeeded = result !== undefined && isSuccess(result);
  const updated =
    succeeded && inspection.state === 'present' ? await recordUnmarkedClone(context, step, inspection) : step;
  const ownership = classifyOwnership(inspection, updated);
  if (ownership === 'ABSENT')
    return result === undefined
      ? startClone(context, step, { watch, targetClient })
      : failForMissingClone(result);
  if (ownership === 'OURS' && inspection.state === 'present') {
    const checked = readCloneState(step).recipe.full ? await watch.confirm(updated, inspection) : updated;
    return finishClone(context, checked, { inspection, result });
  }
  // Restarting would leave another unreadable guest behind on every attempt.
  if (ownership === 'HIDDEN' && (result !== undefined || (await hasCloneStarted(context, step))))
    throw new StepFailure('leave', describeHidden(requireVmid(step)));
  if (ownership === 'FOREIGN' || ownership === 'HIDDEN') throw vmidTaken(step, inspection);
  if (ownership === 'STUB' && !(await mayOwnStub(context, step, result))) throw vmidTaken(step, inspection);
  await watch.poll();
  await awaitUnlock(context, step, cloneTaskFilter(step));
  return step;
}

/**
 * Records the fingerprint of an unmarked guest after a successful clone task. This proves ownership even if
 * Proxmox dropped the description, so the guest can still be rolled back. The guest must have the requested name,
 * because someone may have replaced the clone since its task ended.
 */
async function recordUnmarkedClone(
  context: StepContext,
  step: StepRow,
  inspection: PresentGuest,
): Promise<StepRow> {
  if (inspection.marker !== undefined || inspection.config.lock !== undefined) return step;
  if (!mayOwnUnmarkedGuest(step)) return step;
  const { name } = inspection.config;
  if (name !== step.name && !isIncompleteNameOf(name, step.name, step.remoteVmid ?? requireVmid(step)))
    return step;
  return context.journal.writeStep(step, { parameters: withFingerprint(step, inspection) });
}

function withFingerprint(step: StepRow, guest: PresentGuest): string {
  const state = readCloneState(step);
  // `fingerprintIdentity` includes the vmgenid, which changes whenever a class VM is rolled back to a snapshot
  // (`__snapshot_rollback_hook` in qemu-server). A guest that does not become a template therefore gets
  // `fingerprintMachine`, which omits the vmgenid.
  const identity = state.recipe.convert ? fingerprintIdentity(guest.config.options) : undefined;
  const machine = state.recipe.convert ? undefined : fingerprintMachine(guest.config.options);
  return formatCloneState({ ...state, made: fingerprintGuest(guest), identity, machine });
}

/**
 * Sends the clone request. Repeating it is safe, because only one clone to a given VMID can succeed (`clone_vm` in
 * qemu-server).
 */
async function startClone(
  context: StepContext,
  step: StepRow,
  { watch, targetClient }: { watch: PoolWatch; targetClient: StepContext['client'] },
): Promise<StepRow> {
  const { client, journal, signal } = context;
  const source = await readSource(context, step).catch((error: unknown) => {
    if (!(error instanceof ProxmoxError) || !canReplaceSource(step)) throw error;
    throw new StepFailure('restart', { code: error.code, message: error.message }, error);
  });
  assertSourceNotMoved(step, source);
  const name = await chooseName({ client: targetClient, signal }, step);
  const classKey = await readClassKey(context.store.prisma, step);
  const request = { ...describeClone(step, source, context.store.vault, classKey), name, signal };
  const storages = listTargetStorages(source.config, request.storage);
  // A linked clone needs no space, so its size counts as 0. The pool is still checked, because Proxmox makes a full
  // copy of the TPM state (`clone_vm` in qemu-server), and a full pool would damage that copy.
  const bytes = request.full ? undefined : 0;
  const node = request.target ?? source.address.node;
  if (readCloneState(step).recipe.full) await watch.begin(step, { node, storages, bytes });
  const upid = await cloneGuest(client, source.address, request).catch((error: unknown) => {
    throw toCallFailure(error);
  });
  return journal.writeStep(step, { upid, cloneSourceNode: source.address.node, bytesDone: 0n });
}

/**
 * Chooses the name for the clone request. A future template gets a temporary name (see `toIncompleteName`) and is
 * renamed after its conversion. If the account lacks the privilege to rename it, it gets its regular name at once.
 */
async function chooseName(
  { client, signal }: Pick<StepContext, 'client' | 'signal'>,
  step: StepRow,
): Promise<string> {
  const { convert, pool } = readCloneState(step).recipe;
  if (!convert) return step.name;
  const vmid = step.remoteVmid ?? requireVmid(step);
  const pools = pool === undefined || step.remoteVmid !== null ? [] : [`/pool/${pool}`];
  const held = await readPrivileges(client, [`/vms/${vmid}`, ...pools], signal);
  return held.has(fromRowKind(step.guestKind) === 'qemu' ? requiredTo.renameVms : requiredTo.renameContainers)
    ? toIncompleteName(step.name, vmid)
    : step.name;
}

export function describeClone(
  step: StepRow,
  source: SourceGuest,
  vault: Vault,
  classKey?: string,
): CloneParameters {
  const { recipe } = readCloneState(step);
  const full = recipe.full && !usesLinkedClone(step);
  return {
    newid: requireVmid(step),
    name: step.name,
    description: describeCopy(step, source, { note: recipe.note, vault, classKey }),
    full,
    target: recipe.cloneTarget && step.targetNode !== source.address.node ? step.targetNode : undefined,
    storage: recipe.cloneStorage,
    format: recipe.cloneFormat,
    pool: recipe.pool,
    bwlimit: full ? recipe.bandwidthLimit : undefined,
  };
}

const ambiguousCodes: ReadonlySet<ProblemCode> = new Set(['VMID_TAKEN', 'OUTCOME_UNKNOWN', 'LOCK_TIMEOUT']);

/**
 * Converts the error of a clone request to a step failure. If Proxmox rejected the request, the step frees
 * its concurrency slot. If the connection was lost, the step keeps the slot because the clone may be running.
 */
function toCallFailure(error: unknown): unknown {
  if (!(error instanceof ProxmoxError)) return error;
  const reason = { code: error.code, message: error.message };
  // An earlier request from this step may have taken the VMID. The next inspection will show that.
  if (ambiguousCodes.has(error.code)) return new StepFailure('retry', reason, error);
  if (error.code === 'VMID_FORBIDDEN') return new StepFailure('new-vmid', reason, error);
  const failure = toFailure(error);
  if (failure.action !== 'retry' || error.retryable === 'unknown-outcome') return failure;
  return new StepFailure('restart', reason, error);
}

function failForMissingClone(result: TaskResult): never {
  if (isSuccess(result)) {
    const message = `Task ${result.upid} succeeded, but the guest that it created has since been deleted.`;
    throw new StepFailure('restart', { code: 'GUEST_VANISHED', message });
  }
  const reason = describeTaskFailure(result);
  if (isVmidRefusal(reason.code)) throw new StepFailure('new-vmid', reason);
  if (reason.code === 'VOLUME_EXISTS') throw new StepFailure('new-vmid', adviseOnVolume(reason));
  throw new StepFailure(isRetryableTask(result) ? 'restart' : 'give-up', reason);
}

function adviseOnVolume(reason: FailureReason): FailureReason {
  const advice = 'a deleted guest left this volume behind; remove it with "pvesm free" on that node';
  return { ...reason, message: `${reason.message}: ${advice}.` };
}

function vmidTaken(step: StepRow, inspection: GuestInspection): StepFailure {
  const where = inspection.state === 'present' ? ` on ${inspection.address.node}` : '';
  const message = `VMID ${requireVmid(step)} was taken by another guest${where}; the next attempt will use a different VMID.`;
  return new StepFailure('new-vmid', { code: 'VMID_TAKEN', message });
}

/** Advances the step to PREPARING. Verifies the cloned disks first unless the task reported success. */
async function finishClone(
  context: StepContext,
  step: StepRow,
  { inspection, result }: { inspection: PresentGuest; result: TaskResult | undefined },
): Promise<StepRow> {
  if (!(result && isSuccess(result)) && !inspection.config.template)
    await checkComplete(context, step, inspection);
  const { marker } = await ensureMarked(context, step, inspection);
  // The source's disks may have been moved to another storage since the copy was planned.
  const base = step.cloneSourceVmid ?? step.sourceVmid;
  if (readCloneState(step).recipe.full && referencesBase(inspection.config, base)) {
    const message = `Linked clone ${requireVmid(step)} depends on template ${base}; it will be replaced by a full clone.`;
    throw new StepFailure('roll-back', { code: 'LINKED_CLONE_UNSUPPORTED', message });
  }
  return context.journal.writeStep(step, {
    phase: 'PREPARING',
    upid: null,
    bytesDone: computeBytesAfterClone(step),
    attempts: 0,
    parameters: withFingerprint(step, inspection),
    // A step that was planned without a generation keeps the one that it has cloned.
    sourceGeneration: step.sourceGeneration ?? marker?.generation,
    errorCode: null,
    errorMessage: null,
    errorDetail: null,
  });
}

async function checkComplete(context: StepContext, step: StepRow, inspection: PresentGuest): Promise<void> {
  const source = await readSource(context, step);
  if (isComplete(inspection.config, source.config)) return;
  const message = `Guest ${requireVmid(step)} was only partially copied; it will be removed and cloned again.`;
  throw new StepFailure('roll-back', { code: 'INCOMPLETE_COPY', message });
}

/**
 * Returns whether an unmarked clone placeholder at the step's VMID could belong to this step.
 *
 * - If the step has no task result, the placeholder can be its own only if the source was cloned since the step
 *   started.
 * - If the step's VM clone failed, the placeholder is not its own, because a failed task removes the placeholder that
 *   it made (`clone_vm` in qemu-server).
 * - If the step's container clone failed, the placeholder can be its own. Proxmox creates it before the task starts
 *   (`clone_vm` in pve-container), so it remains if the task fails early.
 *
 * A false positive is harmless, because the step never modifies a placeholder.
 */
function mayOwnStub(context: StepContext, step: StepRow, result: TaskResult | undefined): Promise<boolean> {
  if (result !== undefined) return Promise.resolve(result.outcome !== 'failed' || step.guestKind === 'LXC');
  return hasCloneStarted(context, step);
}
