import { fromRowKind } from '../../inventory/template-rows.ts';
import { StepFailure, type StepContext, type StepRow } from '../../jobs/index.ts';
import { computeBackoff } from '../../lib/backoff.ts';
import { getGuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import { stopTask } from '../../proxmox/endpoints/tasks.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import { parseUpid } from '../../proxmox/tasks/upid.ts';
import { describeHidden, inspectVmid, type PresentGuest } from '../inspection.ts';
import { awaitUnlock, classifyOwnership, detectManualStart } from '../ownership.ts';
import { beginDeletion } from '../removal/deletion.ts';
import { formatCloneState, readCloneState, requireVmid, type CloneState } from '../step-state.ts';
import { awaitTask, cloneSourceNodes, hasCloned, isCloning } from '../tasks.ts';
import { addAdvice, findUnreferencedVolumes, addVolumeAdvice } from '../volumes.ts';

const lockingTaskTypes = ['qmigrate', 'vzmigrate', 'qmtemplate', 'vztemplate', 'qmdestroy', 'vzdestroy'];

/**
 * TAKING_BACK: removes what the step made so far: only a guest that carries the marker with its own id and this step's
 * token, and that nobody uses. Then the step begins again, has failed or is cancelled, as its verdict says.
 */
export async function rollbackPhase(context: StepContext, step: StepRow): Promise<StepRow> {
  if (step.upid !== null) await endTask(context, step, step.upid);
  const sight = await inspectVmid(context.client, requireVmid(step), context.signal);
  if (sight.state === 'hidden') throw new StepFailure('leave', describeHidden(requireVmid(step)));
  const judgement = classifyOwnership(sight, step);
  if (judgement === 'OURS' && sight.state === 'present') {
    const user = await detectManualStart(context, step, sight);
    if (user === undefined) return removeOwn(context, step, sight);
    const state = readCloneState(step);
    return finishRollback(context, step, { ...state, advice: addAdvice(state.advice, user.message) });
  }
  if (judgement === 'LOCKED' || (judgement === 'STUB' && (await hasCloned(context, step)))) {
    await awaitLock(context, step);
    return step;
  }
  return finishRollback(
    context,
    step,
    addVolumeAdvice(readCloneState(step), await findUnreferencedVolumes(context, step)),
  );
}

/** What is under way is stopped (it cleans up after itself), except what removes it, and a migration that is as good as over. */
async function endTask(context: StepContext, step: StepRow, upid: string): Promise<void> {
  const { type } = parseUpid(upid);
  const goesOn =
    /(?:destroy|stop)$/.test(type) || (type.endsWith('migrate') && (await hasArrived(context, step)));
  if (!goesOn) await stop(context, upid);
  await awaitTask(context, step, upid);
}

/** Whether a migration has handed its guest over: stopped now, it leaves a lock that only root can take off. */
async function hasArrived({ client, signal }: StepContext, step: StepRow): Promise<boolean> {
  const { guestKind, vmid, targetNode: node } = step;
  if (vmid === null) return false;
  try {
    await getGuestConfig(client, { kind: fromRowKind(guestKind), vmid, node }, { signal });
    return true;
  } catch (error) {
    if (isProxmoxError(error)) return false;
    throw error;
  }
}

async function stop({ client, signal }: StepContext, upid: string): Promise<void> {
  try {
    await stopTask(client, upid, { signal });
  } catch (error) {
    if (!isProxmoxError(error, 'TASK_NOT_FOUND', 'FORBIDDEN')) throw error;
  }
}

async function removeOwn(context: StepContext, step: StepRow, guest: PresentGuest): Promise<StepRow> {
  if (step.upid !== null && parseUpid(step.upid).type.endsWith('destroy')) {
    // It was deleted and is still there: a failure, so that the pause grows.
    await context.journal.writeStep(step, { upid: null });
    throw new StepFailure('retry', {
      code: 'TASK_FAILED',
      message: `Guest ${guest.address.vmid} could not be removed yet.`,
    });
  }
  // A copy has its source's protection until it is prepared; later only a person can have given it one.
  const halfMade = !readCloneState(step).prepared;
  return beginDeletion(context, step, { guest, stop: true, halfMade });
}

/** A lock of a task that still runs is waited for; one of a task that is gone is an administrator's matter. */
async function awaitLock(context: StepContext, step: StepRow): Promise<void> {
  if (await isCloning(context, step)) return context.clock.sleep(context.settings.lookMs, context.signal);
  const nodes = [...new Set([...cloneSourceNodes(step), step.targetNode])];
  await awaitUnlock(context, step, { types: lockingTaskTypes, nodes, vmid: requireVmid(step) });
}

/** Nothing of ours is left that we could remove. */
function finishRollback(context: StepContext, step: StepRow, state: CloneState): Promise<StepRow> {
  const { settings, clock, random, journal } = context;
  const nothing = { vmid: null, upid: null, bytesDone: 0n, attempts: 0 };
  const now = clock.now();
  if (state.verdict === 'RETRY' && state.rounds < settings.rounds) {
    const pause = computeBackoff(state.rounds + 1, settings.backOff, random);
    const rounds = state.rounds + 1;
    const cleared = { verdict: undefined, because: undefined, prepared: false, made: undefined };
    const parameters = formatCloneState({ ...state, ...cleared, rounds });
    const notBefore = new Date(now + pause);
    return journal.writeStep(step, { ...nothing, ...state.because, phase: 'PLANNED', parameters, notBefore });
  }
  const phase = state.verdict === 'CANCEL' ? 'CANCELLED' : 'FAILED';
  const why = state.because?.errorMessage ?? step.errorMessage;
  const reason = [why, state.advice].filter((text) => text !== undefined && text !== null);
  const errorMessage = reason.length === 0 ? null : reason.join(' ');
  const finishedAt = new Date(now);
  return journal.writeStep(step, { ...nothing, ...state.because, phase, errorMessage, finishedAt });
}
