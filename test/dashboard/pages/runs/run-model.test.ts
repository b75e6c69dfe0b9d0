import { expect, test } from 'vitest';
import { patchRun } from '../../../../src/dashboard/pages/runs/run-model.ts';
import { createActivity, createRun, createStep } from '../../support/rows.ts';

const cached = {
  replicationRun: { ...createRun(), class: null, steps: [createStep(), createStep({ databaseId: 2 })] },
};

test('a run and its steps go on without being asked for', () => {
  const news = createActivity({
    runs: [createRun({ percent: 30 })],
    steps: [createStep({ databaseId: 2, percent: 60 })],
  });
  const run = patchRun(cached, news)?.replicationRun;
  expect(run?.percent).toBe(30);
  expect(run?.steps.map(({ percent }) => percent)).toEqual([0, 60]);
});

test('it is asked for again when it has another step', () => {
  expect(patchRun(cached, createActivity({ steps: [createStep({ databaseId: 3 })] }))).toBeUndefined();
});

test('steps of other runs change nothing', () => {
  const other = createStep({ databaseId: 9, run: { id: 'run-7', databaseId: 7 } });
  expect(patchRun(cached, createActivity({ steps: [other] }))).toEqual(cached);
});
