import { expect, test } from 'vitest';
import { listCommands } from '../../../src/domain/remedy-commands.ts';
import { checkProblems, reportOn } from '../../../src/features/doctor/index.ts';
import { suggestFix } from '../../../src/features/status/explanations.ts';

test('the doctor reports a problem without the advice to run the doctor', () => {
  const referral = listCommands({ remedies: [suggestFix({ code: 'FORBIDDEN' }, 'lab')] });
  const other = ['template-hub scan'];
  const problems = [referral, other].map((commands) =>
    reportOn('runs').warn('FORBIDDEN', 'Denied', commands),
  );
  expect(referral).toHaveLength(1);
  expect(checkProblems(problems)).toMatchObject([{ commands: [] }, { commands: other }]);
});
