import { afterEach, beforeEach, expect, test } from 'vitest';
import { readServers } from '../../src/jobs/membership.ts';
import type { WorldInput } from '../../src/simulator/world/schema.ts';
import {
  createLaboratory,
  type Laboratory,
  type LabServer,
} from '../features/replication/support/laboratory.ts';
import { buildWorld } from '../features/replication/support/small-world.ts';

const second = 1_000;
const ids = ['one', 'two', 'three', 'four', 'five', 'six'];

let laboratory: Laboratory;

beforeEach(async () => {
  laboratory = await createLaboratory({ world: buildClusters(ids), intervals: { scanMs: 10 * second } });
});
afterEach(() => laboratory.close());

function buildClusters(names: readonly string[]): WorldInput {
  const clusters = names.flatMap((id) =>
    buildWorld({ nodes: 2, local: 1, shared: 0 }).clusters.map((cluster) => ({ ...cluster, id, name: id })),
  );
  return { clusters };
}

async function start(): Promise<LabServer> {
  const server = laboratory.boot();
  await laboratory.drive(server.replicator.start({ shares: true }));
  return server;
}

async function readShares(): Promise<number[]> {
  const servers = await readServers(laboratory.store.prisma, laboratory.clock.now());
  return servers.map(({ holds }) => holds.length);
}

/** Returns whether every cluster was scanned in the last `withinMs` milliseconds. */
async function areScanned(withinMs: number): Promise<boolean> {
  const since = new Date(laboratory.clock.now() - withinMs);
  return (
    (await laboratory.store.prisma.cluster.count({ where: { lastScanAt: { gte: since } } })) === ids.length
  );
}

test('clusters are reassigned within 35 seconds of a server crash', async () => {
  const servers = [await start(), await start(), await start()];
  expect(await readShares()).toEqual([2, 2, 2]);
  await laboratory.drive(servers[0]?.replicator.settled() ?? Promise.resolve());
  await laboratory.drive(laboratory.clock.sleep(30 * second));
  expect(await areScanned(16 * second)).toBe(true);

  servers[1]?.life.kill();
  await laboratory.drive(laboratory.clock.sleep(35 * second));
  expect(await readShares()).toEqual([3, 3]);
  expect(await areScanned(16 * second)).toBe(true);

  await laboratory.drive(servers[0]?.replicator.stop() ?? Promise.resolve());
  expect(await readShares()).toEqual([6]);
  await laboratory.drive(laboratory.clock.sleep(16 * second));
  expect(await areScanned(16 * second)).toBe(true);
  await laboratory.drive(servers[2]?.replicator.stop() ?? Promise.resolve());
  expect(await readShares()).toEqual([]);
});

test('a server drops a queued scan if the cluster is reassigned to another server', async () => {
  await laboratory.close();
  const [clusters, concurrency] = [24, 8];
  let reads = 0;
  laboratory = await createLaboratory({
    world: buildClusters(Array.from({ length: clusters }, (_, index) => `lab${index}`)),
    intervals: { scanMs: 3_600 * second },
    policy: { paused: true },
    spoil: (transport) => async (request) => {
      if (request.path.includes('/cluster/resources')) {
        reads += 1;
        if (reads <= concurrency) await laboratory.clock.sleep(10 * second);
      }
      return transport(request);
    },
  });
  await start();
  await laboratory.drive(laboratory.clock.sleep(second));
  await start();
  await laboratory.drive(laboratory.clock.sleep(30 * second));
  expect(await laboratory.store.prisma.cluster.count({ where: { lastScanAt: null } })).toBe(0);
  expect(reads).toBeLessThanOrEqual(clusters + concurrency);
});

test('no clusters are assigned to a process that has not registered as a server', async () => {
  const { replicator } = laboratory.boot();
  await laboratory.drive(replicator.start());
  expect(await readShares()).toEqual([]);
  await laboratory.drive(replicator.stop());
});
