/** Tests the placements that GraphQL reports after real runs. */
import { execute, parse } from 'graphql';
import { afterEach, expect, inject, test, vi } from 'vitest';
import { z } from 'zod';
import { localAdmin } from '../../../src/access/caller.ts';
import { familyChannels } from '../../../src/features/families/channel-source.ts';
import { createContext } from '../../../src/graphql/context.ts';
import { createSchema } from '../../../src/graphql/schema/index.ts';
import { createServerState } from '../../../src/graphql/server-state.ts';
import {
  createTestEnvironment,
  type TestEnvironment,
  type TestServer,
} from '../../support/environment/environment.ts';
import { buildWorld, clusterId } from './support/small-world.ts';

const schema = createSchema();
let environment: TestEnvironment;
let server: TestServer;
afterEach(() => environment.close());

async function boot(policy: object, world = buildWorld({ nodes: 4 })): Promise<void> {
  environment = await createTestEnvironment({ world, policy });
  server = environment.boot();
  await environment.settle(server);
}

async function query(source: string, variableValues: Record<string, unknown> = {}): Promise<unknown> {
  const { store, clock } = environment;
  const contextValue = createContext({
    store,
    services: { channels: familyChannels, jobs: server.jobs, replicator: server.replicator },
    clock,
    server: createServerState({ store, clock }),
    caller: localAdmin,
    clientAddress: null,
    unlimited: false,
    trigger: 'MUTATION',
    requestId: 'test',
  });
  const execution = Promise.resolve(
    execute({ schema, document: parse(source), contextValue, variableValues }),
  );
  const result = await environment.drive(execution);
  expect(result?.errors).toBeUndefined();
  return result?.data;
}

const placed = z.object({
  templates: z.object({
    nodes: z.array(
      z.object({
        vmid: z.int(),
        placements: z.array(
          z.object({ node: z.string(), status: z.string(), reasonCode: z.string().nullable() }),
        ),
      }),
    ),
  }),
});

/** Returns `status reason` for each placement of an original, ordered by node name. */
async function readPlacements(vmid: number): Promise<string[]> {
  const data = await query(
    `{ templates(where: { isReplica: { eq: false }, vmid: { eq: ${vmid} } }) { nodes { vmid placements { node status reasonCode } } } }`,
  );
  const [found] = placed.parse(data).templates.nodes;
  return found?.placements.map(({ status, reasonCode }) => [status, reasonCode ?? []].flat().join(' ')) ?? [];
}

/** Returns the write counter of the table of blockers, which on PostgreSQL is unknown until all notifications have arrived. */
function countWrites(): Promise<number | undefined> {
  const { revision } = environment.store;
  return vi.waitFor(() => {
    const versions = revision.current();
    expect(revision.current()).toBe(versions);
    return versions.get('plan_blockers');
  }, inject('waitLimitMs'));
}

test('a run stores nothing about excluded and shared placements', async () => {
  await boot({ nodes: { exclude: ['pve4'] }, sharedStorage: 'skip' });
  expect(await readPlacements(9000)).toEqual(['PRESENT', 'PRESENT', 'PRESENT', 'EXCLUDED EXCLUDED_NODE']);
  const shared = 'SHARED SHARED_STORAGE';
  expect(await readPlacements(9500)).toEqual(['PRESENT', shared, shared, 'EXCLUDED EXCLUDED_NODE']);
  expect(await query('{ placementCounts { clusterId status count } }')).toEqual({
    placementCounts: [
      { clusterId, status: 'EXCLUDED', count: 2 },
      { clusterId, status: 'PRESENT', count: 4 },
      { clusterId, status: 'SHARED', count: 2 },
    ],
  });
  const before = await countWrites();
  const [run] = (await environment.drive(server.replicator.request({ trigger: 'TIMER' }))) ?? [];
  await environment.drive(server.jobs.finished(run?.id ?? 0));
  expect(await countWrites()).toBe(before);
  expect(await environment.store.prisma.planBlocker.count()).toBe(0);
});

test('a policy change updates the replication status of templates without starting a run', async () => {
  await boot({ nodes: { exclude: ['*'] } });
  const excluded = 'EXCLUDED EXCLUDED_NODE';
  expect(await readPlacements(9000)).toEqual(['PRESENT', excluded, excluded, excluded]);
  const runs = await environment.store.prisma.replicationRun.count();
  await environment.drive(
    server.replicator.setPolicy({ clusterId, policy: { nodes: { exclude: ['pve4'] } } }),
  );
  await environment.drive(environment.clock.sleep(10_000));
  expect(await readPlacements(9000)).toEqual(['PRESENT', 'MISSING', 'MISSING', excluded]);
  await environment.drive(server.replicator.resetPolicy(clusterId));
  await environment.drive(environment.clock.sleep(10_000));
  expect(await readPlacements(9000)).toEqual(['PRESENT', excluded, excluded, excluded]);
  expect(await environment.store.prisma.replicationRun.count()).toBe(runs);
});

test('placements on an unreachable cluster have the status UNKNOWN', async () => {
  await boot({ nodes: { exclude: ['pve4'] } });
  const { fault } = await environment.simulator.control({
    do: 'fault-on',
    cluster: clusterId,
    fault: { kind: 'cut-connection', when: 'before' },
  });
  const [failing] = (await environment.drive(server.replicator.request({ trigger: 'TIMER' }))) ?? [];
  await environment.drive(server.jobs.finished(failing?.id ?? 0));
  const data = await query(
    `{ template(clusterId: "${clusterId}", vmid: 9000) { placements { status isOriginal vmid template { name state } step { phase } } } }`,
  );
  const seen = (name: string, vmid: unknown) => ({
    status: 'UNKNOWN',
    isOriginal: vmid === 9000,
    vmid,
    template: { name, state: 'PRESENT' },
    step: null,
  });
  const replica = seen('template-9000-replica', expect.any(Number));
  const nothing = { status: 'UNKNOWN', isOriginal: false, vmid: null, template: null, step: null };
  expect(data).toEqual({
    template: { placements: [seen('template-9000', 9000), replica, replica, nothing] },
  });
  await environment.simulator.control({ do: 'fault-off', cluster: clusterId, id: fault });
  await environment.drive(server.replicator.scan(clusterId));
  expect(await readPlacements(9000)).toEqual(['PRESENT', 'PRESENT', 'PRESENT', 'EXCLUDED EXCLUDED_NODE']);
});

const replicate = `mutation ($input: ReplicateInput!) {
  replicate(input: $input) {
    runs { databaseId }
    plans { lines { sourceVmid targetNode status } }
    userErrors { code field }
  }
}`;

test('a request for specific placements creates only the requested replicas', async () => {
  await boot({ mode: 'ON_DEMAND' });
  const placements = [
    { vmid: 9000, node: 'pve2' },
    { vmid: 9500, node: 'pve3' },
  ];
  const lines = placements.map(({ vmid, node }) => ({
    sourceVmid: vmid,
    targetNode: node,
    status: 'WAITING',
  }));
  expect(await query(replicate, { input: { clusterId, placements, dryRun: true } })).toEqual({
    replicate: { runs: [], plans: [{ lines }], userErrors: [] },
  });
  const input = { clusterId, placements, idempotencyKey: 'once' };
  const first = await query(replicate, { input });
  const { replicate: answer } = z
    .object({ replicate: z.object({ runs: z.tuple([z.object({ databaseId: z.int() })]) }) })
    .parse(first);
  await environment.drive(server.jobs.finished(answer.runs[0].databaseId));
  const onDemand = 'EXCLUDED ON_DEMAND';
  expect(await readPlacements(9000)).toEqual(['PRESENT', 'PRESENT', onDemand, onDemand]);
  expect(await readPlacements(9500)).toEqual(['PRESENT', onDemand, 'PRESENT', onDemand]);

  expect(await query(replicate, { input })).toEqual(first);
  const others = { ...input, placements: placements.slice(1) };
  expect(await query(replicate, { input: others })).toMatchObject({
    replicate: { userErrors: [{ code: 'IDEMPOTENCY_CONFLICT', field: ['input', 'idempotencyKey'] }] },
  });
});

test('queued requests for specific placements are merged into one run', async () => {
  await boot({ mode: 'ON_DEMAND' });
  await environment.drive(server.replicator.pause(clusterId));
  const request = async (scope: object) => {
    const requested = server.replicator.request({ clusterId, trigger: 'MUTATION', ...scope });
    return (await environment.drive(requested))?.[0]?.id ?? 0;
  };
  const first = await request({ places: [{ vmid: 9000, node: 'pve2' }] });
  expect(await request({ places: [{ vmid: 9500, node: 'pve3' }] })).toBe(first);
  const other = await request({ vmids: [9500], nodes: ['pve4'] });
  expect(other).not.toBe(first);
  await environment.drive(server.replicator.resume(clusterId));
  await environment.drive(server.jobs.finished(other));
  const steps = await environment.store.prisma.replicationStep.findMany({ orderBy: { id: 'asc' } });
  expect(steps.map(({ sourceVmid, targetNode }) => `${sourceVmid}@${targetNode}`).toSorted()).toEqual([
    '9000@pve2',
    '9500@pve3',
    '9500@pve4',
  ]);
});

test.each([
  ['a template', { vmid: 9001, node: 'pve2' }, 'TEMPLATE_NOT_FOUND', ['placements', '1', 'vmid']],
  ['a node', { vmid: 9000, node: 'pve9' }, 'NODE_NOT_FOUND', ['placements', '1', 'node']],
])('a placement is rejected if it refers to %s that does not exist', async (_name, wrong, code, field) => {
  await boot({ mode: 'ON_DEMAND' });
  const placements = [{ vmid: 9000, node: 'pve2' }, wrong];
  for (const dryRun of [true, false])
    expect(await query(replicate, { input: { clusterId, placements, dryRun } })).toMatchObject({
      replicate: { runs: [], userErrors: [{ code, field: ['input', ...field] }] },
    });
});

test('a request for specific placements requires a valid cluster ID', async () => {
  await boot({ mode: 'ON_DEMAND' });
  const placements = [{ vmid: 9000, node: 'pve2' }];
  const expectUserError = async (input: object, code: string, field: string) =>
    expect(await query(replicate, { input })).toMatchObject({
      replicate: { runs: [], userErrors: [{ code, field: ['input', field] }] },
    });
  await expectUserError({ placements }, 'INVALID_INPUT', 'clusterId');
  await expectUserError({ placements, clusterId: 'nowhere' }, 'CLUSTER_NOT_FOUND', 'clusterId');
  await expectUserError({ placements, clusterId, nodes: ['pve2'] }, 'INVALID_INPUT', 'placements');
});
