import { expect, test } from 'vitest';
import { patchActiveRuns } from '../../../src/dashboard/live/patch-runs.ts';
import { createActivity, createCluster, createRun } from '../support/rows.ts';

const waiting = createRun({
  databaseId: 2,
  status: 'QUEUED',
  waitingFor: { reason: 'OTHER_RUN', message: 'Run 1 is in progress on lab', until: null },
});

test('patchActiveRuns updates, adds and removes cached runs without a refetch', () => {
  const cached = [createRun({ databaseId: 1, percent: 10 }), createRun({ databaseId: 3 })];
  const runs = [
    createRun({ databaseId: 1, percent: 40 }),
    createRun({ databaseId: 3, status: 'FINISHED' }),
    createRun({ databaseId: 4 }),
  ];
  const patched = patchActiveRuns(cached, createActivity({ runs }));
  expect(patched?.map(({ databaseId, percent }) => [databaseId, percent])).toEqual([
    [1, 40],
    [4, 0],
  ]);
});

test('patchActiveRuns requests a refetch of waiting runs when a cluster is updated', () => {
  const cached = [createRun(), waiting];
  const resumes = createActivity({ runs: [createRun({ percent: 50 })] });
  expect(patchActiveRuns(cached, resumes)).toHaveLength(2);
  expect(
    patchActiveRuns(cached, createActivity({ runs: [createRun({ status: 'FINISHED' })] })),
  ).toBeUndefined();
  expect(patchActiveRuns(cached, createActivity({ clusters: [createCluster()] }))).toBeUndefined();
});
