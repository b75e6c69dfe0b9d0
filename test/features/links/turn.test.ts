import { expect, test } from 'vitest';
import type { LinkLine, LinkReasonCode } from '../../../src/features/links/plan/link-plan.ts';
import { endsTurn } from '../../../src/features/links/turn.ts';

const hour = 60 * 60_000;

function refuse(code: LinkReasonCode): LinkLine {
  const reason = { code, message: 'for a reason' };
  return { sourceVmid: 9000, sourceName: 'debian-12', status: 'NOT_POSSIBLE', reason, warnings: [] };
}

test.each([
  ['nothing is in the way', [], 0, true],
  ['a template is locked', [refuse('NO_SPACE'), refuse('SOURCE_LOCKED')], 1, false],
  ['its node restarts', [refuse('SOURCE_NOT_SEEN')], 23, false],
  ['a lock was left for good', [refuse('SOURCE_LOCKED')], 24, true],
  ['only somebody can mend it', [refuse('NO_SPACE'), refuse('RIGHT_MISSING')], 1, true],
] as const)('a turn in which %s', (_what, lines, hours, ends) => {
  expect(endsTurn({ since: hour }, { lines: [...lines] }, hour + hours * hour)).toBe(ends);
});
