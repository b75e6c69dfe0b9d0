import { expect, test } from 'vitest';
import { isFirstScanUnderWay } from '../../../src/features/status/hub.ts';

const cluster = { id: 'lab', scanIntervalSeconds: 300, isReplicating: false };
const servers = [{ clusterIds: ['lab'], startedAt: new Date(0) }];

test.each([
  ['the server has just started', {}, 1, true],
  ['the server started long ago', {}, 16, false],
  ['no server has the cluster', { id: 'edge' }, 1, false],
  ['the timer is off', { scanIntervalSeconds: 0 }, 1, false],
  ['the timer is off, but a run is unfinished', { scanIntervalSeconds: 0, isReplicating: true }, 1, true],
])('whether a first scan is under way if %s', (_, change, minutes, expected) => {
  expect(isFirstScanUnderWay({ ...cluster, ...change }, servers, minutes * 60_000)).toBe(expected);
});
