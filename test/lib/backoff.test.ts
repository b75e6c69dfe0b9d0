import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { computeBackoff } from '../../src/lib/backoff.ts';

const backOff = { firstMs: 2_000, maxMs: 300_000 };

test('computeBackoff doubles the delay up to the maximum', async () => {
  await fc.assert(
    fc.property(
      fc.integer({ min: 1, max: 2_000 }),
      fc.double({ min: 0, max: 0.999, noNaN: true }),
      (failures, chance) => {
        const pause = computeBackoff(failures, backOff, () => chance);
        const whole = Math.min(backOff.maxMs, backOff.firstMs * 2 ** Math.min(40, failures - 1));
        expect(pause).toBeGreaterThanOrEqual(Math.floor(whole / 2));
        expect(pause).toBeLessThanOrEqual(whole);
      },
    ),
  );
});

test('computeBackoff applies no jitter if it is given no random number generator', () => {
  expect([1, 2, 50].map((failures) => computeBackoff(failures, backOff))).toEqual([2_000, 4_000, 300_000]);
});

test('computeBackoff accepts a custom growth factor and jitter range', () => {
  const custom = { ...backOff, factor: 1.5, jitter: [0.9, 1.1] } as const;
  expect([0, 0.5].map((chance) => computeBackoff(2, custom, () => chance))).toEqual([2_700, 3_000]);
});
