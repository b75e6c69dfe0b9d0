import { expect, test } from 'vitest';
import { executeInPool } from '../support/pool.ts';
import type { ShapeReport } from './run.ts';
import type { NodeShape, Past, Shape } from './shape.ts';

// `npm run fault -- --shapes` generates further shapes.
test('the quick start serves LVM-thin and ZFS beside a NAS, and names a node without storage', async () => {
  const nodes: NodeShape[] = [
    { name: 'pve1', storages: ['local-lvm', 'nas'], guestStorage: 'local-lvm' },
    { name: 'pve2', storages: ['local-zfs', 'nas'], guestStorage: 'local-zfs' },
    { name: 'pve3', storages: ['local-lvm'] },
  ];
  expect(await execute(nodes)).toEqual([{ violations: [] }]);
});

test('the setup harms no hand-made copy, and serves a template on thick LVM with a local ISO', async () => {
  const nodes: NodeShape[] = [
    { name: 'pve1', storages: ['local-lvm', 'san'], guestStorage: 'san', guests: 1 },
    { name: 'pve2', storages: ['local-zfs', 'san'], guestStorage: 'san', guests: 1 },
  ];
  const localDrive = { kind: 'iso', storage: 'local' } as const;
  const templates: Past['templates'] = [
    { vmid: 9001, node: 'pve1', name: 'ubuntu', storage: 'local-lvm', image: 'march', access: 'pooled' },
    { vmid: 9002, node: 'pve2', name: 'ubuntu', storage: 'local-zfs', image: 'june' },
    { vmid: 9003, node: 'pve1', name: 'exam', storage: 'san', image: 'exam', localDrive, access: 'denied' },
  ];
  const past: Past = { selectBy: 'name', templates, grantee: 'user', nextIds: 1 };
  expect(await execute(nodes, past)).toEqual([{ violations: [] }]);
});

async function execute(nodes: readonly NodeShape[], past?: Past): Promise<ShapeReport[]> {
  const shape = [{ id: 'lab', version: '9.2.11', nodes, past }];
  const reports: ShapeReport[] = [];
  // The site's clock stands still while its process has any socket open, so it cannot share one with other tests.
  await executeInPool<{ shape: Shape }, ShapeReport>([{ shape }], {
    program: new URL('pool-worker.ts', import.meta.url),
    workers: 1,
    fail: (error) => ({ violations: [], error }),
    onReport: (_run, report) => void reports.push(report),
  });
  return reports;
}
