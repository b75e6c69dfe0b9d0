import { expect, onTestFinished, test } from 'vitest';
import { readRecovery, recordRecovery } from '../../../src/features/removals/recovery.ts';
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
  await recordRecovery(
    { store, observation: { clusterId, templates: [{ vmid: 100, details: { marker } }] } },
    new Date(0),
  );
  expect((await readRecovery(store, clusterId)).includes('build')).toBe(expected);
});
