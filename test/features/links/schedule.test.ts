import { expect, test } from 'vitest';
import type { LinkPlacement, LinkReasonCode } from '../../../src/features/links/plan/types.ts';
import { isSlotComplete } from '../../../src/features/links/schedule.ts';

const hour = 60 * 60_000;

function createBlockedPlacement(code: LinkReasonCode): LinkPlacement {
  const reason = { code, message: 'for a reason' };
  return { sourceVmid: 9000, sourceName: 'debian-12', status: 'NOT_POSSIBLE', reason, warnings: [] };
}

test.each([
  ['nothing is in the way', [], 0, true],
  [
    'a template is locked',
    [createBlockedPlacement('NO_SPACE'), createBlockedPlacement('SOURCE_LOCKED')],
    1,
    false,
  ],
  ['its node restarts', [createBlockedPlacement('SOURCE_NOT_SEEN')], 23, false],
  ['a lock was left for good', [createBlockedPlacement('SOURCE_LOCKED')], 24, true],
  [
    'only somebody can mend it',
    [createBlockedPlacement('NO_SPACE'), createBlockedPlacement('RIGHT_MISSING')],
    1,
    true,
  ],
] as const)('a turn in which %s', (_what, lines, hours, ends) => {
  expect(isSlotComplete({ since: hour }, { lines: [...lines] }, hour + hours * hour)).toBe(ends);
});
