import { expect, test } from 'vitest';
import { findRoute, patchRun } from '../../../../src/dashboard/pages/runs/run-model.ts';
import { createActivity, createRun, createStep } from '../../support/rows.ts';

const cached = {
  replicationRun: { ...createRun(), class: null, steps: [createStep(), createStep({ databaseId: 2 })] },
};

test('patchRun updates the cached progress of a run and its steps without a refetch', () => {
  const activity = createActivity({
    runs: [createRun({ percent: 30 })],
    steps: [createStep({ databaseId: 2, percent: 60 })],
  });
  const run = patchRun(cached, activity)?.replicationRun;
  expect(run?.percent).toBe(30);
  expect(run?.steps.map(({ percent }) => percent)).toEqual([0, 60]);
});

test('patchRun requests a refetch of the run when a new step appears', () => {
  expect(patchRun(cached, createActivity({ steps: [createStep({ databaseId: 3 })] }))).toBeUndefined();
});

test('patchRun ignores steps that belong to another run', () => {
  const other = createStep({ databaseId: 9, run: { id: 'run-7', databaseId: 7 } });
  expect(patchRun(cached, createActivity({ steps: [other] }))).toEqual(cached);
});

test.each([
  [{ cloneSourceNode: 'lab3' }, { sender: 'lab3', receiver: 'lab2' }],
  [{ cloneSourceNode: 'lab3', startedAt: null }, { receiver: 'lab2' }],
  [{ cloneSourceNode: 'lab2' }, { receiver: 'lab2' }],
  [{ kind: 'UPDATE' }, { receiver: 'lab2' }],
  [{ kind: 'UPDATE', remoteClusterId: 'far', remoteNode: 'far1' }, { receiver: 'far / far1' }],
  [
    { kind: 'TRANSFER', remoteClusterId: 'far', remoteNode: 'lab2' },
    { sender: 'lab2', receiver: 'far / lab2' },
  ],
] as const)('the route of a step with %j is %j', (step, route) => {
  expect(findRoute(createStep(step))).toEqual(route);
});
