import { expect, onTestFinished, test } from 'vitest';
import { listCommands } from '../../src/domain/remedy-commands.ts';
import { listProblems } from '../../src/features/status/index.ts';
import { buildWorld, clusterId, user } from '../features/replication/support/small-world.ts';
import { createTestEnvironment } from '../support/environment/environment.ts';

/** What 0.10.0 stored in `Cluster.scanFindings` after a scan of the cluster below. */
const stored = [
  {
    kind: 'DEGRADED',
    code: 'STORAGE_LOW',
    cause: { type: 'storage', storage: 'data' },
    severity: 'WARNING',
    subject: 'storage data',
    title: 'Storage almost full',
    message:
      'Copies stop at its 10% reserve. Extend it, or list its volumes to find guests to move or delete',
    nodes: ['pve1'],
    commands: ['pvesm list data # as root on pve1'],
  },
  {
    kind: 'BLOCKED',
    code: 'PRIVILEGE_MISSING',
    subject: 'privileges for replication',
    cause: { type: 'privileges', missing: [{ privilege: 'Datastore.AllocateSpace', path: '/storage' }] },
    title: 'Privilege missing',
    message: 'For replication, the Proxmox account needs Datastore.AllocateSpace on /storage',
    commands: ['template-hub doctor --cluster lab'],
  },
];

/** A template fills 87% of its storage, and the account may not allocate space. */
async function openCluster() {
  const gibibyte = 1024 ** 3;
  const world = buildWorld({ storage: 'data', nodes: 2, shared: 0, bytes: 3480 * gibibyte });
  const acl = [
    { path: '/', id: user, role: 'PVEVMAdmin' },
    { path: '/', id: user, role: 'PVEAuditor' },
  ];
  const clusters = world.clusters.map((cluster) => ({ ...cluster, acl }));
  const lab = await createTestEnvironment({ world: { clusters } });
  onTestFinished(() => lab.close());
  return { ...lab, startAndScan: () => lab.drive(lab.boot().replicator.scan(clusterId)) };
}

test('the findings of 0.10.0 are reported until the first scan replaces them', async () => {
  const { store, clock, startAndScan } = await openCluster();
  const readStored = async (): Promise<unknown> =>
    JSON.parse((await store.prisma.cluster.findFirstOrThrow()).scanFindings);
  const readProblems = async () => {
    const problems = await listProblems(store, clock);
    return stored.flatMap(({ code }) => problems.filter((problem) => problem.code === code));
  };
  await startAndScan();
  const current = await readStored();
  await store.prisma.cluster.updateMany({ data: { scanFindings: JSON.stringify(stored) } });

  const before = await readProblems();
  expect(before.map(listCommands)).toEqual([[], ['template-hub doctor --cluster lab']]);

  await startAndScan();
  expect(await readStored()).toEqual(current);
  const after = await readProblems();
  expect(after).toMatchObject(before.map(({ key, severity }) => ({ key, severity })));
  expect(after.map(listCommands)).toEqual(stored.map(({ commands }) => commands));
});
