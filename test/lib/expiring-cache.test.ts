import { expect, it } from 'vitest';
import { createExpiringCache } from '../../src/lib/expiring-cache.ts';

function setUp() {
  const state = { now: 0, loads: 0 };
  const cache = createExpiringCache<number>({ now: () => state.now }, 1000);
  const read = () => cache.fetch('key', { context: async () => (state.loads += 1) });
  return { state, cache, read };
}

it.each([
  ['advances', 1],
  ['is set back', -1],
])('a value expires when the injected clock %s', async (_name, direction) => {
  const { state, read } = setUp();
  expect(await Promise.all([read(), read()])).toEqual([1, 1]);
  state.now = direction * 999;
  expect(await read()).toBe(1);
  state.now = direction * 1000;
  expect(await read()).toBe(2);
});

it('a load that is pending when the cache is cleared reaches its caller, but is not kept', async () => {
  const { cache, read } = setUp();
  const load = Promise.withResolvers<number>();
  const pending = cache.fetch('key', { context: () => load.promise });
  cache.clear();
  load.resolve(7);
  expect([await pending, await read()]).toEqual([7, 1]);
});

it('an error is not cached', async () => {
  const { cache, read } = setUp();
  const failed = cache.fetch('key', { context: () => Promise.reject(new Error('lost')) });
  await expect(failed).rejects.toThrow('lost');
  expect(await read()).toBe(1);
});
