import type { Database } from '../store/database.ts';
import type { RunRow, StepRow } from './rows.ts';
import { getRun, type JobRuntime } from './runtime.ts';

/** @throws ReplicationError RUN_NOT_FOUND */
export async function readProgress(engine: JobRuntime, runId: number): Promise<RunProgress> {
  const run = await getRun(engine, runId);
  const steps = await engine.store.prisma.replicationStep.findMany({ where: { runId } });
  return computeProgress(run, steps, engine.clock.now());
}

/** Bytes and how fast they come, as rows of steps and of runs have them. */
export interface Measured {
  bytesDone: bigint;
  bytesTotal: bigint;
  /** As of `progressAt`. */
  bytesPerSecond: number | null;
  progressAt: Date | null;
}

/** A pace that nothing was heard of for so long is none any more, milliseconds. */
const rateMaxAgeMs = 30_000;

/** Share of the bytes in percent, rounded down to tenths; undefined where there are no bytes to be copied. Pure. */
function measureShare({ bytesDone, bytesTotal }: Pick<Measured, 'bytesDone' | 'bytesTotal'>) {
  return bytesTotal > 0n ? Number((bytesDone * 1000n) / bytesTotal) / 10 : undefined;
}

/** Percent of a step: of its bytes, or all or nothing where it copies none. Pure. */
export function measureStep(step: Pick<StepRow, 'phase' | 'bytesDone' | 'bytesTotal'>): number {
  return measureShare(step) ?? (step.phase === 'DONE' ? 100 : 0);
}

/** What a run's share is worked out from. */
export type CountedRun = Pick<
  RunRow,
  'status' | 'outcome' | 'bytesDone' | 'bytesTotal' | 'stepsDone' | 'stepsTotal'
>;

/** Percent of a run: of its bytes, or of its steps where it copies none. One that is not finished is never at 100. Pure. */
export function measureRun(run: CountedRun): number {
  if (run.outcome === 'SUCCEEDED') return 100;
  const { stepsTotal, stepsDone } = run;
  const bySteps = stepsTotal > 0 ? Math.floor((stepsDone * 1000) / stepsTotal) / 10 : undefined;
  const percent = measureShare(run) ?? bySteps ?? (run.status === 'FINISHED' ? 100 : 0);
  return run.status === 'FINISHED' ? percent : Math.min(99, percent);
}

/** Bytes a second now; undefined when nothing is heard of a copy. Pure. */
export function measureRate({ bytesPerSecond, progressAt }: Measured, now: number): number | undefined {
  if (bytesPerSecond === null || progressAt === null) return undefined;
  return now - progressAt.getTime() > rateMaxAgeMs ? undefined : bytesPerSecond;
}

/** When all bytes will be there at the present pace, epoch milliseconds; undefined when nobody can tell. Pure. */
export function estimateEnd(measured: Measured, now: number): number | undefined {
  const pace = measureRate(measured, now);
  if (pace === undefined || pace === 0) return undefined;
  return Math.round(now + (Number(measured.bytesTotal - measured.bytesDone) * 1000) / pace);
}

/** Below this share of the bytes an average would be a guess, percent. */
const minPercentForEstimate = 2;

/** The same for a run; where nothing is copied just now, by the average since it began. Pure. */
export function estimateRunEnd(
  run: Measured & CountedRun & Pick<RunRow, 'startedAt'>,
  now: number,
): number | undefined {
  if (run.status !== 'RUNNING') return undefined;
  const live = estimateEnd(run, now);
  if (live !== undefined || run.startedAt === null) return live;
  const share = measureShare(run) ?? measureRun(run);
  if (share < minPercentForEstimate) return undefined;
  return Math.round(now + ((now - run.startedAt.getTime()) / share) * (100 - share));
}

/** How far a run is by its steps, and when it will be finished. Pure. */
export function computeProgress(run: RunRow, steps: readonly StepRow[], now: number): RunProgress {
  const sums = sumSteps(steps);
  const measured = { ...run, ...sums };
  const { bytesDone, bytesTotal, stepsDone, stepsTotal } = sums;
  return {
    runId: run.id,
    percent: measureRun(measured),
    bytesDone,
    bytesTotal,
    bytesPerSecond: run.status === 'RUNNING' ? measureRate(measured, now) : undefined,
    stepsDone,
    stepsTotal,
    finishedAt: run.finishedAt?.getTime() ?? estimateRunEnd(measured, now),
  };
}

/** How far a run is, computed from its steps. Times in epoch milliseconds. */
export interface RunProgress {
  runId: number;
  percent: number;
  bytesDone: bigint;
  bytesTotal: bigint;
  /** Of all copies under way together; undefined when there is none, or nothing is heard of it. */
  bytesPerSecond?: number;
  stepsDone: number;
  stepsTotal: number;
  /** When it will be finished, or was; undefined until enough has been copied to tell. */
  finishedAt?: number;
}

export interface StepCounts {
  stepsTotal: number;
  stepsDone: number;
  stepsFailed: number;
  bytesTotal: bigint;
  bytesDone: bigint;
}

/**
 * Writes what a run's steps come to into its row: part of every transaction that changes them.
 * @param progressAt when copies under way told how far they are; without it they told nothing new.
 */
export async function recount(database: Database, runId: number, progressAt?: Date): Promise<RunRow> {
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
  const paces = groups.flatMap(({ _sum }) => _sum.bytesPerSecond ?? []);
  const bytesPerSecond = paces.length === 0 ? null : paces.reduce((sum, pace) => sum + pace, 0);
  const data = { ...sumGroups(counts), bytesPerSecond, progressAt };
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
