import { afterEach, expect, test } from 'vitest';
import { readLeftoverGuests } from '../../../src/features/status/operations.ts';
import {
  createTestEnvironment,
  type TestEnvironment,
  type TestServer,
} from '../../support/environment/environment.ts';
import { buildWorld, clusterId } from './support/small-world.ts';

let environment: TestEnvironment | undefined;

afterEach(() => environment?.close());

async function open(world: ReturnType<typeof buildWorld>): Promise<TestEnvironment> {
  environment = await createTestEnvironment({ world });
  return environment;
}

async function runOnce(lab: TestEnvironment, { jobs, replicator }: TestServer) {
  const [run] = (await lab.drive(replicator.request({ trigger: 'COMMAND' }))) ?? [];
  return lab.drive(jobs.finished(run?.id ?? 0));
}

function guestsOn(lab: TestEnvironment, node: string) {
  return lab.simulator.state().clusters[0]?.guests.filter((guest) => guest.node === node) ?? [];
}

test('container templates are replicated from both local and shared storage', async () => {
  const world = buildWorld({ nodes: 2, local: 0, shared: 0 });
  const [cluster] = world.clusters;
  const content = ['images', 'rootdir'];
  cluster?.storages?.push({ id: 'thin', type: 'lvmthin', content }, { id: 'ceph', type: 'rbd', content });
  for (const [vmid, storage] of [[9700, 'thin'] as const, [9800, 'ceph'] as const]) {
    const config = { ostype: 'debian', net0: `name=eth0,bridge=vmbr0,hwaddr=BC:24:11:00:00:${vmid / 100}` };
    const disks = [{ key: 'rootfs', storage, size: 2 ** 30, data: 2 ** 28 }];
    cluster?.guests?.push({
      vmid,
      type: 'lxc',
      node: 'pve1',
      name: `ct-${vmid}`,
      template: true,
      config,
      disks,
    });
  }
  const lab = await open(world);
  await lab.settle(lab.boot());
  const copies = guestsOn(lab, 'pve2').map(({ type, name, template }) => ({ type, name, template }));
  expect(copies).toEqual(
    ['ct-9700-replica', 'ct-9800-replica'].map((name) => ({ type: 'lxc', name, template: true })),
  );
});

test('a killed clone task is retried only after the locked guest is removed', async () => {
  const lab = await open(buildWorld({ nodes: 2, local: 0, shared: 1 }));
  const fault = { kind: 'worker-killed', type: 'qmclone', afterMs: 1000, times: 1 } as const;
  await lab.simulator.control({ do: 'fault-on', cluster: clusterId, fault });
  const server = lab.boot();
  await lab.settle(server);
  const [step] = await lab.store.prisma.replicationStep.findMany();
  expect(step).toMatchObject({ phase: 'FAILED', errorCode: 'STALE_LOCK' });
  expect(step?.errorMessage).toMatch(
    new RegExp(`Run "qm config .* && qm unlock ${step?.vmid}[^"]*" as root on pve1`),
  );

  await runOnce(lab, server);
  expect(await lab.store.prisma.replicationStep.count()).toBe(1);
  expect(guestsOn(lab, 'pve2')).toHaveLength(0);

  const vmid = step?.vmid ?? 0;
  // The guest is reported by itself only once the problem of its copy is gone.
  expect(await readLeftoverGuests(lab.store, [clusterId], lab.clock)).toEqual([]);
  const where = { isReplica: false };
  await lab.store.prisma.template.updateMany({ where, data: { integrity: 'UNTRUSTED' } });
  expect(await readLeftoverGuests(lab.store, [clusterId], lab.clock)).toMatchObject([
    { code: 'LEFTOVER_GUEST', vmid },
  ]);
  await lab.store.prisma.template.updateMany({ where, data: { integrity: 'VERIFIED' } });

  await lab.simulator.control({ do: 'remove-guest', cluster: clusterId, vmid });
  expect(await runOnce(lab, server)).toMatchObject({ outcome: 'SUCCEEDED', stepsDone: 1 });
  expect(guestsOn(lab, 'pve2').map(({ template }) => template)).toEqual([true]);
});

test('a clone that was interrupted before its cloud-init drive is made again', async () => {
  const world = buildWorld({ nodes: 2, local: 1, shared: 0 });
  // Drives are cloned in alphabetical order, so this one follows the system disk, as in a built template.
  const drive = { key: 'scsi1', storage: 'local-lvm', size: '4M', cloudinit: true };
  world.clusters[0]?.guests?.[0]?.disks?.push(drive);
  const lab = await open(world);
  const { control } = lab.simulator;
  const server = lab.boot();
  const findPartial = () => guestsOn(lab, 'pve1').find(({ lock, config }) => lock && 'scsi0' in config);
  const work = server.jobs.start().then(() => server.jobs.settled());
  await lab.drive(work, () => findPartial() !== undefined);
  await control({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve1' } });
  await control({ do: 'fault-off', kind: 'node-off' });
  await lab.drive(work);
  const { vmid = 0, config } = findPartial() ?? {};
  expect(config).not.toHaveProperty('scsi1');

  await control({ do: 'set-guest', vmid, config: { lock: null } });
  expect(await runOnce(lab, server)).toMatchObject({ outcome: 'SUCCEEDED' });
  const [replica] = guestsOn(lab, 'pve2');
  expect(replica).toMatchObject({
    template: true,
    config: { scsi1: expect.stringContaining(`vm-${replica?.vmid}-cloudinit`) },
  });
  expect(guestsOn(lab, 'pve1')).toHaveLength(2);
});

test('replication chooses another VMID if a different client takes the allocated VMID first', async () => {
  const lab = await open(buildWorld({ nodes: 2, local: 0, shared: 1 }));
  const fault = { kind: 'vmid-taken', where: 'other-node', times: 1 } as const;
  await lab.simulator.control({ do: 'fault-on', cluster: clusterId, fault });
  await lab.settle(lab.boot());
  const [step] = await lab.store.prisma.replicationStep.findMany();
  expect(step).toMatchObject({ phase: 'DONE' });
  const others = lab.simulator.state().clusters[0]?.guests.filter(({ vmid }) => vmid === 100) ?? [];
  expect(others.map(({ template }) => template)).toEqual([false]);
  expect(step?.vmid).not.toBe(100);
});

test('a permission error causes both the step and the run to fail', async () => {
  const lab = await open(buildWorld({ nodes: 2, local: 0, shared: 1 }));
  const fault = {
    kind: 'refuse',
    method: 'POST',
    path: '/clone$',
    status: 403,
    reason: 'Permission check failed',
  } as const;
  await lab.simulator.control({ do: 'fault-on', cluster: clusterId, fault });
  await lab.settle(lab.boot());
  const [step] = await lab.store.prisma.replicationStep.findMany();
  expect(step).toMatchObject({ phase: 'FAILED', errorCode: 'FORBIDDEN', vmid: null });
  const [run] = await lab.store.prisma.replicationRun.findMany();
  expect(run).toMatchObject({ outcome: 'FAILED', errorCode: 'FORBIDDEN' });
});

test('replication is postponed to a later run while the cluster has no quorum', async () => {
  const lab = await open(buildWorld({ nodes: 2, local: 0, shared: 1 }));
  const { fault } = await lab.simulator.control({
    do: 'fault-on',
    cluster: clusterId,
    fault: { kind: 'no-quorum' },
  });
  const server = lab.boot();
  await lab.settle(server);
  const [run] = await lab.store.prisma.replicationRun.findMany();
  expect(run).toMatchObject({ outcome: 'FAILED', errorCode: 'NO_QUORUM', stepsTotal: 0 });
  await lab.simulator.control({ do: 'fault-off', cluster: clusterId, id: fault });
  expect(await runOnce(lab, server)).toMatchObject({ outcome: 'SUCCEEDED', stepsDone: 1 });
});

test('a running migration is not mistaken for a stale lock after database loss', async () => {
  const lab = await open(
    buildWorld({ storage: 'local-zfs', nodes: 2, local: 1, shared: 0, bytes: 8 * 2 ** 30 }),
  );
  const first = lab.boot();
  const migrating = new Promise<void>((resolve) => {
    first.jobs.events.on('step', ({ phase, upid }) => {
      if (phase === 'MIGRATING' && upid !== null) resolve();
    });
  });
  void first.jobs.start();
  await lab.drive(migrating);
  first.lifetime.kill();
  await lab.forgetDatabase();
  const second = lab.boot();
  await lab.settle(second);
  const codes = (await lab.store.prisma.replicationStep.findMany()).map(({ errorCode }) => errorCode);
  expect(codes).not.toContain('STALE_LOCK');
  await runOnce(lab, second);
  expect(guestsOn(lab, 'pve2').map(({ template }) => template)).toEqual([true]);
  expect(lab.simulator.state().clusters[0]?.counts.clones).toBe(1);
});
