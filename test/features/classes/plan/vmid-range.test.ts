import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { countFreeVmids, intersectRanges } from '../../../../src/domain/vmid.ts';
import { chooseRange } from '../../../../src/features/classes/plan/vmid-range.ts';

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
        expect(others.some((other) => intersectRanges(other, range))).toBe(false);
        expect(countFreeVmids(range, taken)).toBe(range.last - range.first + 1);
      }),
    );
  });
});

describe('chooseRange under a rule of the datacenter', () => {
  it.each([
    ['the usual block if it is allowed', [100, 999_999], [10_000, 10_099]],
    ['a block below the replicas otherwise', [100, 9999], [8899, 8999]],
    ['the upper end if 10000 is too low', [20_000, 29_999], [29_900, 29_999]],
    ['the wanted size if no block is left', [8960, 9999], [8979, 8999]],
    ['the minimum if that is too much', [8985, 9999], [8989, 8999]],
    ['nothing if fewer are left', [8995, 9999], []],
  ])('chooses %s', (_what, [first = 0, last = 0], expected) => {
    const rule = { range: { first, last }, isUnique: false };
    const request = { size: 20, minimum: 10, taken: new Set([8998]), ranges: [{ first: 9000, last: 9999 }] };
    expect(Object.values(chooseRange({ ...request, rule }) ?? {})).toEqual(expected);
  });
});
