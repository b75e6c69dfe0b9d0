import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { startHub, type StartedHub } from '../../../server/start-hub.ts';

let hub: StartedHub;
beforeAll(async () => {
  hub = await startHub({ settings: { cacheBytes: 0, sqlPlanner: true } });
});
afterAll(() => hub.close());

const document = '{ stats { totalTemplates templatesByNode { node count } } }';

describe('planner result cache', () => {
  test('invalidates cached stats when a template is written', async () => {
    const before = await hub.query(document);
    expect(await hub.query(document)).toEqual(before);
    const { id } = await hub.store.prisma.template.create({
      data: { name: 'new', vmid: 9000, node: 'pve9' },
    });
    const after = await hub.query(document);
    expect(after).toMatchObject({
      data: { stats: { templatesByNode: expect.arrayContaining([{ node: 'pve9', count: 1 }]) } },
    });
    await hub.store.prisma.template.delete({ where: { id } });
    expect(await hub.query(document)).toEqual(before);
  });

  test('invalidates a cached result when the table behind a nested field is modified', async () => {
    const { prisma } = hub.store;
    const { vmid, node } = await prisma.template.findUniqueOrThrow({ where: { id: 1 } });
    for (const name of [node ?? '', 'pve9'])
      await prisma.node.create({ data: { clusterId: 'cluster1', name, state: 'ONLINE' } });
    await prisma.family.create({
      data: {
        name: 'alpine',
        spec: '{}',
        versions: { create: { name: '1', firstSeenAt: new Date(0), templates: { connect: { id: 1 } } } },
      },
    });
    const send = async () =>
      JSON.stringify(
        await hub.query(
          '{ resolveTemplate(family: "alpine", channel: "1", clusterId: "cluster1") { template { placements { node reason } } } }',
        ),
      );
    expect(await send()).toContain('"node":"pve9","reason":null');
    const placement = { clusterId: 'cluster1', sourceVmid: vmid, node: 'pve9' };
    await prisma.placementDecision.create({
      data: { ...placement, status: 'BLOCKED', reasonCode: 'FULL', reason: 'storage is full' },
    });
    expect(await send()).toContain('storage is full');
  });

  test('caches stats separately for each cluster and for all clusters', async () => {
    const send = async (scope: string) => hub.query(`{ stats${scope} { totalTemplates } }`);
    const [all, first, second] = [
      await send(''),
      await send('(clusterId: "cluster1")'),
      await send('(clusterId: "cluster2")'),
    ];
    expect(new Set([all, first, second].map((response) => JSON.stringify(response))).size).toBe(3);
    expect([await send(''), await send('(clusterId: "cluster1")')]).toEqual([all, first]);
  });
});
