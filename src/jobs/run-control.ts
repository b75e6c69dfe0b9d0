import { JobError } from './errors.ts';
import type { Engine, StepHandler } from './handlers.ts';
import type { StepChange } from './journal.ts';
import type { ManualTrigger, RunRow, StepRow } from './rows.ts';
import { announceRuns, getRun, type JobRuntime } from './runtime.ts';
import { updateRollbackState } from './step-state.ts';

/**
 * Asks for the end of a run: whoever works on it stops its Proxmox tasks and takes back what is half made. A run that
 * nobody began yet is begun and ended at once by its worker. @throws ReplicationError RUN_NOT_FOUND, RUN_FINISHED
 */
export async function cancelRun(engine: JobRuntime, runId: number): Promise<RunRow> {
  await getRun(engine, runId);
  const cancelRequestedAt = new Date(engine.clock.now());
  const { count } = await engine.store.prisma.replicationRun.updateMany({
    where: { id: runId, status: { not: 'FINISHED' } },
    data: { cancelRequestedAt },
  });
  const run = await getRun(engine, runId);
  if (count === 0)
    throw new JobError('RUN_FINISHED', `Run ${runId} has finished; there is nothing to cancel.`);
  announceRuns(engine, [run]);
  return run;
}

/**
 * A new run for what a finished one did not bring about. Unless the run handler defines `retry`, the
 * FAILED and CANCELLED steps move to the new one: they keep their tokens, by which their guests, and the
 * steps that wait for them, know them.
 * @throws ReplicationError RUN_NOT_FOUND, RUN_NOT_FINISHED, NOTHING_TO_RETRY
 */
export async function retryRun(engine: Engine, runId: number, trigger: ManualTrigger): Promise<RunRow> {
  const run = await getRun(engine, runId);
  if (run.status !== 'FINISHED') {
    throw new JobError('RUN_NOT_FINISHED', `Run ${runId} has not finished; cancel it first or wait.`);
  }
  if (run.outcome === 'SUCCEEDED') {
    throw new JobError('NOTHING_TO_RETRY', `Run ${runId} succeeded; there is nothing to try again.`);
  }
  return engine.handlers.runs[run.kind].retry?.(run, trigger) ?? repeatSteps(engine, run, trigger);
}

async function repeatSteps(engine: Engine, run: RunRow, trigger: ManualTrigger): Promise<RunRow> {
  const { id, kind, clusterId, classId, request } = run;
  const again = await engine.store.transaction(async (database) => {
    const steps = await database.replicationStep.findMany({
      where: { runId: id, phase: { in: ['FAILED', 'CANCELLED'] } },
    });
    const bytesTotal = steps.reduce((sum, step) => sum + step.bytesTotal, 0n);
    const counts = { stepsTotal: steps.length, bytesTotal };
    const createdAt = new Date(engine.clock.now());
    const data = { kind, clusterId, classId, request, createdAt, trigger, ...counts } as const;
    const created = await database.replicationRun.create({ data });
    for (const step of steps) {
      const change = { runId: created.id, ...resetStep(step, engine.handlers.steps[step.kind]) };
      await database.replicationStep.update({ where: { id: step.id }, data: change });
    }
    return created;
  });
  announceRuns(engine, [again]);
  return again;
}

/** Begins from nothing, or with taking back what is still there under its id. */
function resetStep(step: StepRow, { createsGuest }: StepHandler): StepChange {
  const reset = { attempts: 0, notBefore: null, upid: null, bytesDone: 0n, finishedAt: null };
  const reason = { errorCode: null, errorMessage: null, errorDetail: null, refusedAt: null };
  if (!createsGuest) return { ...reset, ...reason, phase: 'PLANNED' };
  const leftover = step.vmid !== null && step.startedAt !== null;
  const parameters = updateRollbackState(step, {
    rounds: 0,
    verdict: leftover ? 'RETRY' : undefined,
  });
  return { ...reset, ...reason, parameters, phase: leftover ? 'TAKING_BACK' : 'PLANNED' };
}

export interface WaitOptions {
  signal?: AbortSignal;
}

/** Resolves when no run is queued or running, leaving out what waits on a paused cluster. */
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

/** Resolves with the run when it has finished. @throws ReplicationError RUN_NOT_FOUND */
export function waitForRun(engine: JobRuntime, runId: number, { signal }: WaitOptions = {}): Promise<RunRow> {
  return waitFor(engine, signal, async () => {
    const run = await getRun(engine, runId);
    return run.status === 'FINISHED' ? run : undefined;
  });
}

/** Asks again whenever a run changes, and now and then, since what other servers do may go unheard. */
async function waitFor<Result>(
  { events, clock, intervals }: JobRuntime,
  signal: AbortSignal | undefined,
  ask: () => Promise<Result | undefined>,
): Promise<Result> {
  let changed = new AbortController();
  const off = [events.on('run', () => changed.abort()), events.on('elsewhere', () => changed.abort())];
  try {
    for (;;) {
      changed = new AbortController();
      const answer = await ask();
      if (answer !== undefined) return answer;
      const wake = signal === undefined ? changed.signal : AbortSignal.any([signal, changed.signal]);
      await clock.sleep(intervals.pollMs, wake).catch(() => undefined);
      signal?.throwIfAborted();
    }
  } finally {
    for (const stop of off) stop();
  }
}
