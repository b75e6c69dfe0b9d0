import { expect, test } from 'vitest';
import {
  divideStorage,
  listIntervals,
  sumIntervals,
} from '../../../../src/dashboard/pages/overview/usage.ts';

test('the storage bar counts a shared storage once', () => {
  const usage = { clusterId: 'lab', originalBytes: 10, replicaBytes: 20, classBytes: 0, plannedBytes: 5 };
  const ceph = { name: 'ceph', shared: true, active: true, totalBytes: 100, availableBytes: 60 };
  const storages = ['pve1', 'pve2'].map((node) => ({ ...ceph, node }));
  expect(divideStorage(usage, storages)).toMatchObject({ capacity: 100, free: 60, segments: { other: 10 } });
});

test('the weekly chart sums hourly values for each day in the local time zone', () => {
  const totals = { bytesCopied: 0, succeeded: 0, failed: 1, cancelled: 0 };
  const history = [-1, 0, 9].map((hour) => ({ ...totals, hour: new Date(2026, 2, 3, hour).toISOString() }));
  const starts = listIntervals('week', new Date(2026, 2, 3, 12).getTime());
  expect(sumIntervals(history, starts, 'failed')).toEqual([0, 0, 0, 0, 0, 1, 2]);
});
