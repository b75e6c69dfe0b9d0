import { computeBackoff } from '../lib/backoff.ts';
import { isProxmoxError, ProxmoxError } from '../proxmox/errors.ts';
import type { RejectionRecord, StepContext, StepHandler } from './handlers.ts';
import { isFinal, type StepRow } from './rows.ts';
import { isRejection, isRepeatedFailure, StepFailure, toFailure } from './step-failure.ts';
import { type RollbackOutcome, updateRollbackState, readRollbackState } from './step-state.ts';

export interface StepRun {
  context: StepContext;
  step: StepRow;
  /** Aborted with `Cancelled` when the run is cancelled. */
  cancelled: AbortSignal;
  handler: StepHandler;
}

/**
 * Brings a step to its end, phase by phase, from whatever phase it is in. Returns it when it is final, went back to
 * PLANNED, or has to wait for its next try. Rejects when this server has to let go of it; the row then says all that the
 * next one needs.
 */
export async function runStep(run: StepRun): Promise<StepRow> {
  const { context, step } = run;
  let current = step;
  for (let first = true; !isFinal(current) && (first || !isWaiting(context, current)); first = false) {
    current = await advance({ ...run, step: current });
  }
  return current;
}

function isWaiting({ clock }: StepContext, { phase, notBefore }: StepRow): boolean {
  return phase === 'PLANNED' || (notBefore?.getTime() ?? 0) > clock.now();
}

async function advance({ context, step, cancelled, handler }: StepRun): Promise<StepRow> {
  const free = isUninterruptible(handler, step);
  const signal = free ? context.signal : AbortSignal.any([context.signal, cancelled]);
  const interruptible = { ...context, signal };
  try {
    signal.throwIfAborted();
    await awaitBackoff(interruptible, step);
    return await runPhase(interruptible, step, handler);
  } catch (error) {
    if (context.signal.aborted) throw error;
    if (signal.aborted) return cancel(context, step.id, handler);
    const latest = await reload(context, step.id);
    return recover(context, latest, { handler, failure: toStepFailure(error, context, latest) });
  }
}

function isUninterruptible({ uninterruptible }: StepHandler, { phase }: StepRow): boolean {
  return phase === 'TAKING_BACK' || uninterruptible.includes(phase);
}

function runPhase(context: StepContext, step: StepRow, { phases }: StepHandler): Promise<StepRow> {
  const phase = phases[step.phase];
  if (phase !== undefined) return phase(context, step);
  const message = `Step ${step.id} is in phase ${step.phase}, which the ${step.kind} handler does not define.`;
  throw new StepFailure('leave', { code: 'INTERNAL', message });
}

async function awaitBackoff({ clock, signal }: StepContext, { notBefore }: StepRow): Promise<void> {
  const pause = (notBefore?.getTime() ?? 0) - clock.now();
  if (pause > 0) await clock.sleep(pause, signal);
}

/** What a failure of the store or a lost lease means is not the step's to say. */
function toStepFailure(error: unknown, context: StepContext, step: StepRow): StepFailure {
  if (error instanceof StepFailure) return error;
  if (isProxmoxError(error)) return toFailure(error);
  context.logger.error({ err: error, stepId: step.id, phase: step.phase }, 'step broke off');
  throw error;
}

async function reload(context: StepContext, id: number): Promise<StepRow> {
  return context.store.prisma.replicationStep.findUniqueOrThrow({ where: { id } });
}

async function cancel(context: StepContext, id: number, handler: StepHandler): Promise<StepRow> {
  const step = await reload(context, id);
  if (isFinal(step) || isUninterruptible(handler, step)) return step;
  const reason = { errorCode: 'CANCELLED', errorMessage: 'The run was cancelled.' };
  if (step.vmid === null) {
    const finishedAt = new Date(context.clock.now());
    return context.journal.writeStep(step, { phase: 'CANCELLED', finishedAt, ...reason });
  }
  return beginRollback(context, step, { verdict: 'CANCEL', reason });
}

/** Tries of taking back what is on a node that does not answer. */
const maxOfflineRollbackAttempts = 3;

/** Writes what follows from a failure. */
async function recover(
  context: StepContext,
  step: StepRow,
  { handler, failure }: { handler: StepHandler; failure: StepFailure },
): Promise<StepRow> {
  const { journal, settings, clock, random, logger } = context;
  const attempts = step.attempts + 1;
  const last = isLastAttempt(context, step, { failure, attempts });
  const memory = isRejected(step, failure) ? await describeRejection(context, step, handler) : {};
  const { code: errorCode, message: errorMessage, detail: errorDetail = null } = failure;
  const reason = { errorCode, errorMessage, errorDetail, ...memory };
  logger.warn({ stepId: step.id, phase: step.phase, attempts, code: failure.code }, failure.message);
  const notBefore = new Date(clock.now() + computeBackoff(attempts, settings.backOff, random));
  // A request that failed says nothing about the task: it is asked for again.
  const task = failure.cause instanceof ProxmoxError ? {} : { upid: null };
  const again = { attempts, notBefore, ...task, ...reason };
  if (failure.action === 'leave') return failStep(context, step, reason);
  if (failure.action === 'take-back') return beginRollback(context, step, { verdict: 'RETRY', reason });
  if (failure.action === 'give-up' || last) return giveUp(context, step, { handler, reason });
  if (failure.action === 'retry') return journal.writeStep(step, again);
  const round = handler.restart?.(step, failure) ?? { rounds: 0, change: {} };
  if (round.rounds > settings.rounds) return failStep(context, step, { ...reason, vmid: null });
  return journal.writeStep(step, { ...again, ...round.change, phase: 'PLANNED' });
}

/** Whether there is to be no other try: too many were made, or they all end in the same words. */
function isLastAttempt(
  { settings }: StepContext,
  step: StepRow,
  { failure, attempts }: { failure: StepFailure; attempts: number },
): boolean {
  // What lies on a node that is off is taken up by the next pass; until then it must not hold up the others.
  const away =
    step.phase === 'TAKING_BACK' &&
    failure.code === 'NODE_UNREACHABLE' &&
    attempts >= maxOfflineRollbackAttempts;
  return away || attempts >= settings.attempts || isRepeatedFailure(failure, step);
}

/** Whether Proxmox would say the same the next time. */
function isRejected(step: StepRow, failure: StepFailure): boolean {
  const final = failure.action === 'give-up' || isRepeatedFailure(failure, step);
  return final && isRejection(failure) && step.phase !== 'TAKING_BACK';
}

interface ErrorColumns extends RejectionRecord {
  errorCode: string;
  errorMessage: string;
  errorDetail?: string | null;
}

async function describeRejection(
  context: StepContext,
  step: StepRow,
  handler: StepHandler,
): Promise<RejectionRecord> {
  return handler.describeRejection?.(context, step) ?? { refusedAt: new Date(context.clock.now()) };
}

/** Rolls back what the step created. If the rollback itself failed, the VMID stays in the row for the next run. */
function giveUp(
  context: StepContext,
  step: StepRow,
  { handler, reason }: { handler: StepHandler; reason: ErrorColumns },
): Promise<StepRow> {
  if (!handler.createsGuest || step.vmid === null || step.phase === 'TAKING_BACK')
    return failStep(context, step, reason);
  return beginRollback(context, step, { verdict: 'FAIL', reason });
}

/** What the step made so far is to be removed; the verdict says what follows then. */
function beginRollback(
  { journal }: StepContext,
  step: StepRow,
  { verdict, reason }: { verdict: RollbackOutcome; reason: ErrorColumns },
): Promise<StepRow> {
  const { refusedAt: _refusedAt, ...because } = reason;
  const parameters = updateRollbackState(step, { verdict, because });
  return journal.writeStep(step, { phase: 'TAKING_BACK', attempts: 0, parameters, ...reason });
}

function failStep(
  { journal, clock }: StepContext,
  step: StepRow,
  change: ErrorColumns & { vmid?: null },
): Promise<StepRow> {
  const finishedAt = new Date(clock.now());
  const told = step.phase === 'TAKING_BACK' ? includeRollbackCause(step, change) : change;
  return journal.writeStep(step, { phase: 'FAILED', upid: null, finishedAt, ...told });
}

/** Why it was to be taken back, and why it could not be: that is what is left to be done. */
function includeRollbackCause<Change extends ErrorColumns>(step: StepRow, change: Change): Change {
  const { because } = readRollbackState(step);
  if (because === undefined) return change;
  const errorMessage = `${because.errorMessage} (and what was made of it is still there: ${change.errorMessage})`;
  return { ...change, errorMessage, errorDetail: change.errorDetail ?? because.errorDetail };
}
