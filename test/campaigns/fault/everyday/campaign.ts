import { executeInPool } from '../support/pool.ts';
import { counters } from './oracle.ts';
import type { EverydayReport, EverydayRun } from './run.ts';

/** Executes the runs, logs the failures and a summary, and returns whether all runs passed. */
export async function runEverydayCampaign(
  runs: readonly EverydayRun[],
  { workers, isVerbose, log }: { workers: number; isVerbose: boolean; log: (line: string) => void },
): Promise<boolean> {
  const failed: EverydayReport[] = [];
  await executeInPool<EverydayRun, EverydayReport>(runs, {
    program: new URL('pool-worker.ts', import.meta.url),
    workers,
    fail: (error) => ({ findings: [], log: [], error }),
    onReport: ({ seed, index }, report) => {
      if (isVerbose) log([`run ${index} of seed ${seed}`, ...report.log].join('\n  '));
      const findings = new Set(report.findings.map(({ counter, message }) => `${counter}: ${message}`));
      const failures = [...findings, ...(report.error === undefined ? [] : [report.error])];
      if (failures.length === 0) return;
      failed.push(report);
      log([`FAILED run ${index} of seed ${seed}`, ...failures].join('\n  '));
    },
  });
  const counts = counters.map((name) => {
    const { length } = failed.filter(({ findings }) => findings.some(({ counter }) => counter === name));
    return `${name}=${length}`;
  });
  log(`EVERYDAY runs=${runs.length} passed=${runs.length - failed.length} ${counts.join(' ')}`);
  return failed.length === 0;
}
