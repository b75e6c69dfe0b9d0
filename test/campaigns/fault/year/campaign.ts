import type { Log } from '../shapes/site.ts';
import { executeInPool } from '../support/pool.ts';
import { counters } from './findings.ts';
import { selectStorage, type YearReport, type YearRun } from './run.ts';

/** A lasting problem is found again every week. */
const maxShown = 20;

/** Executes the years, logs the failures and a summary, and returns whether all runs passed. */
export async function runYearCampaign(
  runs: readonly YearRun[],
  { workers, log }: { workers: number; log: Log },
): Promise<boolean> {
  const reports: YearReport[] = [];
  await executeInPool<YearRun, YearReport>(runs, {
    program: new URL('pool-worker.ts', import.meta.url),
    workers,
    timeoutMinutes: Math.max(5, ...runs.map(({ weeks }) => weeks)),
    fail: (error) => ({ findings: [], error }),
    onReport: (run, report) => {
      reports.push(report);
      const failures = listFailures(report).slice(0, maxShown);
      const name = `run ${run.index} of seed ${run.seed} (${selectStorage(run)}, ${run.weeks} weeks)`;
      log(failures.length === 0 ? `${name} passed` : [`FAILED ${name}`, ...failures].join('\n  '));
    },
  });
  log(summarize(reports));
  return reports.flatMap(listFailures).length === 0;
}

function listFailures({ findings, error }: YearReport): string[] {
  return [
    ...(error === undefined ? [] : [error]),
    ...findings.flatMap(({ counter, message, isAllowed }) => (isAllowed ? [] : `${counter}, ${message}`)),
  ];
}

/** An incomplete run counts as a stale week, so that it cannot hide. */
function summarize(reports: readonly YearReport[]): string {
  const found = reports.flatMap(({ findings, error }) => [
    ...findings.map(({ counter }) => counter),
    ...(error === undefined ? [] : ['stale_weeks']),
  ]);
  const counts = counters.map((name) => `${name}=${found.filter((counter) => counter === name).length}`);
  return `YEAR runs=${reports.length} ${counts.join(' ')}`;
}
