import { expect, onTestFinished, test } from 'vitest';
import { readClusterEvaluation, recordAgenda } from '../../../src/features/placements/index.ts';
import { clearAbandonedAgenda } from '../../../src/features/replication/index.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';
import { ManualClock } from '../../support/manual-clock.ts';

test.each([
  ['stays planned while its server lives', 10_000, 'IMMINENT'],
  ['stays planned while its server is late', -290_000, 'IMMINENT'],
  ['is not planned once its server is gone', -310_000, undefined],
])('new work %s', async (_case, leaseLeftMs, expected) => {
  const { store, remove } = await openTemporaryStore();
  onTestFinished(remove);
  const clock = new ManualClock();
  await store.prisma.cluster.create({ data: { id: 'lab', name: 'Lab', host: 'lab' } });
  const times = { startedAt: new Date(0), expiresAt: new Date(clock.now() + leaseLeftMs) };
  await store.prisma.server.create({
    data: { owner: 'other', clusterIds: '["lab"]', families: '[]', ...times },
  });
  await recordAgenda(store, 'lab', { newWork: 'IMMINENT', dueWork: [] });
  await clearAbandonedAgenda({ store, clock }, 'lab');
  expect(await readClusterEvaluation({ store, clock }, 'lab')).toMatchObject({ newWork: expected });
});
