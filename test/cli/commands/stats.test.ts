import { expect, it, onTestFinished } from 'vitest';
import { openDefaultStore } from '../../support/database.ts';
import { createTempFolder, runHubInProcess } from '../support.ts';

it('`template-hub stats` has one size for replicas and one for previous images', async () => {
  const temp = createTempFolder();
  onTestFinished(() => temp.remove());
  const store = await openDefaultStore(temp.folder);
  await store.prisma.cluster.createMany({ data: ['lab', 'other'].map((id) => ({ id, name: id, host: id })) });
  const rows = [
    { diskBytes: 1 },
    { diskBytes: 2, state: 'OUTDATED' },
    { diskBytes: 4, state: 'ORPHANED' },
    { diskBytes: 8, state: 'PREVIOUS' },
    { diskBytes: 16, state: 'MISSING' },
    { diskBytes: 32, isReplica: false },
    { diskBytes: 64, isClassTemplate: true },
    { diskBytes: 128, clusterId: 'other' },
  ] as const;
  await store.prisma.template.createMany({
    data: rows.map((row, index) => ({
      clusterId: 'lab',
      vmid: 100 + index,
      name: 'debian',
      isReplica: true,
      ...row,
    })),
  });
  await store.close();
  const run = async (...flags: string[]) => (await runHubInProcess(['stats', ...flags], temp)).stdout;
  expect(JSON.parse(await run('--json'))).toMatchObject({ replicaBytes: '135', previousImageBytes: '8' });
  expect(await run('--cluster', 'lab')).toMatch(/ 7 B.*replicas.* 8 B.*previous/);
});
