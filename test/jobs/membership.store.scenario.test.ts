import { afterEach, beforeEach, expect, test } from 'vitest';
import { readServers } from '../../src/jobs/membership.ts';
import type { WorldInput } from '../../src/simulator/world/schema.ts';
import { buildWorld } from '../features/replication/support/small-world.ts';
import {
  createTestEnvironment,
  type TestEnvironment,
  type TestServer,
} from '../support/environment/environment.ts';

const second = 1_000;
const ids = ['one', 'two', 'three', 'four', 'five', 'six'];

let environment: TestEnvironment;

beforeEach(async () => {
  environment = await createTestEnvironment({
    world: buildClusters(ids),
    intervals: { scanMs: 10 * second },
  });
});
afterEach(() => environment.close());

function buildClusters(names: readonly string[]): WorldInput {
  const clusters = names.flatMap((id) =>
    buildWorld({ nodes: 2, local: 1, shared: 0 }).clusters.map((cluster) => ({ ...cluster, id, name: id })),
  );
  return { clusters };
}

async function start(): Promise<TestServer> {
  const server = environment.boot();
  await environment.drive(server.jobs.start({ shares: true }));
  return server;
}

async function readShares(): Promise<number[]> {
  const servers = await readServers(environment.store.prisma, environment.clock.now());
  return servers.map(({ assignedClusterIds }) => assignedClusterIds.length);
}

/** Returns whether every cluster was scanned in the last `withinMs` milliseconds. */
async function areScanned(withinMs: number): Promise<boolean> {
  const since = new Date(environment.clock.now() - withinMs);
  return (
    (await environment.store.prisma.cluster.count({ where: { lastScanAt: { gte: since } } })) === ids.length
  );
}

test('clusters are reassigned within 35 seconds of a server crash', async () => {
  const servers = [await start(), await start(), await start()];
  expect(await readShares()).toEqual([2, 2, 2]);
  await environment.drive(servers[0]?.jobs.settled() ?? Promise.resolve());
  await environment.drive(environment.clock.sleep(30 * second));
  expect(await areScanned(16 * second)).toBe(true);

  servers[1]?.lifetime.kill();
  await environment.drive(environment.clock.sleep(35 * second));
  expect(await readShares()).toEqual([3, 3]);
  expect(await areScanned(16 * second)).toBe(true);

  await environment.drive(servers[0]?.jobs.stop() ?? Promise.resolve());
  expect(await readShares()).toEqual([6]);
  await environment.drive(environment.clock.sleep(16 * second));
  expect(await areScanned(16 * second)).toBe(true);
  await environment.drive(servers[2]?.jobs.stop() ?? Promise.resolve());
  expect(await readShares()).toEqual([]);
});

test('a server drops a queued scan if the cluster is reassigned to another server', async () => {
  await environment.close();
  const [clusters, concurrency] = [24, 8];
  let reads = 0;
  environment = await createTestEnvironment({
    world: buildClusters(Array.from({ length: clusters }, (_, index) => `lab${index}`)),
    intervals: { scanMs: 3_600 * second },
    policy: { paused: true },
    injectFaults: (transport) => async (request) => {
      if (request.path.includes('/cluster/resources')) {
        reads += 1;
        if (reads <= concurrency) await environment.clock.sleep(10 * second);
      }
      return transport(request);
    },
  });
  await start();
  await environment.drive(environment.clock.sleep(second));
  await start();
  await environment.drive(environment.clock.sleep(30 * second));
  expect(await environment.store.prisma.cluster.count({ where: { lastScanAt: null } })).toBe(0);
  expect(reads).toBeLessThanOrEqual(clusters + concurrency);
});

test('no clusters are assigned to a process that has not registered as a server', async () => {
  const { jobs } = environment.boot();
  await environment.drive(jobs.start());
  expect(await readShares()).toEqual([]);
  await environment.drive(jobs.stop());
});
