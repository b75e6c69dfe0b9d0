import { expect, test } from 'vitest';
import { listProbeOrder } from '../../src/guests/vmids.ts';

const listCandidates = (length: number) => Array.from({ length }, (_, index) => 100 + index);

test.each([0, 1, 5, 64])('each of %i candidates is probed once', (count) => {
  const candidates = listCandidates(count);
  expect(listProbeOrder(candidates).toSorted((a, b) => a - b)).toEqual(candidates);
});

test('a long list is probed in growing steps, up to its end, with at most 64 requests', () => {
  const order = listProbeOrder(listCandidates(10_000));
  expect(order.slice(0, 8)).toEqual([100, 101, 102, 103, 104, 108, 116, 132]);
  expect(order.at(-1)).toBe(10_099);
  expect(order.length).toBeLessThanOrEqual(64);
});
