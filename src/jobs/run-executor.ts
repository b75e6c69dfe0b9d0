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

/** Tries of the survey before a run has failed. */
const maxPlanAttempts = 4;
/** Maximum number of times a run handler may add follow-up steps. */
const maxFollowUps = 2;

/**
 * Brings a run to its end, from wherever it is: begun by this process, or left by another. Rejects when this server has
 * to let go of it.
 */
export async function executeRun(context: RunContext, run: RunRow): Promise<RunRow> {
  const cancelled = new AbortController();
  const stopWatching = watchCancellation(context, run, () =>
    cancelled.abort(new Cancelled('the run was cancelled')),
  );
  try {
    const now = new Date(context.engine.clock.now());
    const started = await context.journal.writeRun(run, {
      status: 'RUNNING',
      startedAt: run.startedAt ?? now,
    });
    const fault = await planWithRetries(context, started, cancelled.signal);
    if (fault !== undefined) return await finish(context, started, fault);
    const executed = await execute(context, started, cancelled.signal);
    return executed ? await finish(context, started) : await park(context, started);
  } finally {
    stopWatching();
  }
}

/** False: the run is to be parked. */
async function execute(context: RunContext, run: RunRow, cancelled: AbortSignal): Promise<boolean> {
  const executed = await executeSteps(context, run, cancelled);
  return executed && followUp(context, run, cancelled);
}

/** Nothing of it can be done now: the run waits in the queue with its steps, and does not stand in the way of others. */
function park({ engine, journal }: RunContext, run: RunRow): Promise<RunRow> {
  engine.logger.info(
    { runId: run.id, clusterId: run.clusterId },
    'the run is held, or waits for its next try; others go first',
  );
  return journal.writeRun(run, { status: 'QUEUED' });
}

/** Plans a run that has no steps yet; those of other kinds come with theirs. */
async function planWithRetries(
  context: RunContext,
  run: RunRow,
  cancelled: AbortSignal,
): Promise<PlanFailure | undefined> {
  const { engine } = context;
  if (engine.handlers.runs[run.kind].plan === undefined || cancelled.aborted) return undefined;
  if ((await engine.store.prisma.replicationStep.count({ where: { runId: run.id } })) > 0) return undefined;
  for (let attempt = 1; ; attempt += 1) {
    const fault = await planOnce(context, run);
    // Said at once, not only once it has failed for good.
    if (fault !== undefined || attempt > 1) await recordPlanFailure(context, run, fault);
    const isOver =
      fault === undefined || fault.final === true || attempt >= maxPlanAttempts || cancelled.aborted;
    if (isOver) return fault;
    await engine.clock.sleep(computeBackoff(attempt, engine.step.backOff, engine.random), context.signal);
  }
}

function recordPlanFailure(
  { journal }: RunContext,
  run: RunRow,
  fault: PlanFailure | undefined,
): Promise<RunRow> {
  return journal.writeRun(run, { errorCode: fault?.code ?? null, errorMessage: fault?.message ?? null });
}

/** A failed call is a fault of the cluster: the run fails if it lasts, and the next one finds what this one did not. */
async function planOnce(context: RunContext, run: RunRow): Promise<PlanFailure | undefined> {
  try {
    return await context.engine.handlers.runs[run.kind].plan?.(context, run);
  } catch (error) {
    if (isProxmoxError(error)) return { code: error.code, message: error.message };
    throw error;
  }
}

/** Executes the steps that the run handler adds. Returns false if the run must be parked. */
async function followUp(context: RunContext, run: RunRow, cancelled: AbortSignal): Promise<boolean> {
  const handler = context.engine.handlers.runs[run.kind];
  if (handler.followUp === undefined) return true;
  for (let round = 0; round < maxFollowUps && !cancelled.aborted; round += 1) {
    const steps = await readSteps(context, run);
    if (!steps.some(({ phase }) => phase === 'DONE')) return true;
    if ((await handler.followUp(context, run)) === 0) return true;
    if (!(await executeSteps(context, run, cancelled))) return false;
  }
  return true;
}

async function finish(context: RunContext, run: RunRow, fault?: PlanFailure): Promise<RunRow> {
  const { engine, journal } = context;
  const steps = await readSteps(context, run);
  const { cancelRequestedAt } = await engine.store.prisma.replicationRun.findUniqueOrThrow({
    where: { id: run.id },
  });
  const outcome = fault === undefined ? computeOutcome(steps, cancelRequestedAt !== null) : 'FAILED';
  const failed = steps.find(({ phase }) => phase === 'FAILED');
  const reason = {
    errorCode: fault?.code ?? failed?.errorCode ?? null,
    errorMessage: fault?.message ?? failed?.errorMessage ?? null,
  };
  const finishedAt = new Date(engine.clock.now());
  const change = { status: 'FINISHED', outcome, finishedAt, ...sumSteps(steps), ...reason } as const;
  const finished = await journal.writeRun(run, change, async (database, row) => {
    await engine.handlers.runs[row.kind].onFinished?.(database, row);
    // Last: whoever queues webhooks locks the tables of changes and of events in this order.
    await writeEvent(database, row, finishedAt);
  });
  const { id: runId, clusterId, stepsDone, stepsTotal } = finished;
  // Whoever waits for it may wait at another server.
  await engine.store.notifications.send(clusterLeaseName(clusterId));
  engine.logger.info(
    { runId, clusterId, outcome, stepsDone, stepsTotal, ...reason },
    'Template replication finished',
  );
  return finished;
}

async function writeEvent(database: Database, run: RunRow, at: Date): Promise<void> {
  const kind = findRunEvent(run);
  if (kind === undefined) return;
  const { id: runId, clusterId, outcome, errorCode: code, errorMessage: message } = run;
  await database.hubEvent.create({ data: { at, kind, clusterId, runId, outcome, code, message } });
}

/** What a run came to. A run that had nothing to do succeeded. */
export function computeOutcome(steps: readonly Pick<StepRow, 'phase'>[], cancelled: boolean): RunOutcome {
  const done = steps.filter(({ phase }) => phase === 'DONE').length;
  // Where nobody cancelled the run, a cancelled step was an earlier run's, and has been taken back as it was to be.
  const settled = cancelled
    ? done
    : steps.filter(({ phase }) => phase === 'DONE' || phase === 'CANCELLED').length;
  if (cancelled && done < steps.length) return 'CANCELLED';
  if (settled === steps.length) return cancelled && steps.length === 0 ? 'CANCELLED' : 'SUCCEEDED';
  return done > 0 ? 'PARTIAL' : 'FAILED';
}

type Finished = Pick<RunRow, 'trigger' | 'outcome' | 'stepsTotal'>;

/** What webhooks are told of a run that is over. Not of one that nobody asked for and that had nothing to do. Pure. */
export function findRunEvent({ trigger, outcome, stepsTotal }: Finished): HubEventKind | undefined {
  if (outcome === 'FAILED' || outcome === 'PARTIAL') return 'RUN_FAILED';
  const isAsked = trigger === 'MUTATION' || trigger === 'COMMAND';
  return isAsked || stepsTotal > 0 ? 'RUN_FINISHED' : undefined;
}

/**
 * Calls `onCancel` once the run's row says that it is to be cancelled, whichever server wrote that. Returns the function
 * that ends the watching.
 */
function watchCancellation(context: RunContext, run: RunRow, onCancel: () => void): () => void {
  const { engine, cluster } = context;
  if (run.cancelRequestedAt !== null) {
    onCancel();
    return () => undefined;
  }
  const over = new AbortController();
  const bell = createWakeSignal(engine.clock);
  const stopListening = engine.events.on('run', (row) => {
    if (row.id === run.id && row.cancelRequestedAt !== null) notice();
  });
  const stopHearing = engine.events.on('elsewhere', (clusterId) => {
    if (clusterId === run.clusterId) bell.notify();
  });
  const signal = AbortSignal.any([context.signal, over.signal]);
  void poll();
  return end;

  /** A store that does not answer is asked again. */
  async function poll(): Promise<void> {
    while (!signal.aborted) {
      try {
        await bell.wait(engine.intervals.pollMs, signal);
        const row = await engine.store.prisma.replicationRun.findUnique({ where: { id: run.id } });
        if (row?.cancelRequestedAt) notice();
      } catch (error) {
        if (!signal.aborted)
          engine.logger.warn({ err: error, runId: run.id }, 'whether the run is cancelled could not be read');
      }
    }
  }

  function notice(): void {
    onCancel();
    cluster.wakeSignal.notify();
    end();
  }

  function end(): void {
    stopListening();
    stopHearing();
    over.abort();
  }
}
