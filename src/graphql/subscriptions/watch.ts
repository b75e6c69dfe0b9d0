import { sleepUnlessAborted, type Clock } from '../../lib/clock.ts';
import { createWakeSignal } from '../../lib/concurrency.ts';

export interface WatchOptions {
  readonly clock: Clock;
  /** Maximum time to wait for a notification, in milliseconds. */
  readonly interval: number;
  /** Minimum time between iterations, in milliseconds. Default 0. */
  readonly throttle?: number;
  readonly signal?: AbortSignal;
  /** Subscribes to change notifications and returns an unsubscribe function. */
  listen(notify: () => void): () => void;
}

/**
 * Yields immediately, then after each notification or polling interval. Notifications are coalesced while the
 * consumer is busy, so a slow consumer skips intermediate states but always sees the latest.
 */
export async function* watch({
  clock,
  interval,
  throttle = 0,
  signal = new AbortController().signal,
  listen,
}: WatchOptions): AsyncGenerator<void> {
  const wake = createWakeSignal(clock);
  const stop = listen(wake.notify);
  try {
    while (!signal.aborted) {
      yield;
      if (throttle > 0) await sleepUnlessAborted(clock, throttle, signal);
      await wake.wait(interval, signal).catch((error: unknown) => {
        if (!signal.aborted) throw error;
      });
    }
  } finally {
    stop();
  }
}
