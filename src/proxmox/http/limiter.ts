import PQueue from 'p-queue';

/** Lets a limited number of tasks run at once; the others wait in the order they came. */
export interface Limiter {
  /** Runs `task` when a place is free. Rejects with the signal's reason when it is aborted while waiting. */
  run<Result>(task: () => Promise<Result>, signal?: AbortSignal): Promise<Result>;
  /** How many are running now. */
  readonly running: number;
}

/** Creates a limiter that runs up to `limit` tasks concurrently (at least 1). */
export function createLimiter(limit: number): Limiter {
  const queue = new PQueue({ concurrency: Math.max(1, limit) });
  return {
    get running() {
      return queue.pending;
    },
    async run(task, signal) {
      signal?.throwIfAborted();
      // p-queue frees a running task's slot on abort, so forward the abort only while the task is queued.
      const queued = new AbortController();
      const abort = () => queued.abort(signal?.reason);
      signal?.addEventListener('abort', abort, { once: true });
      const start = () => {
        signal?.removeEventListener('abort', abort);
        return task();
      };
      return queue.add(start, { signal: queued.signal });
    },
  };
}
