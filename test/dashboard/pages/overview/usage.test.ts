import { expect, test } from 'vitest';
import {
  listDiskStorages,
  listIntervals,
  sumIntervals,
} from '../../../../src/dashboard/pages/overview/usage.ts';

test('there is one bar per node and disk storage, and one per shared storage', () => {
  const sizes = { totalBytes: 100, availableBytes: 60, reserveBytes: 10 };
  const local = { ...sizes, shared: false, active: true, holdsDisks: true };
  const storages = ['pve1', 'pve2'].flatMap((node) => [
    { ...local, node, name: 'lvm' },
    { ...local, node, name: 'ceph', shared: true },
    { ...local, node, name: 'iso', holdsDisks: false },
    { ...local, node, name: 'usb', active: false },
  ]);
  expect(listDiskStorages(storages)).toEqual(
    ['pve1 · lvm', 'pve2 · lvm', 'Shared · ceph'].map((label) => ({
      label,
      total: 100,
      free: 60,
      reserve: 10,
    })),
  );
});

test('the weekly chart sums hourly values for each day in the local time zone', () => {
  const totals = { bytesCopied: 0, succeeded: 0, blocked: 0, failed: 1, cancelled: 0 };
  const history = [-1, 0, 9].map((hour) => ({ ...totals, hour: new Date(2026, 2, 3, hour).toISOString() }));
  const starts = listIntervals('week', new Date(2026, 2, 3, 12).getTime());
  expect(sumIntervals(history, starts, 'failed')).toEqual([0, 0, 0, 0, 0, 1, 2]);
});
