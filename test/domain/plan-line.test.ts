import { expect, test } from 'vitest';
import { isHeldUp } from '../../src/domain/plan-line.ts';

test.each([
  ['BLOCKED', 'NO_SPACE', true],
  ['OUTDATED', 'NO_SPACE', true],
  ['OUTDATED', 'PREVIOUSLY_REJECTED', true],
  ['OUTDATED', null, false],
  ['OUTDATED', 'OUTDATED_KEPT', false],
  ['OUTDATED', 'NOT_REQUESTED', false],
  ['EXCLUDED', 'EXCLUDED_NODE', false],
])('a line that is %s with the reason %s is held up: %s', (state, reasonCode, expected) => {
  expect(isHeldUp({ state, reasonCode })).toBe(expected);
});
