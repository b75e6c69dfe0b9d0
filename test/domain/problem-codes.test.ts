import { expect, expectTypeOf, test } from 'vitest';
import { isCode, parseProblemCode, type ProblemCode } from '../../src/domain/problem-codes.ts';
import type { createProblem, Problem } from '../../src/domain/problem.ts';
import type { Reason } from '../../src/domain/reason.ts';
import type { StepFailure } from '../../src/jobs/step-failure.ts';

// `npm run types` checks the assertions about types.
test('a problem, a reason and a failure can only be made with a listed code', () => {
  expectTypeOf<'NO_SPACE'>().toExtend<ProblemCode>();
  expectTypeOf<'NO_SPCAE'>().not.toExtend<ProblemCode>();
  expectTypeOf<Parameters<typeof createProblem>[1]['code']>().toEqualTypeOf<ProblemCode>();
  expectTypeOf<Reason['code']>().toEqualTypeOf<ProblemCode>();
  expectTypeOf<StepFailure['reason']['code']>().toEqualTypeOf<ProblemCode>();
});

test('a comparison with a misspelled code does not compile', () => {
  const problem: Pick<Problem, 'code'> = { code: 'NO_SPACE' };
  // @ts-expect-error -- The types have no overlap.
  expect(problem.code === 'NO_SPCAE').toBe(false);
  // @ts-expect-error -- The second argument is not a listed code.
  expect(isCode('NO_SPACE', 'NO_SPCAE')).toBe(false);
  expect(isCode('NO_SPACE', 'NO_SPACE')).toBe(true);
});

test.each([
  ['NO_SPACE', 'NO_SPACE'],
  ['STORAGE_FULL', 'STORAGE_FULL'],
  ['FROM_ANOTHER_VERSION', 'UNEXPECTED'],
])('the stored code %s is read as %s', (stored, code) => {
  expect(parseProblemCode(stored)).toBe(code);
});
