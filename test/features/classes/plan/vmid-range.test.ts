import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { chooseRange, countFree, overlaps } from '../../../../src/features/classes/plan/vmid-range.ts';

const vmids = fc.uniqueArray(fc.integer({ min: 9_900, max: 11_500 }), { maxLength: 40 });
const ranges = fc.array(
  fc
    .tuple(fc.integer({ min: 9_900, max: 11_500 }), fc.nat(300))
    .map(([first, more]) => ({ first, last: first + more })),
  { maxLength: 5 },
);

describe('chooseRange', () => {
  it('allocates blocks of 100 VMIDs, starting at 10000', () => {
    expect(chooseRange({ size: 64, taken: new Set([100]), ranges: [] })).toEqual({
      first: 10_000,
      last: 10_099,
    });
    expect(chooseRange({ size: 101, taken: new Set(), ranges: [] })).toEqual({ first: 10_000, last: 10_199 });
  });

  it('skips VMIDs used by guests and other classes', () => {
    const taken = new Set([10_050, 10_250]);
    expect(chooseRange({ size: 100, taken, ranges: [{ first: 10_100, last: 10_199 }] })).toEqual({
      first: 10_300,
      last: 10_399,
    });
  });

  it('never returns a range that exceeds the highest VMID that Proxmox allows', () => {
    const others = { first: 10_000, last: 999_999_899 };
    const choose = (...ranges: (typeof others)[]) => chooseRange({ size: 100, taken: new Set(), ranges });
    expect(choose(others)).toEqual({ first: 999_999_900, last: 999_999_999 });
    expect(choose({ ...others, last: others.last + 1 })).toBeUndefined();
  });

  it('always returns a free range of at least the requested size', async () => {
    await fc.assert(
      fc.property(vmids, ranges, fc.integer({ min: 1, max: 500 }), (taken, others, size) => {
        const range = chooseRange({ size, taken: new Set(taken), ranges: others });
        expect(range).toBeDefined();
        if (range === undefined) return;
        expect(range.last - range.first + 1).toBeGreaterThanOrEqual(size);
        expect(others.some((other) => overlaps(other, range))).toBe(false);
        expect(countFree(range, new Set(taken))).toBe(range.last - range.first + 1);
      }),
    );
  });
});

describe('overlaps', () => {
  it.each([
    [{ first: 100, last: 109 }, true],
    [{ first: 90, last: 100 }, true],
    [{ first: 109, last: 120 }, true],
    [{ first: 90, last: 99 }, false],
    [{ first: 110, last: 120 }, false],
  ])('detects whether the range 100–109 overlaps the range %j (expected: %s)', (other, expected) => {
    expect(overlaps({ first: 100, last: 109 }, other)).toBe(expected);
    expect(overlaps(other, { first: 100, last: 109 })).toBe(expected);
  });
});

describe('countFree', () => {
  it('counts the unused VMIDs in a range', () => {
    expect(countFree({ first: 100, last: 109 }, new Set([99, 100, 105, 109, 110]))).toBe(7);
  });
});
