import { expect, onTestFinished, test, vi } from 'vitest';
import { computePollDelay, findScanReason } from '../../../src/features/replication/watch.ts';
import { readServers } from '../../../src/jobs/index.ts';
import { createTestEnvironment, silentLogger } from '../../support/environment/environment.ts';
import { buildWorld } from './support/small-world.ts';

const minute = 60_000;

const world = buildWorld({ nodes: 1, local: 2, shared: 0 });

async function open() {
  const log = vi.fn<() => void>();
  const environment = await createTestEnvironment({
    world,
    intervals: { scanMs: 5 * minute },
    runAtStart: false,
    logger: { ...silentLogger, info: log, warn: log, error: log },
  });
  onTestFinished(() => environment.close());
  const { drive, clock } = environment;
  const start = async () => {
    const server = environment.boot();
    const calls = [...server.clients.values()].map((client) => vi.spyOn(client, 'call'));
    await drive(server.jobs.start({ shares: true }));
    /** Returns the paths that the server has requested since the last call. */
    const takePaths = () => {
      const paths = calls.flatMap(({ mock }) => mock.calls.map(([{ path }]) => path));
      for (const call of calls) call.mockClear();
      return paths;
    };
    return { ...server, takePaths };
  };
  return { ...environment, log, start, wait: (ms: number) => drive(clock.sleep(ms)) };
}

test('only the assigned server watches, until the other takes over', async () => {
  const lab = await open();
  const servers = [await lab.start(), await lab.start()];
  await lab.wait(minute + 1000);
  const members = await readServers(lab.store.prisma, lab.clock.now());
  const isFirst =
    members.find(({ assignedClusterIds }) => assignedClusterIds.length > 0)?.owner === 'server-1';
  const [assigned, other] = isFirst ? servers : servers.toReversed();
  for (const { takePaths } of servers) takePaths();
  await lab.wait(minute);
  expect([assigned?.takePaths().length, other?.takePaths().length]).toEqual([12, 0]);

  assigned?.lifetime.kill();
  await lab.simulator.control({ do: 'remove-guest', vmid: 9000, task: true });
  await lab.wait(minute);
  expect(await lab.store.prisma.template.findFirst({ where: { vmid: 9000 } })).toMatchObject({
    state: 'MISSING',
  });
});

test('the watch reads the originals in turn, and neither stores nor logs anything', async () => {
  const lab = await open();
  const { takePaths } = await lab.start();
  await lab.wait(20_000);
  const before = await lab.store.changes.findEnd();
  takePaths();
  lab.log.mockClear();
  await lab.wait(30_000);
  expect(takePaths().toSorted()).toEqual([
    '/cluster/resources',
    '/cluster/resources',
    '/cluster/tasks',
    '/cluster/tasks',
    '/nodes/pve1/qemu/9000/config',
    '/nodes/pve1/qemu/9001/config',
  ]);
  expect([await lab.store.changes.findEnd(before), lab.log.mock.calls]).toEqual([before, []]);
});

test('the watch backs off while the list cannot be fetched', async () => {
  const lab = await open();
  const { takePaths } = await lab.start();
  await lab.wait(20_000);
  const fault = {
    kind: 'refuse',
    status: 500,
    reason: 'Broken',
    method: 'GET',
    path: '/cluster/resources',
  } as const;
  await lab.simulator.control({ do: 'fault-on', fault });
  takePaths();
  await lab.wait(4 * minute);
  const poll = '/cluster/resources';
  const scan = ['/cluster/status', '/cluster/resources', '/version'];
  expect(takePaths()).toEqual([poll, poll, ...scan, poll, poll]);
});

test('the wait between polls doubles with each failure, up to the scan interval', () => {
  const seconds = [0, 1, 2, 5, 50].map(
    (failures) => computePollDelay(5 * minute, { failures, rows: 100 }) / 1000,
  );
  expect(seconds).toEqual([15, 30, 60, 300, 300]);
});

test('a server with many large clusters polls each of them less often', () => {
  const seconds = [7500, 75_000, 500_000].map(
    (rows) => computePollDelay(5 * minute, { failures: 0, rows }) / 1000,
  );
  expect(seconds).toEqual([15, 150, 300]);
});

test('a cluster that refuses connections is polled often, whatever the load and the scan interval', () => {
  const refused = { failures: 0, isRefused: true };
  expect(computePollDelay(5 * minute, { ...refused, rows: 75_000 })).toBe(15_000);
  expect(computePollDelay(60 * minute, { ...refused, rows: 100 })).toBe(15_000);
  expect(computePollDelay(minute, { ...refused, rows: 100 })).toBe(3000);
});

test.each([
  ['UNCHANGED', 1, false, undefined],
  ['CHANGED', 0, false, 'CHANGE'],
  ['REFUSED', 0, false, undefined],
  ['REFUSED', 1, false, 'AVAILABILITY'],
  ['FAILED', 1, false, 'AVAILABILITY'],
  ['REFUSED', 5, false, 'AVAILABILITY'],
  ['REFUSED', 1, true, undefined],
  ['CHANGED', 1, true, 'AVAILABILITY'],
  ['UNCHANGED', 0, true, 'CHANGE'],
] as const)(
  'a poll that is %s after %i failures (unreachable: %s) has the scan reason %s',
  (result, failedPolls, isUnreachable, reason) => {
    expect(findScanReason(result, { failedPolls, isUnreachable })).toBe(reason);
  },
);
