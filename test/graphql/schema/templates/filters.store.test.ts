import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import type { Prisma } from '../../../../prisma/types.ts';
import { startHub, type StartedHub } from '../../../server/start-hub.ts';

const clusterId = 'lab';
let hub: StartedHub;

beforeAll(async () => {
  hub = await startHub({ empty: true });
  const { cluster, node, template, templateChange } = hub.store.prisma;
  await cluster.createMany({ data: [clusterId, 'edge'].map((id) => ({ id, name: id, host: `${id}.test` })) });
  await node.createMany({
    data: ['pve1', 'pve2'].map((name) => ({ clusterId, name, state: 'ONLINE' as const })),
  });
  const original = { clusterId, node: 'pve1' };
  const copy = { clusterId, node: 'pve2', name: 'web-replica', isReplica: true, sourceVmid: 1 };
  const data: Prisma.TemplateCreateManyInput[] = [
    {
      ...original,
      vmid: 1,
      name: 'web',
      tags: 'linux;prod',
      storageNames: 'local,nas',
      cloneStorageNames: 'local,nas',
      pool: 'a',
      osType: 'l26',
    },
    {
      ...original,
      vmid: 2,
      name: 'db',
      tags: 'pre-prod;prod_1',
      storageNames: 'local-lvm',
      osType: 'win11',
    },
    { ...copy, vmid: 3 },
    { ...copy, vmid: 4, isClassTemplate: true },
    { clusterId: 'edge', node: 'edge1', vmid: 5, name: 'web', sourceClusterId: clusterId, sourceVmid: 1 },
    { ...original, vmid: 6, name: 'gone', state: 'MISSING', missingSince: new Date(0) },
  ];
  const rows = await template.createManyAndReturn({ data });
  const change = { at: new Date(0), kind: 'DISCOVERED' } as const;
  await templateChange.createMany({
    data: rows.map((row) => ({
      ...change,
      templateId: row.id,
      clusterId: row.clusterId,
      vmid: row.vmid,
      name: row.name,
    })),
  });
});
afterAll(() => hub.close());

const vmids = z.array(z.object({ vmid: z.int() }).transform(({ vmid }) => vmid));

test.each<[object, number[]]>([
  [{}, [1, 2, 3, 4, 5]],
  [{ state: { ne: 'OUTDATED' } }, [1, 2, 3, 4, 5]],
  [{ NOT: { state: { eq: 'PRESENT' } } }, []],
  [{ state: { eq: 'MISSING' } }, [6]],
  [{ OR: [{ vmid: { eq: 1 } }, { state: { in: ['MISSING'] } }] }, [1, 6]],
  [{ NOT: { state: { ne: 'MISSING' } } }, [6]],
  [{ missingSince: { isNull: false } }, [6]],
  [{ missingSince: { lte: '2026-01-01T00:00:00Z' } }, [6]],
  [{ NOT: { missingSince: { isNull: true } } }, [6]],
  [{ missingSince: { gte: null } }, [1, 2, 3, 4, 5]],
  [{ OR: [{ missingSince: { isNull: true } }, { node: { eq: 'pve1' } }] }, [1, 2, 3, 4, 5]],
  [{ role: { eq: 'ORIGINAL' } }, [1, 2]],
  [{ role: { in: ['REPLICA', 'LINK_COPY'] } }, [3, 5]],
  [{ role: { ne: 'ORIGINAL', notIn: ['REPLICA', 'LINK_COPY'] } }, [4]],
  [{ tag: { eq: 'prod' } }, [1]],
  [{ tag: { eq: 'prod%' } }, []],
  [{ tag: { in: ['linux', 'prod_1'] } }, [1, 2]],
  [{ tag: { ne: 'prod' } }, [2, 3, 4, 5]],
  [{ storage: { eq: 'local' } }, [1]],
  [{ storage: { notIn: ['nas'] } }, [2, 3, 4, 5]],
  [{ NOT: { storage: { eq: 'nas' } } }, [2, 3, 4, 5]],
  [{ pool: { eq: 'a' } }, [1]],
  [{ osType: { startsWith: 'win' } }, [2]],
  [{ needsReplica: { eq: true } }, [2]],
  [{ needsReplica: { eq: false } }, [1, 3, 4, 5]],
])('the filter %j matches %j', async (where, expected) => {
  const document =
    'query ($where: TemplateWhere) { templates(where: $where, orderBy: { field: VMID }) { nodes { vmid } } }';
  const { data } = await hub.query(document, { where });
  expect(z.object({ nodes: vmids }).parse(data?.['templates']).nodes).toEqual(expected);
});

test('a cluster lists its existing templates, each with its role', async () => {
  const { data } = await hub.query('{ clusters { templates { role } } }');
  const roles = [['LINK_COPY'], ['ORIGINAL', 'ORIGINAL', 'REPLICA', 'CLASS_BASE']];
  expect(data).toEqual({ clusters: roles.map((list) => ({ templates: list.map((role) => ({ role })) })) });
});

test("a template's changes include those of its copies, newest first", async () => {
  const { data } = await hub.query(
    '{ template(vmid: 1) { all: changes { vmid } newest: changes(first: 1) { vmid } } }',
  );
  expect(z.record(z.string(), vmids).parse(data?.['template'])).toEqual({ all: [5, 4, 3, 1], newest: [5] });
});

test('nearestTemplate returns nothing for a node that is off, or for a template with a disk of its host', async () => {
  const { node, template } = hub.store.prisma;
  await node.updateMany({ where: { name: 'pve2' }, data: { state: 'OFFLINE' } });
  await template.updateMany({ where: { vmid: 2 }, data: { cloneStorageNames: '' } });
  const { data } = await hub.query(`{
    off: nearestTemplate(vmid: 1, node: "pve2") { vmid }
    hostDisk: nearestTemplate(vmid: 2, node: "pve1") { vmid }
  }`);
  await node.updateMany({ data: { state: 'ONLINE' } });
  expect(data).toEqual({ off: null, hostDisk: null });
});

const nearestSchema = z.object({ vmid: z.int() }).nullable();

async function findNearest(node: string): Promise<number | undefined> {
  const { data } = await hub.query(`{ nearestTemplate(vmid: 1, node: "${node}") { vmid } }`);
  return nearestSchema.parse(data?.['nearestTemplate'])?.vmid;
}

test('nearestTemplate returns nothing without quorum', async () => {
  const { cluster } = hub.store.prisma;
  expect(await findNearest('pve1')).toBe(1);
  await cluster.updateMany({ data: { quorate: false } });
  onTestFinished(async () => {
    await cluster.updateMany({ data: { quorate: null } });
  });
  expect(await findNearest('pve1')).toBeUndefined();
});

test("nearestTemplate skips a template whose storage is inactive on the template's node", async () => {
  const { storage } = hub.store.prisma;
  const nas = { clusterId, name: 'nas', type: 'nfs', shared: true, content: 'images', enabled: true };
  await storage.create({ data: { ...nas, node: 'pve1', active: false } });
  onTestFinished(async () => {
    await storage.deleteMany();
  });
  expect([await findNearest('pve1'), await findNearest('pve2')]).toEqual([undefined, 3]);
});

test("a template's changes omit the copies of an earlier template with its VMID", async () => {
  const { replicationRun, replicationStep, templateChange } = hub.store.prisma;
  const { id: runId } = await replicationRun.create({
    data: { clusterId, kind: 'REPLICATION', trigger: 'TIMER', status: 'FINISHED', request: '{}' },
  });
  const copy = { clusterId, runId, vmid: 77, name: 'former-replica' };
  await replicationStep.create({
    data: {
      ...copy,
      kind: 'REPLICA',
      phase: 'DONE',
      method: 'CLONE_AND_MIGRATE',
      token: 'former',
      sourceVmid: 2,
      sourceNode: 'pve1',
      targetNode: 'pve2',
      finishedAt: new Date(0),
    },
  });
  await templateChange.create({ data: { ...copy, at: new Date(0), kind: 'REPLICATED' } });
  const { data } = await hub.query('{ template(vmid: 2) { changes { vmid } } }');
  expect(data).toEqual({ template: { changes: [{ vmid: 2 }] } });
});
