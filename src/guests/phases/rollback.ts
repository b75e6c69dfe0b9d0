import { fromRowKind } from '../../inventory/template-rows.ts';
import { formatAdvice, StepFailure, type StepContext, type StepRow } from '../../jobs/index.ts';
import { computeBackoff } from '../../lib/backoff.ts';
import { getGuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import type { TaskResult } from '../../proxmox/tasks/polling.ts';
import { parseUpid } from '../../proxmox/tasks/upid.ts';
import { describeHidden, inspectVmid, type PresentGuest } from '../inspection.ts';
import { isDeletionStub } from '../locks.ts';
import { awaitUnlock, classifyOwnership, detectManualStart } from '../ownership.ts';
import { beginDeletion } from '../removal/deletion.ts';
import { formatCloneState, readCloneState, requireVmid, type CloneState } from '../step-state.ts';
import {
  abortTask,
  awaitTask,
  cloneSourceNodes,
  describeFailedRemoval,
  describeTaskFailure,
  hasCloneStarted,
  hasRunningTask,
  isSuccess,
  cloneTaskFilter,
} from '../tasks.ts';
import { findUnreferencedVolumes, addLeftoverVolumes, markProven } from '../volumes.ts';
import { recordDeletedTemplate } from './register.ts';
import {
  confirmPartialVolumes,
  isHolder,
  recordPartialVolumes,
  reportContainerVolumes,
  requestHolder,
} from './volume-holder.ts';

const lockingTaskTypes = ['qmigrate', 'vzmigrate', 'qmtemplate', 'vztemplate', 'qmdestroy', 'vzdestroy'];

/**
 * Handles the ROLLING_BACK phase: removes the step's guest, provided that the step owns it and no user has
 * started it. The stored rollback outcome then determines whether the step restarts, fails or is cancelled.
 */
export async function rollbackPhase(context: StepContext, step: StepRow): Promise<StepRow> {
  const result = step.upid === null ? undefined : await endTask(context, step, step.upid);
  const inspection = await inspectVmid(context.client, requireVmid(step), context.signal);
  if (inspection.state === 'hidden') throw new StepFailure('leave', describeHidden(requireVmid(step)));
  const ownership = isHolder(inspection, step) ? 'OURS' : classifyOwnership(inspection, step);
  if (ownership === 'OURS' && inspection.state === 'present') {
    const manualStart = await detectManualStart(context, step, inspection);
    if (manualStart === undefined) return removeOwnGuest(context, step, { guest: inspection, result });
    const state = readCloneState(step);
    const advice = { ...state.advice, [`kept ${step.vmid}`]: manualStart.message };
    return finishRollback(context, step, { ...state, advice });
  }
  const isLocked = ownership === 'LOCKED' || isDeletionStub(inspection);
  if (isLocked || (ownership === 'STUB' && (await hasCloneStarted(context, step)))) {
    await awaitLockRelease(context, step);
    return step;
  }
  if (ownership !== 'ABSENT') return reportVolumes(context, step, result);
  await deleteCopyRow(context, step);
  const confirmed = await confirmPartialVolumes(context, step);
  return (await requestHolder(context, confirmed)) ?? reportVolumes(context, confirmed, result);
}

/** Ends the rollback, and records the volumes that remain. */
async function reportVolumes(
  context: StepContext,
  step: StepRow,
  result: TaskResult | undefined,
): Promise<StepRow> {
  const state = readCloneState(step);
  const error = result && !isSuccess(result) ? describeTaskFailure(result).message : state.partial?.error;
  const found = markProven(await findUnreferencedVolumes(context, step), state.partial?.volumes);
  const left = found.map((volume) => ({ ...volume, error: volume.isProven ? error : state.proofError }));
  return finishRollback(context, step, addLeftoverVolumes(state, left));
}

/**
 * Deletes the template row of a copy that the rollback has removed. The row can exist although the step never finished,
 * because a scan records a copy as soon as it is a complete template.
 */
function deleteCopyRow({ journal, clock }: StepContext, step: StepRow): Promise<void> {
  const deleted = { now: new Date(clock.now()), only: { isReplica: true, state: 'PRESENT' } } as const;
  return journal.transaction((database) => recordDeletedTemplate(database, step, deleted));
}

/**
 * Aborts the step's task and waits for Proxmox to clean up. Create, delete and stop tasks and nearly complete
 * migrations are allowed to finish instead.
 */
async function endTask(context: StepContext, step: StepRow, upid: string): Promise<TaskResult> {
  const { type } = parseUpid(upid);
  const mustFinish =
    /(?:create|destroy|stop)$/.test(type) || (type.endsWith('migrate') && (await hasArrived(context, step)));
  if (!mustFinish) await abortTask(context, upid);
  return awaitTask(context, step, upid);
}

/**
 * Returns whether the guest has reached its target node. Stopping the migration at that point would leave a lock that
 * only root can clear, because the migration unlocks the guest last (`phase3_cleanup` in qemu-server).
 */
async function hasArrived({ client, signal }: StepContext, step: StepRow): Promise<boolean> {
  const { guestKind, vmid, targetNode: node } = step;
  if (vmid === null) return false;
  const guest = { kind: fromRowKind(guestKind), vmid, node };
  return (await ignoreProxmoxError(getGuestConfig(client, guest, { signal }))) !== undefined;
}

async function removeOwnGuest(
  context: StepContext,
  step: StepRow,
  { guest, result }: { guest: PresentGuest; result: TaskResult | undefined },
): Promise<StepRow> {
  if (step.upid !== null && parseUpid(step.upid).type.endsWith('destroy')) {
    // The guest survived its destroy task. Count this as a failure so that the backoff grows.
    await context.journal.writeStep(step, { upid: null });
    throw new StepFailure('retry', {
      code: 'TASK_FAILED',
      message: describeFailedRemoval(guest.address.vmid, result),
    });
  }
  // A clone inherits its source's protection flag (`clone_vm` in qemu-server), and PREPARING clears it. Until then,
  // the deletion may clear the flag too (`halfMade`). After PREPARING, only a user can have set the flag, so it
  // blocks the deletion.
  const halfMade = !readCloneState(step).prepared;
  const recorded = await reportContainerVolumes(context, await recordPartialVolumes(context, step));
  return beginDeletion(context, recorded, { guest, stop: true, halfMade });
}

/** Waits for a running task to unlock the guest. Fails if no running task can release the lock. */
async function awaitLockRelease(context: StepContext, step: StepRow): Promise<void> {
  if (await hasRunningTask(context, cloneTaskFilter(step))) {
    await context.waitFor(`the clone task that has locked guest ${requireVmid(step)}`);
    return;
  }
  const nodes = [...new Set([...cloneSourceNodes(step), step.targetNode])];
  await awaitUnlock(context, step, { types: lockingTaskTypes, nodes, vmid: requireVmid(step) });
}

/** Restarts, fails or cancels the step once the rollback has no guest left to delete. */
export function finishRollback(context: StepContext, step: StepRow, state: CloneState): Promise<StepRow> {
  const { settings, clock, random, journal } = context;
  const reset = { vmid: null, upid: null, bytesDone: 0n, attempts: 0 };
  const now = clock.now();
  if (state.verdict === 'RETRY' && state.rounds < settings.rounds) {
    const delayMs = computeBackoff(state.rounds + 1, settings.backOff, random);
    const rounds = state.rounds + 1;
    const cleared = {
      verdict: undefined,
      because: undefined,
      prepared: false,
      bootOrder: undefined,
      made: undefined,
      identity: undefined,
      write: undefined,
      partial: undefined,
      proofError: undefined,
      uncheckedTasks: undefined,
    };
    const parameters = formatCloneState({ ...state, ...cleared, rounds });
    const notBefore = new Date(now + delayMs);
    return journal.writeStep(step, { ...reset, ...state.because, phase: 'PLANNED', parameters, notBefore });
  }
  const phase = state.verdict === 'CANCEL' ? 'CANCELLED' : 'FAILED';
  const cause = state.because?.errorMessage ?? step.errorMessage;
  const reason = [cause, formatAdvice(state.advice)].filter((text) => text !== undefined && text !== null);
  const errorMessage = reason.length === 0 ? null : reason.join(' ');
  const finishedAt = new Date(now);
  const left = state.leftVolumes && { parameters: formatCloneState(state) };
  return journal.writeStep(step, { ...reset, ...state.because, ...left, phase, errorMessage, finishedAt });
}
