import { setImmediate } from 'node:timers/promises';
import { expect, it, vi } from 'vitest';
import { createLimiter } from '../../src/lib/concurrency.ts';

it('the limiter removes an aborted task only if the task has not started', async () => {
  const limiter = createLimiter(1);
  const controller = new AbortController();
  const work = Promise.withResolvers<string>();
  const task = vi.fn(() => Promise.resolve('next'));
  const running = limiter.run(() => work.promise, controller.signal);
  const queued = limiter.run(task, controller.signal);
  const next = limiter.run(task);

  controller.abort();
  await expect(queued).rejects.toBe(controller.signal.reason);
  await setImmediate();
  expect(task).not.toHaveBeenCalled();

  work.resolve('first');
  expect(await Promise.all([running, next])).toEqual(['first', 'next']);
  expect(task).toHaveBeenCalledOnce();
});
