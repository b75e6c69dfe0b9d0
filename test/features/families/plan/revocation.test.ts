import { expect, test } from 'vitest';
import { applyRevocation } from '../../../../src/features/families/plan/revocation.ts';

const at = (time: number) => new Date(time);
const now = at(50);
const author = { revokedReason: 'again', revokedBy: 'ben' };

test.each([
  ['schedules a revocation', null, 90, { ...author, revokedFrom: at(90), revokedByAdmin: false }],
  ['cannot postpone one that is in effect', 10, 90, undefined],
  ['cannot postpone a scheduled one', 70, 90, undefined],
  ['cannot replace the reason', 10, undefined, undefined],
  ['cannot withdraw the approval of removals by backdating', 10, 5, undefined],
  ['brings one forward without approval', 70, undefined, { revokedFrom: now, revokedByAdmin: false }],
])('an operator %s', (_name, stored, from, expected) => {
  const version = { revokedFrom: stored === null ? null : at(stored) };
  const request = { reason: 'again', actor: 'ben', from: from === undefined ? undefined : at(from) };
  expect(applyRevocation(version, request, now)).toEqual(expected);
});

test.each([
  ['confirms a revocation without moving it', 10, undefined, { revokedFrom: at(10) }],
  ['brings one forward', 70, undefined, { revokedFrom: now }],
  ['postpones one', 70, at(90), { revokedFrom: at(90) }],
])('an administrator %s', (_name, stored, from, expected) => {
  const request = { reason: 'again', actor: 'ben', from, isAdmin: true };
  expect(applyRevocation({ revokedFrom: at(stored) }, request, now)).toEqual({
    ...author,
    revokedByAdmin: true,
    ...expected,
  });
});
