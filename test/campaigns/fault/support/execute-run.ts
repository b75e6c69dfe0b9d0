import { runFamilies } from '../families/run.ts';
import { runLinks } from '../links/run-links.ts';
import { findScenario } from '../scenarios.ts';
import { emptyViolations } from './audit.ts';
import type { PlannedRun } from './plan-runs.ts';
import { runInProcess, type FaultRunResult } from './run-in-process.ts';
import { runProcess } from './run-process.ts';
import { runTwoServers } from './run-two-servers.ts';

/** A run's verdict in words that can be sent from process to process. */
export type RunReport = Omit<FaultRunResult, 'points' | 'faults'> & { error?: string };

/** Seeds that are tried until the server passes the place at which it is to die: faults may lead around it. */
const maxSeeds = 6;

/** Executes one planned run. What it throws is part of the report: it failed. */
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
    if (run.kind === 'quarter') return toReport(await runFamilies(run));
    return toReport(await runTwoServers({ seed: run.seed, scenario: findScenario(run.scenario) }));
  } catch (error) {
    const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
    return {
      books: emptyViolations(),
      clean: false,
      repeated: 0,
      troubles: [],
      passes: 0,
      died: [],
      error: text,
    };
  }
}

async function retryUntilKilled(
  run: { seed: number },
  execute: (seed: number) => Promise<FaultRunResult>,
): Promise<RunReport> {
  for (let detour = 0; ; detour += 1) {
    const verdict = await execute(run.seed + detour * 1_000_000);
    const killed = verdict.died[0] !== 'not killed';
    if (killed || !verdict.clean || detour >= maxSeeds) return toReport(verdict);
  }
}

function toReport({ points: _points, faults: _faults, ...report }: FaultRunResult): RunReport {
  return report;
}

export interface FaultSum {
  runs: number;
  /** Runs in which everything wanted is there in the end. */
  converged: number;
  /** Runs in which nothing at all is to be said against the product. */
  clean: number;
  duplicates: number;
  orphans: number;
  lost: number;
  foreignDeleted: number;
  wrongAnswers: number;
  forgotten: number;
  unnamed: number;
  /** Bytes. */
  repeatedCopies: number;
  maxPasses: number;
}

export function sumReports(reports: readonly RunReport[]): FaultSum {
  const count = (pick: (report: RunReport) => readonly string[]) =>
    reports.reduce((sum, report) => sum + pick(report).length, 0);
  return {
    runs: reports.length,
    converged: reports.filter(({ books, error }) => error === undefined && books.missing.length === 0).length,
    clean: reports.filter(({ clean }) => clean).length,
    duplicates: count(({ books }) => books.duplicates),
    orphans: count(({ books }) => books.orphans),
    lost: count(({ books }) => books.lost),
    foreignDeleted: count(({ books }) => books.foreignDeleted),
    wrongAnswers: count(({ books }) => books.wrongAnswers),
    forgotten: count(({ books }) => books.forgotten),
    unnamed: count(({ books }) => books.unnamed),
    repeatedCopies: reports.reduce((sum, { repeated }) => sum + repeated, 0),
    maxPasses: Math.max(0, ...reports.map(({ passes }) => passes)),
  };
}
