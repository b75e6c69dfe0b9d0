import { startPostgres } from '../../../support/postgres.ts';
import { runSeveral, type SeveralReport } from './run-several.ts';

export interface SeveralOptions {
  readonly runs: number;
  readonly servers: number;
  readonly seed: number;
  /** Told of what went wrong. */
  readonly tell: (line: string) => void;
}

/** Lets several servers work on one PostgreSQL, again and again. Answers one line, and whether all went well. */
export async function runAll({ runs, servers, seed, tell }: SeveralOptions): Promise<[string, boolean]> {
  const postgres = await startPostgres();
  const reports: SeveralReport[] = [];
  try {
    for (let run = 0; run < runs; run += 1) {
      const databaseUrl = await postgres.createDatabase(`run${run}`);
      const report = await runSeveral({
        databaseUrl,
        servers,
        seed: seed * 70_000 + run,
        pausePostgres: postgres.pause,
      });
      reports.push(report);
      const { story, converged, doubles, stale, takeovers, faults } = report;
      const longest = Math.max(0, ...takeovers).toFixed(1);
      tell(`run ${run}: ${story}, ${takeovers.length} runs taken over, the last after ${longest} s`);
      if (!converged || doubles > 0 || stale.length > 0)
        tell(`FAILED run ${run}: ${doubles} doubles; ${[...stale, ...faults].join('; ')}`);
    }
  } finally {
    await postgres.stop();
  }
  const converged = reports.filter((report) => report.converged).length;
  const doubles = reports.reduce((sum, report) => sum + report.doubles, 0);
  const stale = reports.reduce((sum, report) => sum + report.stale.length, 0);
  const takeover = findPercentile(
    reports.flatMap(({ takeovers }) => takeovers),
    0.99,
  );
  const line = `SCALE runs=${runs} converged=${converged} double_clones=${doubles} stale_writes=${stale} takeover_p99_s=${takeover.toFixed(1)}`;
  return [line, converged === runs && doubles === 0 && stale === 0 && takeover <= 35];
}

function findPercentile(values: readonly number[], share: number): number {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.max(0, Math.ceil(sorted.length * share) - 1)] ?? 0;
}
