import { expect, test } from 'vitest';
import { createWakeSignal } from '../../src/lib/concurrency.ts';
import { ManualClock } from '../support/manual-clock.ts';

test('wait() resolves after notify(), even if notify() was called first', async () => {
  const clock = new ManualClock();
  const wakeSignal = createWakeSignal(clock);
  const { signal } = new AbortController();
  const waiting = wakeSignal.wait(1_000, signal);
  wakeSignal.notify();
  await waiting;
  wakeSignal.notify();
  await wakeSignal.wait(1_000, signal);
  expect(clock.sleeping).toBe(0);
});

test('wait() resolves on timeout and rejects on abort', async () => {
  const clock = new ManualClock();
  const wakeSignal = createWakeSignal(clock);
  const stop = new AbortController();
  const waiting = wakeSignal.wait(1_000, stop.signal);
  await clock.advance(1_000);
  await waiting;
  const broken = wakeSignal.wait(1_000, stop.signal);
  stop.abort(new Error('stopped'));
  await expect(broken).rejects.toThrow('stopped');
});
