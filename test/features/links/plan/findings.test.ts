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
  ['BLOCKED', 'COPY_MODIFIED', []],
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
  expect(listLinkFindings(plan, {}, true).map(({ kind }) => kind)).toEqual(kinds);
});

test.each([
  ['CLUSTER_UNREACHABLE', false],
  ['NO_QUORUM', false],
  ['NO_GUESTS_VISIBLE', false],
  ['TARGET_NOT_LISTED', false],
  ['PAUSED', false],
  ['NO_ENDPOINT', true],
  ['LEFTOVERS', true],
] as const)('whether %s is stored as the blocker of a whole link: %s', (code, isStored) => {
  const plan = {
    from: 'north',
    to: 'south',
    blocker: { code, message: '' },
    lines: [],
    steps: [],
    updates: [],
  };
  expect(listLinkFindings(plan, {}, true).map((finding) => finding.code)).toEqual(isStored ? [code] : []);
});
