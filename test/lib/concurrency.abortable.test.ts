import { expect, test } from 'vitest';
import { abortable } from '../../src/lib/concurrency.ts';

test('abortable() causes no unhandled rejection if the promise rejects after an abort', async () => {
  const work = Promise.withResolvers<never>();
  await expect(abortable(work.promise, AbortSignal.abort(new Error('gone')))).rejects.toThrow('gone');
  const unhandled = new Array<unknown>();
  const listen = (reason: unknown) => unhandled.push(reason);
  process.on('unhandledRejection', listen);
  work.reject(new Error('too late'));
  await new Promise((resolve) => setImmediate(resolve));
  process.off('unhandledRejection', listen);
  expect(unhandled).toEqual([]);
});
