/** Tests when the database poll reports changed settings. Each report makes a server reconcile all clusters. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { buildWorld, clusterId } from '../features/replication/support/small-world.ts';
import { createTestEnvironment } from '../support/environment/environment.ts';

test("a link's pause and its end are reported once, even if every table appears to change", async () => {
  const world = buildWorld({ nodes: 1, local: 0, shared: 0, bytes: 2 ** 20 });
  const environment = await createTestEnvironment({ world });
  onTestFinished(() => environment.close());
  const { store } = environment;
  // Behind PgBouncer, any write raises the counters of all tables.
  let writes = 0;
  vi.spyOn(store.revision, 'current').mockImplementation(() => ({ get: () => (writes += 1) }));
  const server = environment.boot();
  await environment.settle(server);
  const countReports = async () => {
    const listener = vi.fn<() => void>();
    server.jobs.events.on('settings', listener);
    await environment.drive(server.clock.sleep(5 * 60_000));
    return listener.mock.calls.length;
  };
  await countReports();
  expect(await countReports()).toBe(0);

  await store.prisma.linkState.create({ data: { fromId: clusterId, toId: 'edge', pausedAt: new Date(0) } });
  expect(await countReports()).toBe(1);
  await store.prisma.linkState.updateMany({ data: { pausedAt: null } });
  expect(await countReports()).toBe(1);
});
