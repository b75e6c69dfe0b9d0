import { expect, onTestFinished, test } from 'vitest';
import { listProblems } from '../../../src/features/status/index.ts';
import { createScopedStore } from '../../../src/store/scoped-store.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';
import { clusterId, original } from '../placements/world.ts';

test('the source cluster of a lost link copy is named only to callers who may see it', async () => {
  const { store, remove } = await openTemporaryStore();
  onTestFinished(remove);
  const { prisma } = store;
  for (const id of [clusterId, 'secret'])
    await prisma.cluster.create({ data: { id, name: id, host: id, status: 'ONLINE' } });
  await prisma.node.create({ data: { clusterId, name: 'pve1', state: 'ONLINE' } });
  const namesake = { name: 'deb', versionId: null };
  const lost = { sourceClusterId: 'secret', sourceVmid: 9000, orphanedAt: new Date(0) };
  await prisma.template.createMany({
    data: [{ ...original(1, namesake), ...lost }, original(2, { ...namesake, generation: 'build-2' })],
  });
  const readReport = async (clusters: string[]) => {
    const scoped = createScopedStore(store, { clusters, hub: false });
    const problems = await listProblems(scoped, { now: () => 86_400_000 }, clusterId);
    expect(problems).toContainEqual(expect.objectContaining({ code: 'ORIGINAL_MISSING', vmid: 100 }));
    return JSON.stringify(problems);
  };

  expect(await readReport([clusterId, 'secret'])).toContain('secret');
  expect(await readReport([clusterId])).not.toContain('secret');
});
