import { expect, test } from 'vitest';
import { abortable } from '../../src/lib/concurrency.ts';

test('who is gone before the work begins leaves no failure that nobody hears of', async () => {
  const work = Promise.withResolvers<never>();
  await expect(abortable(work.promise, AbortSignal.abort(new Error('gone')))).rejects.toThrow('gone');
  const unheard = new Array<unknown>();
  const listen = (reason: unknown) => unheard.push(reason);
  process.on('unhandledRejection', listen);
  work.reject(new Error('too late'));
  await new Promise((resolve) => setImmediate(resolve));
  process.off('unhandledRejection', listen);
  expect(unheard).toEqual([]);
});
