import { executeInPool } from '../support/pool.ts';
import { executeCase, listCases, nameCase, type Case, type CaseReport } from './cases.ts';
import type { Log } from './lab.ts';
import { counters } from './oracle.ts';

interface SweepOptions {
  /** The name of the only case to execute. Its requests are logged. */
  readonly replay?: string;
  readonly workers: number;
  readonly log: Log;
}

/** Executes the cases of the operations, logs the failures and summaries, and returns whether all cases passed. */
export async function runSweep(operations: readonly string[], options: SweepOptions): Promise<boolean> {
  const reports: CaseReport[] = [];
  for (const operation of operations) {
    const added = await sweepOperation(operation, options);
    options.log(`${operation}: ${summarize(added)}`);
    reports.push(...added);
  }
  options.log(`SWEEP ${summarize(reports)}`);
  return reports.length > 0 && reports.flatMap(listFailures).length === 0;
}

async function sweepOperation(
  operation: string,
  { replay, workers, log }: SweepOptions,
): Promise<CaseReport[]> {
  const cases = await listCases(operation);
  const reports: CaseReport[] = [];
  const onReport = (item: Case, report: CaseReport) => {
    reports.push(report);
    const name = `--only ${operation} --replay '${nameCase(item)}'`;
    const failures = listFailures(report);
    if (failures.length > 0) log([`FAILED ${name}`, ...failures].join('\n  '));
    if (report.remedies.length > 0) log([`REMEDY ${name}`, ...report.remedies].join('\n  '));
  };
  const replayed = cases.find((item) => nameCase(item) === replay);
  if (replayed) onReport(replayed, await executeCase(replayed, log));
  else if (replay !== undefined)
    log([`There is no case "${replay}". The cases are:`, ...cases.map(nameCase)].join('\n  '));
  else {
    const fail = (error: string) => ({ findings: {}, remedies: [], error });
    await executeInPool(cases, {
      program: new URL('pool-worker.ts', import.meta.url),
      workers,
      onReport,
      fail,
    });
  }
  return reports;
}

function listFailures({ findings, error }: CaseReport): string[] {
  const found = Object.entries(findings).map(([counter, reason]) => `${counter}: ${reason}`);
  return error === undefined ? found : [...found, `error: ${error}`];
}

/** Counts cases. One that could not be judged counts as stuck, so that it cannot hide. */
function summarize(reports: readonly CaseReport[]): string {
  const found = reports.flatMap(({ findings, error }) =>
    error === undefined ? Object.keys(findings) : 'stuck',
  );
  const counts = counters.map((name) => `${name}=${found.filter((counter) => counter === name).length}`);
  const remedies = reports.filter((report) => report.remedies.length > 0).length;
  return `cases=${reports.length} ${counts.join(' ')} remedies=${remedies}`;
}
