import { setImmediate as yieldToEventLoop } from 'node:timers/promises';
import PQueue from 'p-queue';
import { sleepUnlessAborted, type Clock } from './clock.ts';

/** Limits the number of concurrent tasks. Waiting tasks run in FIFO order. */
export interface Limiter {
  /** Runs `task` when a slot is free. Rejects if `signal` aborts while the task is still queued. */
  run<Result>(task: () => Promise<Result>, signal?: AbortSignal): Promise<Result>;
  /** Number of running tasks. */
  readonly running: number;
  /** Resolves when no task is running or queued. */
  settled(): Promise<void>;
}

/** Creates a limiter that runs up to `limit` tasks concurrently (at least 1). */
export function createLimiter(limit: number): Limiter {
  const queue = new PQueue({ concurrency: Math.max(1, limit) });
  return {
    get running() {
      return queue.pending;
    },
    settled: () => queue.onIdle(),
    async run(task, signal) {
      if (!signal) return queue.add(task);
      signal.throwIfAborted();
      // p-queue frees a running task's slot on abort, so forward the abort only while the task is queued.
      const queued = new AbortController();
      const abort = () => queued.abort(signal.reason);
      signal.addEventListener('abort', abort, { once: true });
      const start = () => {
        signal.removeEventListener('abort', abort);
        return task();
      };
      return queue.add(start, { signal: queued.signal });
    },
  };
}

/** Starts each task of `limiter` only once `next` has started its queued tasks, so that results cannot pile up there. */
export function withBackpressure(limiter: Limiter, next: Limiter): Pick<Limiter, 'run'> {
  return {
    run: (task, signal) => limiter.run(() => next.run(async () => undefined, signal).then(task), signal),
  };
}

/** Wakes a polling loop early when new work may be available. */
export interface WakeSignal {
  notify(): void;
  /** Waits up to `ms` for a notification, returning immediately if one is pending. Rejects on abort. */
  wait(ms: number, signal: AbortSignal): Promise<void>;
}

export function createWakeSignal(clock: Clock): WakeSignal {
  let isNotified = false;
  let waiting: (() => void) | undefined;
  return {
    notify: () => {
      isNotified = true;
      waiting?.();
    },
    wait: async (ms, signal) => {
      signal.throwIfAborted();
      if (!isNotified) await waitForNotification(ms, signal);
      isNotified = false;
    },
  };

  async function waitForNotification(ms: number, signal: AbortSignal): Promise<void> {
    const finished = new AbortController();
    const notification = new Promise<void>((resolve) => {
      waiting = resolve;
    });
    const sleeping = clock.sleep(ms, AbortSignal.any([signal, finished.signal])).catch((error: unknown) => {
      if (!finished.signal.aborted) throw error;
    });
    try {
      await Promise.race([notification, sleeping]);
    } finally {
      waiting = undefined;
      finished.abort();
    }
  }
}

/** Awaits `work`, but rejects if `signal` aborts first. Aborting does not cancel the work. */
export async function abortable<Result>(work: Promise<Result>, signal?: AbortSignal): Promise<Result> {
  if (!signal) return work;
  const aborted = Promise.withResolvers<never>();
  const stop = () => aborted.reject(signal.reason);
  signal.addEventListener('abort', stop, { once: true });
  // Race even if already aborted, so that a later failure of `work` is not an unhandled rejection.
  if (signal.aborted) stop();
  try {
    return await Promise.race([work, aborted.promise]);
  } finally {
    signal.removeEventListener('abort', stop);
  }
}

/** Runs `work` with a signal that aborts after `ms` milliseconds on the given clock. */
export async function withDeadline<Result>(
  clock: Clock,
  ms: number,
  work: (signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  const deadline = new AbortController();
  const timer = sleepUnlessAborted(clock, ms, deadline.signal).then(() => deadline.abort());
  try {
    return await work(deadline.signal);
  } finally {
    deadline.abort();
    await timer;
  }
}

/**
 * Iterates over `items`, and lets the event loop handle requests, timers and signals between two of them. Awaiting a
 * query is not enough for that, because SQLite returns synchronously.
 */
export async function* inTurns<Item>(items: readonly Item[]): AsyncGenerator<Item> {
  for (const [index, item] of items.entries()) {
    if (index > 0) await yieldToEventLoop();
    yield item;
  }
}

/** Runs one pass of a background loop. It may handle the pass's error, so that the loop continues. */
export type PassRunner = (work: () => Promise<void>) => Promise<void>;

/**
 * Runs `work` one call at a time. Any calls of `run` in the meantime share a single further call. `run` resolves when
 * its own call has ended, so that later callers cannot keep it waiting. `settled` resolves when no call is left.
 */
export function coalesce(work: () => Promise<void>): Record<'run' | 'settled', () => Promise<void>> {
  const queue = new PQueue({ concurrency: 1 });
  let last = Promise.resolve();
  return {
    run: () => {
      if (queue.size === 0) last = queue.add(work);
      return last;
    },
    settled: () => queue.onIdle(),
  };
}
