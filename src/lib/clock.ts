import { setTimeout as delay } from 'node:timers/promises';

/** An injectable time source, which keeps tests deterministic and fast. */
export interface Clock {
  /** Returns the current time in milliseconds since the Unix epoch. */
  now(): number;
  /** Resolves after `ms` milliseconds. Rejects with the abort reason if `signal` aborts first. */
  sleep(ms: number, signal?: AbortSignal): Promise<void>;
}

/** An injectable source of random numbers in [0, 1). */
export type Random = () => number;

export const systemClock: Clock = {
  now: () => Date.now(),
  sleep: async (ms, signal) => {
    try {
      await delay(ms, undefined, { signal });
    } catch (error) {
      signal?.throwIfAborted();
      throw error;
    }
  },
};

/** Sleeps like `clock.sleep`, but resolves early instead of rejecting if the signal aborts. */
export async function sleepUnlessAborted(clock: Clock, ms: number, signal?: AbortSignal): Promise<void> {
  try {
    await clock.sleep(ms, signal);
  } catch (error) {
    if (!signal?.aborted) throw error;
  }
}

/** The maximum tolerated clock difference between servers. */
export const maxClockSkewMs = 60_000;

/**
 * Returns whether the recorded time of a past event is in the future. It then comes from a clock that was ahead, and
 * must not hold up any work. Times are in epoch milliseconds.
 */
export function isInFuture(time: number, now: number): boolean {
  return time > now + maxClockSkewMs;
}

/** Returns whether a wait of at most `maxWaitMs` still lasts. One that would have started in the future is over. */
export function isWaitingUntil(end: Date | null | undefined, now: number, maxWaitMs: number): boolean {
  const time = end?.getTime() ?? now;
  return time > now && !isInFuture(time - maxWaitMs, now);
}
