import { setTimeout as delay } from 'node:timers/promises';
import type { Clock } from '../../src/lib/clock.ts';

export interface ScaledClock extends Clock {
  /** Moves time forward without ending any sleep. Each process must skip the same amount. */
  skip(ms: number): void;
}

/**
 * Creates a clock that runs at `speed` times real time. It matches real time at `origin`, in epoch milliseconds, so
 * processes with the same origin are in sync.
 */
export function createScaledClock(speed: number, origin = Date.UTC(2026, 0, 1)): ScaledClock {
  let skippedMs = 0;
  return {
    now: () => origin + (Date.now() - origin) * speed + skippedMs,
    skip: (ms) => {
      skippedMs += ms;
    },
    sleep: async (ms, signal) => {
      try {
        await delay(Math.max(0, ms / speed), undefined, { signal });
      } catch (error) {
        signal?.throwIfAborted();
        throw error;
      }
    },
  };
}
