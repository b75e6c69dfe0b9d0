import type { ProblemCode } from '../domain/problem-codes.ts';
import { formatCause, type Reason } from '../domain/reason.ts';
import { endSentence } from '../domain/sentence.ts';
import { computeBackoff } from '../lib/backoff.ts';
import type { ProxmoxClient } from '../proxmox/client.ts';
import { getRetryAfterMs, isProxmoxError, ProxmoxError } from '../proxmox/errors.ts';
import { Attempt } from './attempt.ts';
import { describeException, isInterruption } from './exceptions.ts';
import type { RunContext, StepContext, StepHandler, StepResources } from './handlers.ts';
import { isDue } from './queue.ts';
import { isFinal, type StepRow } from './rows.ts';
import { isRepeatedFailure, StepFailure, toFailure } from './step-failure.ts';
import { formatAdvice, type RollbackOutcome, updateRollbackState, readRollbackState } from './step-state.ts';

export interface StepRun {
  context: StepResources;
  step: StepRow;
  /** Aborted with `Cancelled` when the run is cancelled. */
  cancelled: AbortSignal;
  handler: StepHandler;
}

/**
 * Executes a step from its stored phase until it finishes, returns to PLANNED or must wait for a retry.
 * Rejects if this server must abandon the step; any server can then resume it from its row.
 */
export async function runStep(run: StepRun): Promise<StepRow> {
  const { context, step } = run;
  let current = step;
  let attempt = new Attempt(step);
  for (let first = true; !isFinal(current) && (first || !isWaiting(context, current)); first = false) {
    const next = await advance({ ...run, step: current }, attempt);
    if (next.phase !== current.phase || next.attempts > current.attempts) attempt = new Attempt(next);
    current = next;
  }
  return current;
}

function isWaiting({ clock }: StepResources, step: StepRow): boolean {
  return step.phase === 'PLANNED' || !isDue(step, clock.now());
}

async function advance(
  { context: resources, step, cancelled, handler }: StepRun,
  attempt: Attempt,
): Promise<StepRow> {
  const context = attempt.createContext(resources);
  const ignoresCancellation = isUninterruptible(handler, step);
  const signal = ignoresCancellation ? context.signal : AbortSignal.any([context.signal, cancelled]);
  const client = completeSentWrites(resources, signal);
  const interruptible = attempt.createContext({ ...resources, signal, client });
  try {
    signal.throwIfAborted();
    await awaitBackoff(interruptible, step);
    return await runPhase(interruptible, step, handler);
  } catch (error) {
    if (isInterruption(error, context.signal)) throw error;
    if (signal.aborted) return cancel(context, step.id, handler);
    const latest = await reload(context, step.id);
    return recover(context, latest, { handler, failure: toStepFailure(error, context, latest) });
  }
}

/**
 * Returns a client on which cancellation prevents a write but does not abort one that was already sent. The
 * response contains the UPID, without which the rollback could not stop the task and would wait for the whole
 * copy. A shutdown or a lost lease still aborts the request.
 */
function completeSentWrites({ client, signal }: StepResources, cancellable: AbortSignal): ProxmoxClient {
  return {
    ...client,
    call: (call) => {
      if (call.method === 'GET' || call.signal !== cancellable) return client.call(call);
      const beforeSending = () => {
        cancellable.throwIfAborted();
        call.beforeSending?.();
      };
      return client.call({ ...call, signal, beforeSending });
    },
  };
}

function isUninterruptible({ uninterruptible }: StepHandler, { phase }: StepRow): boolean {
  return phase === 'ROLLING_BACK' || uninterruptible.includes(phase);
}

function runPhase(context: StepContext, step: StepRow, { phases }: StepHandler): Promise<StepRow> {
  const phase = phases[step.phase];
  if (phase !== undefined) return phase(context, step);
  const message = `Step ${step.id} is in phase ${step.phase}, which the ${step.kind} handler does not define.`;
  throw new StepFailure('leave', { code: 'INTERNAL', message });
}

async function awaitBackoff({ clock, signal }: StepContext, step: StepRow): Promise<void> {
  const now = clock.now();
  if (!isDue(step, now)) await clock.sleep(Number(step.notBefore) - now, signal);
}

function toStepFailure(error: unknown, context: StepContext, step: StepRow): StepFailure {
  if (error instanceof StepFailure) return error;
  if (isProxmoxError(error)) return toFailure(error);
  context.logger.error(
    { err: error, stepId: step.id, phase: step.phase },
    'Step failed with an unexpected error',
  );
  return new StepFailure('retry', describeException(error), error);
}

async function reload(context: StepContext, id: number): Promise<StepRow> {
  return context.store.prisma.replicationStep.findUniqueOrThrow({ where: { id } });
}

async function cancel(context: StepContext, id: number, handler: StepHandler): Promise<StepRow> {
  const step = await reload(context, id);
  if (isFinal(step) || isUninterruptible(handler, step)) return step;
  return endAsCancelled(context, step, {
    errorCode: 'CANCELLED' satisfies ProblemCode,
    errorMessage: 'The run was cancelled.',
  });
}

/** Ends a step as CANCELLED. If the step has claimed a VMID, its rollback comes first. */
function endAsCancelled(context: StepContext, step: StepRow, reason: ErrorColumns): Promise<StepRow> {
  if (step.vmid === null) {
    const finishedAt = new Date(context.clock.now());
    return context.journal.writeStep(step, {
      phase: 'CANCELLED',
      finishedAt,
      ...includeAdvice(step, reason),
    });
  }
  return beginRollback(context, step, { verdict: 'CANCEL', reason });
}

const maxOfflineRollbackAttempts = 3;

/** Records a step failure, then retries, rolls back or fails the step as specified by `failure.action`. */
async function recover(
  context: StepContext,
  step: StepRow,
  { handler, failure }: { handler: StepHandler; failure: StepFailure },
): Promise<StepRow> {
  const { journal, settings, clock, random, logger } = context;
  const attempts = step.attempts + 1;
  const last = isLastAttempt(context, step, { failure, attempts });
  const { code: errorCode, message: errorMessage, detail: errorDetail = null } = failure;
  const errorCause = formatCause(failure.reason.cause);
  const reason = { errorCode, errorMessage, errorDetail, errorCause };
  logger.warn({ stepId: step.id, phase: step.phase, attempts, code: failure.code }, failure.message);
  const delayMs = Math.max(
    computeBackoff(attempts, settings.backOff, random),
    getRetryAfterMs(failure.cause),
  );
  const notBefore = new Date(clock.now() + delayMs);
  // A failed request or a bug does not mean that the task failed, so keep the UPID and poll it again.
  const task = failure.cause instanceof ProxmoxError || failure.code === 'INTERNAL' ? {} : { upid: null };
  const retry = { attempts, notBefore, ...task, ...reason };
  if (failure.action === 'replan') return endAsCancelled(context, step, reason);
  const failing = { context, step, handler };
  if (failure.action === 'leave') return failStep(failing, reason);
  if (failure.action === 'roll-back') return rollBackFailure(failing, { verdict: 'RETRY', reason });
  if (failure.action === 'give-up' || last) {
    // If the rollback itself failed, the VMID stays in the row for the next run.
    if (!handler.createsGuest || step.vmid === null || step.phase === 'ROLLING_BACK')
      return failStep(failing, reason);
    return rollBackFailure(failing, { verdict: 'FAIL', reason });
  }
  if (failure.action === 'retry') return journal.writeStep(step, retry);
  const round = handler.restart?.(step, failure) ?? { rounds: 0, change: {} };
  if (round.rounds > settings.rounds) return failStep(failing, { ...reason, vmid: null });
  return journal.writeStep(step, { ...retry, ...round.change, phase: 'PLANNED' });
}

/** Returns true if the attempts are exhausted or the same error keeps recurring. */
export function isLastAttempt(
  { settings }: StepContext,
  step: StepRow,
  { failure, attempts }: { failure: StepFailure; attempts: number },
): boolean {
  // If the guest's node is offline, leave the rollback to the next run so that it does not block other steps.
  const isNodeOffline =
    step.phase === 'ROLLING_BACK' &&
    failure.code === 'NODE_UNREACHABLE' &&
    attempts >= maxOfflineRollbackAttempts;
  return isNodeOffline || attempts >= settings.attempts || isRepeatedFailure(failure, step);
}

interface ErrorColumns {
  errorCode: string;
  errorMessage: string;
  errorDetail?: string | null;
  errorCause?: string | null;
}

interface FailingStep<Context = StepContext> {
  readonly context: Context;
  readonly step: StepRow;
  readonly handler: StepHandler;
}

/**
 * Begins the rollback after a failure.
 *
 * A rollback may decide to keep a nearly finished guest, and return the step to a later phase instead of deleting the
 * guest. The step's `verdict` is then still set. If such a step fails again, it could loop forever, so each further
 * rollback counts as a round and starts after a backoff. After the last round the step fails, and its guest stays for a
 * later run.
 */
async function rollBackFailure(
  failing: FailingStep,
  rollback: { verdict: RollbackOutcome; reason: ErrorColumns },
): Promise<StepRow> {
  const { context, step } = failing;
  const { clock, random, settings } = context;
  const { verdict, rounds } = readRollbackState(step);
  if (verdict === undefined) return beginRollback(context, step, rollback);
  if (rounds >= settings.rounds) return failStep(failing, rollback.reason);
  const notBefore = new Date(clock.now() + computeBackoff(rounds + 1, settings.backOff, random));
  const parameters = updateRollbackState(step, { rounds: rounds + 1 });
  return beginRollback(context, { ...step, parameters }, { ...rollback, notBefore });
}

/** Moves the step to ROLLING_BACK and records whether to retry, fail or cancel the step afterwards. */
function beginRollback(
  { journal }: StepContext,
  step: StepRow,
  { verdict, reason, notBefore }: { verdict: RollbackOutcome; reason: ErrorColumns; notBefore?: Date },
): Promise<StepRow> {
  const parameters = updateRollbackState(step, { verdict, because: reason });
  return journal.writeStep(step, { phase: 'ROLLING_BACK', attempts: 0, parameters, notBefore, ...reason });
}

async function failStep(failing: FailingStep, change: ErrorColumns & { vmid?: null }): Promise<StepRow> {
  const { context, step } = failing;
  const finishedAt = new Date(context.clock.now());
  const columns =
    step.phase === 'ROLLING_BACK'
      ? await includeLeftovers(failing, includeRollbackCause(step, change))
      : change;
  return context.journal.writeStep(step, {
    phase: 'FAILED',
    upid: null,
    finishedAt,
    ...includeAdvice(step, includeRemoteGuest(step, columns)),
  });
}

/**
 * Fails a step that the engine can neither execute nor roll back. Does not read the step's parameters, because invalid
 * parameters may be why the step cannot run. The VMID stays in the row, so that a later run removes the guest.
 */
export async function abandonStep(
  { engine, journal }: Pick<RunContext, 'engine' | 'journal'>,
  step: StepRow,
  { code, message }: Reason,
): Promise<StepRow> {
  const failing = { context: engine, step, handler: engine.handlers.steps[step.kind] };
  const columns = includeRemoteGuest(step, { errorCode: code, errorMessage: message });
  const reason = await includeLeftovers(failing, columns);
  const finishedAt = new Date(engine.clock.now());
  return journal.writeStep(step, { phase: 'FAILED', upid: null, finishedAt, ...reason });
}

/**
 * Appends the handler's description of what the step leaves behind (`describeLeftovers`) to the error message, if the
 * step has claimed a VMID. An error in that handler is only logged, because the step must be marked as failed in any
 * case.
 */
async function includeLeftovers<Change extends ErrorColumns>(
  { context, step, handler }: FailingStep<Pick<StepResources, 'store' | 'logger'>>,
  change: Change,
): Promise<Change> {
  if (step.vmid === null || !handler.describeLeftovers) return change;
  try {
    const remains = await handler.describeLeftovers(context.store.prisma, step);
    return { ...change, errorMessage: `${change.errorMessage.replace(/\.$/, '')}. ${remains}` };
  } catch (error) {
    context.logger.warn({ err: error, stepId: step.id }, 'Failed to list what a failed step leaves');
    return change;
  }
}

/** Names the guest that a failed transfer may have left in its target cluster, where no step tracks it. */
function includeRemoteGuest<Change extends ErrorColumns>(
  { phase, remoteVmid }: StepRow,
  change: Change,
): Change {
  if (remoteVmid === null || !remotePhases.includes(phase)) return change;
  const errorMessage = `${change.errorMessage} (incomplete guest ${remoteVmid} may remain in the target cluster)`;
  return { ...change, errorMessage };
}

/** The phases in which a transfer's guest can be in the target cluster. */
const remotePhases: readonly StepRow['phase'][] = ['MIGRATING', 'CONVERTING', 'REGISTERING', 'ROLLING_BACK'];

/** Adds the warnings of earlier attempts, which may name volumes that they left behind. */
function includeAdvice<Change extends ErrorColumns>(step: StepRow, change: Change): Change {
  const advice = formatAdvice(readRollbackState(step).advice);
  return advice === undefined ? change : { ...change, errorMessage: `${change.errorMessage} ${advice}` };
}

/**
 * Builds the error message of a failed rollback: the error that caused the rollback, if there was one, then what may
 * remain, and then the rollback's own error. The guest may be gone, and only the check of a storage may have failed.
 */
function includeRollbackCause<Change extends ErrorColumns>(step: StepRow, change: Change): Change {
  const { because } = readRollbackState(step);
  const guest = step.vmid === null ? 'the incomplete guest' : `guest ${step.vmid}`;
  const failure = `The rollback could not confirm that ${guest} and its disks are gone: ${change.errorMessage}`;
  if (because === undefined) return { ...change, errorMessage: failure };
  const errorMessage = `${endSentence(because.errorMessage)} ${failure}`;
  return { ...change, errorMessage, errorDetail: change.errorDetail ?? because.errorDetail };
}
