/** The rules about advice apply to the listed problems with default settings. */
import { expect, onTestFinished, test } from 'vitest';
import { formatStep, listCommands } from '../../../src/domain/remedy-commands.ts';
import type { SnapshotTemplate } from '../../../src/features/placements/index.ts';
import { listProblems } from '../../../src/features/status/index.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';
import { clusterId, original, replica } from '../placements/world.ts';

test('recovery stays the first remedy while the cluster is unreachable', async () => {
  const { prisma, find } = await openCluster([replica(1, 2, { state: 'ORPHANED' })]);
  await prisma.cluster.updateMany({ data: { status: 'UNREACHABLE' } });
  await prisma.node.updateMany({ data: { state: 'UNKNOWN' } });
  expect((await find('ORIGINAL_MISSING')).remedies).toMatchObject([
    { steps: [{ mutation: 'recoverTemplate' }] },
    { steps: [{ mutation: 'removeReplicas' }], deletesLastCopies: true },
  ]);
});

test('advice precedes the removal of the last copy of a revoked build', async () => {
  const { prisma, find } = await openCluster([replica(1, 2, { state: 'ORPHANED' })]);
  await prisma.revokedBuild.create({ data: { buildId: 'build-1', revokedFrom: new Date(0) } });
  expect((await find('ORIGINAL_MISSING')).remedies).toMatchObject([
    { steps: [] },
    { deletesLastCopies: true },
  ]);
});

test.each([
  [25, 0],
  [5, 1],
])('a storage that lacks %i GiB offers %i previous images of 8 GiB, never first', async (missing, offers) => {
  const gibibyte = 2 ** 30;
  const { prisma, find } = await openCluster([
    replica(1, 2, { state: 'PREVIOUS', diskBytes: BigInt(8 * gibibyte) }),
  ]);
  const cause = { type: 'storage', storage: 'lvm' };
  const finding = {
    kind: 'DEGRADED',
    code: 'STORAGE_LOW',
    subject: 'storage lvm',
    title: 'Storage almost full',
    message: '',
    nodes: ['pve2'],
    cause,
  };
  const measures = { 'pve2/lvm': { total: 1000 * gibibyte, available: (100 - missing) * gibibyte } };
  await prisma.cluster.updateMany({ data: { scanFindings: JSON.stringify([finding]), measures } });
  const problem = await find('STORAGE_LOW');
  expect(problem.summary).toContain(` ${missing}.0 GiB`);
  expect(listCommands(problem).join()).not.toContain('remove');
  expect(problem.remedies.filter(({ deletesLastCopies }) => deletesLastCopies)).toHaveLength(offers);
});

test('giving up a dead node comes second, and moves only the file that was scanned', async () => {
  const { prisma, find } = await openCluster([
    original(1, { versionId: null, configDigest: 'abc' }),
    replica(1, 2),
  ]);
  await prisma.node.updateMany({ where: { name: 'pve1' }, data: { state: 'OFFLINE' } });
  const path = '/etc/pve/nodes/pve1/qemu-server/100.conf';
  expect((await find('NODE_OFFLINE')).remedies.map(({ steps }) => steps.map(formatStep))).toEqual([
    [],
    [`echo 'abc  ${path}' | sha1sum -c && mv ${path} /root/`, expect.stringContaining('template recover')],
  ]);
});

async function openCluster(templates: SnapshotTemplate[]) {
  const { store, remove } = await openTemporaryStore();
  onTestFinished(remove);
  const { prisma } = store;
  await prisma.cluster.create({ data: { id: clusterId, name: 'Lab', host: 'lab', status: 'ONLINE' } });
  await prisma.node.createMany({
    data: ['pve1', 'pve2'].map((name) => ({ clusterId, name, state: 'ONLINE' as const })),
  });
  await prisma.template.createMany({ data: templates });
  const find = async (code: string) => {
    const problems = await listProblems(store, { now: () => 1000 });
    return problems.find((problem) => problem.code === code) ?? expect.unreachable(`${code} is not listed`);
  };
  return { prisma, find };
}
