import { expect, test } from 'vitest';
import { countFreeVmids, intersectRanges } from '../../src/domain/vmid.ts';

const range = { first: 100, last: 109 };

test.each([
  [range, range],
  [
    { first: 90, last: 100 },
    { first: 100, last: 100 },
  ],
  [
    { first: 109, last: 120 },
    { first: 109, last: 109 },
  ],
  [{ first: 90, last: 99 }, undefined],
  [{ first: 110, last: 120 }, undefined],
])('the range 100-109 and %j have %j in common', (other, expected) => {
  expect(intersectRanges(range, other)).toEqual(expected);
  expect(intersectRanges(other, range)).toEqual(expected);
});

test('only the VMIDs inside a range count as taken', () => {
  expect(countFreeVmids(range, [99, 100, 105, 109, 110])).toBe(7);
});
