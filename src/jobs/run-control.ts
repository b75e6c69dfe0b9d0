import { JobError } from './errors.ts';
import type { Engine, StepHandler } from './handlers.ts';
import type { StepChange } from './journal.ts';
import { reopenSteps } from './moved-steps.ts';
import type { ManualTrigger, RunRow, StepRow } from './rows.ts';
import { announceRuns, getRun, type JobRuntime } from './runtime.ts';
import { updateRollbackState } from './step-state.ts';
import { runIdempotent } from './submission.ts';

/**
 * Requests cancellation and returns without waiting. The run's worker stops the Proxmox tasks, deletes
 * partially created guests and finishes the run, even if it was still queued.
 *
 * @throws {JobError} `RUN_NOT_FOUND`, `RUN_FINISHED`
 */
export async function cancelRun(engine: JobRuntime, runId: number): Promise<RunRow> {
  await getRun(engine, runId);
  const cancelRequestedAt = new Date(engine.clock.now());
  const { count } = await engine.store.prisma.replicationRun.updateMany({
    where: { id: runId, status: { not: 'FINISHED' } },
    data: { cancelRequestedAt },
  });
  const run = await getRun(engine, runId);
  if (count === 0) throw new JobError('RUN_FINISHED', `Cannot cancel run ${runId}: it has already finished.`);
  announceRuns(engine, [run]);
  return run;
}

/**
 * Queues a new run for the work that a finished run did not complete. Unless the run handler defines `retry`,
 * the FAILED and CANCELLED steps move to the new run. Each step keeps its token, because lineage markers and
 * dependent steps refer to that token. A run that was already retried has passed its work on to that retry.
 *
 * @throws {JobError} `RUN_NOT_FOUND`, `RUN_NOT_FINISHED`, `NOTHING_TO_RETRY`, `IDEMPOTENCY_CONFLICT`
 */
export async function retryRun(engine: Engine, runId: number, trigger: ManualTrigger): Promise<RunRow> {
  const run = await getRun(engine, runId);
  if (run.status !== 'FINISHED') {
    throw new JobError(
      'RUN_NOT_FINISHED',
      `Run ${runId} has not finished. Wait for it or cancel it before retrying.`,
    );
  }
  if (run.outcome === 'SUCCEEDED') {
    throw new JobError('NOTHING_TO_RETRY', `Run ${runId} has no failed steps to retry.`);
  }
  const { replicationRun } = engine.store.prisma;
  const earlier =
    run.retryRunId === null ? null : await replicationRun.findUnique({ where: { id: run.retryRunId } });
  if (earlier?.outcome === 'SUCCEEDED')
    throw new JobError('NOTHING_TO_RETRY', `Run ${runId} was retried as run ${earlier.id}, which succeeded.`);
  if (earlier) return earlier.status === 'FINISHED' ? retryRun(engine, earlier.id, trigger) : earlier;
  const retry = await (engine.handlers.runs[run.kind].retry?.(run, trigger) ??
    repeatSteps(engine, run, trigger));
  await replicationRun.update({ where: { id: runId }, data: { retryRunId: retry.id } });
  return retry;
}

async function repeatSteps(engine: Engine, run: RunRow, trigger: ManualTrigger): Promise<RunRow> {
  const { id, kind, clusterId, classId, request } = run;
  const key = await engine.handlers.runs[kind].checkRetry?.(engine.store.prisma, run);
  const [newId = 0] = await runIdempotent(engine, { key, mutation: 'retry', input: id }, async (database) => {
    const steps = await database.replicationStep.findMany({
      where: { runId: id, phase: { in: ['FAILED', 'CANCELLED'] } },
    });
    const bytesTotal = steps.reduce((sum, step) => sum + step.bytesTotal, 0n);
    const counts = { stepsTotal: steps.length, bytesTotal };
    const createdAt = new Date(engine.clock.now());
    const data = { kind, clusterId, classId, request, createdAt, trigger, ...counts } as const;
    const created = await database.replicationRun.create({ data });
    const changes = steps.map((step) => ({
      step,
      change: { runId: created.id, ...resetStep(step, engine.handlers.steps[step.kind]) },
    }));
    await reopenSteps(database, changes);
    return [created.id];
  });
  const newRun = await getRun(engine, newId);
  announceRuns(engine, [newRun]);
  return newRun;
}

/** Resets a step for a retry, starting with a rollback if the step left a guest behind. */
function resetStep(step: StepRow, { createsGuest }: StepHandler): StepChange {
  const reset = { attempts: 0, notBefore: null, upid: null, bytesDone: 0n, finishedAt: null };
  const reason = { errorCode: null, errorMessage: null, errorDetail: null, rejectedAt: null };
  if (!createsGuest) return { ...reset, ...reason, phase: 'PLANNED' };
  const leftover = step.vmid !== null && step.startedAt !== null;
  const parameters = updateRollbackState(step, {
    rounds: 0,
    verdict: leftover ? 'RETRY' : undefined,
  });
  return { ...reset, ...reason, parameters, phase: leftover ? 'ROLLING_BACK' : 'PLANNED' };
}

export interface WaitOptions {
  signal?: AbortSignal;
}

/** Waits until no run is queued or running. Ignores runs queued on paused clusters. */
export function waitUntilSettled(engine: JobRuntime, { signal }: WaitOptions = {}): Promise<void> {
  return waitFor(engine, signal, async () => {
    const runs = await engine.store.prisma.replicationRun.findMany({
      where: { status: { in: ['QUEUED', 'RUNNING'] } },
      select: { clusterId: true, status: true, cluster: { select: { paused: true } } },
    });
    const open = runs.filter(({ clusterId, status, cluster }) => {
      return engine.clusters.has(clusterId) && (status === 'RUNNING' || !cluster.paused);
    });
    return open.length === 0 ? true : undefined;
  }).then(() => undefined);
}

/** Waits for a run to finish and returns its final row. @throws {JobError} `RUN_NOT_FOUND` */
export function waitForRun(engine: JobRuntime, runId: number, { signal }: WaitOptions = {}): Promise<RunRow> {
  return waitFor(engine, signal, async () => {
    const run = await getRun(engine, runId);
    return run.status === 'FINISHED' ? run : undefined;
  });
}

/**
 * Calls `check` whenever a run changes, until `check` returns a value. Also calls it periodically, because
 * notifications can be lost.
 */
async function waitFor<Result>(
  { events, clock, intervals }: JobRuntime,
  signal: AbortSignal | undefined,
  check: () => Promise<Result | undefined>,
): Promise<Result> {
  let changed = new AbortController();
  const unsubscribers = [
    events.on('run', () => changed.abort()),
    events.on('remoteChange', () => changed.abort()),
  ];
  try {
    for (;;) {
      changed = new AbortController();
      const result = await check();
      if (result !== undefined) return result;
      const wake = signal === undefined ? changed.signal : AbortSignal.any([signal, changed.signal]);
      await clock.sleep(intervals.pollMs, wake).catch(() => undefined);
      signal?.throwIfAborted();
    }
  } finally {
    for (const stop of unsubscribers) stop();
  }
}
