import { expect, test } from 'vitest';
import { checkBackupJobs } from '../../../../src/features/doctor/checks/side-effects.ts';

const job = {
  id: 'nightly',
  enabled: true,
  all: false,
  vmid: [],
  exclude: [],
  node: undefined,
  pool: undefined,
};
const gibibyte = 1024 ** 3;
const replicas = [
  { vmid: 200, node: 'pve2', pool: 'gold', bytes: gibibyte },
  { vmid: 201, node: 'pve3', pool: 'gold/old', bytes: 2 * gibibyte },
  { node: 'pve3', bytes: 4 * gibibyte },
];

test.each([
  [{ all: true }, 7],
  [{ all: true, exclude: [201] }, 5],
  [{ all: true, node: 'pve3' }, 6],
  [{ pool: 'gold' }, 1],
  [{ vmid: [100, 201] }, 2],
])('a job with %j takes %d GiB', (selection, size) => {
  expect(checkBackupJobs([{ ...job, ...selection }], replicas)).toMatchObject([
    { severity: 'WARNING', message: expect.stringMatching(new RegExp(`nightly.*\\(${size}(\\.0)? GiB`)) },
  ]);
});

test.each([
  [{ all: true, enabled: false }, 'OK'],
  [{ vmid: [100] }, 'OK'],
  [{ pool: 'gold', node: 'pve1' }, 'OK'],
  [{ all: true, node: 'pve2', exclude: [200] }, 'INFO'],
])('a job with %j takes no replica yet', (selection, severity) => {
  expect(checkBackupJobs([{ ...job, ...selection }], replicas)).toMatchObject([{ severity }]);
});
