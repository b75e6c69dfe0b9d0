import { expect, onTestFinished, test } from 'vitest';
import { readEvaluation } from '../../../src/features/placements/current.ts';
import { listPlacements } from '../../../src/features/placements/placement-lists.ts';
import type { AccessScope } from '../../../src/store/access-scope.ts';
import { createScopedStore } from '../../../src/store/scoped-store.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';

test('the shared evaluation gives a teacher no placements, and a restricted caller only its own', async () => {
  const { store, remove } = await openTemporaryStore();
  onTestFinished(remove);
  const { prisma } = store;
  for (const [clusterId, vmid] of Object.entries({ edge: 100, lab: 200 })) {
    await prisma.cluster.create({ data: { id: clusterId, name: clusterId, host: clusterId } });
    await prisma.node.create({ data: { clusterId, name: 'pve1' } });
    await prisma.template.create({ data: { clusterId, vmid, node: 'pve1', name: 'debian' } });
  }
  const listPlacedVmids = async (scope: Omit<AccessScope, 'hub'>) => {
    const scoped = createScopedStore(store, { ...scope, hub: false });
    const { clusters } = await readEvaluation({ store: scoped, clock: { now: () => 0 } });
    return clusters
      .flatMap((cluster) => [...listPlacements(cluster).values()].flat())
      .map(({ vmid }) => vmid);
  };

  expect(await listPlacedVmids({ clusters: ['lab'] })).toEqual([200]);
  expect(await listPlacedVmids({ clusters: null })).toEqual([100, 200]);
  expect(await listPlacedVmids({ clusters: null, ownerId: 'token:1' })).toEqual([]);
  expect(await listPlacedVmids({ clusters: ['lab'], ownerId: 'token:1' })).toEqual([]);
});
