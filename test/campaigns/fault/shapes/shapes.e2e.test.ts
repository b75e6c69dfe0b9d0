import { expect, test } from 'vitest';
import { executeInPool } from '../support/pool.ts';
import type { ShapeReport } from './run.ts';
import type { NodeShape, Shape } from './shape.ts';

// `npm run fault -- --shapes` generates further shapes.
test('the quick start serves LVM-thin and ZFS beside a NAS, and names a node without storage', async () => {
  const nodes: NodeShape[] = [
    { name: 'pve1', storages: ['local-lvm', 'nas'], guestStorage: 'local-lvm' },
    { name: 'pve2', storages: ['local-zfs', 'nas'], guestStorage: 'local-zfs' },
    { name: 'pve3', storages: ['local-lvm'] },
  ];
  const reports: ShapeReport[] = [];
  // The site's clock stands still while its process has any socket open, so it cannot share one with other tests.
  await executeInPool<{ shape: Shape }, ShapeReport>([{ shape: [{ id: 'lab', version: '9.2.11', nodes }] }], {
    program: new URL('pool-worker.ts', import.meta.url),
    workers: 1,
    fail: (error) => ({ violations: [], error }),
    onReport: (_run, report) => void reports.push(report),
  });
  expect(reports).toEqual([{ violations: [] }]);
});
