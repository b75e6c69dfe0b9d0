import PQueue from 'p-queue';
import type { Clock } from './clock.ts';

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

/** Something others ring when there may be work, so that nobody has to wait for the next look. */
export interface WakeSignal {
  notify(): void;
  /** Resolves at the next ring (or at once when it rang since the last wait), or after `ms`. Rejects on abort. */
  wait(ms: number, signal: AbortSignal): Promise<void>;
}

export function createWakeSignal(clock: Clock): WakeSignal {
  let rung = false;
  let waiting: (() => void) | undefined;
  return {
    notify: () => {
      rung = true;
      waiting?.();
    },
    wait: async (ms, signal) => {
      signal.throwIfAborted();
      if (!rung) await waitForRing(ms, signal);
      rung = false;
    },
  };

  async function waitForRing(ms: number, signal: AbortSignal): Promise<void> {
    const over = new AbortController();
    const ring = new Promise<void>((resolve) => {
      waiting = resolve;
    });
    const sleeping = clock.sleep(ms, AbortSignal.any([signal, over.signal])).catch((error: unknown) => {
      if (!over.signal.aborted) throw error;
    });
    try {
      await Promise.race([ring, sleeping]);
    } finally {
      waiting = undefined;
      over.abort();
    }
  }
}

/** What somebody else's work comes to, unless the signal is aborted first: then it rejects with its reason. */
export async function abortable<Result>(work: Promise<Result>, signal?: AbortSignal): Promise<Result> {
  if (!signal) return work;
  const aborted = Promise.withResolvers<never>();
  const stop = () => aborted.reject(signal.reason);
  signal.addEventListener('abort', stop, { once: true });
  // The race is entered all the same: otherwise nobody would hear of a failure of the work, which ends the process.
  if (signal.aborted) stop();
  try {
    return await Promise.race([work, aborted.promise]);
  } finally {
    signal.removeEventListener('abort', stop);
  }
}
