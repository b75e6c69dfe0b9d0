import type { Clock } from '../../../lib/clock.ts';

/** A clock with an adjustable speed. Speed changes also apply to pending sleeps. */
export interface ScaledClock extends Clock {
  /** Sets the speed as a multiple of the underlying clock's speed. */
  setSpeed(factor: number): void;
  /** Releases all timers, so that the process can exit. Pending and later sleeps never end. */
  stop(): void;
}

/** Creates a clock that runs `factor` times as fast as `clock`. */
export function createScaledClock(clock: Clock, factor: number): ScaledClock {
  let base = { at: clock.now(), real: clock.now(), factor };
  let changed = new AbortController();
  let isStopped = false;
  const now = () => base.at + (clock.now() - base.real) * base.factor;

  /** Sleeps, but returns early if the speed changes. */
  async function sleepUnchanged(ms: number, signal: AbortSignal | undefined): Promise<void> {
    const change = changed.signal;
    try {
      await clock.sleep(Math.max(0, ms) / base.factor, signal ? AbortSignal.any([signal, change]) : change);
    } catch (error) {
      if (signal?.aborted || !change.aborted) throw error;
    }
  }

  function interruptSleeps(): void {
    changed.abort();
    changed = new AbortController();
  }

  return {
    now,
    sleep: async (ms, signal) => {
      const end = now() + ms;
      for (;;) {
        if (isStopped) await new Promise<never>(() => undefined);
        const before = changed;
        await sleepUnchanged(end - now(), signal);
        if (before === changed) return;
      }
    },
    setSpeed: (faster) => {
      base = { at: now(), real: clock.now(), factor: faster };
      interruptSleeps();
    },
    stop: () => {
      isStopped = true;
      interruptSleeps();
    },
  };
}
