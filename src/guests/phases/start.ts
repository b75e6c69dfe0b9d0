import { isLastAttempt, StepFailure, toFailure, type StepContext, type StepRow } from '../../jobs/index.ts';
import { createSnapshot, startGuest } from '../../proxmox/endpoints/guest-tasks.ts';
import { getGuestStatus } from '../../proxmox/endpoints/guests.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import type { TaskResult } from '../../proxmox/tasks/polling.ts';
import { isHaRequest, parseUpid } from '../../proxmox/tasks/upid.ts';
import { insertBootIsos } from '../boot-isos.ts';
import type { PresentGuest } from '../inspection.ts';
import { findOwnGuest } from '../ownership.ts';
import { formatCloneState, readCloneState } from '../step-state.ts';
import { awaitTask, failWithoutEffect, isSuccess } from '../tasks.ts';

const startTypes = ['qmsnapshot', 'vzsnapshot', 'qmstart', 'vzstart'];

/** Handles the STARTING phase: inserts ISO images, takes a snapshot and starts the guest, each only if requested. */
export async function startPhase(context: StepContext, step: StepRow): Promise<StepRow> {
  const { recipe } = readCloneState(step);
  const { journal, signal, client } = context;
  if (recipe.snapshot === undefined && !recipe.start && recipe.insert === undefined)
    return journal.writeStep(step, { phase: 'REGISTERING' });
  const result = step.upid === null ? undefined : await awaitTask(context, step, step.upid);
  const guest = await findOwnGuest(context, step, startTypes);
  if (guest === undefined) return step;
  if (result === undefined) await insertBootIsos(context, step, guest);
  const { address, config } = guest;
  if (recipe.snapshot !== undefined && config.parent !== recipe.snapshot) {
    if (result !== undefined)
      failWithoutEffect(result, { missing: `guest ${address.vmid} has no snapshot ${recipe.snapshot}` });
    const snapname = recipe.snapshot;
    return startTask(context, step, () => createSnapshot(client, address, { snapname, signal }));
  }
  if (recipe.start && !wasStarted(result) && !(await isRunning(context, guest))) {
    try {
      if (result !== undefined && (!isSuccess(result) || isHaRequest(result.upid)))
        failWithoutEffect(result, { missing: 'the guest is not running' });
      return await startTask(context, step, () => startGuest(client, address, { signal }));
    } catch (error) {
      return keepStoppedGuest(context, step, error);
    }
  }
  return journal.writeStep(step, { phase: 'REGISTERING', upid: null, attempts: 0 });
}

/** Continues with a warning if the start will not be retried, because a rollback would delete a complete guest. */
function keepStoppedGuest(context: StepContext, step: StepRow, error: unknown): Promise<StepRow> {
  const failure = isProxmoxError(error) ? toFailure(error) : error;
  if (context.signal.aborted || !(failure instanceof StepFailure)) throw error;
  if (failure.action === 'retry' && !isLastAttempt(context, step, { failure, attempts: step.attempts + 1 }))
    throw error;
  const startError = `Guest ${step.vmid} was created but could not be started: ${failure.message}`;
  const parameters = formatCloneState({ ...readCloneState(step), startError });
  return context.journal.writeStep(step, { phase: 'REGISTERING', upid: null, attempts: 0, parameters });
}

/** Returns whether the task result shows that the guest was started successfully. */
function wasStarted(result: TaskResult | undefined): boolean {
  return result !== undefined && isSuccess(result) && /^(?:qm|vz)start$/.test(parseUpid(result.upid).type);
}

async function startTask(
  context: StepContext,
  step: StepRow,
  begin: () => Promise<string>,
): Promise<StepRow> {
  try {
    return await context.journal.writeStep(step, { upid: await begin() });
  } catch (error) {
    if (!isProxmoxError(error, 'ALREADY_RUNNING')) throw error;
    return context.journal.writeStep(step, { phase: 'REGISTERING', upid: null, attempts: 0 });
  }
}

async function isRunning({ client, signal }: StepContext, { address }: PresentGuest): Promise<boolean> {
  const { status } = await getGuestStatus(client, address, { signal });
  return status === 'running';
}
