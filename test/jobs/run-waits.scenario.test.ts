import { afterEach, expect, test } from 'vitest';
import { readRunWaits } from '../../src/jobs/run-waits.ts';
import { buildWorld, clusterId } from '../features/replication/support/small-world.ts';
import { createTestEnvironment, type TestEnvironment } from '../support/environment/environment.ts';

let environment: TestEnvironment | undefined;

afterEach(() => environment?.close());

async function open(policy: unknown = { mode: 'ON_DEMAND' }) {
  environment = await createTestEnvironment({ world: buildWorld({ nodes: 2, local: 1, shared: 1 }), policy });
  return environment;
}

const request = { clusterId, trigger: 'MUTATION' } as const;

test('a run on a paused cluster continues once the cluster is resumed', async () => {
  const lab = await open();
  const server = lab.boot();
  await lab.settle(server);
  await lab.drive(server.replicator.pause(clusterId));
  const since = lab.clock.now();
  await lab.clock.advance(60_000);
  // Pausing again must not change the timestamp.
  await lab.drive(server.replicator.pause(clusterId));
  const [run] = (await lab.drive(server.replicator.request(request))) ?? [];
  const id = run?.id ?? 0;
  const waits = await lab.drive(server.jobs.findRunWaits([id]));
  expect(waits?.get(id)).toMatchObject({ reason: 'PAUSED', since });
  const { store, clock } = lab;
  expect((await readRunWaits({ store, clock }, [id])).get(id)).toMatchObject({ reason: 'PAUSED', since });
  await lab.drive(server.replicator.resume(clusterId));
  expect(await lab.drive(server.jobs.finished(id))).toMatchObject({ outcome: 'SUCCEEDED' });
  expect((await lab.drive(server.jobs.findRunWaits([id])))?.size).toBe(0);
  const cluster = await store.prisma.cluster.findUniqueOrThrow({ where: { id: clusterId } });
  expect(cluster.pausedAt).toBeNull();
});

test('a run that is queued behind another run reports OTHER_RUN', async () => {
  const lab = await open({});
  const server = lab.boot();
  const started = new Promise<void>((resolve) => {
    server.jobs.events.on('step', ({ phase }) => phase === 'CLONING' && resolve());
  });
  await lab.drive(server.jobs.start().then(() => started));
  const [second] = (await lab.drive(server.replicator.request(request))) ?? [];
  const [first] = await lab.store.prisma.replicationRun.findMany({ orderBy: { id: 'asc' } });
  const ids = [first?.id ?? 0, second?.id ?? 0];
  const waits = await lab.drive(server.jobs.findRunWaits(ids));
  expect([...(waits?.entries() ?? [])]).toEqual([
    [second?.id, expect.objectContaining({ reason: 'OTHER_RUN' })],
  ]);
  server.lifetime.kill();
  // Longer than the lease.
  await lab.clock.advance(300_000);
  const { store, clock } = lab;
  expect((await readRunWaits({ store, clock }, ids)).get(ids[0] ?? 0)).toMatchObject({ reason: 'NO_SERVER' });
});

test('a run reports RETRY_BACKOFF while waiting to rescan an unreachable cluster', async () => {
  const lab = await open({});
  for (const node of ['pve1', 'pve2'])
    await lab.simulator.control({ do: 'fault-on', cluster: clusterId, fault: { kind: 'node-off', node } });
  const server = lab.boot();
  const emitted = new Promise<number>((resolve) => {
    server.jobs.events.on('run', ({ id, errorCode }) => {
      if (errorCode !== null) resolve(id);
    });
  });
  const id = (await lab.drive(server.jobs.start().then(() => emitted))) ?? 0;
  const waits = await lab.drive(server.jobs.findRunWaits([id]));
  expect(waits?.get(id)).toMatchObject({ reason: 'RETRY_BACKOFF' });
});
