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
