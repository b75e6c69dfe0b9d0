import type { Engine, RunHandler } from './handlers.ts';
import { finalPhases, type RunRow, type StepRow } from './rows.ts';
import type { EngineCluster } from './runtime.ts';

/**
 * Returns the run in progress on the cluster or, if there is none, the oldest queued run that can proceed,
 * preferring urgent runs. Runs that are paused or waiting for a retry do not block the queue.
 */
export async function findNextRun(
  engine: Engine,
  { id: clusterId, deferredRuns }: Pick<EngineCluster, 'id' | 'deferredRuns'>,
  { excludeId }: { excludeId?: number } = {},
): Promise<RunRow | undefined> {
  const { prisma } = engine.store;
  const runs = await prisma.replicationRun.findMany({
    where: { clusterId, status: { in: ['QUEUED', 'RUNNING'] }, id: { not: excludeId } },
    orderBy: { id: 'asc' },
  });
  const running = runs.find(({ status }) => status === 'RUNNING');
  if (running !== undefined || runs.length === 0) return running;
  const isPaused = await mustPause(engine, clusterId);
  const activeRunIds = isPaused ? await findRunsWithActiveSteps(engine, runs) : new Set<number>();
  const now = engine.clock.now();
  const runnable = runs.filter((run) =>
    isRunnable(
      { ...run, pausable: engine.handlers.runs[run.kind].pausable },
      {
        isPaused,
        hasActiveSteps: activeRunIds.has(run.id),
        isDeferred: (deferredRuns.get(run.id) ?? 0) > now,
      },
    ),
  );
  return runnable.find(({ kind }) => engine.handlers.runs[kind].urgent) ?? runnable[0];
}

/**
 * Returns whether pausable runs must start no more steps, because the cluster is paused or an urgent run has not
 * finished. An urgent run counts even while it waits for a retry, because a new copy could delay it for hours.
 */
export async function mustPause({ store, scheduler, handlers }: Engine, clusterId: string): Promise<boolean> {
  if (await scheduler.isPaused(clusterId)) return true;
  const runs = await store.prisma.replicationRun.findMany({
    where: { clusterId, status: { in: ['QUEUED', 'RUNNING'] } },
    select: { kind: true },
  });
  return runs.some(({ kind }) => handlers.runs[kind].urgent);
}

/** Finds the runs with steps in progress. These steps must finish even while the cluster is paused. */
async function findRunsWithActiveSteps({ store }: Engine, runs: readonly RunRow[]): Promise<Set<number>> {
  const startedIds = runs.filter(({ startedAt }) => startedAt !== null).map(({ id }) => id);
  if (startedIds.length === 0) return new Set();
  const steps = await store.prisma.replicationStep.findMany({
    where: { runId: { in: startedIds }, phase: { notIn: [...finalPhases, 'PLANNED'] } },
    select: { runId: true },
  });
  return new Set(steps.map(({ runId }) => runId));
}

export interface RunConditions {
  /** Whether the cluster is paused, is in quiet hours or has an unfinished urgent run. */
  isPaused: boolean;
  hasActiveSteps: boolean;
  /** Whether the run is waiting for its next attempt, so that other runs may go first. */
  isDeferred: boolean;
}

/** Returns whether a queued run can make progress now. */
export function isRunnable(
  { pausable, cancelRequestedAt }: Pick<RunHandler, 'pausable'> & Pick<RunRow, 'cancelRequestedAt'>,
  { isPaused, hasActiveSteps, isDeferred }: RunConditions,
): boolean {
  if (cancelRequestedAt !== null) return true;
  return !isDeferred && (!isPaused || !pausable || hasActiveSteps);
}

/** Returns whether the step's retry backoff has elapsed. */
export function isDue({ notBefore }: Pick<StepRow, 'notBefore'>, now: number): boolean {
  return notBefore === null || notBefore.getTime() <= now;
}
