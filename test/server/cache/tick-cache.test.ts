import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { createTickCache } from '../../../src/server/cache/tick-cache.ts';

function count() {
  let version = 0;
  return createTickCache(() => (version += 1));
}

test('reads the value once for all requests in an event loop tick', async () => {
  const { current, onRequest } = count();
  const values = [1, 2, 3].map(() => {
    onRequest();
    return current();
  });
  expect(values).toEqual([1, 1, 1]);
  await nextTurn();
  expect(current()).toBe(2);
});

test('reads a fresh value for a new request if the cached value was read between event loop ticks', async () => {
  const { current, onRequest } = count();
  onRequest();
  // Continue in the check phase, after the requests of this tick.
  await nextTurn();
  expect(current()).toBe(1);
  onRequest();
  expect(current()).toBe(2);
});
