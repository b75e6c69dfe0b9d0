import type { HubEventKind } from '../../prisma/generated/sqlite/enums.ts';
import { computeBackoff } from '../lib/backoff.ts';
import { createWakeSignal } from '../lib/concurrency.ts';
import { isProxmoxError } from '../proxmox/errors.ts';
import type { Database } from '../store/database.ts';
import { Cancelled, type PlanFailure, type RunContext } from './handlers.ts';
import { clusterLeaseName } from './lease.ts';
import { sumSteps } from './progress.ts';
import type { RunOutcome, RunRow, StepRow } from './rows.ts';
import { executeSteps, readSteps } from './step-scheduler.ts';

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
    });
    const failure = await planWithRetries(context, started, cancelled.signal);
    if (failure !== undefined && !(await hasSteps(context, run))) return await finish(context, started);
    const executed =
      (await executeSteps(context, started, cancelled.signal)) &&
      (await followUp(context, started, cancelled.signal));
    return executed ? await finish(context, started) : await requeue(context, started);
  } finally {
    stopWatching();
  }
}

/** Requeues a run that cannot make progress, so that it does not block other runs. */
function requeue({ engine, journal }: RunContext, run: RunRow): Promise<RunRow> {
  engine.logger.info(
    { runId: run.id, clusterId: run.clusterId },
    'Returned the run to the queue because it is paused, cannot proceed yet, or yields to an urgent run',
  );
  return journal.writeRun(run, { status: 'QUEUED' });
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
    // The stored error is visible before the last attempt, and determines the outcome after a restart.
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

/** Makes one planning attempt and converts Proxmox errors to plan failures. */
async function planOnce(context: RunContext, run: RunRow): Promise<PlanFailure | undefined> {
  try {
    return await context.engine.handlers.runs[run.kind].plan?.(context, run);
  } catch (error) {
    if (isProxmoxError(error)) return { code: error.code, message: error.message };
    throw error;
  }
}

/** Executes the steps that the run handler adds. Returns false if the run must be requeued. */
async function followUp(context: RunContext, run: RunRow, cancelled: AbortSignal): Promise<boolean> {
  const handler = context.engine.handlers.runs[run.kind];
  if (handler.followUp === undefined) return true;
  for (let round = 0; round < maxFollowUps && !cancelled.aborted; round += 1) {
    const steps = await readSteps(context, run);
    if (!steps.some(({ phase, errorCode }) => phase === 'DONE' || errorCode === 'NODE_UNREACHABLE'))
      return true;
    if ((await handler.followUp(context, run)) === 0) return true;
    if (!(await executeSteps(context, run, cancelled))) return false;
  }
  return true;
}

async function finish(context: RunContext, run: RunRow): Promise<RunRow> {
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
  const handler = engine.handlers.runs[run.kind];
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

async function writeEvent(database: Database, run: RunRow & Finished, at: Date): Promise<void> {
  const kind = findRunEvent(run);
  if (kind === undefined) return;
  const { id: runId, clusterId, family, outcome, errorCode: code, errorMessage: message } = run;
  await database.hubEvent.create({ data: { at, kind, clusterId, runId, family, outcome, code, message } });
}

/** Derives a run's outcome from its steps. A run without steps succeeds unless it was cancelled. */
export function computeOutcome(steps: readonly Pick<StepRow, 'phase'>[], cancelled: boolean): RunOutcome {
  const done = steps.filter(({ phase }) => phase === 'DONE').length;
  if (cancelled) return done > 0 && done === steps.length ? 'SUCCEEDED' : 'CANCELLED';
  // In a run that was not cancelled, a CANCELLED step had an outdated plan, or has removed a guest that an earlier run
  // left behind.
  if (steps.every(({ phase }) => phase === 'DONE' || phase === 'CANCELLED')) return 'SUCCEEDED';
  return done > 0 ? 'PARTIAL' : 'FAILED';
}

type Finished = Pick<RunRow, 'trigger' | 'outcome' | 'stepsTotal' | 'errorCode'> & { isTolerated?: boolean };

/** Returns the webhook event for a finished run. Automatic runs that had nothing to do produce no event. */
export function findRunEvent({
  trigger,
  outcome,
  stepsTotal,
  errorCode,
  isTolerated,
}: Finished): HubEventKind | undefined {
  const isManual = trigger === 'MUTATION' || trigger === 'COMMAND';
  // These runs only decline work, for a reason that has already been reported.
  const isDeclined = ['PREVIOUSLY_FAILED', 'IMAGE_REVOKED', 'DEFINITION_UNCONFIRMED'].includes(
    errorCode ?? '',
  );
  if (!isManual && (isDeclined || isTolerated)) return undefined;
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
