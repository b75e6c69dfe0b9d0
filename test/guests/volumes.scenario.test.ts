/** Tests what the rollback of a stopped migration deletes, keeps and reports. */
import { assert, describe, expect, onTestFinished, test } from 'vitest';
import { attachPartialVolumes } from '../../src/features/builds/handlers/guests.ts';
import type { BuildJob } from '../../src/features/builds/handlers/job.ts';
import { listProblems } from '../../src/features/status/index.ts';
import {
  findUnattachedVolumes,
  findPartialVolumes,
  findUnreferencedVolumes,
  formatCloneState,
  inspectVmid,
  readCloneState,
  readLeftoverVolumes,
} from '../../src/guests/index.ts';
import { stopTask } from '../../src/proxmox/endpoints/tasks.ts';
import type { ControlStepInput } from '../../src/simulator/control/schema.ts';
import { buildWorld, clusterId } from '../features/replication/support/small-world.ts';
import { createTestEnvironment } from '../support/environment/environment.ts';

const vmid = 100;
const partial = { storage: 'thin', node: 'pve2', name: 'vm-100-disk-0' };
const partialId = 'thin:vm-100-disk-0';
const backup = { name: 'backup/vzdump-qemu-100.vma', content: 'backup' };

/** Replicates a template until the migration of guest 100 has created its volume on pve2. */
async function openMigration(type: 'qemu' | 'lxc' = 'qemu', content = ['images', 'rootdir'], nodes = 2) {
  const world = buildWorld({ storage: 'data', nodes, local: 1, shared: 0, foreign: [] });
  const [cluster] = world.clusters;
  assert(cluster);
  const disks = [{ key: type === 'qemu' ? 'scsi0' : 'rootfs', storage: 'thin', size: '2G', data: '2G' }];
  cluster.storages = [{ id: 'thin', type: 'lvmthin', content }];
  cluster.guests = cluster.guests?.map((guest) => ({
    ...guest,
    type,
    disks,
    ...(type === 'lxc' && { config: {} }),
  }));
  let afterRequest = () => {};
  let creations = 0;
  const lab = await createTestEnvironment({
    world,
    policy: { nodes: { include: ['pve1', 'pve2'] } },
    onRequest: ({ method, path }) => {
      if (method === 'POST' && path.endsWith('/qemu')) creations += 1;
      afterRequest();
    },
  });
  onTestFinished(() => lab.close());
  const { simulator, store, drive } = lab;
  const { control } = simulator;
  const { jobs, replicator, clients } = lab.boot();
  const volumes = () => simulator.snapshot().clusters[0]?.volumes.filter((item) => item.vmid === vmid) ?? [];
  const findPartial = () => volumes().find(({ node }) => node === 'pve2');
  const guest = () => simulator.state().clusters[0]?.guests.find((item) => item.vmid === vmid);
  await drive(
    jobs.start().then(() => jobs.settled()),
    () => findPartial() !== undefined,
  );
  await drive(lab.clock.sleep(500));
  const createdAt = findPartial()?.createdAt ?? 0;
  const step = await store.prisma.replicationStep.findFirstOrThrow();
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- The searches for volumes read only these fields.
  const job = { client: clients.get(clusterId), step } as BuildJob;
  return {
    ...lab,
    control,
    replicator,
    job,
    guest,
    volumes,
    createdAt,
    countCreations: () => creations,
    /** Adds a user's volume, which differs from the partial one only by `change`. */
    addVolume: (change: object): ControlStepInput => ({
      do: 'add-volume',
      volume: { ...partial, vmid, format: 'raw', size: '4M', image: 'by hand', createdAt, ...change },
    }),
    /** Acts once, between two requests of the server. */
    when: (moment: 'deleted' | 'held', ...actions: ControlStepInput[]) => {
      afterRequest = () => {
        const isDue = moment === 'deleted' ? !guest() : guest()?.config['unused0'] && !guest()?.lock;
        if (isDue) for (const action of actions.splice(0)) void control(action);
      };
    },
    cancel: () => drive(jobs.cancel(step.runId).then(() => jobs.settled())),
    /** Stops the running migration, as a person would in Proxmox, and waits until a retry has created a volume. */
    interrupt: async () => {
      const count = volumes().length;
      const { upid } = await store.prisma.replicationStep.findFirstOrThrow();
      await drive(stopTask(job.client, upid ?? ''));
      await drive(jobs.settled(), () => volumes().length > count);
      await drive(lab.clock.sleep(500));
    },
    finish: () => drive(jobs.settled()),
    reported: () => readLeftoverVolumes(store.prisma, [clusterId]),
    inspect: async () => {
      const found = await drive(inspectVmid(job.client, vmid));
      assert(found?.state === 'present');
      return found;
    },
  };
}

describe('a rollback', () => {
  test.each(['qemu', 'lxc'] as const)(
    'deletes only the volume that the %s migration created',
    async (type) => {
      const lab = await openMigration(type);
      await lab.control(lab.addVolume({ name: 'vm-100-disk-7' }));
      await lab.cancel();
      expect(lab.guest()).toBeUndefined();
      expect(lab.volumes()).toMatchObject([{ image: 'by hand' }]);
      expect(await lab.reported()).toMatchObject([{ volume: 'thin:vm-100-disk-7', isProven: false }]);
      const problem = (await listProblems(lab.store, lab.clock)).find(
        ({ code }) => code === 'UNREFERENCED_VOLUMES',
      );
      expect(problem?.message).toContain('unknown');
    },
  );

  test('reports the volumes on a storage for containers only, until they are gone', async () => {
    const lab = await openMigration('lxc', ['rootdir']);
    await lab.control(lab.addVolume({ name: 'vm-100-disk-7' }));
    await lab.cancel();
    await lab.drive(lab.replicator.scan(clusterId));
    expect(await lab.reported()).toMatchObject([{ volume: partialId, isProven: true }, { isProven: false }]);
    await lab.control({ do: 'remove-volume', ...partial });
    await lab.drive(lab.replicator.scan(clusterId));
    expect(await lab.reported()).toMatchObject([{ isProven: false }]);
  });

  test('does not take a backup for an unused disk', async () => {
    const lab = await openMigration();
    await lab.control(lab.addVolume({ ...backup, node: 'pve1' }));
    expect(await lab.drive(findUnattachedVolumes(lab.job, await lab.inspect()))).toEqual([]);
    await lab.cancel();
    expect(await lab.reported()).toEqual([]);
  });

  test('keeps the volume if the task log cannot be read, and reports that error', async () => {
    const lab = await openMigration();
    const fault = { kind: 'refuse', status: 403, reason: 'Permission check failed', path: '/log' } as const;
    await lab.control({ do: 'fault-on', fault });
    await lab.cancel();
    expect(lab.volumes()).toHaveLength(1);
    const problems = await listProblems(lab.store, lab.clock);
    expect(problems.find(({ code }) => code === 'UNREFERENCED_VOLUMES')?.message).toContain(fault.reason);
  });

  test('deletes the volume of a task that has ended, even if the request to stop it fails', async () => {
    const lab = await openMigration();
    const fault = { kind: 'refuse', status: 500, reason: 'no', method: 'DELETE', path: '/tasks/' } as const;
    await lab.control({ do: 'fault-on', fault });
    await lab.control({ do: 'kill-worker', upid: lab.job.step.upid ?? '' });
    await lab.control({ do: 'set-guest', vmid, config: { lock: null } });
    await lab.cancel();
    expect(lab.volumes()).toEqual([]);
  });

  test.each([
    ['age', { createdAt: 2_000_000_000 }],
    ['name', { name: 'vm-100-disk-7' }],
    ['node', { node: 'pve1' }],
  ])('keeps a volume that differs from the proven one in its %s', async (_, change) => {
    const lab = await openMigration();
    lab.when('deleted', { do: 'remove-volume', ...partial }, lab.addVolume(change));
    await lab.cancel();
    expect(lab.countCreations()).toBe(0);
    expect(lab.volumes()).toMatchObject([{ image: 'by hand' }]);
    expect(await lab.reported()).toMatchObject([{ isProven: false }]);
  });

  test('requests no holder once another guest has the VMID', async () => {
    const lab = await openMigration();
    lab.when('deleted', { do: 'add-guest', guest: { vmid, node: 'pve2', name: 'payroll' } });
    await lab.cancel();
    expect(lab.countCreations()).toBe(0);
    expect(lab.guest()).toMatchObject({ name: 'payroll' });
    expect(await lab.reported()).toMatchObject([{ volume: partialId, isProven: true }]);
  });

  test('requests the holder only once', async () => {
    const lab = await openMigration();
    await lab.control({
      do: 'fault-on',
      fault: { kind: 'task-fails', type: 'qmcreate', message: 'no', times: 1 },
    });
    await lab.cancel();
    expect(lab.countCreations()).toBe(1);
    expect(await lab.reported()).toMatchObject([{ volume: partialId, isProven: true }]);
  });

  test.each([
    { kind: 'task-fails', type: 'qmcreate', message: 'condition 4711' },
    { kind: 'refuse', status: 403, reason: 'condition 4711', method: 'POST', path: '/qemu' },
  ] as const)('reports why the holder was not created ($kind)', async (fault) => {
    const lab = await openMigration();
    await lab.control({ do: 'fault-on', fault });
    await lab.cancel();
    expect(await listProblems(lab.store, lab.clock)).toContainEqual(
      expect.objectContaining({ code: 'UNREFERENCED_VOLUMES', message: expect.stringContaining('4711') }),
    );
  });

  test.each<[string, object, 'lxc'?]>([
    ['has other notes', { config: { description: 'mine' } }],
    ['has moved', { node: 'pve1' }],
    ['has no disk', { config: { unused0: null } }],
    ['uses the volume', { config: { unused0: null, scsi0: partialId } }],
    ['has another volume', { config: { unused1: 'thin:vm-100-disk-7' } }],
    ['follows a container and has a new disk', { config: { scsi0: 'thin:vm-100-disk-7' } }, 'lxc'],
    ['is protected', { config: { protection: '1' } }],
    ['was started', { running: true }],
  ])('keeps a holder that %s', async (...[, change, type]) => {
    const lab = await openMigration(type);
    lab.when('held', { do: 'set-guest', vmid, ...change });
    await lab.cancel();
    expect(lab.guest()).toBeDefined();
    expect(lab.volumes()).toMatchObject([partial]);
  });

  test('waits for the backup of the holder', async () => {
    const lab = await openMigration();
    lab.when('held', { do: 'start-backup', node: 'pve2', msPerGuest: 60_000 });
    await lab.cancel();
    expect(lab.volumes()).toEqual([]);
  });
});

describe('a copy that is cancelled while its target is off, and retried', () => {
  async function cancelAndRetry(meanwhile: (createdAt: number) => ControlStepInput[]) {
    // The third node keeps the quorum.
    const lab = await openMigration('qemu', ['images'], 3);
    const replicate = async () => {
      await lab.drive(lab.replicator.request({ trigger: 'COMMAND', retry: true }));
      await lab.finish();
    };
    await lab.control({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve2' } });
    await lab.cancel();
    await replicate();
    expect(lab.volumes()).toMatchObject([partial]);
    await lab.control({ do: 'fault-off' });
    await lab.drive(lab.clock.sleep(60_000));
    for (const step of meanwhile(Math.floor(lab.clock.now() / 1000))) await lab.control(step);
    await replicate();
    return { ...lab, isLeft: lab.volumes().some(({ createdAt }) => createdAt === lab.createdAt) };
  }

  test('deletes its volume', async () => {
    const lab = await cancelAndRetry(() => []);
    expect([lab.isLeft, await lab.reported()]).toEqual([false, []]);
  });

  test('only reports the volume if another guest has had its VMID since', async () => {
    const task = { node: 'pve2', type: 'qmdestroy', id: String(vmid), exitStatus: 'OK' };
    const lab = await cancelAndRetry((time) => [
      { do: 'add-task', task: { ...task, startTime: time, endTime: time } },
    ]);
    expect([lab.isLeft, await lab.reported()]).toMatchObject([
      true,
      [{ volume: partialId, isProven: false }],
    ]);
  });
});

describe('a migration that is retried', () => {
  test.each(['qemu', 'lxc'] as const)(
    'reports the volumes of its earlier %s tasks as left behind',
    async (type) => {
      const lab = await openMigration(type);
      await lab.control(lab.addVolume({ name: 'vm-100-disk-7' }));
      await lab.interrupt();
      await lab.finish();
      expect(lab.guest()).toMatchObject({ node: 'pve2', template: true });
      const problems = await listProblems(lab.store, lab.clock);
      expect(problems).toMatchObject([
        { title: 'Volume left behind', summary: expect.stringContaining(partialId) },
        { title: 'Volume of unknown origin', summary: expect.stringContaining('disk-7') },
      ]);
      expect(lab.volumes()).toHaveLength(3);
    },
  );

  test('deletes the volumes of all its tasks in a rollback, and no other', async () => {
    const lab = await openMigration();
    await lab.control(lab.addVolume({ name: 'vm-100-disk-7' }));
    await lab.interrupt();
    await lab.cancel();
    expect(lab.volumes()).toMatchObject([{ image: 'by hand' }]);
  });

  test('does not claim a volume that has replaced its own', async () => {
    const lab = await openMigration();
    await lab.interrupt();
    await lab.control({ do: 'remove-volume', ...partial });
    await lab.control(lab.addVolume({ createdAt: 2_000_000_000 }));
    await lab.finish();
    expect(await lab.reported()).toMatchObject([{ volume: partialId, isProven: false }]);
  });
});

describe('the search for partial volumes', () => {
  test.each([
    ['on the source node', { node: 'pve1' }, false],
    ['on shared storage', { node: undefined }, true],
    ['that is older than the task', { createdAt: 1 }, false],
  ])('omits a namesake %s', async (_, change, shared) => {
    const { control, addVolume, drive, job } = await openMigration();
    await control({ do: 'set-storage', storage: { id: 'other', type: 'lvm', shared } });
    await control(addVolume({ storage: 'other', ...change }));
    const state = readCloneState(job.step);
    const { storages } = state.recipe;
    storages.push(...(shared ? ['other'] : storages.map((key) => key.replace('thin', 'other'))));
    const step = { ...job.step, cloneSourceNode: 'pve2', parameters: formatCloneState(state) };
    expect(await drive(findPartialVolumes(job, step))).toMatchObject([{ volume: partialId }]);
  });

  test('omits a volume that the guest uses', async () => {
    const { control, drive, job } = await openMigration();
    await control({ do: 'set-guest', vmid, node: 'pve2' });
    expect(await drive(findPartialVolumes(job, job.step))).toEqual([]);
  });

  test('ignores a task that wrote to another cluster', async () => {
    const { drive, job } = await openMigration();
    const state = readCloneState(job.step);
    assert(state.write);
    const parameters = formatCloneState({ ...state, write: { ...state.write, clusterId: 'other' } });
    expect(await drive(findPartialVolumes(job, { ...job.step, parameters }))).toEqual([]);
  });
});

test.each([
  ['is unchanged', 'pve2', {}, partialId],
  ['is on another node', 'pve1', {}, undefined],
  ['has changed since its inspection', 'pve2', { name: 'payroll' }, undefined],
])('what a build attaches for deletion to a VM that %s', async (_, node, config, expected) => {
  const { control, drive, job, inspect, guest } = await openMigration();
  await control({ do: 'kill-worker', upid: job.step.upid ?? '' });
  await control({ do: 'set-guest', vmid, node, config: { lock: null, scsi0: null, description: null } });
  const inspected = await inspect();
  await control({ do: 'set-guest', vmid, config });
  await drive(attachPartialVolumes(job, inspected));
  expect(guest()?.config['unused0']).toBe(expected);
});

test('a failure to read the guest does not hide the volumes that were listed', async () => {
  const lab = await openMigration();
  const fault = { kind: 'refuse', status: 400, reason: 'Parameter verification failed.' } as const;
  await lab.control({ do: 'fault-on', fault: { ...fault, path: `/${vmid}/config|/cluster/resources` } });
  await expect(lab.drive(findUnreferencedVolumes(lab.job, lab.job.step))).rejects.toMatchObject({
    code: 'PARAMETER',
  });
});
