import { expect, onTestFinished, test } from 'vitest';
import { listProblems } from '../../../src/features/status/index.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';
import { clusterId, original } from '../placements/world.ts';

const rebuiltAt = 3_600_000;

test.each([
  [119, 'INFO'],
  [120, 'WARNING'],
])('%i minutes after the rebuild of one of two namesakes, the problem is %s', async (minutes, severity) => {
  expect(await listMismatches({ minutes, discoveredAt: new Date(rebuiltAt - 60_000) })).toMatchObject([
    { severity },
  ]);
});

test('an original that appeared together with the rebuild of its namesake is not left behind', async () => {
  expect(await listMismatches({ minutes: 120, discoveredAt: new Date(rebuiltAt) })).toEqual([]);
});

async function listMismatches({ minutes, discoveredAt }: { minutes: number; discoveredAt: Date }) {
  const { store, remove } = await openTemporaryStore();
  onTestFinished(remove);
  const { prisma } = store;
  await prisma.cluster.create({ data: { id: clusterId, name: 'Lab', host: 'lab', status: 'ONLINE' } });
  await prisma.node.createMany({
    data: ['pve1', 'pve2'].map((name) => ({ clusterId, name, state: 'ONLINE' as const })),
  });
  await prisma.template.createMany({
    // A generation other than the build ID would make them adopted replicas, which are no copies made by hand.
    data: [1, 2].map((index) =>
      original(index, {
        name: 'deb',
        node: `pve${index}`,
        versionId: null,
        generation: `build-${index}`,
      }),
    ),
  });
  await prisma.template.updateMany({ data: { discoveredAt } });
  await prisma.templateChange.create({
    data: { at: new Date(rebuiltAt), kind: 'REBUILT', templateId: 100, clusterId, vmid: 100, name: 'deb' },
  });
  const problems = await listProblems(store, { now: () => rebuiltAt + minutes * 60_000 });
  return problems.filter(({ code }) => code === 'SAME_NAME_MISMATCH');
}
