import { afterAll, beforeAll, expect, test } from 'vitest';
import { createJobServices } from '../../src/app/job-services.ts';
import { optionalFeatures } from '../../src/app/optional-features.ts';
import { readServers } from '../../src/jobs/membership.ts';
import { createProxmoxClient } from '../../src/proxmox/client.ts';
import { createSimulator } from '../../src/simulator/simulator.ts';
import { openStore, type Store } from '../../src/store/store.ts';
import { createRandom } from '../features/replication/support/random.ts';
import { buildWorld, clusterId, password, user } from '../features/replication/support/small-world.ts';
import { createSimulatorTransport } from '../proxmox/support/simulator-transport.ts';
import { silentLogger } from '../support/environment/environment.ts';
import { startPostgres, type PostgresServer } from '../support/postgres.ts';
import { createScaledClock } from '../support/scaled-clock.ts';
import { waitFor } from '../support/time-limit.ts';

// Polls are one real minute apart, so any faster reaction must come from a notification.
const clock = createScaledClock(2);
const intervals = { runMs: 0, pollMs: 120_000, leaseMs: 280_000 };
const random = createRandom(1);

let postgres: PostgresServer;
const stores: Store[] = [];
const servicesByOwner = new Map<string, ReturnType<typeof createJobServices>>();

beforeAll(async () => {
  postgres = await startPostgres();
  const url = await postgres.createDatabase('told');
  const world = buildWorld({ nodes: 2, local: 1, shared: 0, bytes: 200 * 1024 ** 3 });
  const simulator = createSimulator({ world, clock, random });
  for (const owner of ['one', 'two']) {
    const store = await openStore({ url });
    stores.push(store);
    const id = { id: clusterId };
    await store.prisma.cluster.upsert({ where: id, create: { ...id, name: 'Lab', host: 'lab' }, update: {} });
    const connection = { clusterId, host: 'lab', user, password, tls: { mode: 'insecure' } as const };
    const transport = createSimulatorTransport(simulator, { cluster: clusterId });
    const clients = new Map([[clusterId, createProxmoxClient({ connection, clock, random, transport })]]);
    const tools = { store, clients, clock, random, logger: silentLogger };
    const services = createJobServices({
      features: optionalFeatures,
      ...tools,
      owner,
      intervals,
      runAtStart: false,
    });
    servicesByOwner.set(owner, services);
    await services.jobs.start({ shares: true });
  }
});

afterAll(async () => {
  for (const { jobs } of servicesByOwner.values()) await jobs.stop();
  for (const store of stores) await store.close();
  await postgres.stop();
});

test('one server can cancel a run that another server is executing', async () => {
  const [store] = stores;
  if (store === undefined) throw new Error('no store');
  const servers = await readServers(store.prisma, clock.now());
  const other = servers.find(({ assignedClusterIds }) => assignedClusterIds.length === 0);
  const requester = servicesByOwner.get(other?.owner ?? '');
  const [run] = (await requester?.replicator.request({ clusterId, trigger: 'MUTATION' })) ?? [];
  const id = run?.id ?? 0;
  await waitFor(async () => {
    const { owner } = await store.prisma.lease.findFirstOrThrow({
      where: { name: `replication/${clusterId}` },
    });
    expect(owner).toBe(servers.find(({ assignedClusterIds }) => assignedClusterIds.length > 0)?.owner);
    expect(await store.prisma.replicationStep.count({ where: { phase: { not: 'PLANNED' } } })).toBe(1);
  });
  const cancelledAt = Date.now();
  await requester?.jobs.cancel(id);
  expect(await requester?.jobs.finished(id)).toMatchObject({ outcome: 'CANCELLED' });
  expect(Date.now() - cancelledAt).toBeLessThan(30_000);
});
