import { expect, test } from 'vitest';
import { awaitsNode, findPreviousDecision } from '../../../../src/features/removals/plan/decisions.ts';

test.each([
  [{}, undefined],
  [{ approvedBasis: 'current' }, 'APPROVED'],
  [{ approvedBasis: 'earlier' }, undefined],
  [{ passedGate: true }, 'ALLOWED'],
  [{ passedGate: true, basis: 'earlier' }, undefined],
  [{ passedGate: true, reasonCode: 'MANY_BUILDS' }, 'MANY_BUILDS'],
])('the stored decision %j counts as %s', (change, expected) => {
  const pending = { basis: 'current', approvedBasis: null, reasonCode: null, passedGate: false, ...change };
  expect(findPreviousDecision(pending, 'current')).toBe(expected);
});

test.each([
  [{ node: 'off', passedGate: true }, true],
  [{ node: 'off', passedGate: false }, false],
  [{ node: 'on', passedGate: true }, false],
])('the decision %j awaits its node: %s', (decision, expected) => {
  expect(awaitsNode(decision, [{ name: 'off' }])).toBe(expected);
});
