import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { createTickCache } from '../../../src/server/cache/tick-cache.ts';

function count() {
  let version = 0;
  return createTickCache(() => (version += 1));
}

test('requests of one turn ask once', async () => {
  const { current, onRequest } = count();
  const answers = [1, 2, 3].map(() => {
    onRequest();
    return current();
  });
  expect(answers).toEqual([1, 1, 1]);
  await nextTurn();
  expect(current()).toBe(2);
});

test('a request is never told what was asked for after the last turn’s requests', async () => {
  const { current, onRequest } = count();
  onRequest();
  // Where Node goes on with what waited for the end of the turn.
  await nextTurn();
  expect(current()).toBe(1);
  onRequest();
  expect(current()).toBe(2);
});
