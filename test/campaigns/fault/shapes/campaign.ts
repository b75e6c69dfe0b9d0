import { executeInPool } from '../support/pool.ts';
import { violationKinds } from './oracle.ts';
import { executeShape, type ShapeReport } from './run.ts';
import { describeShape, generateShape, type Shape } from './shape.ts';
import type { Log } from './site.ts';

interface Run {
  /** The argument of `--replay`. */
  readonly id: string;
  readonly shape: Shape;
}

function planRun(seed: number, index: number): Run {
  return { id: `${seed}:${index}`, shape: generateShape(seed, index) };
}

/** Executes generated shapes, logs the failures and a summary, and returns whether all runs passed. */
export async function runShapesCampaign(options: {
  runs: number;
  seed: number;
  workers: number;
  log: Log;
}): Promise<boolean> {
  const { runs, seed, workers, log } = options;
  const reports: ShapeReport[] = [];
  await executeInPool<Run, ShapeReport>(
    Array.from({ length: runs }, (_, index) => planRun(seed, index)),
    {
      program: new URL('pool-worker.ts', import.meta.url),
      workers,
      fail: (error) => ({ violations: [], error }),
      onReport: (run, report) => {
        reports.push(report);
        if (!hasPassed(report)) log(describeFailure(run, report));
        if (reports.length % 50 === 0) log(`${reports.length} runs done`);
      },
    },
  );
  log(summarize(reports));
  return reports.every(hasPassed);
}

/** Repeats one run, logs its commands and clones, and returns whether it passed. */
export async function replayShape(seed: number, index: number, log: Log): Promise<boolean> {
  const run = planRun(seed, index);
  log(describeShape(run.shape).join('\n'));
  const report = await executeShape(run.shape, log);
  if (!hasPassed(report)) log(describeFailure(run, report));
  log(summarize([report]));
  return hasPassed(report);
}

function hasPassed({ violations, error }: ShapeReport): boolean {
  return violations.length === 0 && error === undefined;
}

function describeFailure({ id, shape }: Run, { violations, error }: ShapeReport): string {
  const lines = violations.map(({ kind, message }) => `${kind}: ${message}`);
  return [
    `FAILED --shapes --replay ${id}`,
    ...describeShape(shape),
    ...lines,
    ...(error ? [error] : []),
  ].join('\n  ');
}

/** Counts each kind of violation. An incomplete run counts as unusable, so that it cannot hide. */
function summarize(reports: readonly ShapeReport[]): string {
  const kinds = reports.flatMap(({ violations, error }) => [
    ...violations.map(({ kind }) => kind),
    ...(error === undefined ? [] : ['unusable']),
  ]);
  const counts = violationKinds.map((name) => `${name}=${kinds.filter((kind) => kind === name).length}`);
  return `SHAPES runs=${reports.length} ${counts.join(' ')}`;
}
