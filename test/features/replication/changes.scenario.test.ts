import { expect, test } from 'vitest';
import {
  createTestEnvironment,
  type TestEnvironment,
  type TestServer,
} from '../../support/environment/environment.ts';
import { cloneLinked } from './support/clone-linked.ts';
import { buildWorld, clusterId } from './support/small-world.ts';

async function withEnvironment(
  world: Parameters<typeof buildWorld>[0],
  work: (environment: TestEnvironment, server: TestServer) => Promise<void>,
): Promise<void> {
  const environment = await createTestEnvironment({ world: buildWorld({ storage: 'data', ...world }) });
  try {
    const server = environment.boot();
    await environment.settle(server);
    await work(environment, server);
  } finally {
    await environment.close();
  }
}

async function runOnce(environment: TestEnvironment, { jobs, replicator }: TestServer) {
  const [run] = (await environment.drive(replicator.request({ trigger: 'COMMAND' }))) ?? [];
  return environment.drive(jobs.finished(run?.id ?? 0));
}

const rebuilt = {
  smbios1: 'uuid=00000000-0000-4000-8000-00000000beef',
  meta: 'creation-qemu=9.0.2,ctime=1750000000',
};

test('replicas are replaced when their original is rebuilt', async () => {
  await withEnvironment({ nodes: 2, local: 0, shared: 1 }, async (environment, server) => {
    const { prisma } = environment.store;
    const old = await prisma.template.findFirstOrThrow({ where: { isReplica: true } });
    await environment.simulator.control({ do: 'set-guest', cluster: clusterId, vmid: 9500, config: rebuilt });
    // A scan can take up to ten minutes to reread a template that appears unchanged.
    await environment.clock.advance(700_000);
    const run = await runOnce(environment, server);
    expect(run).toMatchObject({ outcome: 'SUCCEEDED', stepsTotal: 1, stepsDone: 1 });
    const guests = environment.simulator.state().clusters[0]?.guests ?? [];
    expect(await prisma.template.findMany({ where: { state: 'PREVIOUS' } })).toMatchObject([
      { vmid: old.vmid },
    ]);
    expect(guests.filter(({ node, template }) => node === 'pve2' && template)).toHaveLength(2);
  });
});

test('replicas are replaced after their original is temporarily converted to a VM', async () => {
  await withEnvironment({ nodes: 2, local: 0, shared: 1 }, async (environment, server) => {
    const old = await environment.store.prisma.template.findFirstOrThrow({ where: { isReplica: true } });
    const setFlag = (template: '1' | null) =>
      environment.simulator.control({
        do: 'set-guest',
        cluster: clusterId,
        vmid: 9500,
        config: { template },
      });
    await setFlag(null);
    await environment.clock.advance(60_000);
    await runOnce(environment, server);
    await setFlag('1');
    await environment.clock.advance(60_000);
    const run = await runOnce(environment, server);
    expect(run).toMatchObject({ outcome: 'SUCCEEDED', stepsTotal: 1, stepsDone: 1 });
    const rows = await environment.store.prisma.template.findMany({ where: { isReplica: true } });
    expect(rows.filter(({ state }) => state === 'PRESENT').map(({ vmid }) => vmid)).not.toContain(old.vmid);
    const clones = () => environment.simulator.state().clusters[0]?.counts.clones;
    expect(clones()).toBe(2);
    await runOnce(environment, server);
    expect(clones()).toBe(2);
  });
});

test('an outdated replica that has linked clones is kept after its replacement is created', async () => {
  await withEnvironment({ nodes: 2, local: 0, shared: 1 }, async (environment, server) => {
    const old = await environment.store.prisma.template.findFirstOrThrow({ where: { isReplica: true } });
    await cloneLinked(environment, server, old.vmid);
    await environment.simulator.control({ do: 'set-guest', cluster: clusterId, vmid: 9500, config: rebuilt });
    await environment.clock.advance(700_000);
    await runOnce(environment, server);
    const rows = await environment.store.prisma.template.findMany({
      where: { node: 'pve2', isReplica: true },
    });
    expect(
      rows
        .map(({ vmid, state }) => [vmid === old.vmid, state])
        .sort(([, a], [, b]) => (String(a) < String(b) ? 1 : -1)),
    ).toEqual([
      [true, 'PREVIOUS'],
      [false, 'PRESENT'],
    ]);
    // Two replicas and the linked clone.
    const clones = () => environment.simulator.state().clusters[0]?.counts.clones;
    expect(clones()).toBe(3);
    environment.clock.skip(8 * 86_400_000);
    await runOnce(environment, server);
    expect(await environment.drive(server.replicator.plan({}))).toMatchObject([
      { keep: [{ vmid: old.vmid, cause: 'EXPIRED', reasonCode: 'HAS_LINKED_CLONES' }] },
    ]);
    expect(clones()).toBe(3);
  });
});

test('replication skips an offline node until the node is back online', async () => {
  await withEnvironment({ nodes: 3, local: 0, shared: 1 }, async (environment, server) => {
    const { prisma } = environment.store;
    const off = await environment.simulator.control({
      do: 'fault-on',
      cluster: clusterId,
      fault: { kind: 'node-off', node: 'pve3' },
    });
    await environment.clock.advance(400_000);
    const source = { key: 'scsi0', storage: 'nas', size: 2 ** 30, data: 2 ** 20, format: 'qcow2' } as const;
    const template = { vmid: 9600, node: 'pve1', name: 'late', template: true, disks: [source] };
    await environment.simulator.control({ do: 'add-guest', cluster: clusterId, guest: template });
    await environment.clock.advance(20_000);
    await runOnce(environment, server);
    expect(await prisma.template.count({ where: { state: 'MISSING' } })).toBe(0);
    expect(await prisma.replicationStep.count({ where: { targetNode: 'pve3', sourceVmid: 9600 } })).toBe(0);
    expect(await prisma.template.count({ where: { sourceVmid: 9600 } })).toBe(1);

    await environment.simulator.control({ do: 'fault-off', cluster: clusterId, id: off.fault });
    await environment.clock.advance(20_000);
    await runOnce(environment, server);
    expect(await prisma.template.count({ where: { sourceVmid: 9600, node: 'pve3' } })).toBe(1);
  });
});

test('replication waits until a backup releases its lock on the source template', async () => {
  const environment = await createTestEnvironment({
    world: buildWorld({ storage: 'data', nodes: 2, local: 0, shared: 1 }),
  });
  try {
    const fault = { kind: 'guest-locked', vmid: 9500, lock: 'backup' } as const;
    const on = await environment.simulator.control({ do: 'fault-on', cluster: clusterId, fault });
    const server = environment.boot();
    await environment.settle(server);
    expect(environment.simulator.state().clusters[0]?.counts.clones).toBe(0);
    await environment.simulator.control({ do: 'fault-off', cluster: clusterId, id: on.fault });
    await runOnce(environment, server);
    expect(environment.simulator.state().clusters[0]?.counts.clones).toBe(1);
  } finally {
    await environment.close();
  }
});
