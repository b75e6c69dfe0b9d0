import { setImmediate } from 'node:timers/promises';
import { expect, it, vi } from 'vitest';
import { coalesce, createLimiter, withBackpressure } from '../../src/lib/concurrency.ts';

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

it('with backpressure, a task waits until the next stage has room, and takes none of it', async () => {
  const next = createLimiter(1);
  const backlog = Promise.withResolvers<void>();
  void next.run(() => backlog.promise);
  const task = vi.fn(() => next.run(async () => 'done'));
  const result = withBackpressure(createLimiter(1), next).run(task);
  await setImmediate();
  expect(task).not.toHaveBeenCalled();
  backlog.resolve();
  expect(await result).toBe('done');
});

it('coalesced callers share one further call, and do not wait for the calls of later callers', async () => {
  const calls: (() => void)[] = [];
  const { run, settled } = coalesce(() => new Promise((resolve) => void calls.push(resolve)));
  const ended = new Set<string>();
  for (const name of ['first', 'second', 'third']) void run().then(() => ended.add(name));
  void settled().then(() => ended.add('settled'));
  calls[0]?.();
  await setImmediate();
  expect(ended).toEqual(new Set(['first']));
  calls[1]?.();
  await setImmediate();
  expect(ended).toEqual(new Set(['first', 'second', 'third', 'settled']));
  expect(calls).toHaveLength(2);
});
