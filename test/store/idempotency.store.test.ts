import { afterEach, beforeEach, expect, it } from 'vitest';
import {
  validateIdempotencyKey,
  findIdempotentResult,
  saveIdempotentResult,
} from '../../src/store/idempotency.ts';
import type { Store } from '../../src/store/store.ts';
import { openTemporaryStore } from '../inventory/support/temporary-store.ts';

const day = 24 * 60 * 60 * 1000;
const request = { key: 'a', mutation: 'm', input: { vmid: 1 }, now: 100 * day };

let store: Store;
let remove: () => Promise<void>;
beforeEach(async () => {
  ({ store, remove } = await openTemporaryStore());
});
afterEach(() => remove());

it('repeating a request with the same idempotency key returns the stored result', async () => {
  expect(await findIdempotentResult(store.prisma, request)).toBeUndefined();
  await saveIdempotentResult(store.prisma, request, '[1]');
  expect(await findIdempotentResult(store.prisma, request)).toEqual({ result: '[1]' });
  expect(await findIdempotentResult(store.prisma, { ...request, input: { vmid: 2 } })).toEqual({
    conflict: true,
  });
});

it('an idempotency key expires after 30 days', async () => {
  await saveIdempotentResult(store.prisma, request, '[1]');
  const next = { ...request, key: 'b', now: request.now + 30 * day };
  await saveIdempotentResult(store.prisma, next, '[2]');
  expect(await findIdempotentResult(store.prisma, request)).toEqual({ result: '[1]' });
  await saveIdempotentResult(store.prisma, { ...next, key: 'c', now: next.now + 1 }, '[3]');
  expect(await findIdempotentResult(store.prisma, request)).toBeUndefined();
  expect(await findIdempotentResult(store.prisma, next)).toEqual({ result: '[2]' });
});

it.each([
  ['', false],
  ['a', true],
  ['a'.repeat(200), true],
  ['a'.repeat(201), false],
  ['a'.repeat(90_000), false],
])('an idempotency key must have 1 to 200 characters (case %#)', (key, isValid) => {
  const check = () => validateIdempotencyKey(key);
  if (isValid) expect(check).not.toThrow();
  else expect(check).toThrow('must have 1 to 200 characters');
});
