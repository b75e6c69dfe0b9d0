/**
 * Phases that let the first base of a publication copy the teacher VM. The VM is down only from CLONING until
 * PREPARING or ROLLING_BACK, which start it again. Other base steps pass through unchanged.
 */
import {
  abortTask,
  describeTaskFailure,
  getEarliestTaskTime,
  getSourceLookup,
  failWithoutEffect,
  formatCloneState,
  hasRunningTask,
  inspectAfterBackup,
  isSuccess,
  readCloneState,
  readTaskHistory,
  requireVmid,
  type CloneState,
  type PresentGuest,
} from '../../../guests/index.ts';
import {
  isLastAttempt,
  StepFailure,
  toFailure,
  type PhaseHandler,
  type StepContext,
  type StepRow,
} from '../../../jobs/index.ts';
import { shutDownGuest, startGuest } from '../../../proxmox/endpoints/guest-tasks.ts';
import { getGuestStatus } from '../../../proxmox/endpoints/guests.ts';
import { isVmidVacant } from '../../../proxmox/endpoints/vmids.ts';
import { isProxmoxError } from '../../../proxmox/errors.ts';
import { waitForTask } from '../../../proxmox/tasks/polling.ts';
import { isHaRequest } from '../../../proxmox/tasks/upid.ts';
import { createRetryingClient } from '../context.ts';
import { isOwnTeacher } from '../identity.ts';
import { haRefusal } from '../plan/publication.ts';

const taskTypes = ['shutdown', 'start', 'clone'];

/**
 * Retries the failed reads of a capture at once. Its checks of the teacher VM need many reads, which would
 * otherwise use up the attempts that the phase needs to finish the copy and to start the VM again.
 */
export function withRetriedReads(phase: PhaseHandler): PhaseHandler {
  return (context, step) => {
    if (!readCloneState(step).recipe.capture) return phase(context, step);
    return phase({ ...context, client: createRetryingClient(context.client) }, step);
  };
}

/** Wraps the CLONING phase: shuts the teacher VM down before each clone request. */
export function withTeacherShutdown(clone: PhaseHandler): PhaseHandler {
  return async (context, step) => {
    const { recipe, teacher } = readCloneState(step);
    if (!recipe.capture) return clone(context, step);
    // The check of an earlier, discarded copy does not apply to this one.
    if (teacher?.isCaptured) return saveState(context, step, { teacher: { ...teacher, isCaptured: false } });
    const { client, store, signal } = context;
    try {
      const isPending = step.upid === null && (await isVmidVacant(client, requireVmid(step), signal));
      return await clone(context, isPending ? await shutDownTeacher(context, step) : step);
    } catch (error) {
      // After these failures, the step can end without a rollback.
      if (error instanceof StepFailure && (error.action === 'leave' || error.action === 'new-vmid')) {
        const latest = await store.prisma.replicationStep.findUniqueOrThrow({ where: { id: step.id } });
        await restoreTeacher(context, latest);
      }
      throw error;
    }
  };
}

/** Wraps the PREPARING phase: checks that the teacher VM stayed off during the copy, then starts it again. */
export function withCaptureCheck(prepare: PhaseHandler): PhaseHandler {
  return async (context, step) => {
    const { recipe, teacher } = readCloneState(step);
    if (!recipe.capture) return prepare(context, step);
    if (teacher?.isCaptured) return prepare(context, await restoreTeacher(context, step));
    // Proxmox does not lock the source of a VM clone.
    const { isRunning, starts } = await readPower(context, step, await requireTeacher(context, step));
    if (!isRunning && starts === teacher?.starts)
      return saveState(context, step, { teacher: { ...teacher, isCaptured: true } });
    const message = `Teacher VM ${step.cloneSourceVmid} was started while it was being copied, so the copy is discarded. Leave the VM off until the publication starts it again.`;
    throw new StepFailure('give-up', { code: 'SOURCE_CHANGED', message });
  };
}

/** Wraps the ROLLING_BACK phase. The teacher VM comes first, because the rollback can fail. */
export function withTeacherRestored(rollBack: PhaseHandler): PhaseHandler {
  return async (context, step) => {
    if (!readCloneState(step).teacher?.mustStart) return rollBack(context, step);
    if (step.upid !== null) await abortTask(context, step.upid);
    return rollBack(context, await restoreTeacher(context, step));
  };
}

async function shutDownTeacher(context: StepContext, step: StepRow): Promise<StepRow> {
  const { client, signal } = context;
  const guest = await requireTeacher(context, step);
  const { address, config } = guest;
  if (config.lock !== undefined) {
    const message = `Teacher VM ${address.vmid} is locked (${config.lock}).`;
    throw new StepFailure('retry', { code: 'LOCKED', message });
  }
  const { isRunning, haManaged, starts } = await readPower(context, step, guest);
  if (isRunning && haManaged)
    throw new StepFailure('give-up', { code: 'SHUTDOWN_FAILED', message: haRefusal });
  const mustStart = isRunning || (readCloneState(step).teacher?.mustStart ?? false);
  const saved = await saveState(context, step, { teacher: { mustStart, starts } });
  if (!isRunning) return saved;
  const result = await waitForTask(client, {
    // Proxmox's default of 60 s is too short for a guest that installs updates while it shuts down.
    upid: await shutDownGuest(client, address, { timeout: 300, signal }),
    signal,
  });
  if (!(await readPower(context, step, guest)).isRunning) return saved;
  // A backup can lock the VM just before the shutdown. The next attempt waits for it.
  if (isSuccess(result) || result.failure?.code === 'LOCKED')
    failWithoutEffect(result, { missing: `guest ${address.vmid} is still running` });
  const { message: reason, detail } = describeTaskFailure(result);
  const message = `Teacher VM ${address.vmid} did not shut down, and is never stopped by force. Shut it down from its console. ${reason}`;
  throw new StepFailure('give-up', { code: 'SHUTDOWN_FAILED', message, detail });
}

/** Starts the teacher VM if the step shut it down. A start that Proxmox refuses becomes a warning. */
async function restoreTeacher(context: StepContext, step: StepRow): Promise<StepRow> {
  const { teacher, advice } = readCloneState(step);
  if (!teacher?.mustStart) return step;
  const guest = await findIdleTeacher(context, step);
  const isOff = guest !== undefined && !(await readPower(context, step, guest)).isRunning;
  const reason = isOff ? await startTeacher(context, step, guest) : undefined;
  const warning = reason && `Teacher VM ${step.cloneSourceVmid} could not be started again: ${reason}`;
  // A rollback reports only `advice`.
  const report =
    step.phase === 'PREPARING' ? { startError: warning } : { advice: { ...advice, teacher: warning ?? '' } };
  return saveState(context, step, { teacher: { ...teacher, mustStart: false }, ...(warning && report) });
}

/** Returns the reason if the start has failed permanently. */
async function startTeacher(context: StepContext, step: StepRow, { address }: PresentGuest) {
  const { client, signal } = context;
  try {
    const result = await waitForTask(client, { upid: await startGuest(client, address, { signal }), signal });
    // After an HA request, the next attempt checks whether the VM is running.
    if (!isSuccess(result) || isHaRequest(result.upid))
      failWithoutEffect(result, { missing: 'the guest is not running' });
    return undefined;
  } catch (error) {
    const failure = isProxmoxError(error) ? toFailure(error) : error;
    if (signal.aborted || !(failure instanceof StepFailure)) throw error;
    if (failure.code === 'ALREADY_RUNNING') return undefined;
    const isLast = isLastAttempt(context, step, { failure, attempts: step.attempts + 1 });
    if (failure.action === 'retry' && !isLast) throw error;
    return failure.message;
  }
}

async function requireTeacher(context: StepContext, step: StepRow): Promise<PresentGuest> {
  const guest = await findIdleTeacher(context, step);
  if (guest) return guest;
  const message = `Guest ${step.cloneSourceVmid} is no longer the teacher VM of the class, so it is not published.`;
  throw new StepFailure('give-up', { code: 'SOURCE_CHANGED', message });
}

/**
 * Returns the teacher VM, or undefined if it is gone or replaced. First waits for its tasks, whose UPIDs may have
 * been lost in a crash or a timeout.
 */
async function findIdleTeacher(context: StepContext, step: StepRow): Promise<PresentGuest | undefined> {
  const { store } = context;
  for (;;) {
    const guest = await inspectAfterBackup(context, getSourceLookup(step));
    if (guest.state !== 'present' || !(await isOwnTeacher(store.prisma, step.classId ?? 0, guest)))
      return undefined;
    const { kind, node, vmid } = guest.address;
    const types = taskTypes.map((type) => `${kind === 'qemu' ? 'qm' : 'vz'}${type}`);
    if (!(await hasRunningTask(context, { types, nodes: [node], vmid }))) return guest;
    await context.waitFor(`a task of teacher VM ${vmid} on ${node}`);
  }
}

async function readPower({ client, signal }: StepContext, step: StepRow, { address }: PresentGuest) {
  const { starts } = await readTaskHistory(client, address, { since: getEarliestTaskTime(step), signal });
  const { status, haManaged } = await getGuestStatus(client, address, { signal });
  return { isRunning: status === 'running', haManaged, starts: starts.length };
}

function saveState({ journal }: StepContext, step: StepRow, change: Partial<CloneState>): Promise<StepRow> {
  return journal.writeStep(step, { parameters: formatCloneState({ ...readCloneState(step), ...change }) });
}
