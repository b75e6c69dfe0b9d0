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
  return startTicking(startMs, async (clock) => {
    const before = performance.eventLoopUtilization();
    await delay(tickMs);
    if (performance.eventLoopUtilization(before).utilization < 0.5) await clock.advance(stepMs);
  });
}

/** Starts a clock that runs at `speed` times real time, for a simulator whose clients use real time. */
export function startFastClock(speed: number): TickingClock {
  const startMs = Date.now();
  return startTicking(startMs, async (clock) => {
    await delay(tickMs);
    await clock.advance(startMs + (Date.now() - startMs) * speed - clock.now());
  });
}

function startTicking(startMs: number, tick: (clock: ManualClock) => Promise<void>): TickingClock {
  const clock = new ManualClock(startMs);
  const stopped = new AbortController();
  const run = async () => {
    while (!stopped.signal.aborted) await tick(clock);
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
