import { expect, onTestFinished, test } from 'vitest';
import { buildTemplate, buildWorld } from '../features/replication/support/small-world.ts';
import { createTestEnvironment } from '../support/environment/environment.ts';

const gib = 1024 ** 3;
const storage = 'local-lvm';

/** Copies templates of 10 GiB to pve2 at once, over 1 Gbit/s, and records the requests while a step is active. */
async function copy({ poolBytes = 8e12, copies = 1, fillsUp = false } = {}) {
  const options = { vgname: 'pve', thinpool: 'data' };
  const clusters = buildWorld({ nodes: 2 }).clusters.map((cluster) => ({
    ...cluster,
    nodes: cluster.nodes.map((node) => ({ ...node, bandwidth: 125e6 })),
    storages: [{ id: storage, type: 'lvmthin' as const, total: poolBytes, options }],
    guests: Array.from({ length: copies }, (_, index) =>
      buildTemplate(9000 + index, 'pve1', { storage, bytes: 10 * gib, size: 10 * gib }),
    ),
  }));
  const active = new Set<number>();
  const requests: { path: string; at: number }[] = [];
  const lab = await createTestEnvironment({
    world: { clusters },
    policy: { limits: { perSource: copies, perTarget: copies, perStorage: copies } },
    injectFaults: (transport) => async (request) => {
      if (active.size > 0) requests.push({ path: request.path, at: lab.clock.now() });
      const response = await transport(request);
      if (fillsUp && request.method === 'POST' && request.path.endsWith('/migrate')) {
        const size = 0.95 * poolBytes;
        const volume = { storage, node: 'pve2', name: 'vm-8999-disk-0', format: 'raw', size, data: size };
        await lab.simulator.control({ do: 'add-volume', volume });
      }
      return response;
    },
  });
  onTestFinished(() => lab.close());
  const server = lab.boot();
  server.jobs.events.on('step', ({ id, finishedAt }) => {
    if (finishedAt === null) active.add(id);
    else active.delete(id);
  });
  await lab.settle(server);
  const readings = requests.filter(({ path }) => path.endsWith('/pve2/disks/lvmthin')).map(({ at }) => at);
  const gaps = readings.slice(1).map((at, index) => (at - (readings[index] ?? at)) / 1000);
  return { requests, readings, gaps, steps: await lab.store.prisma.replicationStep.findMany() };
}

test('a copy into an almost empty pool takes at most 100 requests', async () => {
  const { requests, readings, steps } = await copy();
  expect(steps).toMatchObject([{ phase: 'DONE' }]);
  expect(requests.length).toBeLessThanOrEqual(100);
  // One before, two during and one after the 86 seconds.
  expect(readings).toHaveLength(4);
});

test('concurrent copies share their readings, except those before and after each', async () => {
  const { readings, gaps, steps } = await copy({ copies: 3 });
  expect(steps.map(({ phase }) => phase)).toEqual(['DONE', 'DONE', 'DONE']);
  const seconds = gaps.reduce((sum, gap) => sum + gap);
  expect(readings.length).toBeLessThanOrEqual(2 * 3 + seconds / 30);
  expect(Math.max(...gaps)).toBeLessThan(36);
});

test('a pool with little room is read at every poll', async () => {
  const { gaps, steps } = await copy({ poolBytes: 100 * gib });
  expect(steps).toMatchObject([{ phase: 'DONE' }]);
  expect(gaps.length).toBeGreaterThan(15);
  expect(Math.max(...gaps)).toBeLessThan(6);
});

test('a copy is stopped if an almost empty pool suddenly reaches its reserve', async () => {
  const { gaps, steps } = await copy({ fillsUp: true });
  expect(steps).toMatchObject([{ phase: 'FAILED', errorCode: 'STORAGE_FULL' }]);
  expect(gaps[0]).toBeLessThan(36);
});
