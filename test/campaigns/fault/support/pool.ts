import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { emptyViolations } from './audit.ts';
import type { RunReport } from './execute-run.ts';
import type { PlannedRun } from './plan-runs.ts';

const program = join(import.meta.dirname, '..', 'pool-worker.ts');

/** Time limit per run, in real time. */
const timeoutMinutes = 5;

/** Executes runs in `workers` processes and reports each result as it arrives. */
export async function executeInPool(
  runs: readonly PlannedRun[],
  { workers, onReport }: { workers: number; onReport: (run: PlannedRun, report: RunReport) => void },
): Promise<void> {
  const queue = [...runs];
  await Promise.all(
    Array.from({ length: Math.min(workers, runs.length) }, async () => {
      let worker = fork(program);
      for (let run = queue.shift(); run !== undefined; run = queue.shift()) {
        const report = await execute(worker, run);
        onReport(run, report);
        if (worker.connected && report.error === undefined) continue;
        worker.kill('SIGKILL');
        worker = fork(program);
      }
      worker.kill();
    }),
  );
}

/** Executes a run in a worker. The run fails if the worker exits or times out. */
async function execute(worker: ChildProcess, run: PlannedRun): Promise<RunReport> {
  const controller = new AbortController();
  const { signal } = controller;
  try {
    worker.send(run);
    return await Promise.race([
      once(worker, 'message', { signal }).then(([report]) => report),
      once(worker, 'exit', { signal }).then(() => fail('The worker exited')),
      once(AbortSignal.timeout(timeoutMinutes * 60_000), 'abort', { signal }).then(() =>
        fail(`The run timed out after ${timeoutMinutes} minutes`),
      ),
    ]);
  } finally {
    controller.abort();
  }
}

function fail(error: string): RunReport {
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
