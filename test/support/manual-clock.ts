import type { SimulatorClock } from '../../src/simulator/control/steps.ts';

interface Sleeper {
  readonly at: number;
  readonly wake: () => void;
  readonly removeListener: () => void;
}

/**
 * A clock that must be advanced manually. Pending `sleep` calls resolve in deadline order, with ties resolved
 * in call order. The code that awaits each call resumes before the next call resolves.
 */
export class ManualClock implements SimulatorClock {
  #now: number;
  #sleepers: Sleeper[] = [];

  constructor(start = Date.UTC(2026, 0, 1)) {
    this.#now = start;
  }

  now(): number {
    return this.#now;
  }

  /** Number of pending `sleep` calls. */
  get sleeping(): number {
    return this.#sleepers.length;
  }

  /** The time at which the next pending `sleep` call is due, in epoch milliseconds, if any. */
  get nextWake(): number | undefined {
    return this.#sleepers[0]?.at;
  }

  sleep(ms: number, signal?: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      if (signal?.aborted) {
        reject(signal.reason);
        return;
      }
      const abort = () => {
        this.#sleepers = this.#sleepers.filter((other) => other !== sleeper);
        reject(signal?.reason);
      };
      const removeListener = () => signal?.removeEventListener('abort', abort);
      const wake = () => {
        removeListener();
        resolve();
      };
      const sleeper: Sleeper = { at: this.#now + Math.max(0, ms), wake, removeListener };
      signal?.addEventListener('abort', abort, { once: true });
      this.#sleepers.push(sleeper);
      this.#sleepers.sort((a, b) => a.at - b.at);
    });
  }

  /** Advances time by `ms` and resolves the `sleep` calls that become due, in order. */
  async advance(ms: number): Promise<void> {
    const end = this.#now + ms;
    for (let next = this.#sleepers[0]; next && next.at <= end; next = this.#sleepers[0]) {
      this.#sleepers.shift();
      this.#now = Math.max(this.#now, next.at);
      next.wake();
      await settle();
    }
    // A concurrent call may have advanced further.
    this.#now = Math.max(this.#now, end);
    await settle();
  }

  /** Moves time forward as if the process were suspended. Overdue `sleep` calls resolve at the next advance. */
  skip(ms: number): void {
    this.#now += ms;
  }

  /** Advances time until the next `sleep` call is due. Returns false if no call is pending. */
  async advanceToNext(): Promise<boolean> {
    const next = this.nextWake;
    if (next === undefined) return false;
    await this.advance(Math.max(0, next - this.#now));
    return true;
  }

  drive(promise: Promise<void>): Promise<void> {
    return drive(this, promise);
  }

  /** Discards pending sleeps without resolving them, so that they can be garbage collected. */
  end(): void {
    for (const { removeListener } of this.#sleepers) removeListener();
    this.#sleepers = [];
  }
}

/**
 * Advances a manual clock until the promise settles. Use this for anything that takes simulated time, such as
 * delayed 401 responses, waiting for locks, and worker tasks.
 */
export async function drive<T>(clock: ManualClock, promise: Promise<T>): Promise<T> {
  const progress = { isSettled: false };
  const finish = (): void => {
    progress.isSettled = true;
  };
  promise.then(finish, finish);
  while (!progress.isSettled) {
    const before = clock.now();
    // Let pending continuations run first. If calls are nested, only one of them advances the clock.
    for (let tick = 0; tick < 3; tick += 1) await settle();
    if (!progress.isSettled && clock.now() === before) await clock.advanceToNext();
  }
  return promise;
}

/** Yields to the event loop so that ready promises and I/O callbacks run. */
function settle(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}
