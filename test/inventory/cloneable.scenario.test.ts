/** Tests that the matrix, both lookups and class sources agree during an outage, with default settings. */
import { assert, expect, onTestFinished, test } from 'vitest';
import { getRetryingClient } from '../../src/features/classes/context.ts';
import { readSource } from '../../src/features/classes/source.ts';
import { listProblems } from '../../src/features/status/index.ts';
import { buildTemplate, buildWorld, clusterId } from '../features/replication/support/small-world.ts';
import { startHub } from '../server/start-hub.ts';
import { createTestEnvironment } from '../support/environment/environment.ts';

const nodes = ['pve1', 'pve2', 'pve3'];
const storage = 'local-lvm';
const debian = { ...buildTemplate(9000, 'pve1', { storage, bytes: 2 ** 20 }), name: 'debian' };

/** Starts a cluster in which every node has the template. */
async function openSite() {
  const environment = await createTestEnvironment({
    world: buildWorld({ local: 0, shared: 0, foreign: [debian] }),
  });
  const { simulator, clock, drive, databaseUrl } = environment;
  const hub = await startHub({ databaseUrl, empty: true, clock });
  onTestFinished(async () => {
    await hub.close();
    await environment.close();
  });
  const server = environment.boot();
  await environment.settle(server);

  /** Lets the statistics of Proxmox catch up, then scans and replicates. */
  async function settle() {
    await drive(clock.sleep(30_000));
    await drive(server.replicator.request({ trigger: 'TIMER' }));
    await drive(server.jobs.settled());
    await drive(server.replicator.scan());
  }

  async function expectCloneableOn(expected: readonly string[]) {
    for (const node of nodes) {
      const { data } = await hub.query(`{
        nearest: nearestTemplate(vmid: 9000, node: "${node}") { node }
        resolved: resolveTemplate(name: "debian", node: "${node}") { node reasonCode }
      }`);
      expect(data).toEqual(
        expected.includes(node)
          ? { nearest: { node }, resolved: { node, reasonCode: null } }
          : { nearest: null, resolved: { node: null, reasonCode: 'NOT_CLONEABLE' } },
      );
    }
    const { data } = await hub.query('{ template(vmid: 9000) { placements { node cloneable } } }');
    const placements = nodes.map((node) => ({ node, cloneable: expected.includes(node) }));
    expect(data).toEqual({ template: { placements } });
  }

  async function listClassSourceNodes() {
    const client = getRetryingClient(server, clusterId);
    const source = await drive(readSource(server.store.prisma, client, { clusterId, vmid: 9000 }));
    assert(source);
    const own = (source.substitute ?? source.blocker) ? [] : [source];
    return [...own, ...source.replicas].map(({ node }) => node).sort();
  }

  return {
    simulator,
    hub,
    settle,
    expectCloneableOn,
    listClassSourceNodes,
    listGuests: () => simulator.state().clusters.flatMap(({ guests }) => guests),
    listWarnings: async () =>
      (await listProblems(server.store, clock)).filter(({ severity }) => severity !== 'INFO'),
  };
}

test.each([
  ['STORAGE_INACTIVE', { kind: 'storage-offline', storage, node: 'pve3' }],
  ['STORAGE_INACTIVE', { kind: 'storage-offline', storage, node: 'pve1' }],
  ['NODE_OFFLINE', { kind: 'node-off', node: 'pve3' }],
] as const)('%s is the only warning, and nobody offers the node, during %j', async (code, fault) => {
  const site = await openSite();
  const before = site.listGuests();
  await site.expectCloneableOn(nodes);

  await site.simulator.control({ do: 'fault-on', fault });
  await site.settle();
  const others = nodes.filter((node) => node !== fault.node);
  await site.expectCloneableOn(others);
  expect(await site.listClassSourceNodes()).toEqual(others);
  expect(await site.listWarnings()).toMatchObject([{ code, severity: 'WARNING', nodes: [fault.node] }]);

  await site.simulator.control({ do: 'fault-off' });
  await site.settle();
  await site.expectCloneableOn(nodes);
  expect(await site.listWarnings()).toEqual([]);
  expect(site.listGuests()).toEqual(before);
});

test('nobody offers a template without quorum', async () => {
  const site = await openSite();
  await site.expectCloneableOn(nodes);
  await site.hub.store.prisma.cluster.updateMany({ data: { quorate: false } });
  await site.expectCloneableOn([]);
  expect(await site.listClassSourceNodes()).toEqual([]);
  expect(await site.listWarnings()).toMatchObject([{ code: 'NO_QUORUM' }]);
});

test.each([
  ['pve1', [storage]],
  ['pve3', [storage, 'nas']],
])('a copy that waits for the storage of %s is no second problem', async (node, storages) => {
  const site = await openSite();
  const guest = buildTemplate(9001, 'pve1', { storage, bytes: 2 ** 20 });
  await site.simulator.control({ do: 'add-guest', cluster: clusterId, guest });
  for (const name of storages)
    await site.simulator.control({ do: 'fault-on', fault: { kind: 'storage-offline', storage: name, node } });
  await site.settle();
  const { data } = await site.hub.query('{ template(vmid: 9001) { placements { status } } }');
  expect(data).toMatchObject({ template: { placements: [{}, {}, { status: 'BLOCKED' }] } });
  expect(await site.listWarnings()).toMatchObject([{ code: 'STORAGE_INACTIVE', nodes: [node] }]);
});
