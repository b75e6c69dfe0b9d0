import { expect, test } from 'vitest';
import { discountQueueTime, hasMadeProgress } from '../../src/jobs/advance.ts';

test.each([
  ['CLONING', null, true],
  ['CLONING', 'QUIET_HOURS', true],
  ['CLONING', 'TIMEOUT', false],
  ['PLANNED', 'TIMEOUT', false],
  ['ROLLING_BACK', 'TIMEOUT', false],
  ['FAILED', 'TIMEOUT', true],
] as const)('entering %s after the error %s is progress: %s', (phase, errorCode, expected) => {
  expect(hasMadeProgress({ phase, errorCode })).toBe(expected);
});

test.each([
  ['a new run', null, null, 100],
  ['a run that was idle before it was queued', new Date(10), new Date(30), 80],
  ['a run whose server has restarted', new Date(10), null, 10],
])('the last progress of %s', (_name, advancedAt, requeuedAt, expected) => {
  expect(discountQueueTime({ advancedAt, requeuedAt }, 100)).toEqual(new Date(expected));
});
