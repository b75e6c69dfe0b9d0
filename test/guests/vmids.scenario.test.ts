import { expect, onTestFinished, test } from 'vitest';
import { listVmidsAfter, readLastVmid, recordVmid } from '../../src/guests/vmids.ts';
import { buildWorld } from '../features/replication/support/small-world.ts';
import { createTestEnvironment, type TestEnvironment } from '../support/environment/environment.ts';

test.each([
  [undefined, [100, 101, 102]],
  [100, [101, 102, 100]],
  [102, [100, 101, 102]],
  [500, [100, 101, 102]],
])('after VMID %s, the order is %j', (lastUsed, order) => {
  expect([...listVmidsAfter({ first: 100, last: 102 }, lastUsed)]).toEqual(order);
});

/** Opens a cluster without a `vmidRange`, whose datacenter has one VMID left to offer. */
async function open(): Promise<TestEnvironment> {
  const { clusters } = buildWorld({ nodes: 2, shared: 0 });
  const world = {
    clusters: clusters.map((cluster) => ({ ...cluster, options: { 'next-id': 'lower=200,upper=202' } })),
  };
  const lab = await createTestEnvironment({ world, policy: { vmidRange: undefined } });
  onTestFinished(() => lab.close());
  return lab;
}

/** Runs a replication, and returns the VMIDs of the replicas. */
async function replicate(lab: TestEnvironment): Promise<number[]> {
  await lab.drive(lab.clock.sleep(60_000));
  const server = lab.boot();
  await lab.settle(server);
  await lab.drive(server.jobs.stop());
  const rows = await lab.store.prisma.template.findMany({ where: { isReplica: true, state: 'PRESENT' } });
  return rows.map(({ vmid }) => vmid);
}

test('replicas start at 90000 and take no earlier VMID, even without the history or the database', async () => {
  const lab = await open();
  const rebuild = () => {
    const config = { meta: `ctime=${Math.floor(lab.clock.now() / 1000)}` };
    return lab.drive(lab.simulator.control({ do: 'set-guest', cluster: 'lab', vmid: 9000, config }));
  };
  expect(await replicate(lab)).toEqual([90_000]);
  await rebuild();
  expect(await replicate(lab)).toEqual([90_001]);
  await lab.store.prisma.replicationRun.deleteMany();
  await rebuild();
  expect(await replicate(lab)).toEqual([90_002]);
  await lab.forgetDatabase();
  expect(await replicate(lab)).toEqual([90_002]);
  await rebuild();
  expect(await replicate(lab)).toEqual([90_003]);
});

test('the last VMID does not move back for a slower step, but does when the range wraps around', async () => {
  const lab = await open();
  await replicate(lab);
  const { prisma } = lab.store;
  const range = { first: 100, last: 199 };
  await Promise.all([199, 198, 197].map((vmid) => recordVmid(prisma, 'lab', range, vmid)));
  expect(await readLastVmid(prisma, 'lab', range)).toBe(199);
  await recordVmid(prisma, 'lab', range, 101);
  expect(await readLastVmid(prisma, 'lab', range)).toBe(101);
});
