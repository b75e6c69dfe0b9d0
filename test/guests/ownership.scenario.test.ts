/** Tests that replicas repurposed by users are preserved, although they still have a lineage marker. */
import { afterEach, describe, expect, test } from 'vitest';
import { formatMarker } from '../../src/inventory/lineage/marker.ts';
import { startGuest } from '../../src/proxmox/endpoints/guest-tasks.ts';
import type { WorldInput } from '../../src/simulator/world/schema.ts';
import {
  buildTemplate,
  buildWorld,
  clusterId,
  machine,
} from '../features/replication/support/small-world.ts';
import {
  createTestEnvironment,
  type TestEnvironment,
  type TestServer,
} from '../support/environment/environment.ts';

let environment: TestEnvironment | undefined;
afterEach(() => environment?.close());

const start = Date.UTC(2026, 0, 1);

async function open(
  world: WorldInput,
  policy: unknown = {},
): Promise<{ lab: TestEnvironment; server: TestServer }> {
  // Polling at the default interval would dominate the run time of the long simulated waits.
  environment = await createTestEnvironment({ world, policy });
  const server = environment.boot();
  await environment.settle(server);
  return { lab: environment, server };
}

async function change(
  lab: TestEnvironment,
  vmid: number,
  config: Record<string, string | null>,
): Promise<void> {
  await lab.simulator.control({ do: 'set-guest', cluster: clusterId, vmid, config });
  await lab.drive(lab.clock.sleep(60_000));
}

/** Advances the clock to `minutes` after the start, running any work that is due. */
function waitUntil(lab: TestEnvironment, minutes: number): Promise<void> {
  return lab.drive(lab.clock.sleep(start + minutes * 60_000 - lab.clock.now()));
}

async function replicate(lab: TestEnvironment, { jobs, replicator }: TestServer) {
  const [run] = (await lab.drive(replicator.request({ trigger: 'COMMAND' }))) ?? [];
  return lab.drive(jobs.finished(run?.id ?? 0));
}

function find(lab: TestEnvironment, vmid: number) {
  return lab.simulator.state().clusters[0]?.guests.find((guest) => guest.vmid === vmid);
}

const rebuilt = {
  smbios1: 'uuid=00000000-0000-4000-8000-00000000beef',
  meta: 'creation-qemu=9.0.2,ctime=1720000001',
};

// These tests simulate half an hour of polling.
describe('a replica whose removal waits for quiet hours to end', () => {
  const world = buildWorld({ nodes: 2, local: 0, shared: 1, bytes: 20 * 2 ** 30 });
  const policy = { quietHours: [{ from: '00:20', to: '00:50' }], keepPreviousDays: 0 };

  /** Starts a replacement just before quiet hours, so that the removal of replica 100 must wait. */
  async function holdRemoval() {
    const { lab, server } = await open(world, policy);
    await waitUntil(lab, 18);
    await change(lab, 9500, rebuilt);
    await lab.drive(server.replicator.request({ trigger: 'COMMAND' }));
    await waitUntil(lab, 30);
    const removal = () => lab.store.prisma.replicationStep.findFirst({ where: { kind: 'REMOVE' } });
    expect(await removal()).toMatchObject({ vmid: 100, phase: 'PLANNED' });
    return { lab, removal };
  }

  test('is kept if a user converts it to a VM in the meantime', async () => {
    const { lab, removal } = await holdRemoval();
    await change(lab, 100, { template: null, name: 'exam-server' });
    await waitUntil(lab, 55);
    expect(find(lab, 100)).toMatchObject({ template: false, name: 'exam-server' });
    expect(await removal()).toMatchObject({ phase: 'FAILED', errorCode: 'NOT_MANAGED' });
  });

  test('is removed if it is unchanged', async () => {
    const { lab, removal } = await holdRemoval();
    await waitUntil(lab, 55);
    expect(find(lab, 100)).toBeUndefined();
    expect(await removal()).toMatchObject({ phase: 'DONE' });
  });
});

test('removing a replica fails with NOT_MANAGED if the replica was converted to a VM', async () => {
  const { lab, server } = await open(buildWorld({ nodes: 2, local: 0, shared: 1, bytes: 2 ** 28 }));
  await lab.simulator.control({ do: 'set-guest', cluster: clusterId, vmid: 100, config: { template: null } });
  const request = { clusterId, vmids: [100], trigger: 'COMMAND', dryRun: true } as const;
  expect(await lab.drive(server.replicator.removeReplicas(request))).toMatchObject({
    remove: [],
    keep: [{ vmid: 100, reasonCode: 'NOT_MANAGED' }],
  });
});

test('replicas are not removed as orphans while their original is temporarily converted to a VM', async () => {
  const { lab, server } = await open(buildWorld({ nodes: 2, local: 0, shared: 1, bytes: 2 ** 28 }), {
    orphans: 'remove',
    keepPreviousDays: 0,
  });
  await change(lab, 9500, { template: null });
  await replicate(lab, server);
  expect(find(lab, 100)).toMatchObject({ template: true });
  await lab.simulator.control({ do: 'remove-guest', cluster: clusterId, vmid: 9500 });
  await lab.drive(lab.clock.sleep(60_000));
  await replicate(lab, server);
  expect(find(lab, 100)).toBeUndefined();
});

describe('after the database is lost, a replica that was converted to a VM', () => {
  async function loseDatabase(world: WorldInput, config: Record<string, string | null>, policy?: unknown) {
    const { lab, server } = await open(world, policy);
    expect(find(lab, 100)).toMatchObject({ template: true });
    await change(lab, 100, { template: null, ...config });
    await lab.drive(server.jobs.stop());
    await lab.forgetDatabase();
    const next = lab.boot();
    await lab.settle(next);
    await replicate(lab, next);
    return lab;
  }

  /** Builds a template on thick LVM, which has no base volumes. */
  function withoutBases(): WorldInput {
    const world = buildWorld({ nodes: 2, local: 0, shared: 0 });
    const [cluster] = world.clusters;
    const disk = { storage: 'thick', bytes: 2 ** 28 };
    const template = buildTemplate(9000, 'pve1', disk);
    const disks = template.disks?.map((item) => ({ ...item, format: 'raw' as const }));
    cluster?.storages?.push({ id: 'thick', type: 'lvm', content: ['images'], total: 2 ** 42 });
    cluster?.guests?.push({ ...template, disks });
    return world;
  }

  const shared = buildWorld({ nodes: 2, local: 0, shared: 1, bytes: 2 ** 28 });

  test.each([
    ['if it has base volumes', shared, {}, undefined],
    ['if it is protected', shared, { protection: '1' }, undefined],
    ['on a storage without base volumes', withoutBases(), {}, { fullCloneOnly: 'replicate' }],
  ])('is left unchanged %s', async (_title, world, config, policy) => {
    const lab = await loseDatabase(world, config, policy);
    expect(find(lab, 100)).toMatchObject({ template: false, node: 'pve2' });
    expect(find(lab, 101)).toMatchObject({ template: true, node: 'pve2' });
  });
});

describe('an incomplete copy', () => {
  test.each([
    ['starts it', { do: 'set-guest', vmid: 100, running: true }],
    ['takes a snapshot of it', { do: 'snapshot-guest', vmid: 100, name: 'mine' }],
  ] as const)('is not deleted if a user %s', async (_title, taken) => {
    const lab = await createTestEnvironment({ world: buildWorld({ nodes: 2, shared: 0, foreign: [] }) });
    environment = lab;
    const settling = lab.settle(lab.boot());
    while (find(lab, 100)?.config['scsi0'] === undefined || find(lab, 100)?.lock !== undefined)
      await lab.drive(lab.clock.sleep(500));
    await lab.simulator.control(taken);
    await settling;
    expect(find(lab, 100)).toMatchObject({ template: false });
    expect(find(lab, 101)).toMatchObject({ template: true, node: 'pve2' });
  });
});

test('restoring an old database does not undo the manual conversion of a replica to a VM', async () => {
  const { lab, server } = await open(buildWorld({ nodes: 2, local: 0, shared: 1, bytes: 2 ** 28 }));
  await lab.drive(server.jobs.stop());
  const { replicationRun, replicationStep } = lab.store.prisma;
  await replicationRun.updateMany({ data: { status: 'RUNNING', outcome: null, finishedAt: null } });
  await replicationStep.updateMany({ data: { phase: 'CONVERTING', finishedAt: null } });
  await change(lab, 100, { template: null, name: 'exam-server' });
  await lab.settle(lab.boot());
  expect(find(lab, 100)).toMatchObject({ template: false, name: 'exam-server' });
  expect(find(lab, 101)).toMatchObject({ template: true, node: 'pve2' });
});

test('a removal step from a restored database does not remove a newer copy with the same VMID', async () => {
  const world = buildWorld({ nodes: 2, local: 0, shared: 1, bytes: 2 ** 28 });
  const { lab, server } = await open(world, { vmidRange: { first: 100, last: 101 }, keepPreviousDays: 0 });
  // Replica 100 is replaced by 101. The range then wraps around, so 101 is replaced by a new 100.
  for (const [round, ctime] of [1_720_000_001, 1_720_000_002].entries()) {
    await change(lab, 9500, { meta: `creation-qemu=9.0.2,ctime=${ctime}` });
    await waitUntil(lab, 20 * (round + 1));
    await replicate(lab, server);
  }
  const { config } = find(lab, 100) ?? {};
  await lab.drive(server.jobs.stop());
  const { replicationRun, replicationStep } = lab.store.prisma;
  const old = await replicationStep.findFirstOrThrow({ where: { kind: 'REMOVE', vmid: 100 } });
  const again = { status: 'RUNNING', outcome: null, finishedAt: null } as const;
  await replicationRun.update({ where: { id: old.runId }, data: again });
  await replicationStep.update({ where: { id: old.id }, data: { phase: 'PLANNED', finishedAt: null } });
  await lab.settle(lab.boot());
  expect(config).toMatchObject({ template: '1' });
  expect(find(lab, 100)?.config).toEqual(config);
});

test('a replica is not deleted if a user has run it as a VM', async () => {
  const { lab, server } = await open(buildWorld({ nodes: 2, local: 0, shared: 1, bytes: 2 ** 28 }));
  const client = server.clients.get(clusterId);
  await change(lab, 100, { template: null, name: 'golden' });
  if (client) await lab.drive(startGuest(client, { kind: 'qemu', node: 'pve2', vmid: 100 }));
  await lab.simulator.control({ do: 'set-guest', vmid: 100, running: false, config: { template: '1' } });
  await change(lab, 9500, rebuilt);
  await waitUntil(lab, 20);
  await replicate(lab, server);
  // It is the only replica, so it first stays as the previous image.
  lab.clock.skip(8 * 86_400_000);
  await replicate(lab, server);
  expect(find(lab, 100)).toMatchObject({ template: true, name: 'golden' });
  const [plan] = (await lab.drive(server.replicator.plan({}))) ?? [];
  expect(plan?.keep).toMatchObject([{ vmid: 100, reasonCode: 'NOT_MANAGED' }]);
});

describe('an untracked incomplete copy', () => {
  const generation = 'f'.repeat(16);
  const marker = { kind: 'replica', vmid: 300, source: 9500, generation, token: 'lost' } as const;

  test.each([
    ['is removed if it is not protected', {}, {}, false],
    [
      'is removed if it inherited protection from its source',
      { protection: '1' },
      { protection: '1' },
      false,
    ],
    ['is kept if a user protected it', {}, { protection: '1' }, true],
  ])('%s', async (_title, original, copy, stays) => {
    const half = machine(300, 'pve2', 'template-9500-replica');
    const description = formatMarker(marker);
    const foreign = [{ ...half, config: { ...half.config, ...copy, description } }];
    const world = buildWorld({ nodes: 2, local: 0, shared: 1, bytes: 2 ** 28, foreign });
    const [source] = world.clusters[0]?.guests ?? [];
    Object.assign(source?.config ?? {}, original);
    const { lab } = await open(world);
    expect(find(lab, 300) !== undefined).toBe(stays);
  });
});
