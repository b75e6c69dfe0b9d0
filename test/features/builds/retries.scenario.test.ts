import { expect, test } from 'vitest';
import { listProblems } from '../../../src/features/status/index.ts';
import { buildCluster, openBuildLab } from './support/build-lab.ts';

test.each(['checksums', 'image'] as const)(
  'a mirror that fails to serve the %s is tried again, and reported only if it keeps failing',
  async (file) => {
    const lab = await openBuildLab({ source: { bootTest: false } });
    const { store, clock } = lab.environment;
    const waitMinutes = async (minutes: number) => {
      await lab.restart();
      await clock.advance(minutes * 60_000);
      await lab.settle();
      return {
        severities: (await listProblems(store, clock))
          .filter(({ key }) => key.endsWith('BUILD_FAILED'))
          .map(({ severity }) => severity),
        events: await store.prisma.hubEvent.count({ where: { kind: 'RUN_FAILED' } }),
      };
    };
    await lab.settle();
    const path = (await lab.publish('second')).paths[file];
    const content = lab.mirror.files.get(path) ?? '';
    lab.mirror.files.set(path, 503);

    for (const minutes of [24 * 60, 15, 30, 60])
      expect(await waitMinutes(minutes)).toEqual({ severities: ['INFO'], events: 0 });
    expect(await waitMinutes(120)).toEqual({ severities: ['ERROR'], events: 1 });

    lab.mirror.files.set(path, content);
    expect(await waitMinutes(240)).toEqual({ severities: [], events: 1 });
    expect(await lab.served()).toEqual(['second', 'second']);
  },
);

test.each([
  { outcome: 'SUCCEEDED', errorCode: null },
  { outcome: 'FAILED', errorCode: 'MIRROR_UNREACHABLE' },
] as const)('a check that $outcome while the clock was ahead does not delay the next', async (result) => {
  const lab = await openBuildLab({ source: { bootTest: false } });
  const { store, clock } = lab.environment;
  await lab.settle();
  await lab.publish('second');
  await store.prisma.replicationRun.updateMany({
    where: { family: { not: null } },
    data: { ...result, finishedAt: new Date(clock.now() + 720 * 3_600_000) },
  });
  await lab.restart();
  await lab.settle();
  expect(await lab.served()).toEqual(['second', 'second']);
});

test("updates continue while the node with the only template and a user's VM is off", async () => {
  const cluster = buildCluster({
    nodes: [{ name: 'pve3' }, { name: 'pve2' }, { name: 'pve1' }],
    guests: [{ vmid: 500, node: 'pve1', name: 'web' }],
  });
  const source = { bootTest: false, vmidRange: { first: 9000, last: 9099 } };
  const lab = await openBuildLab({ clusters: [cluster], source });
  const { simulator, clock } = lab.environment;
  await lab.settle();
  for (const { node, vmid } of lab.state().guests)
    if (node !== 'pve1') await simulator.control({ do: 'remove-guest', vmid });
  await simulator.control({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve1' } });
  await lab.restart();
  await clock.advance(3_600_000);
  await lab.publish('second');

  expect(await lab.build()).toMatchObject({ errorCode: null, stepsDone: 1 });
});

const minute = 60_000;
const automatic = { pollMs: minute, leaseMs: 4 * minute, scanMs: 5 * minute, runMs: 30 * minute };

async function openWatchedLab(options: Parameters<typeof openBuildLab>[0] = {}) {
  const clusters = [buildCluster({ nodes: [{ name: 'pve1' }] })];
  const lab = await openBuildLab({ clusters, source: { bootTest: false }, intervals: automatic, ...options });
  const { clock, simulator, drive } = lab.environment;
  await lab.settle();
  return {
    served: lab.served,
    /** Deletes every template, and returns whether a check is queued within some minutes. Lets that check finish. */
    isCheckedAfterLoss: async (minutes: number) => {
      const { id } = await lab.lastRun();
      for (const { vmid } of lab.state().guests)
        await simulator.control({ do: 'remove-guest', vmid, task: true });
      await drive(clock.sleep(minutes * minute));
      await lab.settle();
      return (await lab.lastRun()).id > id;
    },
  };
}

test('a lost build is replaced at once, and a lost replacement after a wait', async () => {
  const { isCheckedAfterLoss, served } = await openWatchedLab();
  expect([await isCheckedAfterLoss(2), await served()]).toEqual([true, ['first']]);
  expect([await isCheckedAfterLoss(3), await isCheckedAfterLoss(3)]).toEqual([false, true]);
});

test.each([
  ['its source has a schedule', { source: { bootTest: false, schedule: '0 0 29 2 *' } }],
  ['timed runs are off', { intervals: { ...automatic, runMs: 0 } }],
])('a lost build waits for the next check if %s', async (_, options) => {
  const { isCheckedAfterLoss } = await openWatchedLab(options);
  expect(await isCheckedAfterLoss(10)).toBe(false);
});

test('a template that was signed before its step failed counts as built', async () => {
  let isRefusing = false;
  const lab = await openBuildLab({
    source: { bootTest: false },
    injectFaults: (transport) => (request) => {
      isRefusing ||= String(request.body).includes('template-hub-image');
      const isRefused = isRefusing && /\/tasks(?:\?|$)/.test(request.path);
      return transport(isRefused ? { ...request, path: '/api2/json/unknown' } : request);
    },
  });
  await lab.settle();
  expect(await lab.lastRun()).toMatchObject({ outcome: 'FAILED' });
  await lab.drive(lab.server().replicator.scan());
  expect(await lab.environment.store.prisma.imageBuild.findMany()).toMatchObject([{ state: 'SUCCEEDED' }]);
});
