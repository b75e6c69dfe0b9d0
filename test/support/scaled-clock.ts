import { setTimeout as delay } from 'node:timers/promises';
import type { Clock } from '../../src/lib/clock.ts';

/**
 * Creates a clock that runs at `speed` times real time. Its fixed origin keeps separate processes in sync.
 */
export function createScaledClock(speed: number): Clock {
  const origin = Date.UTC(2026, 0, 1);
  return {
    now: () => origin + (Date.now() - origin) * speed,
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
