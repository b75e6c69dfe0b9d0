import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import type { Prisma } from '../../../prisma/types.ts';
import { startHub, type StartedHub } from '../../server/start-hub.ts';

const clusterId = 'lab';
const debian = { clusterId, name: 'debian', buildId: 'a' };
let hub: StartedHub;
beforeAll(async () => {
  hub = await startHub({ empty: true });
  const { prisma } = hub.store;
  for (const [id, nodes] of Object.entries({ lab: ['pve1', 'pve2', 'pve3'], edge: ['pve1'] })) {
    await prisma.cluster.create({ data: { id, name: id, host: `${id}.test`, configured: true } });
    await prisma.node.createMany({ data: nodes.map((name) => ({ clusterId: id, name, state: 'ONLINE' })) });
  }
  const storage = { clusterId, type: 'dir', content: 'images', active: true, enabled: true };
  await prisma.storage.createMany({
    data: [
      { ...storage, node: 'pve2', name: 'nas', shared: true },
      { ...storage, node: 'pve3', name: 'nas', shared: true },
      { ...storage, node: 'pve2', name: 'san', shared: true },
      { ...storage, node: 'pve2', name: 'local', shared: false },
      { ...storage, node: 'pve3', name: 'local', shared: false },
    ],
  });
  await prisma.class.create({ data: { id: 1, clusterId, name: 'Networks' } });
});
afterAll(() => hub.close());

beforeEach(async () => {
  const { prisma } = hub.store;
  await prisma.replicationRun.deleteMany();
  await prisma.template.deleteMany();
  await prisma.revokedBuild.deleteMany();
  const copy = { ...debian, isReplica: true, sourceVmid: 9000 };
  await prisma.template.createMany({
    data: [
      { ...debian, vmid: 9000, node: 'pve1' },
      { ...copy, vmid: 100, node: 'pve2' },
      { ...copy, vmid: 400, node: 'pve1', name: 'base', isClassTemplate: true, classId: 1 },
    ],
  });
});

async function addStep(columns: Partial<Prisma.ReplicationStepCreateManyInput>) {
  const { prisma } = hub.store;
  const { id: runId } = await prisma.replicationRun.create({ data: { clusterId, trigger: 'TIMER' } });
  const step = { runId, clusterId, name: 'copy', sourceVmid: 9000, targetNode: 'pve2', method: 'test' };
  await prisma.replicationStep.create({ data: { ...step, kind: 'REMOVE', token: `t${runId}`, ...columns } });
}

/** Asks both fields that take a VMID. */
async function lookUp(args: string) {
  const { data, errors } = await hub.query(`{
    resolved: resolveTemplate(${args}) { vmid reasonCode }
    nearest: nearestTemplate(${args}) { vmid }
  }`);
  return { ...data, error: errors?.[0]?.extensions['code'] };
}

const found = (vmid: number) => ({ resolved: { vmid, reasonCode: null }, nearest: { vmid } });
const refused = (reasonCode: string, error?: string) => ({
  resolved: { vmid: null, reasonCode },
  nearest: null,
  error,
});

test.each([
  ['vmid: 9000, node: "pve2"', found(100)],
  ['vmid: 100, node: "pve1"', found(9000)],
  ['vmid: 400, node: "pve1"', found(400)],
  ['vmid: 400, node: "pve2"', refused('NOT_ON_NODE')],
  ['vmid: 4711, node: "pve2"', refused('TEMPLATE_NOT_FOUND')],
  ['vmid: 9000, node: "pve9"', refused('NODE_NOT_FOUND', 'BAD_USER_INPUT')],
  ['vmid: 9000, node: "pve2", clusterId: "other"', { error: 'CLUSTER_NOT_FOUND' }],
])('resolveTemplate and nearestTemplate agree on %s', async (args, expected) => {
  expect(await lookUp(args)).toEqual(expected);
});

test.each(['', 'vmid: 9000, name: "debian"', 'vmid: 9000, channel: "stable"'])(
  'resolveTemplate rejects the selection "%s"',
  async (args) => {
    const { errors } = await hub.query(`{ resolveTemplate(${args} node: "pve2") { vmid } }`);
    expect(errors).toMatchObject([{ extensions: { code: 'BAD_USER_INPUT' } }]);
  },
);

test('the VMID of a revoked build gives that reason', async () => {
  await hub.store.prisma.revokedBuild.create({ data: { buildId: 'a', revokedFrom: new Date(0) } });
  for (const vmid of [9000, 400])
    expect(await lookUp(`vmid: ${vmid}, node: "pve1"`)).toEqual(refused('REVOKED'));
});

test('a VMID is ambiguous only while several configured clusters have both it and the node', async () => {
  const { template } = hub.store.prisma;
  const { id } = await template.create({
    data: { clusterId: 'edge', vmid: 9000, node: 'pve1', name: 'other' },
  });
  expect(await lookUp('vmid: 9000, node: "pve1"')).toEqual(refused('VMID_AMBIGUOUS', 'BAD_USER_INPUT'));
  expect(await lookUp('vmid: 9000, node: "pve1", clusterId: "lab"')).toEqual(found(9000));
  expect(await lookUp('vmid: 9000, node: "pve2"')).toEqual(found(100));
  await template.update({ where: { id }, data: { state: 'MISSING' } });
  expect(await lookUp('vmid: 9000, node: "pve1"')).toEqual(found(9000));
});

test('a lookup waits only for a copy of the requested base to the requested node', async () => {
  await addStep({ kind: 'CLASS_BASE', classId: 1, sourceVmid: 400, targetNode: 'pve2' });
  await addStep({ kind: 'CLASS_BASE', classId: 1, sourceVmid: 401, targetNode: 'pve3' });
  expect(await lookUp('vmid: 400, node: "pve2"')).toEqual(refused('NOT_CLONEABLE'));
  expect(await lookUp('vmid: 400, node: "pve3"')).toEqual(refused('NOT_ON_NODE'));
});

test.each([
  ['nas', 'NOT_CLONEABLE'],
  ['san', 'NOT_ON_NODE'],
  ['local', 'NOT_ON_NODE'],
])(
  'while a base is copied to storage %s of another node, a lookup says %s',
  async (targetStorage, reasonCode) => {
    await addStep({ kind: 'CLASS_BASE', classId: 1, sourceVmid: 400, targetNode: 'pve2', targetStorage });
    const { data } = await hub.query(`{
    byVmid: resolveTemplate(vmid: 400, node: "pve3") { reasonCode }
    byName: resolveTemplate(name: "base", node: "pve3") { reasonCode }
  }`);
    expect(data).toEqual({ byVmid: { reasonCode }, byName: { reasonCode } });
  },
);

test('no lookup returns a template that is being deleted, also if REST has cached it', async () => {
  const get = async (path: string) => (await fetch(`${hub.url}/api/templates/${path}`)).json();
  expect(await get('nodes?vmid=9000')).toHaveProperty('nodes.pve2');
  expect(await get('by-name/debian')).toHaveLength(2);

  for (const vmid of [100, 400]) await addStep({ vmid, phase: 'REMOVING' });

  expect(await get('nodes?vmid=9000')).not.toHaveProperty('nodes.pve2');
  expect(await get('by-name/debian')).toHaveLength(1);
  const { data } = await hub.query(`{
    replica: nearestTemplate(vmid: 9000, node: "pve2") { vmid }
    base: nearestTemplate(vmid: 400, node: "pve1") { vmid }
    named: resolveTemplate(name: "debian", node: "pve2") { vmid }
    namedBase: resolveTemplate(name: "base", node: "pve1", clusterId: "lab") { vmid }
  }`);
  expect(data).toEqual({ replica: null, base: null, named: { vmid: null }, namedBase: { vmid: null } });
});

test('a rollback withdraws its own copy, but a cancelled removal withdraws nothing', async () => {
  await addStep({ vmid: 100, kind: 'REMOVE', phase: 'ROLLING_BACK' });
  expect(await lookUp('vmid: 9000, node: "pve2"')).toEqual(found(100));
  await hub.store.prisma.replicationStep.updateMany({ data: { kind: 'REPLICA' } });
  expect(await lookUp('vmid: 9000, node: "pve2"')).toMatchObject({ nearest: null });
});
