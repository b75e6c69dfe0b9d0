import { expect, test } from 'vitest';
import { isInScope } from '../../../src/features/placements/scope.ts';

test.each([
  [undefined, true],
  [{}, true],
  [{ vmids: [100] }, true],
  [{ vmids: [101] }, false],
  [{ nodes: ['pve1'] }, true],
  [{ nodes: ['pve2'] }, false],
  [{ vmids: [101], nodes: ['pve1'] }, false],
  [{ vmids: [100], nodes: ['pve2'] }, false],
  [{ places: [{ vmid: 100, node: 'pve1' }] }, true],
  [{ places: [{ vmid: 100, node: 'pve2' }] }, false],
])('the scope %j includes template 100 on node pve1: %s', (scope, isIncluded) => {
  expect(isInScope(scope, { vmid: 100, node: 'pve1' })).toBe(isIncluded);
});
