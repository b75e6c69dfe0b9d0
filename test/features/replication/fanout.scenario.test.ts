import { expect, onTestFinished, test } from 'vitest';
import { estimateRunEnd, type StepRow } from '../../../src/jobs/index.ts';
import type { Simulator } from '../../../src/simulator/simulator.ts';
import { workloads } from '../../campaigns/fault/sources/workloads.ts';
import { createTestEnvironment, type EnvironmentOptions } from '../../support/environment/environment.ts';
import { buildStepData } from './support/rows.ts';
import { buildWorld, machine } from './support/small-world.ts';

type ControlStep = Parameters<Simulator['control']>[0];

/** Opens a cluster with original 9000 on pve1. The first replica gets VMID 100 on pve2. */
async function open(nodes: number, options: Partial<EnvironmentOptions> = {}) {
  const lab = await createTestEnvironment({
    world: buildWorld({ storage: 'data', nodes, shared: 0 }),
    ...options,
  });
  onTestFinished(() => lab.close());
  const control = (step: ControlStep) => lab.drive(lab.simulator.control(step));
  /** Runs replication, applies `change` once a step matches `when`, and returns the run's copy steps. */
  async function run({
    policy,
    when,
    change,
  }: { policy?: object; when?: (step: StepRow) => boolean; change?: ControlStep } = {}) {
    await lab.drive(lab.clock.sleep(60_000));
    const server = lab.boot({ policy });
    const stop = server.jobs.events.on('step', (step) => {
      if (!change || !when?.(step)) return;
      stop();
      void lab.simulator.control(change);
    });
    await lab.settle(server);
    await lab.drive(server.jobs.stop());
    const { id } = await lab.store.prisma.replicationRun.findFirstOrThrow({ orderBy: { id: 'desc' } });
    return (await server.jobs.steps(id)).filter(({ kind }) => kind === 'REPLICA');
  }
  return { ...lab, control, run };
}

function listRoutes(steps: readonly StepRow[]): string[] {
  return steps.map(({ cloneSourceNode, targetNode, phase }) => `${cloneSourceNode}>${targetNode} ${phase}`);
}

const isCloningReplica = ({ phase, cloneSourceVmid, upid }: StepRow) =>
  phase === 'CLONING' && cloneSourceVmid === 100 && upid !== null;
const withoutLastNode = { nodes: { exclude: ['pve3'] } };

test('a copy has no tags as a template, and gets its regular name last, even if its step is lost', async () => {
  const seen = new Set<string>();
  const findCopy = () =>
    lab.simulator
      .snapshot()
      .clusters[0]?.guests.find(({ config }) => config?.['name']?.includes('debian-replica'));
  const lab = await open(2, {
    onRequest: () => {
      const { name, template, tags } = findCopy()?.config ?? {};
      if (name) seen.add(`${name.replace(/\d+/, 'N')}${template ? ` template ${tags ?? 'untagged'}` : ''}`);
    },
  });
  await lab.control({ do: 'set-guest', vmid: 9000, config: { name: 'debian', tags: 'gold' } });
  await lab.run();
  expect([...seen]).toEqual([
    'incomplete-N-debian-replica',
    'incomplete-N-debian-replica template untagged',
    'debian-replica template untagged',
  ]);

  const vmid = findCopy()?.vmid ?? 0;
  await lab.control({ do: 'set-guest', vmid, config: { name: `debian-replica-incomplete-${vmid}` } });
  await lab.store.prisma.replicationStep.deleteMany();
  expect(await lab.run()).toEqual([]);
  expect(findCopy()?.config?.['name']).toBe('debian-replica');
});

test('completed replicas are used as sources for further clones', async () => {
  const lab = await open(4);
  const tree = ['pve1>pve2 DONE', 'pve1>pve3 DONE', 'pve2>pve4 DONE'];
  expect(listRoutes(await lab.run())).toEqual(tree);

  await lab.control({ do: 'set-guest', vmid: 9000, config: { meta: 'ctime=1730000000' } });
  const steps = await lab.run();
  expect(listRoutes(steps)).toEqual(tree);
  expect(steps[2]?.cloneSourceVmid).toBe(steps[0]?.vmid);
  const replica = { sourceVmid: 9000, sourceNode: 'pve1', state: 'PRESENT', integrity: 'VERIFIED' };
  expect(await lab.store.prisma.template.findMany({ where: { isReplica: true } })).toMatchObject([
    { state: 'PREVIOUS' },
    replica,
    replica,
    replica,
  ]);
});

test('completed container replicas are used as sources for further clones', async () => {
  const disks = [{ key: 'rootfs', storage: 'data', size: 2 ** 30, data: 2 ** 28 }];
  const config = { net0: 'name=eth0,bridge=vmbr0,hwaddr=BC:24:11:00:00:01,ip=dhcp,type=veth' };
  const world = buildWorld({
    storage: 'data',
    nodes: 4,
    local: 0,
    shared: 0,
    foreign: [{ vmid: 9000, type: 'lxc', node: 'pve1', name: 'alpine', template: true, config, disks }],
  });
  for (const storage of world.clusters[0]?.storages ?? []) storage.content = ['rootdir'];
  const lab = await open(4, { world });
  expect(listRoutes(await lab.run())).toEqual(['pve1>pve2 DONE', 'pve1>pve3 DONE', 'pve2>pve4 DONE']);
  expect(await lab.store.prisma.template.count({ where: { sourceVmid: 9000, integrity: 'VERIFIED' } })).toBe(
    3,
  );
});

test('replicas of a link copy are used as sources after a single transfer', async () => {
  const lab = await open(5, await workloads.links.prepare());
  await lab.run();
  // Unlike the application, the environment does not queue a run in the target cluster after a transfer.
  await lab.run();
  const [transfer, ...copies] = await lab.store.prisma.replicationStep.findMany({ orderBy: { id: 'asc' } });
  expect(transfer).toMatchObject({ kind: 'TRANSFER', phase: 'DONE' });
  const copy = { kind: 'REPLICA', clusterId: 'south', phase: 'DONE', sourceVmid: transfer?.remoteVmid };
  expect(copies).toMatchObject([copy, copy, copy, copy]);
  expect(copies.map(({ cloneSourceVmid }) => cloneSourceVmid)).toContain(copies[0]?.vmid);
});

const changes: [string, ControlStep][] = [
  ['edited', { do: 'set-guest', vmid: 100, config: { memory: '64' } }],
  ['replaced', { do: 'set-guest', vmid: 100, config: { meta: 'ctime=1730000000' } }],
  [
    'given another disk',
    { do: 'set-guest', vmid: 100, config: { scsi0: 'data:200/vm-200-disk-0.qcow2,size=1G' } },
  ],
  ['made a regular guest', { do: 'set-guest', vmid: 100, config: { template: null } }],
  ['deleted', { do: 'remove-guest', vmid: 100 }],
];

test.each(changes)('a clone is discarded if its source replica is %s during the copy', async (_, change) => {
  const lab = await open(4);
  const [, , last] = await lab.run({ when: isCloningReplica, change });
  expect(last?.phase).toBe('DONE');
  expect(last?.cloneSourceNode).not.toBe('pve2');
});

test('a replica that is edited after its creation is not cloned', async () => {
  const lab = await open(4);
  const steps = await lab.run({
    when: ({ phase }) => phase === 'DONE',
    change: { do: 'set-guest', vmid: 100, config: { memory: '64' } },
  });
  expect(steps.map(({ phase }) => phase)).toEqual(['DONE', 'DONE', 'DONE']);
  expect(steps[2]?.cloneSourceNode).not.toBe('pve2');
  expect(lab.simulator.state().clusters[0]?.counts.clones).toBe(3);
});

test("a replica is used as the clone source while the original's node is offline", async () => {
  const lab = await open(3);
  await lab.control({ do: 'set-guest', vmid: 9000, config: { tags: 'gold' } });
  await lab.run({ policy: withoutLastNode });
  await lab.control({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve1' } });
  expect(await lab.run({ policy: { templates: { exclude: { tags: ['gold'] } } } })).toEqual([]);
  expect(await lab.run()).toMatchObject([
    { phase: 'DONE', cloneSourceVmid: 100, sourceVmid: 9000, targetNode: 'pve3' },
  ]);
});

test('the same run uses another source if the source node goes offline during a copy', async () => {
  const lab = await open(4);
  const steps = await lab.run({
    when: ({ phase, cloneSourceVmid }) => phase === 'MIGRATING' && cloneSourceVmid === 100,
    change: { do: 'fault-on', fault: { kind: 'node-off', node: 'pve2' } },
  });
  expect(listRoutes(steps).slice(2)).toEqual(['pve2>pve4 FAILED', 'pve1>pve4 DONE']);
  expect(await lab.run()).toEqual([]);

  await lab.control({ do: 'fault-off' });
  expect(listRoutes(await lab.run())).toEqual(['pve2>pve4 CANCELLED']);
  expect(lab.simulator.state().clusters[0]?.guests).toHaveLength(5);
});

test("a replica takes over if the original's node goes offline during the only copy of a run", async () => {
  const lab = await open(3);
  await lab.run({ policy: withoutLastNode });
  const steps = await lab.run({
    when: ({ phase, upid }) => phase === 'CLONING' && upid !== null,
    change: { do: 'fault-on', fault: { kind: 'node-off', node: 'pve1' } },
  });
  expect(listRoutes(steps)).toEqual(['pve1>pve3 FAILED', 'pve2>pve3 DONE']);
});

test('a replaced replica is kept and reported while a possible linked clone cannot be read', async () => {
  let isUnreadable = true;
  const lab = await open(2, {
    policy: { keepPreviousDays: 0 },
    // Only a guest on the replica's node can be a linked clone of it.
    world: buildWorld({ storage: 'data', nodes: 2, shared: 0, foreign: [machine(200, 'pve2')] }),
    injectFaults: (transport) => (request) =>
      isUnreadable && request.path.includes('/qemu/200/config')
        ? Promise.resolve({ status: 500, reason: 'VM is locked (backup)', body: '' })
        : transport(request),
  });
  await lab.run();
  await lab.control({ do: 'set-guest', vmid: 9000, config: { meta: 'ctime=1730000000' } });
  expect(listRoutes(await lab.run())).toEqual(['pve1>pve2 DONE']);
  expect(await lab.drive(lab.boot().replicator.plan({}))).toMatchObject([
    { remove: [], keep: [{ vmid: 100, reasonCode: 'CHECK_FAILED' }] },
  ]);

  isUnreadable = false;
  await lab.run();
  expect(await lab.store.prisma.template.count({ where: { vmid: 100 } })).toBe(0);
});

test('the time estimate for a run assumes that new replicas become clone sources', async () => {
  const lab = await open(8);
  const server = lab.boot();
  const estimates: number[] = [];
  server.jobs.events.on('run', (run) => {
    // At this rate, each of the seven copies takes one second.
    const measured = { ...run, bytesPerSecond: Number(run.bytesTotal) / 7, progressAt: new Date(0) };
    if (run.bytesTotal > 0n) estimates.push(estimateRunEnd(measured, 0) ?? 0);
  });
  await lab.drive(
    server.jobs.start().then(() => server.jobs.settled()),
    () => estimates.length > 0,
  );
  expect(estimates[0]).toBe(3000);
});

test('a replica is not removed while a step of another run clones it', async () => {
  const lab = await open(2, { policy: { keepPreviousDays: 0 } });
  await lab.run();
  const { replicationStep } = lab.store.prisma;
  await replicationStep.create({
    data: buildStepData({ id: 50, kind: 'CLASS_BASE', phase: 'CLONING', cloneSourceVmid: 100 }),
  });
  await lab.control({ do: 'set-guest', vmid: 9000, config: { meta: 'ctime=1730000000' } });
  await lab.run();
  expect(await replicationStep.findFirst({ where: { kind: 'REMOVE' } })).toMatchObject({
    vmid: 100,
    errorCode: 'BEING_COPIED',
  });
});
