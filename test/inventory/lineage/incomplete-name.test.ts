import { expect, test } from 'vitest';
import { toIncompleteName, toRegularName } from '../../../src/inventory/lineage/incomplete-name.ts';

test.each([
  ['debian', 'debian-incomplete-100'],
  ['a'.repeat(63), `${'a'.repeat(48)}-incomplete-100`],
  [`${'a'.repeat(47)}.b`, `${'a'.repeat(47)}-incomplete-100`],
])('the incomplete name of %s is a valid guest name', (name, expected) => {
  expect(toIncompleteName(name, 100)).toBe(expected);
});

test("only the suffix with the guest's own VMID is removed", () => {
  expect(toRegularName('debian-incomplete-100', 100)).toBe('debian');
  expect(toRegularName('debian-incomplete-100', 101)).toBe('debian-incomplete-100');
});
