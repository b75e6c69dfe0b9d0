import { expect, onTestFinished, test } from 'vitest';
import { planReplication } from '../../../src/features/replication/plan/planner.ts';
import { listProblems } from '../../../src/features/status/index.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';
import { ManualClock } from '../../support/manual-clock.ts';
import { cluster, input, template } from '../replication/plan/support/observed.ts';

const clusterId = 'lab';
const day = 86_400_000;
const clock = new ManualClock(10 * day);
const originals = [1, 2].map((index) => ({
  vmid: 100 + index,
  node: `pve${index}`,
  name: 'debian',
  builtAt: new Date(index * day),
  generation: `build-${index}`,
}));

test.each([
  ['is in use', 'another-build', true],
  ['is revoked', 'build-2', false],
])('status and plan agree if the later original %s', async (_, revokedBuild, isReported) => {
  const { store, remove } = await openTemporaryStore();
  onTestFinished(remove);
  const { prisma } = store;
  await prisma.cluster.create({ data: { id: clusterId, name: 'Lab', host: 'lab', status: 'ONLINE' } });
  await prisma.node.createMany({ data: originals.map(({ node }) => ({ clusterId, name: node })) });
  await prisma.template.createMany({
    data: originals.map((row) => ({
      ...row,
      clusterId,
      buildId: row.generation,
      discoveredAt: new Date(3 * day),
    })),
  });
  await prisma.revokedBuild.create({ data: { buildId: revokedBuild, revokedFrom: new Date(0) } });
  const observed = originals.map(({ vmid, node, name, builtAt }) => {
    const scsi0 = `local:${vmid}/base-${vmid}-disk-0.raw,size=1G`;
    return template({ vmid, node, name, config: { scsi0, meta: `ctime=${builtAt.getTime() / 1000}` } });
  });

  const problems = await listProblems(store, clock);
  const revoked = new Set(
    originals.flatMap(({ vmid, generation }) => (generation === revokedBuild ? vmid : [])),
  );
  const { notes } = planReplication(input(cluster(...observed), { revoked }));

  expect(problems.some(({ code }) => code === 'SAME_NAME_MISMATCH')).toBe(isReported);
  expect(notes.map((note) => note.includes('newest is 102'))).toEqual([isReported]);
});
