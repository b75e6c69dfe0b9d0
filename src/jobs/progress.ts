import type { Database } from '../store/database.ts';
import type { RunRow, StepRow } from './rows.ts';

/** The progress columns shared by steps and runs. */
export interface ProgressColumns {
  bytesDone: bigint;
  bytesTotal: bigint;
  /** The transfer rate measured at `progressAt`. */
  bytesPerSecond: number | null;
  progressAt: Date | null;
}

/** How long a measured transfer rate remains valid. */
const rateMaxAgeMs = 30_000;

/** Returns the percentage of bytes copied, rounded down to 0.1, or undefined if there is nothing to copy. */
function measurePercent({ bytesDone, bytesTotal }: Pick<ProgressColumns, 'bytesDone' | 'bytesTotal'>) {
  return bytesTotal > 0n ? Number((bytesDone * 1000n) / bytesTotal) / 10 : undefined;
}

/** Returns a step's progress in percent. A step that copies no data jumps from 0 to 100. */
export function measureStep(step: Pick<StepRow, 'phase' | 'bytesDone' | 'bytesTotal'>): number {
  return measurePercent(step) ?? (step.phase === 'DONE' ? 100 : 0);
}

export type RunCounters = Pick<
  RunRow,
  'status' | 'outcome' | 'bytesDone' | 'bytesTotal' | 'stepsDone' | 'stepsTotal'
>;

/**
 * Returns a run's progress as the percentage of bytes copied or, if the run copies no data, of steps
 * finished. The result is capped at 99 until the run finishes.
 */
export function measureRun(run: RunCounters): number {
  if (run.outcome === 'SUCCEEDED' || run.outcome === 'BLOCKED') return 100;
  const { stepsTotal, stepsDone } = run;
  const bySteps = stepsTotal > 0 ? Math.floor((stepsDone * 1000) / stepsTotal) / 10 : undefined;
  const percent = measurePercent(run) ?? bySteps ?? (run.status === 'FINISHED' ? 100 : 0);
  return run.status === 'FINISHED' ? percent : Math.min(99, percent);
}

/** Returns the transfer rate in bytes per second, or undefined if there is no recent measurement. */
export function measureRate(
  { bytesPerSecond, progressAt }: ProgressColumns,
  now: number,
): number | undefined {
  if (bytesPerSecond === null || progressAt === null) return undefined;
  return now - progressAt.getTime() > rateMaxAgeMs ? undefined : bytesPerSecond;
}

/** Estimates the completion time in epoch milliseconds. Returns undefined if no data is being copied. */
export function estimateEnd(measured: ProgressColumns, now: number): number | undefined {
  const rate = measureRate(measured, now);
  if (rate === undefined || rate === 0) return undefined;
  return Math.round(now + (Number(measured.bytesTotal - measured.bytesDone) * 1000) / rate);
}

/** Minimum progress, in percent, at which the average rate gives a usable time estimate. */
const minPercentForEstimate = 2;

/**
 * Estimates a run's completion time in epoch milliseconds. Uses the average rate if no copy is in progress.
 */
export function estimateRunEnd(
  run: ProgressColumns & RunCounters & Pick<RunRow, 'startedAt' | 'overlapBytes'>,
  now: number,
): number | undefined {
  if (run.status !== 'RUNNING') return undefined;
  const remaining = run.bytesTotal - run.bytesDone;
  const serial =
    run.overlapBytes < remaining ? { ...run, bytesTotal: run.bytesTotal - run.overlapBytes } : run;
  const live = estimateEnd(serial, now);
  if (live !== undefined || run.startedAt === null) return live;
  const percent = measurePercent(serial) ?? measureRun(run);
  if (percent < minPercentForEstimate) return undefined;
  return Math.round(now + ((now - run.startedAt.getTime()) / percent) * (100 - percent));
}

export interface StepCounts {
  stepsTotal: number;
  stepsDone: number;
  stepsFailed: number;
  bytesTotal: bigint;
  bytesDone: bigint;
}

/**
 * Recomputes a run's totals from its steps. Call this in every transaction that affects the totals.
 *
 * @param progressAt - Time of the latest progress report. Omit to keep the stored time.
 */
export async function updateRunTotals(database: Database, runId: number, progressAt?: Date): Promise<RunRow> {
  const groups = await database.replicationStep.groupBy({
    by: ['phase'],
    where: { runId },
    _count: true,
    _sum: { bytesTotal: true, bytesDone: true, bytesPerSecond: true },
  });
  const counts = groups.map(({ phase, _count, _sum }) => ({
    phase,
    count: _count,
    bytesTotal: _sum.bytesTotal ?? 0n,
    bytesDone: _sum.bytesDone ?? 0n,
  }));
  const rates = groups.flatMap(({ _sum }) => _sum.bytesPerSecond ?? []);
  const bytesPerSecond = rates.length === 0 ? null : rates.reduce((sum, rate) => sum + rate, 0);
  const data = { ...sumGroups(counts), bytesPerSecond, progressAt, advancedAt: progressAt };
  return database.replicationRun.update({ where: { id: runId }, data });
}

export function sumSteps(steps: readonly Pick<StepRow, 'phase' | 'bytesTotal' | 'bytesDone'>[]): StepCounts {
  return sumGroups(steps.map((step) => ({ ...step, count: 1 })));
}

type Group = Pick<StepRow, 'phase' | 'bytesTotal' | 'bytesDone'> & { count: number };

function sumGroups(groups: readonly Group[]): StepCounts {
  const count = (test: (group: Group) => boolean) =>
    groups.filter(test).reduce((total, group) => total + group.count, 0);
  const sum = (pick: (group: Group) => bigint) => groups.reduce((total, group) => total + pick(group), 0n);
  return {
    stepsTotal: count(() => true),
    stepsDone: count(({ phase }) => phase === 'DONE'),
    stepsFailed: count(({ phase }) => phase === 'FAILED'),
    bytesTotal: sum(({ bytesTotal }) => bytesTotal),
    bytesDone: sum(({ bytesDone }) => bytesDone),
  };
}
