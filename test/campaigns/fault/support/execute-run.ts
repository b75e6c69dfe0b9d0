import { runBases } from '../bases/run.ts';
import { runBuilds } from '../builds/run.ts';
import { runFamilies } from '../families/run.ts';
import { runLinks } from '../links/run-links.ts';
import { runPublishing } from '../publishing/run.ts';
import { findScenario } from '../scenarios.ts';
import { runSourceFault } from '../sources/run.ts';
import { emptyViolations } from './audit.ts';
import type { PlannedRun } from './plan-runs.ts';
import { runInProcess, type FaultRunResult } from './run-in-process.ts';
import { runProcess } from './run-process.ts';
import { runTwoServers } from './run-two-servers.ts';

/** The result of a run, in a form that can be sent over IPC. */
export type RunReport = Omit<FaultRunResult, 'points' | 'faults'> & { error?: string };

/** Number of further seeds to try if injected faults keep the server from reaching its kill point. */
const maxSeeds = 6;

/** Executes a planned run. An exception is reported as a failed run. */
export async function executePlannedRun(run: PlannedRun): Promise<RunReport> {
  try {
    if (run.kind === 'process') return toReport(await runProcess(run));
    if (run.kind === 'in-process') {
      const { scenario } = run;
      return await retryUntilKilled(run, (seed) =>
        runInProcess({ ...run, seed, scenario: findScenario(scenario) }),
      );
    }
    if (run.kind === 'links') return await retryUntilKilled(run, (seed) => runLinks({ ...run, seed }));
    if (run.kind === 'source') return toReport(await runSourceFault(run));
    if (run.kind === 'bases') return toReport(await runBases(run));
    if (run.kind === 'builds') return toReport(await runBuilds(run));
    if (run.kind === 'publishing') return toReport(await runPublishing(run));
    if (run.kind === 'quarter') return toReport(await runFamilies(run));
    return toReport(await runTwoServers({ seed: run.seed, scenario: findScenario(run.scenario) }));
  } catch (error) {
    return createFailedReport(error instanceof Error ? (error.stack ?? error.message) : String(error));
  }
}

export function createFailedReport(error: string): RunReport {
  return {
    violations: emptyViolations(),
    clean: false,
    repeated: 0,
    notes: [],
    passes: 0,
    killedAt: [],
    error,
  };
}

async function retryUntilKilled(
  run: { seed: number },
  execute: (seed: number) => Promise<FaultRunResult>,
): Promise<RunReport> {
  for (let detour = 0; ; detour += 1) {
    const result = await execute(run.seed + detour * 1_000_000);
    const killed = result.killedAt[0] !== 'not killed';
    if (killed || !result.clean || detour >= maxSeeds) return toReport(result);
  }
}

function toReport({ points: _points, faults: _faults, ...report }: FaultRunResult): RunReport {
  return report;
}

export interface FaultSum {
  runs: number;
  /** Runs that ended with nothing missing. */
  converged: number;
  /** Runs without any violation. */
  clean: number;
  duplicates: number;
  orphans: number;
  lost: number;
  foreignDeleted: number;
  wrongResolutions: number;
  forgotten: number;
  unreported: number;
  /** Bytes wasted on repeating rejected copies. */
  repeatedCopies: number;
  maxPasses: number;
}

export function sumReports(reports: readonly RunReport[]): FaultSum {
  const count = (pick: (report: RunReport) => readonly string[]) =>
    reports.reduce((sum, report) => sum + pick(report).length, 0);
  return {
    runs: reports.length,
    converged: reports.filter(
      ({ violations, error }) => error === undefined && violations.missing.length === 0,
    ).length,
    clean: reports.filter(({ clean }) => clean).length,
    duplicates: count(({ violations }) => violations.duplicates),
    orphans: count(({ violations }) => violations.orphans),
    lost: count(({ violations }) => violations.lost),
    foreignDeleted: count(({ violations }) => violations.foreignDeleted),
    wrongResolutions: count(({ violations }) => violations.wrongResolutions),
    forgotten: count(({ violations }) => violations.forgotten),
    unreported: count(({ violations }) => violations.unreported),
    repeatedCopies: reports.reduce((sum, { repeated }) => sum + repeated, 0),
    maxPasses: Math.max(0, ...reports.map(({ passes }) => passes)),
  };
}
