import { expect, test } from 'vitest';
import type { ProblemCode } from '../../../src/domain/problem-codes.ts';
import type { LinkPlacement } from '../../../src/features/links/plan/types.ts';
import { isSlotComplete } from '../../../src/features/links/schedule.ts';

const hour = 60 * 60_000;

function createBlockedPlacement(code: ProblemCode): LinkPlacement {
  const reason = { code, message: 'blocked' };
  return { sourceVmid: 9000, sourceName: 'debian-12', status: 'BLOCKED', reason, warnings: [] };
}

test.each([
  ['is no longer due if nothing is blocked', [], 0, true],
  [
    'stays due while a template is locked',
    [createBlockedPlacement('NO_SPACE'), createBlockedPlacement('SOURCE_LOCKED')],
    1,
    false,
  ],
  [
    'stays due while the source node is unavailable',
    [createBlockedPlacement('SOURCE_UNAVAILABLE')],
    23,
    false,
  ],
  [
    'is no longer due after 24 hours, even if a template is still locked',
    [createBlockedPlacement('SOURCE_LOCKED')],
    24,
    true,
  ],
  [
    'is no longer due if only an administrator can resolve the remaining blockers',
    [createBlockedPlacement('NO_SPACE'), createBlockedPlacement('PRIVILEGE_MISSING')],
    1,
    true,
  ],
] as const)('a scheduled transfer %s', (_title, lines, hours, ends) => {
  expect(isSlotComplete({ since: hour }, { lines: [...lines] }, hour + hours * hour)).toBe(ends);
});
