import { expect, it } from 'vitest';
import { isDeclined } from '../../src/features/builds/failures.ts';
import { findRunEvent } from '../../src/jobs/run-executor.ts';

it.each([
  ['MUTATION', 'SUCCEEDED', 0, 'RUN_FINISHED'],
  ['COMMAND', 'CANCELLED', 0, 'RUN_FINISHED'],
  ['TIMER', 'SUCCEEDED', 3, 'RUN_FINISHED'],
  ['TIMER', 'SUCCEEDED', 0, undefined],
  ['BOOT', 'SUCCEEDED', 0, undefined],
  ['BOOT', 'FAILED', 0, 'RUN_FAILED'],
  ['MUTATION', 'PARTIAL', 2, 'RUN_FAILED'],
] as const)(
  'a run with trigger %s, outcome %s and %i steps emits the event %s',
  (trigger, outcome, stepsTotal, expected) => {
    expect(findRunEvent({ trigger, outcome, stepsTotal })).toBe(expected);
  },
);

it.each([
  ['TIMER', 'PREVIOUSLY_FAILED', undefined],
  ['TIMER', 'IMAGE_REVOKED', undefined],
  ['TIMER', 'DEFINITION_UNCONFIRMED', undefined],
  ['TIMER', 'NO_SPACE', 'RUN_FAILED'],
  ['COMMAND', 'PREVIOUSLY_FAILED', 'RUN_FAILED'],
] as const)(
  'a build with trigger %s that fails with %s emits the event %s',
  (trigger, errorCode, expected) => {
    expect(
      findRunEvent({ trigger, outcome: 'FAILED', stepsTotal: 0, isTolerated: isDeclined({ errorCode }) }),
    ).toBe(expected);
  },
);
