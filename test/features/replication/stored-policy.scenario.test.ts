import { afterEach, beforeEach, expect, test } from 'vitest';
import {
  createTestEnvironment,
  type TestEnvironment,
  type TestServer,
} from '../../support/environment/environment.ts';
import { buildWorld, clusterId } from './support/small-world.ts';

let environment: TestEnvironment;
let server: TestServer;

beforeEach(async () => {
  environment = await createTestEnvironment({
    world: buildWorld({ nodes: 3, local: 1, shared: 0 }),
    policy: { nodes: { exclude: ['pve*'] } },
  });
  server = environment.boot();
  await environment.settle(server);
});

afterEach(() => environment.close());

/** Returns the planned state of the template, keyed by node name. */
async function plan({ replicator }: TestServer) {
  const [result] = (await environment.drive(replicator.plan({ clusterId }))) ?? [];
  return Object.fromEntries(result?.lines.map(({ targetNode, state }) => [targetNode, state]) ?? []);
}

function countClones(): number {
  return environment.simulator.state().clusters[0]?.counts.clones ?? 0;
}

test('a saved policy changes the next plan and still applies after a restart', async () => {
  expect(await plan(server)).toEqual({ pve1: 'PRESENT', pve2: 'EXCLUDED', pve3: 'EXCLUDED' });
  const change = { clusterId, policy: { nodes: { exclude: ['pve3'] } } };
  const tried = await environment.drive(server.replicator.setPolicy({ ...change, dryRun: true }));
  expect(tried?.plan?.lines.map(({ state }) => state)).toEqual(['PRESENT', 'WAITING', 'EXCLUDED']);
  expect(await plan(server)).toMatchObject({ pve2: 'EXCLUDED' });

  await environment.drive(server.replicator.setPolicy(change));
  expect(await plan(server)).toEqual({ pve1: 'PRESENT', pve2: 'WAITING', pve3: 'EXCLUDED' });
  expect(countClones()).toBe(0);

  await environment.drive(server.jobs.stop());
  const next = environment.boot();
  await environment.settle(next);
  expect(countClones()).toBe(1);
  expect(await plan(next)).toEqual({ pve1: 'PRESENT', pve2: 'PRESENT', pve3: 'EXCLUDED' });

  await environment.drive(next.replicator.resetPolicy(clusterId));
  expect((await environment.drive(next.replicator.readPolicies([clusterId])))?.get(clusterId)).toMatchObject({
    source: 'CLUSTERS_FILE',
    policy: { nodes: { exclude: ['pve*'] } },
  });
  await environment.drive(next.jobs.stop());
});

test('an idle server starts runs according to a newly saved schedule', async () => {
  const before = await environment.store.prisma.replicationRun.count();
  const policy = { mode: 'ON_DEMAND', schedule: '* * * * *' };
  await environment.drive(server.replicator.setPolicy({ clusterId, policy }));
  await environment.drive(environment.clock.sleep(2 * 60_000));
  const runs = await environment.store.prisma.replicationRun.findMany({
    skip: before,
    orderBy: { id: 'asc' },
  });
  expect(runs[0]).toMatchObject({ trigger: 'SCHEDULE' });
});

test('a dry run of a policy change reports that a manually paused cluster stays paused', async () => {
  const { replicator } = server;
  await environment.drive(replicator.pause(clusterId));
  const change = { clusterId, policy: {}, dryRun: true };
  const tried = await environment.drive(replicator.setPolicy(change));
  expect(tried).toMatchObject({ policy: { paused: false }, plan: { errorCode: 'PAUSED' } });
});

test('an invalid policy cannot be saved', async () => {
  const { prisma } = environment.store;
  await expect(
    environment.drive(server.replicator.setPolicy({ clusterId, policy: { nodez: {} } })),
  ).rejects.toMatchObject({ code: 'INVALID_POLICY', issues: [{ path: [] }] });
  expect(await prisma.replicationPolicy.count()).toBe(0);
  await prisma.replicationPolicy.create({ data: { clusterId, policy: '{"nodez":{}}' } });
  expect(await plan(server)).toMatchObject({ pve2: 'EXCLUDED' });
});

test('a stored policy whose schedule never fires still applies, and can be changed in other ways', async () => {
  const policy = { nodes: { exclude: ['pve3'] }, schedule: '0 2 30 2 *' };
  await server.store.prisma.replicationPolicy.create({ data: { clusterId, policy: JSON.stringify(policy) } });
  expect(await plan(server)).toEqual({ pve1: 'PRESENT', pve2: 'WAITING', pve3: 'EXCLUDED' });
  const { replicator } = server;
  const sourceVmids = (await server.store.prisma.template.findMany()).map(({ vmid }) => vmid);
  await environment.drive(
    replicator.removeReplicas({ clusterId, sourceVmids, excludeSources: true, trigger: 'MUTATION' }),
  );
  expect(await plan(server)).not.toMatchObject({ pve2: 'WAITING' });
  const resumed = await environment.drive(replicator.setPolicy({ clusterId, policy }));
  expect(resumed?.warnings).toEqual([expect.stringContaining(policy.schedule)]);
  await expect(
    replicator.setPolicy({ clusterId, policy: { ...policy, schedule: '0 2 31 2 *' } }),
  ).rejects.toMatchObject({ code: 'INVALID_POLICY' });
});

test('two exclusions at the same time are both saved', async () => {
  await environment.close();
  environment = await createTestEnvironment({
    world: buildWorld({ nodes: 2, local: 2, shared: 0 }),
    policy: { nodes: { exclude: ['pve*'] } },
  });
  server = environment.boot();
  await environment.settle(server);
  const { replicator } = server;
  const request = { clusterId, excludeSources: true, trigger: 'MUTATION' } as const;
  await environment.drive(
    Promise.all([9000, 9001].map((vmid) => replicator.removeReplicas({ ...request, sourceVmids: [vmid] }))),
  );
  const policies = await environment.drive(replicator.readPolicies([clusterId]));
  expect(policies?.get(clusterId)?.policy.templates.exclude.names).toHaveLength(2);
});
