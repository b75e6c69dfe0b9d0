import { sleepUnlessAborted, type Clock } from '../../lib/clock.ts';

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
  signal,
  listen,
}: WatchOptions): AsyncGenerator<void> {
  let pending = false;
  let wake: () => void = () => undefined;
  const stop = listen(() => {
    pending = true;
    wake();
  });
  try {
    for (;;) {
      if (signal?.aborted) return;
      yield;
      if (throttle > 0) await sleepUnlessAborted(clock, throttle, signal);
      if (!pending) await waitForNotification({ clock, interval, signal }, (notify) => (wake = notify));
      pending = false;
    }
  } finally {
    stop();
  }
}

/** Resolves on a notification, after the interval, or when the signal aborts. */
async function waitForNotification(
  { clock, interval, signal }: Pick<WatchOptions, 'clock' | 'interval' | 'signal'>,
  register: (notify: () => void) => void,
): Promise<void> {
  const cancelSleep = new AbortController();
  const ended = signal ? AbortSignal.any([signal, cancelSleep.signal]) : cancelSleep.signal;
  const notification = new Promise<void>((resolve) => register(resolve));
  await Promise.race([notification, sleepUnlessAborted(clock, interval, ended)]);
  cancelSleep.abort();
}
