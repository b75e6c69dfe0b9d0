import { expect, it, vi } from 'vitest';
import { createScaledClock } from '../../../../src/cli/commands/demo/scaled-clock.ts';
import { ManualClock } from '../../../support/manual-clock.ts';

it('a scaled clock runs faster than its base clock', async () => {
  const clock = new ManualClock(1000);
  const fast = createScaledClock(clock, 20);
  let isAwake = false;
  const sleeping = fast.sleep(60_000).then(() => (isAwake = true));
  await clock.advance(2999);
  expect([fast.now(), isAwake]).toEqual([1000 + 2999 * 20, false]);
  await clock.advance(1);
  await sleeping;
  expect(fast.now()).toBe(61_000);
});

it('a scaled clock applies a speed change to pending sleep() calls', async () => {
  const clock = new ManualClock(0);
  const fast = createScaledClock(clock, 10);
  const sleeping = fast.sleep(60_000);
  await clock.advance(1000);
  fast.setSpeed(1000);
  await clock.advance(0);
  expect(fast.now()).toBe(10_000);
  await clock.advance(50);
  await sleeping;
  expect(fast.now()).toBe(60_000);
});

it("a scaled clock's sleep() rejects when its signal is aborted", async () => {
  const controller = new AbortController();
  const sleeping = createScaledClock(new ManualClock(0), 10).sleep(1000, controller.signal);
  controller.abort(new Error('enough'));
  await expect(sleeping).rejects.toThrow('enough');
});

it('a stopped clock holds no timer and wakes nobody', async () => {
  const clock = new ManualClock(0);
  const fast = createScaledClock(clock, 10);
  const wake = vi.fn();
  void fast.sleep(1000).finally(wake);
  fast.stop();
  void fast.sleep(1000).finally(wake);
  await clock.advance(0);
  expect(clock.sleeping).toBe(0);
  await clock.advance(1000);
  expect(wake).not.toHaveBeenCalled();
});
