import { performance } from 'node:perf_hooks';
import { setTimeout as delay } from 'node:timers/promises';
import { ManualClock } from './manual-clock.ts';

const tickMs = 2;
const stepMs = 200;

interface TickingClock {
  readonly clock: ManualClock;
  readonly stop: () => Promise<void>;
}

/**
 * Starts a clock that advances quickly while this process is idle and stops while it is busy. Waits are short, and a
 * slow machine does not use up timeouts or leases. Both ends of every connection must run in this process.
 */
export function startIdleClock(startMs = Date.now()): TickingClock {
  const clock = new ManualClock(startMs);
  const stopped = new AbortController();
  const run = async () => {
    while (!stopped.signal.aborted) {
      const before = performance.eventLoopUtilization();
      await delay(tickMs);
      if (performance.eventLoopUtilization(before).utilization < 0.5) await clock.advance(stepMs);
    }
  };
  const running = run();
  return {
    clock,
    stop: async () => {
      stopped.abort();
      await running;
      clock.end();
    },
  };
}
