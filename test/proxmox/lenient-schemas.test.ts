import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { z } from 'zod';
import {
  flag,
  integer,
  listOf,
  maybe,
  maybeFlag,
  names,
  number,
  text,
} from '../../src/proxmox/lenient-schemas.ts';

test('the number and integer schemas accept both numbers and numeric strings', async () => {
  await fc.assert(
    fc.property(fc.maxSafeInteger(), (value) => {
      expect(integer.parse(value)).toBe(value);
      expect(integer.parse(String(value))).toBe(value);
    }),
  );
  await fc.assert(
    fc.property(fc.double({ noNaN: true, noDefaultInfinity: true }), (value) => {
      expect(number.parse(String(value))).toBe(Number(String(value)));
    }),
  );
});

test.each(['', 'x', '1x', '0x1F', 'NaN', true, null, {}, []])('the number schema rejects %j', (value) => {
  expect(number.safeParse(value).success).toBe(false);
});

test('the integer schema rejects a fractional value', () => {
  expect(integer.safeParse('100.5').success).toBe(false);
});

test('the flag schema parses every Proxmox boolean notation', () => {
  expect([1, '1', true, 'on', 'yes', 'TRUE', 2].map((value) => flag.parse(value))).toEqual(
    Array(7).fill(true),
  );
  expect([0, '0', false, 'off', 'no', ''].map((value) => flag.parse(value))).toEqual(Array(6).fill(false));
  expect([undefined, null].map((value) => maybeFlag.parse(value))).toEqual([false, false]);
});

test('a response schema converts null fields to undefined and ignores unknown keys', () => {
  const row = z.object({ pool: maybe(text), count: maybe(integer) });
  expect(row.parse({ pool: null, other: 1 })).toEqual({ pool: undefined, count: undefined });
  expect(row.parse({ pool: 5, count: '7' })).toEqual({ pool: '5', count: 7 });
});

test('the `names` schema splits a string at semicolons, commas and whitespace', () => {
  expect(names.parse('gold;linux, x  y')).toEqual(['gold', 'linux', 'x', 'y']);
  expect(names.parse(undefined)).toEqual([]);
});

test('listOf() parses null as an empty list', () => {
  expect(listOf(integer).parse(null)).toEqual([]);
});
