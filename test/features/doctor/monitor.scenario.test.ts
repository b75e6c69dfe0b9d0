import { expect, onTestFinished, test } from 'vitest';
import { listProblems } from '../../../src/features/status/index.ts';
import { createTestEnvironment } from '../../support/environment/environment.ts';
import { openAfterBadBuild } from '../replication/support/recovery-lab.ts';
import { buildWorld, clusterId } from '../replication/support/small-world.ts';

const hourMs = 3_600_000;
const entry = (path: string, role: string) =>
  ({ path, id: 'tool@pve', role, type: 'user', propagate: true }) as const;
const denial = entry('/vms/9000', 'NoAccess');

/** Replicates template 9000, which is in the pool `gold`, to pve2 and pve3. */
async function openReplicated(acl: ReturnType<typeof entry>[], intervals?: { scanMs: number }) {
  const clusters = buildWorld({ shared: 0 }).clusters.map((cluster) => ({
    ...cluster,
    users: [...(cluster.users ?? []), { id: 'tool@pve' }],
    pools: [{ id: 'gold', guests: [9000] }],
    acl: [...(cluster.acl ?? []), ...acl],
  }));
  const paths: string[] = [];
  const lab = await createTestEnvironment({
    world: { clusters },
    intervals,
    onRequest: ({ path }) => paths.push(path),
  });
  onTestFinished(() => lab.close());
  const server = lab.boot();
  await lab.settle(server);
  return {
    ...lab,
    countAclRequests: () => paths.filter((path) => path.endsWith('/access/acl')).length,
    scanAfter: async (ms: number) => {
      await lab.clock.advance(ms);
      await lab.drive(server.replicator.scan(clusterId));
      const problems = await listProblems(lab.store, lab.clock);
      // An exposed replica also has problems of its own, because it is out of service.
      return problems.filter(({ severity, kind }) => severity !== 'INFO' && kind !== 'OUTDATED');
    },
  };
}

const exposed = [
  { code: 'REPLICA_EXPOSED', title: 'Replicas open to more users', vmid: 9000, nodes: ['pve2', 'pve3'] },
];

test('replicas that a role on /vms exposes are reported until the cause ends', async () => {
  const lab = await openReplicated([entry('/vms', 'PVETemplateUser')]);
  await lab.simulator.control({ do: 'set-acl', acl: denial });
  expect(await lab.scanAfter(20_000)).toMatchObject(exposed);
  expect(await lab.scanAfter(hourMs)).toMatchObject(exposed);

  await lab.simulator.control({ do: 'set-acl', acl: entry('/pool/gold', 'NoAccess') });
  expect(await lab.scanAfter(hourMs)).toEqual([]);
});

test('replicas in the pool of a user who is denied later are reported until the cause ends', async () => {
  const grant = entry('/pool/gold', 'PVETemplateUser');
  const lab = await openReplicated([grant]);
  expect(await lab.scanAfter(20_000)).toEqual([]);

  await lab.simulator.control({ do: 'set-acl', acl: denial });
  expect(await lab.scanAfter(hourMs)).toMatchObject(exposed);
  const fault = {
    kind: 'refuse',
    method: 'GET',
    path: '/access/acl',
    status: 500,
    reason: 'broken',
  } as const;
  await lab.simulator.control({ do: 'fault-on', fault });
  expect(await lab.scanAfter(hourMs)).toMatchObject(exposed);

  await lab.simulator.control({ do: 'fault-off' });
  await lab.simulator.control({ do: 'remove-acl', acl: grant });
  expect(await lab.scanAfter(hourMs)).toEqual([]);
});

test('each periodic scan reads the ACL once, and reports a denial', async () => {
  const scanMs = 5 * 60_000;
  const lab = await openReplicated([entry('/vms', 'PVETemplateUser')], { scanMs });
  await lab.drive(lab.clock.sleep(1.5 * scanMs));
  const before = lab.countAclRequests();
  await lab.drive(lab.clock.sleep(2 * scanMs));
  expect(lab.countAclRequests() - before).toBe(2);

  await lab.simulator.control({ do: 'set-acl', acl: denial });
  await lab.drive(lab.clock.sleep(scanMs));
  expect(await lab.store.prisma.template.count({ where: { integrityCode: 'EXPOSED' } })).toBe(2);
});

test('the replicas of a deleted original are not reported as exposed', async () => {
  const lab = await openReplicated([entry('/vms', 'PVETemplateUser')]);
  await lab.simulator.control({ do: 'set-acl', acl: denial });
  expect(await lab.scanAfter(20_000)).toMatchObject(exposed);

  await lab.simulator.control({ do: 'remove-guest', vmid: 9000 });
  expect(await lab.scanAfter(20_000)).toEqual([]);
  expect(await lab.scanAfter(2 * hourMs)).toMatchObject([{ code: 'ORIGINAL_MISSING' }]);
});

test("a previous image that stays in its original's former pool is reported as exposed", async () => {
  const lab = await openAfterBadBuild({}, { pool: 'gold' });
  await lab.admin('POST', '/access/users', { userid: 'student@pve' });
  await lab.apply({ do: 'set-acl', acl: { path: '/pool/gold', id: 'student@pve', role: 'PVETemplateUser' } });
  const withdraw = async (vmids: number[]) => {
    await lab.admin('PUT', '/pools/gold', { vms: vmids.join(','), delete: '1' });
    await lab.advance(20_000);
    await lab.hub('scan');
    return lab.listProblems();
  };
  const current = lab
    .guests()
    .map(({ vmid }) => vmid)
    .filter((vmid) => vmid !== lab.kept);
  expect(await withdraw(current)).toMatchObject([
    { code: 'REPLICA_EXPOSED', message: expect.stringContaining(String(lab.kept)) },
  ]);
  expect((await lab.hub('doctor', '--json')).stdout).toContain('student@pve');
  expect(await withdraw([lab.kept])).toEqual([]);
});
