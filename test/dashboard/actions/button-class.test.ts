import { expect, test } from 'vitest';
import { getButtonClass } from '../../../src/dashboard/actions/button-class.ts';

test.each([
  [{ isDestructive: true, isPreferred: true }, 'danger'],
  [{ isDestructive: true, isPreferred: false }, 'danger'],
  [{ isDestructive: false, isPreferred: true }, 'primary'],
  [{ isDestructive: false, isPreferred: false }, undefined],
])('a button with %j has the class %s', (role, expected) => {
  expect(getButtonClass(role)).toBe(expected);
});
