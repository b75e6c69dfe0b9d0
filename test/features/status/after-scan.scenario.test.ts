/** Tests that a scan alone, without a run, brings readiness and problems up to date. */
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { trackProblems } from '../../../src/features/status/tracker.ts';
import { announceDelayMs } from '../../../src/features/status/transitions.ts';
import { openStore } from '../../../src/store/store.ts';
import { familyOf, openScenario } from '../../support/environment/scenario.ts';

const including = (item: object): unknown => expect.arrayContaining([expect.objectContaining(item)]);

test('a template that the policy no longer excludes is pending, and does not take latest', async () => {
  const policy = {
    mode: 'SELECTED',
    templates: { include: { tags: ['debian'] }, exclude: { names: ['test-*'] } },
  };
  const lab = await openScenario('one-template', { families: [familyOf('debian')], policy });
  await lab.add(9001, 'test-debian', { config: { tags: 'debian' } });
  await lab.add(9002, 'web');
  await lab.run();
  await lab.set(9001, { name: 'debian-2.0.0' });
  await lab.set(9002, { tags: 'debian' });
  await lab.hub('scan');
  expect(await lab.hubJson('family', 'show', 'debian')).toMatchObject({
    channels: [{ name: 'latest', version: '1.0.0' }],
    versions: [{ name: '2.0.0', state: 'REPLICATING', blockers: [{ node: 'pve2' }] }, { state: 'READY' }],
  });
  expect(await lab.resolve('debian@latest', 'pve2')).not.toBeNull();
  expect(await lab.hubJson('status')).toEqual(including({ kind: 'PENDING', nodes: ['pve2'] }));
  expect((await lab.hub('status')).stdout).toMatch(/9002/);
});

/** Returns a function that lets the problems last until they are announced, and lists the codes of all announcements. */
async function createAnnouncer(lab: Awaited<ReturnType<typeof openScenario>>) {
  const store = await openStore({
    url: `file:${join(lab.folder, 'data', 'template-hub.db')}`,
    folder: lab.folder,
  });
  onTestFinished(() => store.close());
  return async () => {
    await trackProblems(store, lab.clock);
    await lab.advance(announceDelayMs);
    await trackProblems(store, lab.clock);
    const events = await store.prisma.hubEvent.findMany({ where: { kind: 'PROBLEM_OPENED' } });
    return events.map(({ code }) => code ?? '').sort();
  };
}

test('a blocker ends with its cause, and freeing space raises no second alarm', async () => {
  const lab = await openScenario('one-template');
  const announce = await createAnnouncer(lab);
  const fault = { kind: 'storage-full', storage: 'local-lvm', node: 'pve2' } as const;
  await lab.apply({ do: 'fault-on', cluster: 'lab', fault });
  await lab.add(9001, 'gpu', { config: { hostpci0: '0000:01:00.0' } });
  const run = await lab.run('--json');
  expect(run.code).toBe(1);
  expect(JSON.parse(run.stdout)).toMatchObject([
    { outcome: 'BLOCKED', errorCode: 'COPIES_BLOCKED', stepsTotal: 0 },
  ]);
  const announced = await announce();
  expect(announced).toEqual(['SOURCE_USES_HOST_DEVICES', 'STORAGE_LOW']);

  await lab.apply({ do: 'fault-off', cluster: 'lab' });
  await lab.set(9001, { hostpci0: null });
  await lab.hub('scan');
  const problems = await lab.hubJson('status');
  expect(problems).toEqual(including({ kind: 'PENDING' }));
  for (const severity of ['WARNING', 'ERROR']) expect(problems).not.toEqual(including({ severity }));
  expect(await announce()).toEqual(announced);
});

test.each([
  ['STORAGE_LOW', { kind: 'storage-full', storage: 'local-lvm', node: 'pve2' }],
  ['NODE_OFFLINE', { kind: 'node-off', node: 'pve2' }],
] as const)('only %s is announced if it keeps a new version from a node', async (code, fault) => {
  const lab = await openScenario('one-template', {
    families: [familyOf('debian', { aliases: { latest: 'base' } })],
    // With a third node, the cluster keeps its quorum when one is offline.
    change: (cluster) => ({
      ...cluster,
      nodes: cluster.nodes.flatMap((node) =>
        node.name === 'pve2' ? [node, { ...node, name: 'pve3', ip: '10.0.0.13' }] : node,
      ),
    }),
  });
  const announce = await createAnnouncer(lab);
  await lab.run();
  await lab.run();
  await lab.apply({ do: 'fault-on', cluster: 'lab', fault });
  await lab.add(9001, 'debian-2.0.0');
  await lab.run();
  await lab.run();
  expect(await lab.hubJson('status')).toEqual(including({ code: 'ALIAS_BEHIND' }));
  expect(await announce()).toEqual([code]);

  await lab.apply({ do: 'fault-off', cluster: 'lab' });
  // This run updates the tags on the node, as a server would, and leaves the copy pending.
  await lab.run('--vmid', '9000');
  await lab.hub('scan');
  expect(await lab.hubJson('status')).toEqual(including({ code: 'REPLICA_MISSING' }));
  expect(await announce()).toEqual([code]);
});
