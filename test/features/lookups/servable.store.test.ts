import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { findUsableOriginal } from '../../../src/features/classes/source.ts';
import { createFamilyService } from '../../../src/features/families/index.ts';
import { reconcileFamilies } from '../../../src/features/families/reconciler.ts';
import { findServableWithReplicas } from '../../../src/features/lookups/servable.ts';
import { findDependentBlocker } from '../../../src/guests/preconditions/dependents.ts';
import { formatPublishedGeneration } from '../../../src/inventory/lineage/publication.ts';
import { startHub, type StartedHub } from '../../server/start-hub.ts';
import { ManualClock } from '../../support/manual-clock.ts';

const clusterId = 'lab';
const clock = new ManualClock(Date.parse('2026-01-01T00:00:00Z'));
let hub: StartedHub;
beforeAll(async () => {
  hub = await startHub({ empty: true, clock });
  await hub.store.prisma.cluster.create({ data: { id: clusterId, name: 'lab', host: 'lab.test' } });
  await hub.store.prisma.node.createMany({
    data: ['pve1', 'pve2'].map((name) => ({ clusterId, name, state: 'ONLINE' as const })),
  });
});
afterAll(() => hub.close());

beforeEach(async () => {
  const shared = { clusterId, name: 'debian-1.0.0', buildId: 'a'.repeat(16) };
  await hub.store.prisma.template.deleteMany();
  await hub.store.prisma.revokedBuild.deleteMany();
  await hub.store.prisma.template.createMany({
    data: [
      { ...shared, vmid: 9000, node: 'pve1' },
      { ...shared, vmid: 100, node: 'pve2', isReplica: true, sourceVmid: 9000 },
    ],
  });
});

async function lookUp() {
  const { data } = await hub.query(`{
    nearest: nearestTemplate(vmid: 9000, node: "pve2") { vmid }
    named: templatesByName(name: "debian-1.0.0") { vmid }
    distribution: nodeDistribution(vmid: 9000) { nodes { vmid } }
  }`);
  return data;
}

const findClassSource = (vmid: number) => findUsableOriginal(hub.store.prisma, { clusterId, vmid });

test.each([
  { state: 'OUTDATED' },
  { integrity: 'UNVERIFIED' },
  { integrity: 'UNTRUSTED' },
  { integrity: 'DISK_MISSING' },
  { integrity: 'MODIFIED' },
  { integrity: 'OUTDATED' },
] as const)(
  'a replica with the properties %j is not returned by lookups or used for new classes',
  async (data) => {
    await hub.store.prisma.template.updateMany({ where: { vmid: 100 }, data });
    const original = { vmid: 9000 };
    expect(await lookUp()).toEqual({
      nearest: null,
      named: [original],
      distribution: { nodes: [original] },
    });
    await expect(findClassSource(100)).rejects.toMatchObject({ code: 'SOURCE_NOT_USABLE' });
  },
);

test('a build is not returned by lookups or used for new classes once its revocation takes effect', async () => {
  const context = { store: hub.store, clock };
  const families = createFamilyService(context);
  const version = { pattern: 'debian-(?<version>.+)' };
  await families.save({ family: { name: 'debian', originals: { names: ['debian-*'] }, version } });
  const from = new Date(context.clock.now() + 60_000);
  await families.revoke({ family: 'debian', version: '1.0.0', reason: 'Expired', actor: 'anna', from });
  expect(await lookUp()).toMatchObject({ nearest: { vmid: 100 } });
  expect(await findClassSource(9000)).toMatchObject({ vmid: 9000 });

  const listNamed = async () => (await hub.query('{ templatesByName(name: "debian-1.0.0") { vmid } }')).data;
  expect(await listNamed()).toMatchObject({ templatesByName: { length: 2 } });

  // Nothing is written at that time, and the last response is in the cache.
  await context.clock.advance(60_000);
  expect(await listNamed()).toEqual({ templatesByName: [] });
  expect(await lookUp()).toEqual({ nearest: null, named: [], distribution: null });
  await reconcileFamilies(context);
  for (const vmid of [9000, 100])
    await expect(findClassSource(vmid)).rejects.toMatchObject({ code: 'SOURCE_NOT_USABLE' });
});

test("a published base with the original's name is no copy of it, also after its class is deleted", async () => {
  const { prisma } = hub.store;
  const { id: classId } = await prisma.class.create({ data: { name: 'Linux', clusterId } });
  const generation = formatPublishedGeneration(1, 'token');
  const data = { isClassTemplate: true, classId, sourceGeneration: generation, buildId: generation };
  await prisma.template.updateMany({ where: { vmid: 100 }, data });
  await prisma.class.update({ where: { id: classId }, data: { state: 'DELETED', deletedAt: new Date(0) } });

  const original = { vmid: 9000 };
  expect(await lookUp()).toEqual({
    nearest: null,
    named: [original],
    distribution: { nodes: [original] },
  });
  const { data: related } = await hub.query(`{
    all: templates { nodes { sourceVmid isClassTemplate source { vmid } replicas { vmid } } }
    copies: templates(where: { source: { vmid: { eq: 9000 } } }) { nodes { vmid } }
  }`);
  expect(related).toMatchObject({
    all: { nodes: [{ replicas: [] }, { sourceVmid: 9000, isClassTemplate: true, source: null }] },
    copies: { nodes: [] },
  });
  expect(await findDependentBlocker(prisma, { clusterId, vmid: 9000 })).toBeUndefined();
  await expect(findClassSource(100)).rejects.toMatchObject({ code: 'CLASS_TEMPLATE_AS_SOURCE' });
});

test.each([
  ['a'.repeat(16), 'HAS_REPLICAS'],
  [null, 'HAS_REPLICAS'],
  ['b'.repeat(16), undefined],
])('a replica of build %s holds back the removal of a link copy with %s', async (buildId, code) => {
  const { prisma } = hub.store;
  await prisma.template.updateMany({ where: { vmid: 100 }, data: { buildId } });
  const linkCopy = { clusterId, vmid: 9000, buildId: 'a'.repeat(16) };
  expect((await findDependentBlocker(prisma, linkCopy))?.code).toBe(code);
});

test('shared storage counts only on the nodes that have it', async () => {
  const { prisma } = hub.store;
  await prisma.node.createMany({ data: ['pve3', 'pve4'].map((name) => ({ clusterId, name })) });
  const storage = { clusterId, type: 'nfs', shared: true, content: 'images', active: true };
  await prisma.storage.createMany({
    data: [
      { ...storage, node: 'pve1', name: 'nas', enabled: true },
      { ...storage, node: 'pve3', name: 'nas', enabled: false },
      { ...storage, node: 'pve3', name: 'ceph', enabled: true },
    ],
  });
  for (const [node, cloneStorageNames] of Object.entries({ pve1: 'nas', pve2: 'ceph' }))
    await prisma.template.updateMany({ where: { node }, data: { cloneStorageNames, onSharedStorage: true } });
  const find = async (node: string, field: string) =>
    (await hub.query(`{ found: nearestTemplate(vmid: 9000, node: "${node}") { ${field} } }`)).data;
  expect(await find('pve3', 'vmid')).toEqual({ found: { vmid: 100 } });
  expect(await find('pve3', 'onSharedStorage(node: "pve3")')).toEqual({ found: { onSharedStorage: true } });
  expect(await find('pve4', 'vmid')).toEqual({ found: null });
});

test('the VMID of an original that has lost a disk leads to its replicas, for as long as one is intact', async () => {
  const data = { integrity: 'DISK_MISSING' } as const;
  await hub.store.prisma.template.updateMany({ where: { vmid: 9000 }, data });
  const replica = { vmid: 100 };
  expect(await lookUp()).toEqual({ nearest: replica, named: [replica], distribution: { nodes: [replica] } });
  await hub.store.prisma.template.updateMany({ where: replica, data });
  expect(await lookUp()).toEqual({ nearest: null, named: [], distribution: null });
});

test.each([
  { state: 'ORPHANED' },
  { state: 'PREVIOUS' },
  { state: 'MISSING' },
  { state: 'OUTDATED' },
  { integrity: 'MODIFIED' },
  { isClassTemplate: true },
  { sourceVmid: 9001 },
] as const)('an original does not lead to a replica with the properties %j', async (data) => {
  const { prisma } = hub.store;
  const original = { vmid: 9000 };
  await prisma.template.updateMany({ where: { vmid: 100 }, data: { name: 'copy' } });
  expect(await lookUp()).toMatchObject({ named: [original, { vmid: 100 }] });
  expect(await findServableWithReplicas({ store: hub.store, now: 0 }, original)).toMatchObject([
    { vmid: 100 },
    original,
  ]);

  await prisma.template.updateMany({ where: { vmid: 100 }, data });
  expect(await lookUp()).toEqual({ nearest: null, named: [original], distribution: { nodes: [original] } });
  expect(await findServableWithReplicas({ store: hub.store, now: 0 }, original)).toMatchObject([original]);
});

test('a replica that has yielded its name is found only by VMID', async () => {
  const name = 'namesake-9000-debian-1.0.0';
  await hub.store.prisma.template.updateMany({ where: { vmid: 100 }, data: { name } });
  expect(await lookUp()).toMatchObject({ nearest: { vmid: 100 }, named: [{ vmid: 9000 }] });
});

test('an original does not lead to the replicas of its VMID in another cluster', async () => {
  const { prisma } = hub.store;
  await prisma.cluster.create({ data: { id: 'edge', name: 'edge', host: 'edge.test' } });
  await prisma.template.create({
    data: { clusterId: 'edge', vmid: 200, node: 'edge1', name: 'rocky', isReplica: true, sourceVmid: 9000 },
  });
  const found = await findServableWithReplicas({ store: hub.store, now: 0 }, { clusterId, vmid: 9000 });
  expect(found.map(({ vmid }) => vmid)).toEqual([100, 9000]);
});
