import { expect, onTestFinished, test } from 'vitest';
import { formatRunTitle, readRunTitles, type RunWork } from '../../../src/features/replication/run-titles.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';

const work = (kind: RunWork['kind'], names: string[], nodes = ['pve2']): RunWork => ({
  kind,
  templates: new Map(names.map((name, index) => [index, name])),
  nodes,
  usesLink: nodes.length === 0,
});

test.each<[string | undefined, RunWork[]]>([
  ['debian to pve2', [work('REMOVE', ['rocky']), work('REPLICA', ['debian'])]],
  ['debian and rocky to 2 nodes', [work('REPLICA', ['rocky', 'debian'], ['pve2', 'pve3'])]],
  ['3 templates to pve2', [work('REPLICA', ['a', 'b', 'c'])]],
  ['debian to pve2 and linked clusters', [work('REPLICA', ['debian']), work('TRANSFER', ['debian'], [])]],
  ['Update of debian on pve2', [work('UPDATE', ['debian'])]],
  ['Update of debian on linked clusters', [work('UPDATE', ['debian'], [])]],
  ['Removal of debian from pve2', [work('REMOVE', ['debian'])]],
  [undefined, [work('BUILD', ['debian'])]],
])('a run is titled %s', (title, done) => {
  expect(formatRunTitle(done)).toBe(title);
});

test('a run is not named after a later template with the VMID of its original', async () => {
  const { store, remove } = await openTemporaryStore();
  onTestFinished(remove);
  const { prisma } = store;
  const clusterId = 'lab';
  await prisma.cluster.create({ data: { id: clusterId, name: 'Lab', host: '10.0.0.1' } });
  await prisma.template.create({ data: { clusterId, vmid: 9000, name: 'rocky', createdAt: new Date(2000) } });
  const ids = [];
  for (const [name, time] of [
    ['debian-replica', 1000],
    ['rocky-replica', 3000],
  ] as const) {
    const step = {
      clusterId,
      sourceVmid: 9000,
      targetNode: 'pve2',
      method: 'LOCAL_MIGRATE',
      name,
      token: name,
    };
    const steps = { create: { ...step, createdAt: new Date(time) } };
    ids.push((await prisma.replicationRun.create({ data: { clusterId, trigger: 'TIMER', steps } })).id);
  }
  const titles = await readRunTitles(store, ids);
  expect(ids.map((id) => titles.get(id))).toEqual(['debian-replica to pve2', 'rocky to pve2']);
});
