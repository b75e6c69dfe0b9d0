import { expect, onTestFinished, test } from 'vitest';
import { readDatabaseLoss, recordDatabaseLoss } from '../../../src/features/removals/database-loss.ts';
import { readDatabaseId } from '../../../src/store/database-id.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';

test.each([
  ['a copy of Template Hub', { source: 9000 }, true],
  ['a legacy replica', undefined, false],
])('a first scan that finds %s counts as a recovery (%j): %s', async (_, marker, expected) => {
  const { store, remove } = await openTemporaryStore();
  onTestFinished(remove);
  const clusterId = 'lab';
  await store.prisma.cluster.create({ data: { id: clusterId, name: 'Lab', host: 'lab' } });
  const lineage = { isReplica: true, sourceVmid: 9000, buildId: 'build' };
  await store.prisma.template.create({ data: { clusterId, vmid: 100, name: 'copy', ...lineage } });
  await recordDatabaseLoss(
    { store, observation: { clusterId, templates: [{ vmid: 100, details: { marker } }] } },
    new Date(0),
  );
  expect((await readDatabaseLoss(store, clusterId)).includes('build')).toBe(expected);
});

test('a build that predates the recovery is also held in a cluster that receives it later', async () => {
  const { store, remove } = await openTemporaryStore();
  onTestFinished(remove);
  const databaseId = await readDatabaseId(store);
  for (const [clusterId, builds] of Object.entries({ lab: '["old"]', edge: '[]' })) {
    await store.prisma.cluster.create({ data: { id: clusterId, name: clusterId, host: clusterId } });
    await store.prisma.recoveryState.create({ data: { clusterId, databaseId, builds } });
  }
  const recovery = await readDatabaseLoss(store, 'edge');
  expect(['old', 'new'].map((build) => recovery.includes(build))).toEqual([true, false]);
});
