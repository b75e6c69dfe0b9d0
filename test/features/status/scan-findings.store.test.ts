import { expect, onTestFinished, test } from 'vitest';
import { readScanFindings } from '../../../src/features/status/scan-findings.ts';
import { trackProblems } from '../../../src/features/status/tracker.ts';
import { announceDelayMs } from '../../../src/features/status/transitions.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';

test('a full storage shows the latest figures, which change neither its record nor its events', async () => {
  const { store, remove } = await openTemporaryStore();
  onTestFinished(remove);
  const { cluster, problemRecord, hubEvent } = store.prisma;
  const cause = { type: 'storage', storage: 'fast' };
  const scanFindings = JSON.stringify([
    {
      kind: 'DEGRADED',
      code: 'STORAGE_LOW',
      subject: 'storage fast',
      title: 'Storage full',
      message: '',
      nodes: ['pve1'],
      cause,
    },
  ]);
  await cluster.create({ data: { id: 'lab', name: 'lab', host: 'pve1', configured: true, scanFindings } });
  const states = [];
  for (const [index, available] of [9, 8, 7, 6].entries()) {
    const clock = { now: () => index * announceDelayMs };
    await cluster.updateMany({ data: { measures: { 'pve1/fast': { total: 100, available } } } });
    expect((await readScanFindings(store, ['lab'], clock))[0]?.message).toContain(`(${available}%)`);
    await trackProblems(store, clock);
    states.push([
      await problemRecord.findMany({ orderBy: { key: 'asc' } }),
      await hubEvent.count({ where: { code: 'STORAGE_LOW' } }),
    ]);
  }
  expect(states[3]).toEqual([states[1]?.[0], 1]);
});
