import { expect, test } from 'vitest';
import { findRecoveryBlocker } from '../../../../src/features/replication/plan/recoverable.ts';
import { templateRow } from '../../../inventory/support/template-row.ts';

const copy = templateRow({ isReplica: true, state: 'ORPHANED', buildId: 'by-hand' });
const edited = templateRow({ ...copy, integrity: 'MODIFIED' });
const channels = [
  { name: 'stable', versionId: 1 },
  { name: 'latest', versionId: 2 },
  { name: 'testing', versionId: null },
];
const catalog = { built: new Set(['cloud']), families: [{ channels }] };

test.each<
  [string, ReturnType<typeof findRecoveryBlocker>, Partial<Parameters<typeof findRecoveryBlocker>[0]>]
>([
  ['has no version', undefined, {}],
  ['is the latest version', undefined, { copies: [{ ...copy, versionId: 2 }] }],
  ['has one unchanged copy', undefined, { copies: [edited, copy] }],
  ['has only edited copies', 'CHANGED', { copies: [edited] }],
  ['is revoked', 'REVOKED', { hasRevocation: true }],
  ['is revoked and promoted', 'REVOKED', { hasRevocation: true, copies: [{ ...copy, versionId: 1 }] }],
  ['is promoted', 'NEEDS_ADOPTION', { copies: [{ ...copy, versionId: 1 }] }],
  ['has a promoted, damaged original', 'NEEDS_ADOPTION', { damagedOriginal: templateRow({ versionId: 1 }) }],
  ['was built from a cloud image', 'NEEDS_ADOPTION', { copies: [{ ...copy, buildId: 'cloud' }] }],
])('an image that %s has the blocker %s', (_title, expected, change) => {
  expect(findRecoveryBlocker({ copies: [copy], ...change }, catalog)).toBe(expected);
});
