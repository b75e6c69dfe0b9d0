import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createJobServices } from '../../../src/app/job-services.ts';
import { optionalFeatures } from '../../../src/app/optional-features.ts';
import { createProxmoxClient } from '../../../src/proxmox/client.ts';
import { startSimulator } from '../../../src/simulator/simulator.ts';
import { createTestDatabase, openTestStore } from '../../support/database.ts';
import { silentLogger } from '../../support/environment/environment.ts';
import { createScaledClock } from '../../support/scaled-clock.ts';
import { startTcpProxy } from '../../support/tcp-proxy.ts';
import { waitUntil } from '../../support/time-limit.ts';
import { createRandom } from './support/random.ts';
import { buildWorld, clusterId, password, user } from './support/small-world.ts';

test('replication fails over to the second cluster address during a copy without creating duplicates', async () => {
  const [clock, random] = [createScaledClock(20), createRandom(1)];
  const world = buildWorld({ nodes: 3, local: 1, shared: 0, bytes: 8 * 1024 ** 3 });
  const { simulator, addresses, close } = await startSimulator({ world, clock, random });
  const port = addresses[0]?.port ?? 0;
  const first = await startTcpProxy(port);
  const host = '127.0.0.1';
  const connection = { clusterId, host, port: first.port, alternatives: [{ host, port }], user, password };
  const client = createProxmoxClient({
    connection: { ...connection, tls: { mode: 'insecure' } },
    clock,
    random,
    timeouts: { connectMs: 120_000, responseMs: 600_000 },
  });
  const folder = mkdtempSync(join(tmpdir(), 'hub-address-'));
  const store = await openTestStore({ url: await createTestDatabase(join(folder, 'hub.db')) });
  await store.prisma.cluster.create({ data: { id: clusterId, name: clusterId, host } });
  const clients = new Map([[clusterId, client]]);
  const tools = { store, clients, clock, random, logger: silentLogger };
  const { jobs } = createJobServices({
    features: optionalFeatures,
    ...tools,
    runAtStart: true,
    intervals: { runMs: 0, leaseMs: 240_000 },
  });
  const readCluster = () => simulator.state().clusters[0];

  await jobs.start();
  // On LVM-thin, the linked clone can end between two polls. The migration then copies the disk.
  const isCopying = () =>
    readCluster()?.tasks.some(({ type, status }) => /^qm(clone|igrate)$/.test(type) && status === 'running');
  await waitUntil(isCopying);
  await first.die();
  await jobs.settled();
  const phases = await store.prisma.replicationStep.findMany({ select: { phase: true } });
  expect(phases).toEqual([{ phase: 'DONE' }, { phase: 'DONE' }]);
  expect(readCluster()?.counts.clones).toBe(2);

  await jobs.stop();
  await store.close();
  client.close();
  await close();
  rmSync(folder, { recursive: true });
});
