import { expect, test } from 'vitest';
import { listLinkFindings } from '../../../../src/features/links/plan/findings.ts';

test.each([
  ['OUTDATED', 'SOURCE_NOT_VERIFIED', []],
  ['EXCLUDED', 'SOURCE_NOT_VERIFIED', []],
  ['BLOCKED', 'SOURCE_NOT_VERIFIED', ['BLOCKED']],
  ['OUTDATED', 'SOURCE_LOCKED', ['BLOCKED']],
  ['OUTDATED', 'VERSION_RETIRED', []],
  ['OUTDATED', 'VERSION_REVOKED', []],
  ['OUTDATED', 'NOT_SELECTED', ['BLOCKED']],
] as const)('reports a line that is %s because of %s as %j', (status, code, kinds) => {
  const line = {
    sourceVmid: 9000,
    sourceName: 'debian',
    status,
    reason: { code, message: '' },
    warnings: [],
  };
  const plan = {
    from: 'north',
    to: 'south',
    blocker: undefined,
    lines: [line],
    steps: [],
    updates: [],
  };
  expect(listLinkFindings(plan, true).map(({ kind }) => kind)).toEqual(kinds);
});
