import type { ManualClock } from '../lib/manual-clock.ts';

/** Advances a driven clock until the promise settles; for calls whose answer takes time (401s, locks, workers). */
export async function drive<T>(clock: ManualClock, promise: Promise<T>): Promise<T> {
  const progress = { isSettled: false };
  const settle = (): void => {
    progress.isSettled = true;
  };
  promise.then(settle, settle);
  while (!progress.isSettled) {
    const before = clock.now();
    // What was woken runs on first, and where drives are nested only one of them moves the time.
    for (let turn = 0; turn < 3; turn += 1) await nextTick();
    if (!progress.isSettled && clock.now() === before) await clock.advanceToNext();
  }
  return promise;
}

function nextTick(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}
