import { expect, test } from 'vitest';
import {
  isIncompleteName,
  isIncompleteNameOf,
  toIncompleteName,
  toRegularName,
} from '../../../src/inventory/lineage/incomplete-name.ts';

test.each([
  ['debian', 'incomplete-100-debian'],
  ['a'.repeat(63), `incomplete-100-${'a'.repeat(48)}`],
  [`${'a'.repeat(47)}.b`, `incomplete-100-${'a'.repeat(47)}`],
])('the incomplete name of %s is a valid guest name', (name, expected) => {
  expect(toIncompleteName(name, 100)).toBe(expected);
});

test.each(['incomplete-100-debian', 'debian-incomplete-100'])(
  '%s is recognized, but only with its own VMID',
  (name) => {
    expect(isIncompleteName(name)).toBe(true);
    expect([100, 101].map((vmid) => toRegularName(name, vmid))).toEqual(['debian', name]);
    expect([100, 101].map((vmid) => isIncompleteNameOf(name, 'debian', vmid))).toEqual([true, false]);
  },
);
