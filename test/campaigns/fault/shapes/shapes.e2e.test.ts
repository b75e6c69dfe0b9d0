import { expect, test } from 'vitest';
import { executeShape } from './run.ts';
import type { NodeShape } from './shape.ts';

// `npm run fault -- --shapes` generates further shapes.
test('the quick start serves LVM-thin and ZFS beside a NAS, and names a node without storage', async () => {
  const nodes: NodeShape[] = [
    { name: 'pve1', storages: ['local-lvm', 'nas'], guestStorage: 'local-lvm' },
    { name: 'pve2', storages: ['local-zfs', 'nas'], guestStorage: 'local-zfs' },
    { name: 'pve3', storages: ['local-lvm'] },
  ];
  expect(await executeShape([{ id: 'lab', version: '9.2.11', nodes }])).toEqual({ violations: [] });
});
