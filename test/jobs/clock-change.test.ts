import { expect, test } from 'vitest';
import { isDue } from '../../src/jobs/queue.ts';

test.each([
  ['LOCKED', 15, false],
  ['LOCKED', 120, true],
  ['QUIET_HOURS', 48 * 60, false],
  ['QUIET_HOURS', 1e6, true],
])('whether a step that waits after %s for %i more minutes is due: %s', (errorCode, minutes, expected) => {
  expect(isDue({ errorCode, notBefore: new Date(minutes * 60_000) }, 0)).toBe(expected);
});
