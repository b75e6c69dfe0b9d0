import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { createTickCache } from '../../../src/server/cache/tick-cache.ts';

function count() {
  let version = 0;
  return createTickCache(() => (version += 1));
}

test('the tick cache computes its value once for all requests in the same event loop tick', async () => {
  const { current, onRequest } = count();
  const values = [1, 2, 3].map(() => {
    onRequest();
    return current();
  });
  expect(values).toEqual([1, 1, 1]);
  await nextTurn();
  expect(current()).toBe(2);
});

test('the tick cache does not reuse a value that was computed outside a request', async () => {
  const { current, onRequest } = count();
  onRequest();
  // Continue in the check phase, after the requests of this tick.
  await nextTurn();
  expect(current()).toBe(1);
  onRequest();
  expect(current()).toBe(2);
});
