import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';

interface PoolOptions<Run, Report> {
  /** The worker program, which responds to each run with a report. */
  readonly program: URL;
  readonly workers: number;
  readonly onReport: (run: Run, report: Report) => void;
  /** Creates the report for a run whose worker exited or timed out. */
  readonly fail: (error: string) => Report;
  /** Time limit per run, in real time. Defaults to 5. */
  readonly timeoutMinutes?: number;
}

/** Executes runs in `workers` processes and reports each result as it arrives. */
export async function executeInPool<Run extends object, Report extends { error?: string }>(
  runs: readonly Run[],
  { program, workers, onReport, fail, timeoutMinutes = 5 }: PoolOptions<Run, Report>,
): Promise<void> {
  const queue = [...runs];
  await Promise.all(
    Array.from({ length: Math.min(workers, runs.length) }, async () => {
      let worker = fork(program);
      for (let run = queue.shift(); run !== undefined; run = queue.shift()) {
        const report = await execute(worker, run, { fail, timeoutMinutes });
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
async function execute<Report>(
  worker: ChildProcess,
  run: object,
  { fail, timeoutMinutes }: { fail: (error: string) => Report; timeoutMinutes: number },
): Promise<Report> {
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
