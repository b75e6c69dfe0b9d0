import { expect, onTestFinished, test } from 'vitest';
import { readClusterEvaluation, recordUpcomingWork } from '../../../src/features/placements/index.ts';
import { clearAbandonedWork } from '../../../src/features/replication/index.ts';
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
  await recordUpcomingWork(store, 'lab', { newWork: 'IMMINENT', dueWork: [] });
  await clearAbandonedWork({ store, clock }, 'lab');
  expect(await readClusterEvaluation({ store, clock }, 'lab')).toMatchObject({ newWork: expected });
});
