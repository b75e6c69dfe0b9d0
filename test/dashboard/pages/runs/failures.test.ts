import { expect, test } from 'vitest';
import { groupFailures } from '../../../../src/dashboard/pages/runs/run-model.ts';

test('groupFailures groups errors that differ only in the guest name and VMID', () => {
  const groups = groupFailures([
    { phase: 'FAILED', name: 'anna', vmid: 100, errorMessage: 'No space left' },
    { phase: 'FAILED', name: 'ben', vmid: 101, errorMessage: 'Cannot start ben (101)' },
    { phase: 'FAILED', name: 'cleo', vmid: 102, errorMessage: 'Cannot start cleo (102)' },
    { phase: 'PLANNED', name: 'dan', vmid: 103, errorMessage: 'No space left' },
  ]);
  expect(groups.map((group) => group.map(({ name }) => name))).toEqual([['ben', 'cleo'], ['anna']]);
});
