import { expect, test } from 'vitest';
import { checkProblems } from '../../../src/features/doctor/results.ts';
import { createProblem } from '../../../src/lib/problem.ts';

test.each([
  ['DAMAGED', false, ['ERROR']],
  ['DAMAGED', true, []],
  ['FAILED', false, ['WARNING']],
  ['PENDING', false, []],
  ['UNAVAILABLE', false, []],
] as const)('doctor reports a %s problem (acknowledged: %s) as %j', (kind, acknowledged, expected) => {
  const problem = createProblem({}, { kind, code: 'CODE', subject: 'templates', message: 'Message' });
  expect(checkProblems([{ ...problem, acknowledged }]).map(({ severity }) => severity)).toEqual(expected);
});
