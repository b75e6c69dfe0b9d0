import { HubError } from '../lib/hub-error.ts';
import { withSpan } from '../telemetry/tracing.ts';
import { describeException, isInterruption } from './exceptions.ts';
import {
  Stopped,
  type ConcurrencyGroup,
  type ConcurrencyLimits,
  type JobHandlers,
  type RunContext,
  type StepResources,
} from './handlers.ts';
import { maxBackoffMs, findNextRun, isBlockedRollback, isDue, mustYield, runPriorities } from './queue.ts';
import { isFinal, type RunRow, type StepRow } from './rows.ts';
import { abandonStep, runStep } from './step-executor.ts';
import { readPredecessors } from './step-state.ts';

/** The in-memory state of a run while its steps execute. */
interface Execution {
  context: RunContext;
  run: RunRow;
  cancelled: AbortSignal;
  /** When this execution began, in epoch milliseconds. */
  resumedAt: number;
  /** When this execution first noticed the cancellation, in epoch milliseconds. */
  cancelledAt?: number;
  /** Aborted when this server stops executing the run for any reason. */
  signal: AbortSignal;
  /** The steps executing in this process, by ID. */
  active: Map<number, StepRow>;
  /** The first error that could not be recorded on its step. Such an error interrupts the whole run. */
  failure?: { error: unknown };
}

/**
 * Executes a run's steps within the concurrency limits, resuming interrupted steps first. Rejects if this
 * server must abandon the run.
 *
 * @returns True if all steps have finished. False if the run yields because the cluster is paused, an urgent
 * run is waiting, or the remaining steps only wait for retries or detached tasks.
 */
export async function executeSteps(
  context: RunContext,
  run: RunRow,
  cancelled: AbortSignal,
): Promise<boolean> {
  const { wakeSignal } = context.cluster;
  const controller = new AbortController();
  const signal = AbortSignal.any([context.signal, controller.signal]);
  const resumedAt = context.engine.clock.now();
  const execution: Execution = { context, run, cancelled, resumedAt, signal, active: new Map() };
  try {
    for (;;) {
      const remaining = await startReadySteps(execution);
      if (remaining.state === 'NONE' || remaining.state === 'YIELDING') return remaining.state === 'NONE';
      if (cancelled.aborted) await checkCancellation(execution);
      if (remaining.state === 'BACKING_OFF' && (await hasWaitingRun(context, run))) {
        const until = Math.min(remaining.nextRetryAt, context.engine.clock.now() + maxBackoffMs);
        context.cluster.deferredRuns.set(run.id, new Date(until));
        return false;
      }
      // Do not suspend a cancelled run. The queue ignores the deferral of a cancelled run (see `isRunnable`), so the
      // run would be resumed and suspended again in a tight loop.
      if (remaining.state === 'DETACHED' && !cancelled.aborted && (await hasWaitingRun(context, run))) {
        const { clock, intervals } = context.engine;
        context.cluster.deferredRuns.set(run.id, new Date(clock.now() + intervals.pollMs));
        return false;
      }
      await wakeSignal.wait(computeWaitMs(context, remaining.nextRetryAt), context.signal);
    }
  } finally {
    // Proxmox tasks keep running, possibly for hours. The server that resumes the run adopts them.
    controller.abort(new Stopped('Run execution was suspended'));
    // Wait for the active steps to notice the aborted signal and return.
    while (execution.active.size > 0) await wakeSignal.wait(1_000, new AbortController().signal);
  }
}

/** How long a cancelled run waits without progress for its rollbacks and other uninterruptible phases. */
const cancellationGraceMs = 15 * 60_000;

/** Thrown when a cancelled run has made no progress for `cancellationGraceMs`. Its unfinished steps then fail. */
export class CancellationStalled extends HubError {}

/** Ensures that cancelling frees the cluster even if a task cannot be stopped. @throws {CancellationStalled} */
async function checkCancellation(execution: Execution): Promise<void> {
  const { store, clock } = execution.context.engine;
  const now = clock.now();
  execution.cancelledAt ??= now;
  if (now - execution.cancelledAt < cancellationGraceMs) return;
  const run = await store.prisma.replicationRun.findUniqueOrThrow({ where: { id: execution.run.id } });
  if (now - Number(run.advancedAt) < cancellationGraceMs) return;
  throw new CancellationStalled(
    'CANCELLATION_STALLED',
    'The run was cancelled, but its work in Proxmox did not end. An incomplete guest may remain until a later run can remove it.',
  );
}

async function hasWaitingRun({ engine, cluster }: RunContext, { id }: RunRow): Promise<boolean> {
  return (await findNextRun(engine, cluster, { excludeId: id })) !== undefined;
}

interface RemainingWork {
  state: 'NONE' | 'ACTIVE' | 'BACKING_OFF' | 'YIELDING' | 'DETACHED';
  /** Time of the earliest pending retry in epoch milliseconds, or Infinity if no retry is pending. */
  nextRetryAt: number;
}

/** Starts every step that is ready and returns a summary of the work that remains in the run. */
async function startReadySteps(execution: Execution): Promise<RemainingWork> {
  const { context, run, active, cancelled } = execution;
  const { engine } = context;
  if (execution.failure !== undefined) throw execution.failure.error;
  context.signal.throwIfAborted();
  const steps = await readSteps(context, run);
  const open = steps.filter((step) => !isFinal(step));
  const now = engine.clock.now();
  for (const step of open.filter(({ id }) => !active.has(id)))
    if (cancelled.aborted || (step.phase !== 'PLANNED' && isDue(step, now))) startStep(execution, step);
  const canYield = runPriorities[run.kind] === 'BACKGROUND' && open.some(({ phase }) => phase === 'PLANNED');
  const isYielding = canYield && !cancelled.aborted && (await mustYield(engine, run.clusterId));
  if (!cancelled.aborted && !isYielding)
    await startPlannedSteps(execution, steps).catch((error: unknown) =>
      abandonUnschedulable(execution, open, error),
    );
  const nextRetryAt = findNextRetry(open, now);
  return {
    state: classifyRemainingWork(engine.handlers, {
      open,
      isYielding,
      active: active.size,
      nextRetryAt,
      now,
      resumedAt: execution.resumedAt,
    }),
    nextRetryAt,
  };
}

function classifyRemainingWork(
  { steps }: JobHandlers,
  facts: {
    open: readonly StepRow[];
    isYielding: boolean;
    active: number;
    nextRetryAt: number;
    now: number;
    resumedAt: number;
  },
): RemainingWork['state'] {
  const { open, isYielding, active, nextRetryAt, now, resumedAt } = facts;
  const isDetached = (step: StepRow) =>
    isBlockedRollback(step, now, resumedAt) || (steps[step.kind].isDetached?.(step) ?? false);
  const isWaiting = open.every((step) => step.phase === 'PLANNED' || isDetached(step));
  if (active > 0) return isWaiting && open.some(isDetached) ? 'DETACHED' : 'ACTIVE';
  if (open.length === 0) return 'NONE';
  // Steps that have started must finish before the run yields.
  if (isYielding && open.every(({ phase }) => phase === 'PLANNED')) return 'YIELDING';
  return Number.isFinite(nextRetryAt) ? 'BACKING_OFF' : 'ACTIVE';
}

function findNextRetry(open: readonly StepRow[], now: number): number {
  const retryTimes = open.filter((step) => !isDue(step, now)).map(({ notBefore }) => Number(notBefore));
  return Math.min(Number.POSITIVE_INFINITY, ...retryTimes);
}

/** Returns the time until the next poll or the next retry, whichever comes first. */
function computeWaitMs({ engine }: RunContext, nextRetryAt: number): number {
  return Math.max(0, Math.min(engine.intervals.pollMs, nextRetryAt - engine.clock.now()));
}

async function startPlannedSteps(execution: Execution, steps: readonly StepRow[]): Promise<void> {
  const { context, run, active } = execution;
  const now = context.engine.clock.now();
  const waiting = steps.filter(({ id, phase }) => phase === 'PLANNED' && !active.has(id));
  if (waiting.length === 0) return;
  const { handlers, scheduler } = context.engine;
  const limits = await scheduler.readLimits(run.clusterId);
  const states = new Map(steps.map((step) => [step.token, step]));
  const ready = waiting.filter((step) => isDue(step, now) && isUnblocked(step, states));
  // A started step keeps its concurrency slot while it waits for a retry.
  const backingOff = steps.filter(
    (step) => !isFinal(step) && step.phase !== 'PLANNED' && !active.has(step.id),
  );
  // The resources that a concurrency group assigns to a step, such as its source, are not stored until the step leaves
  // PLANNED. Until then, use the row in memory, which has them.
  const working = steps
    .filter(({ id }) => active.has(id))
    .map((step) => (step.phase === 'PLANNED' ? (active.get(step.id) ?? step) : step));
  const { running = [], blocked } = Object.groupBy([...working, ...backingOff], (step) =>
    isBlockedRollback(step, now, execution.resumedAt) ? 'blocked' : 'running',
  );
  const selected = selectSteps(handlers, { ready, running, all: steps, limits }, blocked);
  for (const step of selected) startStep(execution, step);
  if (selected.length > 0)
    await updateOverlap(
      execution,
      waiting.filter(({ id }) => !active.has(id)),
      limits,
    );
}

/**
 * Handles an exception that was thrown while selecting the steps to start. Finds the responsible steps by scheduling
 * each one alone, and fails them so that the others can proceed. Rethrows the exception if no single step causes it.
 */
async function abandonUnschedulable(
  execution: Execution,
  open: readonly StepRow[],
  error: unknown,
): Promise<void> {
  const { context, run, active } = execution;
  if (isInterruption(error, context.signal)) throw error;
  const limits = await context.engine.scheduler.readLimits(run.clusterId);
  const broken = open.filter(
    (step) => !active.has(step.id) && !isSchedulable(context.engine.handlers, step, limits),
  );
  if (broken.length === 0) throw error;
  for (const step of broken) await abandonAfterException(execution, step, error);
  context.cluster.wakeSignal.notify();
}

function isSchedulable(handlers: JobHandlers, step: StepRow, limits: ConcurrencyLimits): boolean {
  try {
    readPredecessors(step);
    selectSteps(handlers, { ready: [step], running: [], all: [step], limits });
    return true;
  } catch {
    return false;
  }
}

/**
 * Fails a step after an exception outside its phase handlers, for example from invalid stored parameters. The usual
 * recovery by a retry or a rollback is not possible there.
 */
async function abandonAfterException(
  { context, signal }: Execution,
  { id }: StepRow,
  error: unknown,
): Promise<void> {
  if (isInterruption(error, signal)) throw error;
  const { store, logger } = context.engine;
  logger.error({ err: error, stepId: id }, 'Step abandoned after an unexpected error');
  const step = await store.prisma.replicationStep.findUniqueOrThrow({ where: { id } });
  if (!isFinal(step)) await abandonStep(context, step, describeException(error));
}

/**
 * Stores the handlers' estimate of future parallel work, which `estimateRunEnd` uses to adjust its
 * prediction.
 */
async function updateOverlap(
  execution: Execution,
  waiting: readonly StepRow[],
  limits: ConcurrencyLimits,
): Promise<void> {
  const { context, run, active } = execution;
  let overlapBytes = 0n;
  for (const [kind, running] of Map.groupBy(active.values(), (step) => step.kind)) {
    const sameKind = waiting.filter((step) => step.kind === kind);
    overlapBytes += BigInt(
      context.engine.handlers.steps[kind].estimateOverlap?.(sameKind, running, limits) ?? 0,
    );
  }
  if (overlapBytes !== run.overlapBytes)
    execution.run = await context.journal.writeRun(run, { overlapBytes });
}

/** Selects the steps to start, applying the limits of each step's kind and concurrency group. */
function selectSteps(
  { steps: handlers }: JobHandlers,
  { ready, running, all, limits }: Parameters<ConcurrencyGroup>[0],
  blocked: readonly StepRow[] = [],
): StepRow[] {
  const admitted: StepRow[] = [];
  for (const step of ready) {
    const listActive = () => [...running, ...admitted].filter(({ kind }) => kind === step.kind);
    if (handlers[step.kind].canStart?.(step, listActive(), blocked) ?? true) admitted.push(step);
  }
  const getGroup = (step: StepRow) => handlers[step.kind].concurrencyGroup(step);
  const active = Map.groupBy(running, getGroup);
  return [...Map.groupBy(admitted, getGroup)].flatMap(([group, steps]) =>
    group({ ready: steps, running: active.get(group) ?? [], all, limits }),
  );
}

function startStep(execution: Execution, step: StepRow): void {
  const { context, active } = execution;
  active.set(step.id, step);
  traceStep(execution, step)
    .catch((error: unknown) => abandonAfterException(execution, step, error))
    .catch((error: unknown) => {
      execution.failure ??= { error };
    })
    .finally(() => {
      active.delete(step.id);
      context.cluster.wakeSignal.notify();
    });
}

function traceStep({ context, cancelled, signal }: Execution, step: StepRow): Promise<void> {
  const { id, kind, vmid, sourceVmid } = step;
  const details = { 'template_hub.source_vmid': sourceVmid ?? undefined };
  return withSpan({ name: `step ${kind}`, about: { step: id, vmid }, details }, async (annotate) => {
    const handler = context.engine.handlers.steps[kind];
    const ended = await runStep({
      context: { ...toStepResources(context), signal },
      step,
      cancelled,
      handler,
    });
    annotate({ about: { vmid: ended.vmid }, details: { 'template_hub.phase': ended.phase } });
  });
}

function toStepResources({ engine, cluster, lease, journal, progress, signal }: RunContext): StepResources {
  const { store, clock, random, logger, step: settings } = engine;
  const readReservePercent = (clusterId: string) => engine.scheduler.readReservePercent(clusterId);
  return {
    client: cluster.client,
    store,
    journal,
    progress,
    lease,
    clock,
    random,
    logger,
    settings,
    signal,
    readReservePercent,
  };
}

export function readSteps({ engine }: RunContext, { id }: RunRow): Promise<StepRow[]> {
  return engine.store.prisma.replicationStep.findMany({ where: { runId: id }, orderBy: { id: 'asc' } });
}

/**
 * Returns whether all predecessors have finished. A failed predecessor also unblocks the step, which then
 * fails with the predecessor's error.
 */
function isUnblocked(step: StepRow, byToken: ReadonlyMap<string, StepRow>): boolean {
  return readPredecessors(step).every((token) => {
    const predecessor = byToken.get(token);
    return predecessor === undefined || isFinal(predecessor);
  });
}
