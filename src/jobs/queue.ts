import { isCode } from '../domain/problem-codes.ts';
import { isWaitingUntil } from '../lib/clock.ts';
import { parseUpid } from '../proxmox/tasks/upid.ts';
import type { Engine } from './handlers.ts';
import { finalPhases, type RunKind, type RunRow, type StepRow } from './rows.ts';
import type { EngineCluster } from './runtime.ts';

/**
 * The priority of each kind of run.
 *
 * - URGENT: goes first, because neither a lesson nor a recovery can wait for a replication that may take hours.
 * - NORMAL: runs in queue order, even if the cluster is paused.
 * - BACKGROUND: runs in queue order, but starts no new steps while `mustYield` is true.
 */
export const runPriorities: Readonly<Record<RunKind, 'URGENT' | 'NORMAL' | 'BACKGROUND'>> = {
  CLASS_DEPLOY: 'URGENT',
  CLASS_STUDENTS: 'URGENT',
  CLASS_REPLICATE: 'URGENT',
  CLASS_RESET: 'URGENT',
  CLASS_PUBLISH: 'URGENT',
  RECOVERY: 'URGENT',
  CLASS_DELETE: 'NORMAL',
  REMOVAL: 'NORMAL',
  REPLICATION: 'BACKGROUND',
  BUILD: 'BACKGROUND',
};

/**
 * Returns the run in progress on the cluster or, if there is none, the oldest queued run that can proceed,
 * preferring urgent runs. Skips runs that wait for a retry, and background runs that must yield.
 */
export async function findNextRun(
  engine: Engine,
  { id: clusterId, deferredRuns }: Pick<EngineCluster, 'id' | 'deferredRuns'>,
  { excludeId }: { excludeId?: number } = {},
): Promise<RunRow | undefined> {
  const { prisma } = engine.store;
  const unfinished = await prisma.replicationRun.findMany({
    where: { clusterId, status: { in: ['QUEUED', 'RUNNING'] } },
    orderBy: { id: 'asc' },
  });
  const runs = unfinished.filter((run) => run.id !== excludeId && !waitsForFamilyRun(run, unfinished));
  const running = runs.find(({ status }) => status === 'RUNNING');
  if (running !== undefined || runs.length === 0) return running;
  const isYielding = await mustYield(engine, clusterId);
  const activeRunIds = isYielding ? await findRunsWithActiveSteps(engine, runs) : new Set<number>();
  const now = engine.clock.now();
  const runnable = runs.filter((run) =>
    isRunnable(run, {
      isYielding,
      hasActiveSteps: activeRunIds.has(run.id),
      isDeferred: isWaitingUntil(deferredRuns.get(run.id), now, maxBackoffMs),
    }),
  );
  return runnable.find(({ kind }) => runPriorities[kind] === 'URGENT') ?? runnable[0];
}

/**
 * Returns whether a run must wait for an earlier, unfinished run of the same template family. A build lets other runs
 * go first while its guest boots, but the next run of its own family needs the build's result.
 */
function waitsForFamilyRun(
  { id, family, startedAt, cancelRequestedAt }: RunRow,
  unfinished: readonly RunRow[],
): boolean {
  if (family === null || startedAt !== null || cancelRequestedAt !== null) return false;
  return unfinished.some((other) => other.family === family && other.id < id);
}

/**
 * Returns whether background runs must start no more steps, because the cluster is paused or an urgent run has
 * not finished. An urgent run counts even while it waits for a retry, because a new copy could delay it for
 * hours.
 */
export async function mustYield({ store, scheduler }: Engine, clusterId: string): Promise<boolean> {
  if (await scheduler.isPaused(clusterId)) return true;
  const runs = await store.prisma.replicationRun.findMany({
    where: { clusterId, status: { in: ['QUEUED', 'RUNNING'] } },
    select: { kind: true },
  });
  return runs.some(({ kind }) => runPriorities[kind] === 'URGENT');
}

/** Finds the runs with steps in progress. These steps must finish even if their run yields. */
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
  /** Whether background runs must yield. See `mustYield`. */
  isYielding: boolean;
  hasActiveSteps: boolean;
  /** Whether the run is waiting for its next attempt, so that other runs may go first. */
  isDeferred: boolean;
}

/** Returns whether a queued run can make progress now. */
export function isRunnable(
  { kind, cancelRequestedAt }: Pick<RunRow, 'kind' | 'cancelRequestedAt'>,
  { isYielding, hasActiveSteps, isDeferred }: RunConditions,
): boolean {
  if (cancelRequestedAt !== null) return true;
  return !isDeferred && (!isYielding || runPriorities[kind] !== 'BACKGROUND' || hasActiveSteps);
}

/**
 * The longest plausible waits for a retry and for the end of quiet hours (`maxQuietMs`). A stored time that is further
 * in the future is ignored, because it must come from an incorrect clock.
 */
export const maxBackoffMs = 30 * 60_000;
const maxQuietMs = 8 * 24 * 60 * 60_000;

/** Returns whether the step's retry backoff has elapsed. */
export function isDue(
  { notBefore, errorCode }: Pick<StepRow, 'notBefore'> & Partial<Pick<StepRow, 'errorCode'>>,
  now: number,
): boolean {
  return !isWaitingUntil(notBefore, now, isCode(errorCode, 'QUIET_HOURS') ? maxQuietMs : maxBackoffMs);
}

/** How long a rollback's task may be silent before other work stops waiting for it. */
const maxRollbackSilenceMs = 60_000;
/**
 * How long a resumed rollback may poll its task before the task counts as silent. The task may have ended long ago, and
 * the step needs a moment to find that out.
 */
const resumeGraceMs = 10_000;

/**
 * Returns whether a step is a rollback that cannot advance, because it waits for a lock, for a retry, or for a task
 * that reports no progress. Such a wait may never end, so the step does not count toward the concurrency limits, and
 * other runs on the cluster may go first. A rollback that can advance does count, and other work waits for it, because
 * it frees storage space.
 *
 * @param resumedAt - When this server began to execute the step's run, in epoch milliseconds.
 */
export function isBlockedRollback(
  step: Pick<StepRow, 'phase' | 'waitingFor' | 'notBefore' | 'upid' | 'progressAt'>,
  now: number,
  resumedAt = -Infinity,
): boolean {
  if (step.phase !== 'ROLLING_BACK') return false;
  if (step.waitingFor !== null || !isDue(step, now)) return true;
  if (step.upid === null || now - resumedAt < resumeGraceMs) return false;
  const activeAt = Math.max(parseUpid(step.upid).startTime * 1000, step.progressAt?.getTime() ?? 0);
  return now - activeAt >= maxRollbackSilenceMs;
}
