import { afterEach, beforeEach, expect, test } from 'vitest';
import { createLaboratory, type Laboratory, type LabServer } from './support/laboratory.ts';
import { buildWorld, clusterId } from './support/small-world.ts';

let laboratory: Laboratory;
let server: LabServer;

beforeEach(async () => {
  laboratory = await createLaboratory({
    world: buildWorld({ nodes: 3, local: 1, shared: 0 }),
    policy: { nodes: { exclude: ['pve*'] } },
  });
  server = laboratory.boot();
  await laboratory.settle(server);
});

afterEach(() => laboratory.close());

/** Returns the planned state of the template, keyed by node name. */
async function plan({ replicator }: LabServer) {
  const [result] = (await laboratory.drive(replicator.plan({ clusterId }))) ?? [];
  return Object.fromEntries(result?.lines.map(({ targetNode, state }) => [targetNode, state]) ?? []);
}

function countClones(): number {
  return laboratory.simulator.state().clusters[0]?.counts.clones ?? 0;
}

test('a saved policy changes the next plan and still applies after a restart', async () => {
  expect(await plan(server)).toEqual({ pve1: 'PRESENT', pve2: 'EXCLUDED', pve3: 'EXCLUDED' });
  const change = { clusterId, policy: { nodes: { exclude: ['pve3'] } } };
  const tried = await laboratory.drive(server.replicator.setPolicy({ ...change, dryRun: true }));
  expect(tried?.plan?.lines.map(({ state }) => state)).toEqual(['PRESENT', 'PLANNED', 'EXCLUDED']);
  expect(await plan(server)).toMatchObject({ pve2: 'EXCLUDED' });

  await laboratory.drive(server.replicator.setPolicy(change));
  expect(await plan(server)).toEqual({ pve1: 'PRESENT', pve2: 'PLANNED', pve3: 'EXCLUDED' });
  expect(countClones()).toBe(0);

  await laboratory.drive(server.replicator.stop());
  const next = laboratory.boot();
  await laboratory.settle(next);
  expect(countClones()).toBe(1);
  expect(await plan(next)).toEqual({ pve1: 'PRESENT', pve2: 'PRESENT', pve3: 'EXCLUDED' });

  await laboratory.drive(next.replicator.resetPolicy(clusterId));
  expect((await laboratory.drive(next.replicator.readPolicies([clusterId])))?.get(clusterId)).toMatchObject({
    source: 'CLUSTERS_FILE',
    policy: { nodes: { exclude: ['pve*'] } },
  });
  await laboratory.drive(next.replicator.stop());
});

test('an idle server starts runs according to a newly saved schedule', async () => {
  const before = await laboratory.store.prisma.replicationRun.count();
  const policy = { mode: 'ON_DEMAND', schedule: '* * * * *' };
  await laboratory.drive(server.replicator.setPolicy({ clusterId, policy }));
  await laboratory.drive(laboratory.clock.sleep(2 * 60_000));
  const runs = await laboratory.store.prisma.replicationRun.findMany({
    skip: before,
    orderBy: { id: 'asc' },
  });
  expect(runs[0]).toMatchObject({ trigger: 'TIMER' });
});

test('a dry run of a policy change reports that a manually paused cluster stays paused', async () => {
  const { replicator } = server;
  await laboratory.drive(replicator.pause(clusterId));
  const change = { clusterId, policy: {}, dryRun: true };
  const tried = await laboratory.drive(replicator.setPolicy(change));
  expect(tried).toMatchObject({ policy: { paused: false }, plan: { errorCode: 'PAUSED' } });
});

test('an invalid policy cannot be saved', async () => {
  const { prisma } = laboratory.store;
  await expect(
    laboratory.drive(server.replicator.setPolicy({ clusterId, policy: { nodez: {} } })),
  ).rejects.toMatchObject({ code: 'INVALID_POLICY', issues: [{ path: [] }] });
  expect(await prisma.replicationPolicy.count()).toBe(0);
  await prisma.replicationPolicy.create({ data: { clusterId, policy: '{"nodez":{}}' } });
  expect(await plan(server)).toMatchObject({ pve2: 'EXCLUDED' });
});
