import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { z } from 'zod';
import { startHub, type StartedHub } from '../../../server/start-hub.ts';
import { FakeEngine } from '../../fake-engine.ts';

const engine = new FakeEngine();
let hub: StartedHub;
beforeAll(async () => {
  hub = await startHub({ services: engine.services });
  engine.store = hub.store;
  const { prisma } = hub.store;
  await prisma.replicationRun.create({ data: { id: 21, clusterId: 'cluster1', trigger: 'TIMER' } });
  const gone = { vmid: 7000, clusterId: 'cluster2', clusterIp: '10.220.12.6' };
  const missing = { state: 'MISSING', missingSince: new Date() } as const;
  await prisma.template.create({ data: { ...gone, ...missing, name: 'gone', node: 'pve1' } });
  await prisma.template.create({ data: { ...gone, name: 'present', node: 'pve2' } });
  for (const clusterId of ['cluster1', 'cluster2']) {
    await prisma.template.create({ data: { ...gone, clusterId, vmid: 7001, name: 'twin' } });
    const state = clusterId === 'cluster1' ? missing : {};
    await prisma.template.create({ data: { ...gone, ...state, clusterId, vmid: 7002, name: clusterId } });
  }
});
afterAll(() => hub.close());

const globalId = (type: string, id: number | string) => btoa(`${type}:${id}`);

test.each(['id: "VGVtcGxhdGU6MQ=="', 'id: "1"', 'id: 1', 'clusterId: "cluster1", vmid: 111'])(
  'template(%s) returns the template',
  async (args) => {
    const { data } = await hub.query(`{ template(${args}) { databaseId vmid clusterId } }`);
    expect(data).toEqual({ template: { databaseId: 1, vmid: 111, clusterId: 'cluster1' } });
  },
);

test('the `template` query returns the current template if a deleted template had the same VMID', async () => {
  const { data } = await hub.query('{ template(clusterId: "cluster2", vmid: 7000) { name } }');
  expect(data).toEqual({ template: { name: 'present' } });
});

test('template(vmid:) finds the only cluster that still has the template', async () => {
  expect(await hub.query('{ template(vmid: 7002) { name } }')).toEqual({
    data: { template: { name: 'cluster2' } },
  });
});

test.each([
  ['adoptTemplate', 'adoptTemplate'],
  ['discardTemplateEdits', 'discardTemplateEdits'],
] as const)('%s looks up the cluster of a VMID', async (name, method) => {
  const called = vi.spyOn(engine, method).mockClear();
  const send = (input: string) =>
    hub.query(`mutation { result: ${name}(input: { ${input} }) { userErrors { code field } } }`);
  expect(await send('vmid: 7001')).toMatchObject({ errors: [{ extensions: { code: 'BAD_USER_INPUT' } }] });
  expect(await send('vmid: 4711')).toEqual({
    data: { result: { userErrors: [{ code: 'TEMPLATE_NOT_FOUND', field: ['input', 'vmid'] }] } },
  });
  await send('vmid: 7002');
  await send('vmid: 7001, clusterId: "cluster1"');
  expect(called.mock.calls).toMatchObject([
    [{ clusterId: 'cluster2', vmid: 7002 }],
    [{ clusterId: 'cluster1', vmid: 7001 }],
  ]);
});

test('the `classes` query pages through the classes by name', async () => {
  const names = (await hub.store.prisma.class.findMany({ orderBy: { name: 'asc' } })).map(({ name }) => ({
    name,
  }));
  const document = `query ($after: String) {
    page: classes(first: 1, after: $after) { totalCount nodes { name } pageInfo { endCursor } }
  }`;
  const { data } = await hub.query(document);
  expect(data).toMatchObject({ page: { totalCount: names.length, nodes: [names[0]] } });
  const { page } = z
    .object({ page: z.object({ pageInfo: z.object({ endCursor: z.string() }) }) })
    .parse(data);
  const next = await hub.query(document, { after: page.pageInfo.endCursor });
  expect(next.data).toMatchObject({ page: { nodes: [names[1]] } });
});

test.each(['vmid: 4711', 'id: "4711"', 'id: "99999999999"', 'clusterId: "cluster1", vmid: 7000'])(
  'template(%s) returns null because no template matches',
  async (args) => {
    expect(await hub.query(`{ template(${args}) { name } }`)).toEqual({ data: { template: null } });
  },
);

test.each([
  ['template', '', 'Specify the template'],
  ['template', '(vmid: 7001)', 'one of: cluster1, cluster2'],
  ['template', '(clusterId: "cluster1")', 'Specify the template'],
  ['template', '(id: 1, vmid: 111)', 'Specify the template'],
  ['template', `(id: "${globalId('Class', 1)}")`, 'Class. Expected an ID of type Template'],
  ['template', '(id: "nonsense")', 'not a valid ID. Expected an ID of type Template'],
])(
  'the API rejects the query `%s%s` because its arguments are missing or invalid',
  async (field, args, message) => {
    const { errors } = await hub.query(`{ ${field}${args} { id } }`);
    expect(errors?.[0]).toMatchObject({
      message: expect.stringContaining(message),
      extensions: { code: 'BAD_USER_INPUT' },
    });
  },
);

test.each([`id: "${globalId('ReplicationRun', 21)}"`, 'id: 21'])(
  'replicationRun(%s) returns the run',
  async (args) => {
    const { data } = await hub.query(`{ replicationRun(${args}) { databaseId } }`);
    expect(data).toEqual({ replicationRun: { databaseId: 21 } });
  },
);

test('the API returns the source VMID of a step, or null if the step has no source guest', async () => {
  const place = { runId: 21, clusterId: 'cluster1', targetNode: 'pve1', name: 'machine' };
  const steps = [
    { ...place, kind: 'REMOVE', method: 'REMOVE', token: 'a', vmid: 4000, sourceVmid: 0 },
    { ...place, kind: 'REPLICA', method: 'SHARED_TARGET', token: 'b', sourceVmid: 111 },
  ] as const;
  await hub.store.prisma.replicationStep.createMany({ data: [...steps] });
  const { data } = await hub.query('{ replicationRun(id: 21) { steps { kind sourceVmid } } }');
  expect(data).toEqual({
    replicationRun: {
      steps: [
        { kind: 'REMOVE', sourceVmid: null },
        { kind: 'REPLICA', sourceVmid: 111 },
      ],
    },
  });
});

test('a run can be cancelled by its global ID or its database ID', async () => {
  const document = `mutation ($runId: ID!) {
    cancelReplicationRun(input: { id: $runId }) { run { databaseId } userErrors { code } }
  }`;
  for (const runId of [globalId('ReplicationRun', 21), '21', 21]) {
    const { data } = await hub.query(document, { runId });
    expect(data).toEqual({ cancelReplicationRun: { run: { databaseId: 21 }, userErrors: [] } });
  }
});
