import { afterEach, expect, test } from 'vitest';
import { buildWorld, clusterId } from '../features/replication/support/small-world.ts';
import { createTestEnvironment, type TestEnvironment } from '../support/environment/environment.ts';

const second = 1_000;

let environment: TestEnvironment;
afterEach(() => environment.close());

test("the worker detects another process's database changes within seconds, even without a notification", async () => {
  const world = buildWorld({ nodes: 2, local: 1, shared: 0 });
  environment = await createTestEnvironment({ world, intervals: { runMs: 60 * second } });
  const { store, clock, drive } = environment;
  // `drive` does not see this store, so it would let any amount of time pass while PostgreSQL answers.
  const write = (paused: boolean) =>
    store.prisma.cluster.update({ where: { id: clusterId }, data: { paused } });
  const countRuns = () => store.prisma.replicationRun.count();
  await environment.settle(environment.boot());
  await write(true);
  await drive(clock.sleep(10 * second));
  const before = await countRuns();
  await drive(clock.sleep(70 * second));
  expect(await countRuns()).toBe(before);
  await write(false);
  await drive(clock.sleep(7 * second));
  expect(await countRuns()).toBe(before + 1);

  const requested = { clusterId, kind: 'REPLICATION', trigger: 'MUTATION' } as const;
  await drive(clock.sleep(20 * second));
  const { id } = await store.prisma.replicationRun.create({ data: requested });
  await drive(clock.sleep(20 * second));
  expect(await store.prisma.replicationRun.findUnique({ where: { id } })).toMatchObject({
    status: 'FINISHED',
  });
});
