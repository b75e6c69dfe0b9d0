import { expect, test } from 'vitest';
import { defaultVmidRange } from '../../src/domain/defaults.ts';
import { findExcludedRange, listCopyRanges, mayReuseVmid } from '../../src/domain/vmid-rule.ts';
import { formatVmidRange } from '../../src/domain/vmid.ts';

const enforce = (first: number, last: number, isUnique = false) => ({ range: { first, last }, isUnique });

test.each([
  [undefined, true],
  [enforce(100, 500), true],
  [enforce(500, 900), true],
  [enforce(100, 499), false],
  [enforce(501, 900), false],
  [enforce(100, 900, true), false],
])('under the rule %j, VMID 500 may be used again: %s', (rule, expected) => {
  expect(mayReuseVmid(500, rule)).toBe(expected);
});

test.each([
  [undefined, ['90000-99999']],
  [enforce(100, 999_999), ['90000-99999', '990000-999999']],
  [enforce(100, 90_004), ['90000-90004', '80005-90004']],
  [enforce(100, 9999), ['9000-9999', '8000-8999']],
  [enforce(300, 314), ['305-314', '300-304']],
])('under the rule %j, the default ranges start with %j', (rule, expected) => {
  expect(listCopyRanges(undefined, rule).slice(0, 2).map(formatVmidRange)).toEqual(expected);
  expect(listCopyRanges({ ...defaultVmidRange }, rule)).toEqual(listCopyRanges(undefined, rule));
  expect(findExcludedRange(defaultVmidRange, rule)).toBeUndefined();
});

test("a user's range is narrowed, but never left", () => {
  const wanted = { first: 5000, last: 5999 };
  expect(listCopyRanges(wanted, enforce(100, 5499))).toEqual([{ first: 5000, last: 5499 }]);
  expect(findExcludedRange(wanted, enforce(100, 5000))).toBeUndefined();
  expect(listCopyRanges(wanted, enforce(100, 4999))).toEqual([]);
  expect(findExcludedRange(wanted, enforce(100, 4999))?.code).toBe('VMID_RANGE_FORBIDDEN');
});
