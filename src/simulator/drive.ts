import type { ManualClock } from '../lib/manual-clock.ts';

/**
 * Advances a manual clock until the promise settles. Use this for anything that takes simulated time, such as
 * delayed 401 responses, waiting for locks, and worker tasks.
 */
export async function drive<T>(clock: ManualClock, promise: Promise<T>): Promise<T> {
  const progress = { isSettled: false };
  const settle = (): void => {
    progress.isSettled = true;
  };
  promise.then(settle, settle);
  while (!progress.isSettled) {
    const before = clock.now();
    // Let pending continuations run first. If calls are nested, only one of them advances the clock.
    for (let tick = 0; tick < 3; tick += 1) await nextTick();
    if (!progress.isSettled && clock.now() === before) await clock.advanceToNext();
  }
  return promise;
}

function nextTick(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}
