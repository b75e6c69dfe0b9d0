import { expect, test } from 'vitest';
import { groupFailures } from '../../../../src/dashboard/pages/runs/run-model.ts';

test('groupFailures groups the failed steps by their error code, largest group first', () => {
  const groups = groupFailures([
    { phase: 'FAILED', name: 'anna', errorCode: 'STORAGE_FULL' },
    { phase: 'FAILED', name: 'ben', errorCode: 'NOT_STARTED' },
    { phase: 'FAILED', name: 'cleo', errorCode: 'NOT_STARTED' },
    { phase: 'PLANNED', name: 'dan', errorCode: 'STORAGE_FULL' },
  ]);
  expect(groups.map((group) => group.map(({ name }) => name))).toEqual([['ben', 'cleo'], ['anna']]);
});
