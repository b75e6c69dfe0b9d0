import type { HubEventKind } from '../../prisma/types.ts';
import { isCode } from '../domain/problem-codes.ts';
import type { Reason } from '../domain/reason.ts';
import { computeBackoff } from '../lib/backoff.ts';
import { createWakeSignal } from '../lib/concurrency.ts';
import { stopTask } from '../proxmox/endpoints/tasks.ts';
import type { Database } from '../store/database.ts';
import { discountQueueTime } from './advance.ts';
import { describeException, isInterruption } from './exceptions.ts';
import { Cancelled, type PlanFailure, type RunContext, type RunHandler } from './handlers.ts';
import { clusterLeaseName, guardClient } from './lease.ts';
import { sumSteps } from './progress.ts';
import { isFinal, type RunOutcome, type RunRow, type StepRow } from './rows.ts';
import { abandonStep } from './step-executor.ts';
import { CancellationStalled, executeSteps, readSteps } from './step-scheduler.ts';

const maxPlanAttempts = 4;
/** Maximum number of times a run handler may add follow-up steps. */
const maxFollowUps = 2;

/**
 * Starts or resumes a run and executes it until it finishes or yields to other runs. Rejects if this server
 * must abandon the run, for example on shutdown or loss of the lease.
 */
export async function executeRun(context: RunContext, run: RunRow): Promise<RunRow> {
  const cancelled = new AbortController();
  const stopWatching = watchCancellation(context, run, () =>
    cancelled.abort(new Cancelled('The run was cancelled')),
  );
  try {
    const now = new Date(context.engine.clock.now());
    const started = await context.journal.writeRun(run, {
      status: 'RUNNING',
      startedAt: run.startedAt ?? now,
      advancedAt: discountQueueTime(run, now.getTime()),
      requeuedAt: null,
    });
    return await executeWithRetries(context, started, cancelled.signal);
  } finally {
    stopWatching();
  }
}

/**
 * Executes the run, and repeats it with a backoff after an exception that no step has handled. After the last attempt,
 * the run fails.
 */
async function executeWithRetries(context: RunContext, run: RunRow, cancelled: AbortSignal): Promise<RunRow> {
  const { clock, logger, random, step: settings } = context.engine;
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await executeOnce(context, run, cancelled);
    } catch (error) {
      if (isInterruption(error, context.signal)) throw error;
      if (error instanceof CancellationStalled) {
        await stopTasks(context, run);
        return abandonRun(context, run, { code: 'CANCELLATION_STALLED', message: error.message });
      }
      logger.error({ err: error, runId: run.id, attempt }, 'Run failed with an unexpected error');
      if (attempt >= settings.attempts) return abandonRun(context, run, describeException(error));
    }
    await clock.sleep(computeBackoff(attempt, settings.backOff, random), context.signal);
  }
}

async function executeOnce(context: RunContext, run: RunRow, cancelled: AbortSignal): Promise<RunRow> {
  const failure = await planWithRetries(context, run, cancelled);
  if (failure !== undefined && !(await hasSteps(context, run))) return finish(context, run);
  const executed = (await executeSteps(context, run, cancelled)) && (await followUp(context, run, cancelled));
  return executed ? finish(context, run) : requeue(context, run);
}

/**
 * Tries to stop the Proxmox tasks of a run whose cancellation has stalled. This includes the tasks that a cancellation
 * normally lets finish, such as a deletion. A hung task may hold the lock of its storage, which every other copy
 * needs (`cluster_lock_storage` in pve-storage).
 */
async function stopTasks(context: RunContext, run: RunRow): Promise<void> {
  const { engine, cluster, lease, signal } = context;
  for (const step of await readSteps(context, run)) {
    if (isFinal(step) || step.upid === null) continue;
    await stopTask(guardClient(cluster.client, lease), step.upid, { signal }).catch((error: unknown) => {
      if (isInterruption(error, signal)) throw error;
      engine.logger.warn({ err: error, stepId: step.id }, 'Failed to stop the task of a cancelled step');
    });
  }
}

/**
 * Fails a run's unfinished steps and finishes the run, so that the cluster is free for other runs. Errors are logged
 * and skipped. If finishing the run throws, it is finished again without the run handler's callbacks.
 */
async function abandonRun(context: RunContext, run: RunRow, reason: Reason): Promise<RunRow> {
  const { engine, journal, signal } = context;
  const skip = (error: unknown) => {
    if (isInterruption(error, signal)) throw error;
    engine.logger.error({ err: error, runId: run.id }, 'Skipped a part of finishing the run');
    return undefined;
  };
  await journal.writeRun(run, { errorCode: reason.code, errorMessage: reason.message });
  for (const step of await readSteps(context, run))
    if (!isFinal(step)) await abandonStep(context, step, reason).catch(skip);
  return (await finish(context, run).catch(skip)) ?? finish(context, run, {});
}

/** Requeues a run that cannot make progress, so that it does not block other runs. */
function requeue({ engine, journal }: RunContext, run: RunRow): Promise<RunRow> {
  engine.logger.info(
    { runId: run.id, clusterId: run.clusterId },
    'Returned the run to the queue because it is paused, cannot proceed yet, or yields to an urgent run',
  );
  return journal.writeRun(run, { status: 'QUEUED', requeuedAt: new Date(engine.clock.now()) });
}

/** Creates the run's steps, unless they already exist or the run handler has no `plan` method. */
async function planWithRetries(
  context: RunContext,
  run: RunRow,
  cancelled: AbortSignal,
): Promise<PlanFailure | undefined> {
  const { engine } = context;
  if (engine.handlers.runs[run.kind].plan === undefined || cancelled.aborted) return undefined;
  if (await hasSteps(context, run)) return undefined;
  for (let attempt = 1; ; attempt += 1) {
    const failure = await planOnce(context, run);
    // Store the error after every attempt, or clear an earlier one. Users then see it while planning is still being
    // retried, and `finish` can derive the run's outcome from it even after a restart of the server.
    if (failure !== undefined || attempt > 1 || run.errorCode !== null)
      await context.journal.writeRun(run, {
        errorCode: failure?.code ?? null,
        errorMessage: failure?.message ?? null,
      });
    const isLastAttempt =
      failure === undefined || failure.final === true || attempt >= maxPlanAttempts || cancelled.aborted;
    if (isLastAttempt || (await hasSteps(context, run))) return failure;
    await engine.clock.sleep(computeBackoff(attempt, engine.step.backOff, engine.random), context.signal);
  }
}

async function hasSteps({ engine }: RunContext, { id: runId }: RunRow): Promise<boolean> {
  return (await engine.store.prisma.replicationStep.count({ where: { runId } })) > 0;
}

/** Makes one planning attempt and converts exceptions to plan failures. */
async function planOnce(context: RunContext, run: RunRow): Promise<PlanFailure | undefined> {
  try {
    return await context.engine.handlers.runs[run.kind].plan?.(context, run);
  } catch (error) {
    if (isInterruption(error, context.signal)) throw error;
    const failure = describeException(error);
    if (failure.code === 'INTERNAL')
      context.engine.logger.error({ err: error, runId: run.id }, 'Planning failed with an unexpected error');
    return failure;
  }
}

/** Executes the steps that the run handler adds. Returns false if the run must be requeued. */
async function followUp(context: RunContext, run: RunRow, cancelled: AbortSignal): Promise<boolean> {
  const handler = context.engine.handlers.runs[run.kind];
  if (handler.followUp === undefined) return true;
  for (let round = 0; round < maxFollowUps && !cancelled.aborted; round += 1) {
    const steps = await readSteps(context, run);
    if (!steps.some(({ phase, errorCode }) => phase === 'DONE' || isCode(errorCode, 'NODE_UNREACHABLE')))
      return true;
    if ((await handler.followUp(context, run)) === 0) return true;
    if (!(await executeSteps(context, run, cancelled))) return false;
  }
  return true;
}

async function finish(
  context: RunContext,
  run: RunRow,
  handler: RunHandler = context.engine.handlers.runs[run.kind],
): Promise<RunRow> {
  const { engine, journal } = context;
  const steps = await readSteps(context, run);
  const { cancelRequestedAt, errorCode, errorMessage } =
    await engine.store.prisma.replicationRun.findUniqueOrThrow({
      where: { id: run.id },
    });
  let outcome = computeOutcome(steps, cancelRequestedAt !== null);
  // An incomplete plan may lack steps, so completing it is not a success.
  if (outcome === 'SUCCEEDED' && errorCode !== null) outcome = steps.length > 0 ? 'PARTIAL' : 'FAILED';
  const failed = steps.find(({ phase }) => phase === 'FAILED');
  const blocked = outcome === 'SUCCEEDED' ? await handler.findBlocked?.(run) : undefined;
  if (blocked) outcome = 'BLOCKED';
  const reason = {
    errorCode: failed?.errorCode ?? blocked?.code ?? errorCode,
    errorMessage: failed?.errorMessage ?? blocked?.message ?? errorMessage,
  };
  const finishedAt = new Date(engine.clock.now());
  const change = { status: 'FINISHED', outcome, finishedAt, ...sumSteps(steps), ...reason } as const;
  const finished = await journal.writeRun(run, change, async (database, row) => {
    await handler.onFinished?.(database, row);
    const isTolerated = outcome === 'FAILED' && (await handler.isTolerated?.(database, row));
    // Write the event last: webhook queueing locks the change table before the event table.
    await writeEvent(database, { ...row, isTolerated }, finishedAt);
  });
  const { id: runId, kind, clusterId, stepsDone, stepsTotal } = finished;
  // Clients may be waiting for this run on another server.
  await engine.store.notifications.send(clusterLeaseName(clusterId));
  engine.logger.info({ runId, kind, clusterId, outcome, stepsDone, stepsTotal, ...reason }, 'Run finished');
  return finished;
}

async function writeEvent(database: Database, run: RunRow & FinishedRun, at: Date): Promise<void> {
  const kind = findRunEvent(run);
  if (kind === undefined) return;
  const { id: runId, clusterId, family, outcome, errorCode: code, errorMessage: message } = run;
  await database.hubEvent.create({ data: { at, kind, clusterId, runId, family, outcome, code, message } });
}

/** Derives a run's outcome from its steps. A run without steps succeeds unless it was cancelled. */
export function computeOutcome(steps: readonly Pick<StepRow, 'phase'>[], cancelled: boolean): RunOutcome {
  const done = steps.filter(({ phase }) => phase === 'DONE').length;
  if (cancelled) return done > 0 && done === steps.length ? 'SUCCEEDED' : 'CANCELLED';
  // In a run that was not cancelled, a CANCELLED step is no failure. Either its plan was outdated, or it only removed a
  // guest that an earlier run had left behind.
  if (steps.every(({ phase }) => phase === 'DONE' || phase === 'CANCELLED')) return 'SUCCEEDED';
  return done > 0 ? 'PARTIAL' : 'FAILED';
}

type FinishedRun = Pick<RunRow, 'trigger' | 'outcome' | 'stepsTotal'> & {
  isTolerated?: boolean;
};

/** Returns the webhook event for a finished run. Automatic runs that had nothing to do produce no event. */
export function findRunEvent({
  trigger,
  outcome,
  stepsTotal,
  isTolerated,
}: FinishedRun): HubEventKind | undefined {
  const isManual = trigger === 'MUTATION' || trigger === 'COMMAND';
  if (!isManual && isTolerated) return undefined;
  if (outcome === 'FAILED' || outcome === 'PARTIAL') return 'RUN_FAILED';
  return isManual || stepsTotal > 0 ? 'RUN_FINISHED' : undefined;
}

/** Calls `onCancel` when cancellation is requested on any server. Returns a function that stops watching. */
function watchCancellation(context: RunContext, run: RunRow, onCancel: () => void): () => void {
  const { engine, cluster } = context;
  if (run.cancelRequestedAt !== null) {
    onCancel();
    return () => undefined;
  }
  const controller = new AbortController();
  const wakeSignal = createWakeSignal(engine.clock);
  const stopListening = engine.events.on('run', (row) => {
    if (row.id === run.id && row.cancelRequestedAt !== null) cancel();
  });
  const stopRemoteListener = engine.events.on('remoteChange', (clusterId) => {
    if (clusterId === run.clusterId) wakeSignal.notify();
  });
  const signal = AbortSignal.any([context.signal, controller.signal]);
  void poll();
  return end;

  async function poll(): Promise<void> {
    while (!signal.aborted) {
      try {
        await wakeSignal.wait(engine.intervals.pollMs, signal);
        const row = await engine.store.prisma.replicationRun.findUnique({ where: { id: run.id } });
        if (row?.cancelRequestedAt) cancel();
      } catch (error) {
        if (!signal.aborted)
          engine.logger.warn({ err: error, runId: run.id }, 'Failed to check for run cancellation; retrying');
      }
    }
  }

  function cancel(): void {
    onCancel();
    cluster.wakeSignal.notify();
    end();
  }

  function end(): void {
    stopListening();
    stopRemoteListener();
    controller.abort();
  }
}
