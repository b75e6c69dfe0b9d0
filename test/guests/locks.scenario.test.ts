/** Tests runs that meet stale locks, or a backup job for all guests, whose task has no VMID. */
import { describe, expect, onTestFinished, test } from 'vitest';
import { listProblems } from '../../src/features/status/index.ts';
import { findDependentBlocker } from '../../src/guests/index.ts';
import { openBuildLab } from '../features/builds/support/build-lab.ts';
import { listGuests, northToSouth, openSites, pick } from '../features/links/support/two-sites.ts';
import { buildWorld, clusterId } from '../features/replication/support/small-world.ts';
import { withFirstRemedy } from '../features/status/support/remedies.ts';
import { createTestEnvironment, type TestEnvironment } from '../support/environment/environment.ts';

const backup = { do: 'start-backup', msPerGuest: 120_000 } as const;

async function open() {
  const world = buildWorld({ storage: 'data', nodes: 2, local: 1, shared: 0, foreign: [], bytes: 2 ** 28 });
  const lab = await createTestEnvironment({ world });
  onTestFinished(() => lab.close());
  return lab;
}

const readSteps = ({ store }: TestEnvironment) =>
  store.prisma.replicationStep.findMany({ orderBy: { id: 'asc' } });

/** Starts a server, and returns as soon as a task of the type has succeeded. */
async function runUntil(lab: TestEnvironment, taskType: string) {
  const { jobs } = lab.boot();
  const run = jobs.start().then(() => jobs.settled());
  const tasks = () => lab.simulator.state().clusters[0]?.tasks ?? [];
  await lab.drive(run, () =>
    tasks().some(({ type, exitStatus }) => type === taskType && exitStatus === 'OK'),
  );
  return () => lab.drive(run);
}

test.each([
  ['qmclone', 'pve1'],
  ['qmigrate', 'pve2'],
])('a copy waits for a backup that starts after %s', async (type, node) => {
  const lab = await open();
  const finish = await runUntil(lab, type);
  await lab.simulator.control({ ...backup, node });
  await finish();
  expect(await readSteps(lab)).toMatchObject([{ phase: 'DONE', errorCode: null }]);
});

test('the lock of a killed backup is stale', async () => {
  const lab = await open();
  const finish = await runUntil(lab, 'qmclone');
  const { upid = '' } = await lab.simulator.control({ ...backup, node: 'pve1' });
  await lab.simulator.control({ do: 'kill-worker', upid });
  await finish();
  expect(await readSteps(lab)).toMatchObject([{ phase: 'FAILED', errorCode: 'STALE_LOCK' }]);
});

test('a container clone that fails to start names both of its locks at once', async () => {
  const lab = await open();
  const { simulator } = lab;
  await simulator.control({ do: 'set-storage', storage: { id: 'thin', type: 'lvmthin' } });
  const disks = [{ key: 'rootfs', storage: 'thin', size: '1G' }];
  await simulator.control({
    do: 'add-guest',
    guest: { vmid: 9100, node: 'pve1', type: 'lxc', name: 'alpine', template: true, disks },
  });
  await simulator.control({ do: 'broadcast' });
  await simulator.control({ do: 'fault-on', fault: { kind: 'fork-fails', type: 'vzclone', times: 1 } });
  const server = lab.boot();
  await lab.settle(server);
  const failed = (await readSteps(lab)).find(({ errorCode }) => errorCode === 'STALE_LOCK');
  const unlocks = [...(failed?.errorMessage ?? '').matchAll(/'lock: (\w+)' && pct unlock (\d+)/g)];
  expect(unlocks.map(([, lock, vmid]) => [lock, Number(vmid)])).toEqual([
    ['create', failed?.vmid],
    ['disk', 9100],
  ]);

  for (const [, , vmid] of unlocks)
    await simulator.control({ do: 'set-guest', vmid: Number(vmid), config: { lock: null } });
  await simulator.control({ do: 'broadcast' });
  await lab.drive(server.replicator.request({ clusterId, trigger: 'COMMAND' }));
  await lab.drive(server.jobs.settled());
  expect(simulator.state().clusters[0]?.guests.filter(({ type }) => type === 'lxc')).toMatchObject([
    { vmid: 9100 },
    { node: 'pve2', template: true },
  ]);
});

test('a removal waits for a backup that starts after its request', async () => {
  const lab = await open();
  const first = lab.boot();
  await lab.settle(first);
  await lab.drive(first.jobs.stop());
  const server = lab.boot();
  await lab.drive(server.replicator.removeReplicas({ clusterId, vmids: [100], trigger: 'COMMAND' }));
  await lab.simulator.control({ ...backup, node: 'pve2' });
  await lab.settle(server);
  expect((await readSteps(lab))[1]).toMatchObject({ kind: 'REMOVE', phase: 'DONE' });
});

test('a transfer waits for a backup in the target cluster', async () => {
  const lab = await openSites({ links: [northToSouth({ templates: pick('debian-12') })] });
  onTestFinished(() => lab.close());
  const finish = await runUntil(lab, 'qmigrate');
  await lab.simulator.control({ ...backup, cluster: 'south', node: 'south1' });
  await finish();
  expect((await readSteps(lab))[0]).toMatchObject({ phase: 'DONE', errorCode: null });
  expect(listGuests(lab, 'south')).toContainEqual(
    expect.objectContaining({ name: 'debian-12', template: true }),
  );
});

test('a cancelled build deletes its VM after the backup', async () => {
  const lab = await openBuildLab({ source: { bootTest: false } });
  const run = await lab.buildUntil(() =>
    lab.state().tasks.some(({ type, exitStatus }) => type === 'qmconfig' && exitStatus === 'OK'),
  );
  const findVm = () => lab.state().guests.find(({ vmid }) => vmid === 100);
  await lab.environment.simulator.control({ ...backup, node: findVm()?.node ?? '' });
  await lab.server().jobs.cancel(run.id);
  await lab.settle();
  expect(findVm()).toBeUndefined();
});

describe('a replica that a broken migration has left locked', () => {
  async function breakMigration() {
    const lab = await open();
    await lab.simulator.control({ do: 'fault-on', fault: { kind: 'migration-breaks', when: 'late' } });
    const server = lab.boot();
    await lab.settle(server);
    expect(await readSteps(lab)).toMatchObject([{ phase: 'FAILED', errorCode: 'STALE_LOCK', vmid: 100 }]);
    return { ...lab, replicator: server.replicator };
  }

  test('is reported until it is unlocked, although its copy is no longer wanted', async () => {
    const { store, clock, simulator, drive, replicator } = await breakMigration();
    const scanForLeftovers = async () => {
      await drive(clock.sleep(15_000).then(() => replicator.scan(clusterId)));
      return (await listProblems(store, clock)).filter(({ code }) => code === 'LEFTOVER_GUEST');
    };
    await simulator.control({ do: 'remove-guest', vmid: 9000 });
    expect((await scanForLeftovers()).map(withFirstRemedy)).toMatchObject([
      { commands: [expect.stringContaining('qm unlock 100')] },
    ]);
    await simulator.control({ do: 'set-guest', vmid: 100, config: { lock: null } });
    expect(await scanForLeftovers()).toEqual([]);
  });

  test('defers the removal of its original', async () => {
    const { store } = await breakMigration();
    expect(await findDependentBlocker(store.prisma, { clusterId, vmid: 9000 })).toMatchObject({
      code: 'BEING_COPIED',
    });
  });
});
