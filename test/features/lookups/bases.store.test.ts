import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { z } from 'zod';
import type { Prisma } from '../../../prisma/types.ts';
import { familyChannels } from '../../../src/features/families/channel-source.ts';
import { findImageByVmid } from '../../../src/features/lookups/find-by-vmid.ts';
import { lookUpTemplate } from '../../../src/features/lookups/index.ts';
import { formatPublishedGeneration } from '../../../src/inventory/lineage/publication.ts';
import { createScopedStore } from '../../../src/store/scoped-store.ts';
import { startHub, type StartedHub } from '../../server/start-hub.ts';

const clusterId = 'lab';
const nodes = ['pve1', 'pve2', 'pve3'];
const onNas = { cloneStorageNames: 'nas' };
let hub: StartedHub;
beforeAll(async () => {
  hub = await startHub({ empty: true });
  const { prisma } = hub.store;
  await prisma.cluster.create({ data: { id: clusterId, name: 'lab', host: 'lab.test', configured: true } });
  await prisma.node.createMany({ data: nodes.map((name) => ({ clusterId, name })) });
  const nas = {
    clusterId,
    name: 'nas',
    type: 'nfs',
    shared: true,
    content: 'images',
    active: true,
    enabled: true,
  };
  await prisma.storage.createMany({ data: nodes.map((node) => ({ ...nas, node })) });
  await prisma.class.createMany({
    data: [1, 2, 3].map((id) => ({ id, clusterId, name: `Class ${id}`, ownerId: `teacher${id}` })),
  });
});
afterAll(() => hub.close());

beforeEach(async () => {
  const { prisma } = hub.store;
  await prisma.replicationRun.deleteMany();
  await prisma.template.deleteMany();
  await prisma.revokedBuild.deleteMany();
  await prisma.node.updateMany({ data: { state: 'ONLINE' } });
  await prisma.class.updateMany({ data: { state: 'DRAFT' } });
  await prisma.template.create({
    data: { clusterId, vmid: 9000, node: 'pve1', name: 'debian', buildId: 'a' },
  });
});

type Columns = Partial<Prisma.TemplateCreateManyInput>;

const update = (vmid: number, data: Columns) =>
  hub.store.prisma.template.updateMany({ where: { vmid }, data });

async function register(vmid: number, node: string, columns: Columns = {}) {
  const lineage = { isReplica: true, isClassTemplate: true, classId: 1, sourceVmid: 9000, buildId: 'a' };
  await hub.store.prisma.template.create({
    data: { ...lineage, clusterId, vmid, node, name: 'base', ...columns },
  });
}

/** Records a base of class 1 that Template Hub has made, or only its unfinished step. Higher VMIDs are newer. */
async function make(vmid: number, node: string, { buildId = 'a', isDone = true } = {}) {
  const { prisma } = hub.store;
  const shared = { clusterId, classId: 1, name: `base-${node}`, sourceVmid: 9000, sourceGeneration: buildId };
  const { id: runId } = await prisma.replicationRun.create({
    data: { clusterId, classId: 1, trigger: 'TIMER' },
  });
  const step = {
    runId,
    vmid,
    targetNode: node,
    method: 'test',
    token: `t${vmid}`,
    kind: 'CLASS_BASE',
  } as const;
  await prisma.replicationStep.create({
    data: { ...shared, ...step, ...(isDone && { phase: 'DONE', finishedAt: new Date(vmid) }) },
  });
  if (isDone) await register(vmid, node, { ...shared, buildId, copiedAt: new Date(vmid) });
}

const answer = z.object({ vmid: z.number().nullable(), reasonCode: z.string().nullish() }).nullable();

/** Returns the VMID or the reason code that each node gets for a name or a VMID. */
function lookUp(key: string | number) {
  return Promise.all(
    nodes.map(async (node) => {
      const { data } = await hub.query(
        typeof key === 'number'
          ? `{ found: nearestTemplate(vmid: ${key}, node: "${node}") { vmid } }`
          : `{ found: resolveTemplate(name: "${key}", node: "${node}") { vmid reasonCode } }`,
      );
      const found = answer.parse(data?.['found']);
      return found && (found.vmid ?? found.reasonCode);
    }),
  );
}

test.each<Columns>([{ name: 'exam' }, { buildId: 'b' }, { classId: 2 }, { integrity: 'UNVERIFIED' }])(
  'a registered base leads to its equal on another node, but not to a base with %j',
  async (difference) => {
    await register(101, 'pve1');
    await register(102, 'pve2');
    await register(103, 'pve3', difference);
    expect(await lookUp(101)).toEqual([101, 102, null]);
    await update(101, { integrity: 'DISK_MISSING' });
    expect(await lookUp(101)).toEqual([null, 102, null]);
  },
);

test('a copy matches only its base, until that is registered for another class', async () => {
  const copy = { name: 'base-replica', isBaseCopy: true, sourceVmid: 101, sourceGeneration: 'new' };
  await register(101, 'pve1', { generation: 'new' });
  await register(102, 'pve2', copy);
  await register(103, 'pve3', { ...copy, sourceGeneration: 'old' });
  expect(await lookUp(101)).toEqual([101, 102, null]);
  expect(await lookUp(103)).toEqual([null, null, 103]);
  for (const name of ['base', 'base-replica']) expect(await lookUp(name)).toEqual([101, 102, 'NOT_ON_NODE']);

  await update(101, { classId: 2 });
  await register(113, 'pve3', { ...copy, classId: 2 });
  expect(await lookUp(101)).toEqual([101, null, 113]);
  expect(await lookUp(102)).toEqual([null, 102, null]);
  expect(await lookUp('base-replica')).toEqual([101, 'NOT_ON_NODE', 113]);
});

test("a base's own copy comes before a newer base that only has its name", async () => {
  await register(101, 'pve1', { generation: 'new' });
  await register(102, 'pve2', {
    name: 'base-replica',
    isBaseCopy: true,
    sourceVmid: 101,
    sourceGeneration: 'new',
  });
  await register(103, 'pve2');
  expect(await lookUp(101)).toEqual([101, 102, null]);
});

test('a name never gives an older namesake once the newest base has a standing order', async () => {
  await register(101, 'pve1');
  await register(102, 'pve2');
  expect(await lookUp('base')).toEqual([101, 102, 'NOT_ON_NODE']);
  await update(102, { replicate: true });
  expect(await lookUp('base')).toEqual(['NOT_ON_NODE', 102, 'NOT_ON_NODE']);
  expect(await lookUp(101)).toEqual([101, null, null]);
});

test('a base on shared storage gives itself until its node is off', async () => {
  await register(101, 'pve1', onNas);
  await register(102, 'pve2');
  expect(await lookUp(101)).toEqual([101, 101, 101]);
  expect(await lookUp('base')).toEqual([101, 102, 101]);
  await hub.store.prisma.node.updateMany({ where: { name: 'pve1' }, data: { state: 'OFFLINE' } });
  expect(await lookUp(101)).toEqual([null, 102, null]);
  expect(await lookUp('base')).toEqual(['NOT_CLONEABLE', 102, 'NOT_CLONEABLE']);
});

test('a name never gives the old revision, even during a publication, and a VMID keeps its revision', async () => {
  const buildId = formatPublishedGeneration(1, 'token');
  await make(101, 'pve1');
  await make(102, 'pve2');
  await register(103, 'pve3');
  await make(111, 'pve1', { buildId });
  await make(110, 'pve2', { buildId, isDone: false });
  expect(await lookUp('base-pve1')).toEqual([111, 'NOT_CLONEABLE', 'NOT_ON_NODE']);
  expect(await lookUp('base-pve2')).toEqual(nodes.map(() => 'NOT_CLONEABLE'));
  await make(112, 'pve2', { buildId });
  expect(await lookUp('base-pve1')).toEqual([111, 112, 'NOT_ON_NODE']);
  expect(await lookUp(101)).toEqual([101, 102, null]);
  expect(await lookUp('base')).toContain(103);
  const { data } = await hub.query(
    '{ template(vmid: 111) { classRevision class { baseTemplates { vmid } } } }',
  );
  const baseTemplates = [103, 111, 112, 101, 102].map((vmid) => ({ vmid }));
  expect(data).toEqual({ template: { classRevision: 1, class: { baseTemplates } } });
});

test('a base that is made again from a rebuilt original takes the name', async () => {
  await make(101, 'pve1');
  await make(102, 'pve2');
  await make(111, 'pve1', { buildId: 'b' });
  expect(await lookUp('base-pve1')).toEqual([111, 'NOT_ON_NODE', 'NOT_ON_NODE']);
});

test("an original's name and VMID give no base, even after its deletion", async () => {
  await register(102, 'pve2', { name: 'debian' });
  expect(await lookUp('debian')).toEqual([9000, 'NOT_ON_NODE', 'NOT_ON_NODE']);
  expect(await lookUp(9000)).toEqual([9000, null, null]);
  await update(9000, { state: 'MISSING' });
  expect(await lookUp('debian')).not.toContain(102);
  expect(await lookUp(102)).toEqual([null, 102, null]);
});

test('a name of several classes is ambiguous, except for teachers, who see only their own', async () => {
  await register(101, 'pve1');
  await register(102, 'pve2', { classId: 2, ...onNas });
  expect(await lookUp('base')).toEqual(nodes.map(() => 'NAME_AMBIGUOUS'));
  const scope = (ownerId: string) => createScopedStore(hub.store, { clusters: null, hub: false, ownerId });
  const resolve = (ownerId: string) =>
    lookUpTemplate(
      { store: scope(ownerId), channels: familyChannels, now: 0 },
      { name: 'base', channel: 'latest', node: 'pve1' },
    );
  expect(await resolve('teacher2')).toMatchObject({ instance: { vmid: 102 } });
  expect(await resolve('teacher3')).toMatchObject({ reasonCode: 'TEMPLATE_NOT_FOUND' });
  expect(
    await findImageByVmid({ store: scope('teacher2'), clock: { now: () => 0 } }, { vmid: 101 }),
  ).toBeNull();

  await hub.store.prisma.class.update({
    where: { id: 2 },
    data: { state: 'DELETED', deletedAt: new Date(0) },
  });
  expect(await lookUp('base')).toEqual([101, 'NOT_ON_NODE', 'NOT_ON_NODE']);
  expect(await lookUp(102)).toEqual([null, null, null]);
});

test('a base of a revoked build is not returned', async () => {
  await register(101, 'pve1');
  await hub.store.prisma.revokedBuild.create({ data: { buildId: 'a', revokedFrom: new Date(0) } });
  expect(await lookUp(101)).toEqual([null, null, null]);
  expect(await lookUp('base')).toEqual(nodes.map(() => 'REVOKED'));
});

test('a revoked build fails the lookup of its name only until another build has that name', async () => {
  const { prisma } = hub.store;
  await prisma.revokedBuild.create({ data: { buildId: 'a', revokedFrom: new Date(0) } });
  expect(await lookUp('debian')).toEqual(nodes.map(() => 'REVOKED'));
  await prisma.template.create({
    data: { clusterId, vmid: 9001, node: 'pve1', name: 'debian', buildId: 'b' },
  });
  const [onOwnNode] = await lookUp('debian');
  expect(onOwnNode).toBe(9001);
});

test('a VMID gives another node the replica on shared storage, but a name follows the policy', async () => {
  await register(102, 'pve2', { isClassTemplate: false, classId: null, ...onNas });
  expect(await lookUp(9000)).toEqual([9000, 102, 102]);
  expect(await lookUp('debian')).toEqual([9000, 102, 'NOT_ON_NODE']);
});

test("a VMID means the template in the node's cluster, whatever it is in another", async () => {
  const { prisma } = hub.store;
  await prisma.cluster.create({ data: { id: 'edge', name: 'edge', host: 'edge.test', configured: true } });
  await prisma.node.create({ data: { clusterId: 'edge', name: 'edge1' } });
  await prisma.template.createMany({
    data: [101, 102].map((vmid) => ({ clusterId: 'edge', vmid, node: 'edge1', name: 'rocky' })),
  });
  await register(101, 'pve1');
  await register(102, 'pve2', { isClassTemplate: false, classId: null });
  expect(await lookUp(101)).toEqual([101, null, null]);
  expect(await lookUp(102)).toEqual([9000, 102, null]);
});

test.each(['', 'name: "debian", vmid: 9000'])(
  'resolveTemplate needs either a name or a VMID, unlike (%s)',
  async (names) => {
    const { errors } = await hub.query(`{ resolveTemplate(node: "pve1", ${names}) { vmid } }`);
    expect(errors).toMatchObject([{ extensions: { code: 'BAD_USER_INPUT' } }]);
  },
);
