import { expect, test } from 'vitest';
import { patchActiveRuns } from '../../../src/dashboard/live/patch-runs.ts';
import { createActivity, createCluster, createRun } from '../support/rows.ts';

const held = createRun({
  databaseId: 2,
  status: 'QUEUED',
  waitingFor: { reason: 'OTHER_RUN', message: 'Run 1 of lab is under way', until: null },
});

test('runs go on, begin and end without being asked for', () => {
  const known = [createRun({ databaseId: 1, percent: 10 }), createRun({ databaseId: 3 })];
  const runs = [
    createRun({ databaseId: 1, percent: 40 }),
    createRun({ databaseId: 3, status: 'FINISHED' }),
    createRun({ databaseId: 4 }),
  ];
  const patched = patchActiveRuns(known, createActivity({ runs }));
  expect(patched?.map(({ databaseId, percent }) => [databaseId, percent])).toEqual([
    [1, 40],
    [4, 0],
  ]);
});

test('what holds a run is asked for again when another turns, or a cluster changes', () => {
  const known = [createRun(), held];
  const resumes = createActivity({ runs: [createRun({ percent: 50 })] });
  expect(patchActiveRuns(known, resumes)).toHaveLength(2);
  expect(
    patchActiveRuns(known, createActivity({ runs: [createRun({ status: 'FINISHED' })] })),
  ).toBeUndefined();
  expect(patchActiveRuns(known, createActivity({ clusters: [createCluster()] }))).toBeUndefined();
});
