import { afterEach, expect, test } from 'vitest';
import { toNewStep } from '../../src/guests/index.ts';
import type { RunKind } from '../../src/jobs/rows.ts';
import { createToken } from '../../src/lib/token.ts';
import { createNoOpTasks, type NoOpCall } from '../features/replication/support/no-op-tasks.ts';
import { buildWorld, clusterId } from '../features/replication/support/small-world.ts';
import {
  createTestEnvironment,
  silentLogger,
  type TestEnvironment,
} from '../support/environment/environment.ts';

let environment: TestEnvironment | undefined;

afterEach(() => environment?.close());

const attempts = 8;

interface Outcome {
  steps: Awaited<ReturnType<TestEnvironment['store']['prisma']['replicationStep']['findMany']>>;
  calls: number;
  warnings: string[];
  /** Elapsed simulated time in milliseconds. */
  elapsedMs: number;
  guests: number[];
}

/** Replicates one template while the given Proxmox call has no effect. */
async function replicateOn(
  call: NoOpCall,
  world = buildWorld({ nodes: 2, local: 1, shared: 0 }),
): Promise<Outcome> {
  const noOp = createNoOpTasks(call);
  const warnings: string[] = [];
  const logger = { ...silentLogger, warn: (_: object, message: string) => void warnings.push(message) };
  environment = await createTestEnvironment({ world, injectFaults: noOp.injectFaults, logger });
  const before = environment.clock.now();
  await environment.settle(environment.boot());
  const guests = (environment.simulator.state().clusters[0]?.guests ?? []).map(({ vmid }) => vmid);
  const steps = await environment.store.prisma.replicationStep.findMany({ orderBy: { id: 'asc' } });
  return { steps, calls: noOp.count(), warnings, elapsedMs: environment.clock.now() - before, guests };
}

test.each([
  ['a conversion', { method: 'POST', path: /\/template$/, type: 'qmtemplate' }, 'is not a template'],
  ['a migration', { method: 'POST', path: /\/migrate$/, type: 'qmigrate' }, 'is still on pve1'],
] as const)(
  'a step eventually rolls back if %s reports success but has no effect',
  async (_, call, missing) => {
    const { steps, calls, warnings, elapsedMs, guests } = await replicateOn(call);
    expect(steps).toMatchObject([{ phase: 'FAILED', errorCode: 'NO_EFFECT', vmid: null }]);
    expect(steps[0]?.errorMessage).toContain(missing);
    expect(calls).toBe(attempts);
    expect(warnings.filter((line) => line.includes(missing))).toHaveLength(attempts);
    // 2 s, doubled each time up to five minutes, with jitter.
    expect(elapsedMs).toBeGreaterThan(60_000);
    expect(guests.toSorted((a, b) => a - b)).toEqual([200, 9000]);
  },
);

test('a step eventually stops retrying a clone task that reports success but has no effect', async () => {
  const { steps, calls, elapsedMs } = await replicateOn({
    method: 'POST',
    path: /\/clone$/,
    type: 'qmclone',
  });
  expect(steps).toMatchObject([{ phase: 'FAILED', errorCode: 'GUEST_VANISHED' }]);
  expect(calls).toBe(attempts);
  expect(elapsedMs).toBeGreaterThan(60_000);
});

test('a step eventually stops retrying a container conversion that has no effect', async () => {
  const world = buildWorld({ nodes: 2, local: 0, shared: 0 });
  const content = ['images', 'rootdir'];
  world.clusters[0]?.storages?.push({ id: 'thin', type: 'lvmthin', content });
  world.clusters[0]?.guests?.push({
    vmid: 9700,
    type: 'lxc',
    node: 'pve1',
    name: 'ct-9700',
    template: true,
    config: { ostype: 'debian', net0: 'name=eth0,bridge=vmbr0,hwaddr=BC:24:11:00:00:01' },
    disks: [{ key: 'rootfs', storage: 'thin', size: 2 ** 30, data: 2 ** 28 }],
  });
  const { steps, calls, guests } = await replicateOn(
    { method: 'POST', path: /\/template$/, type: null },
    world,
  );
  expect(steps).toMatchObject([{ phase: 'FAILED', errorCode: 'NO_EFFECT', vmid: null }]);
  expect(calls).toBe(attempts);
  expect(guests).toEqual([200, 9700]);
});

test.each([
  [
    'a snapshot',
    { snapshot: 'fresh' },
    { method: 'POST', path: /\/snapshot$/, type: 'qmsnapshot' },
    'has no snapshot fresh',
  ],
] as const)(
  'a step eventually stops retrying %s that reports success but has no effect',
  async (_, recipe, call, missing) => {
    const noOp = createNoOpTasks(call);
    environment = await createTestEnvironment({
      world: buildWorld({ nodes: 1, local: 1, shared: 0 }),
      injectFaults: noOp.injectFaults,
    });
    const server = environment.boot({ policy: { mode: 'ON_DEMAND' } });
    await environment.settle(server);
    const { generation } = await environment.store.prisma.template.findFirstOrThrow({
      where: { vmid: 9000 },
    });
    const token = createToken(environment.random);
    const step = {
      kind: 'CLASS_STUDENT',
      token,
      sourceVmid: 9000,
      sourceGeneration: generation ?? undefined,
      sourceNode: 'pve1',
      targetNode: 'pve1',
      method: 'LINKED_CLONE',
      name: 'student',
      recipe: { full: false, convert: false, ...recipe },
    } as const;
    const kind: RunKind = 'CLASS_DEPLOY';
    const submitted = server.jobs.submit({ kind, clusterId, trigger: 'COMMAND', steps: [toNewStep(step)] });
    const run = await environment.drive(submitted);
    const finished = await environment.drive(server.jobs.finished(run?.id ?? 0));
    expect(finished).toMatchObject({ outcome: 'FAILED', errorCode: 'NO_EFFECT' });
    expect(finished?.errorMessage).toContain(missing);
    expect(noOp.count()).toBe(attempts);
  },
);

test('a removal step eventually stops retrying a deletion that has no effect', async () => {
  const noOp = createNoOpTasks({ method: 'DELETE', path: /\/qemu\/\d+$/, type: 'qmdestroy' });
  environment = await createTestEnvironment({
    world: buildWorld({ nodes: 2, local: 1, shared: 0 }),
    injectFaults: noOp.injectFaults,
  });
  const server = environment.boot();
  await environment.settle(server);
  const replica = await environment.store.prisma.template.findFirstOrThrow({ where: { isReplica: true } });
  const removal = { clusterId, vmids: [replica.vmid], trigger: 'COMMAND' } as const;
  const run = await environment.drive(server.replicator.removeReplicas(removal));
  const finished = await environment.drive(server.jobs.finished(run?.run?.id ?? 0));
  expect(finished).toMatchObject({ outcome: 'FAILED', errorCode: 'NO_EFFECT' });
  expect(noOp.count()).toBe(attempts);
  expect(await environment.store.prisma.template.count({ where: { vmid: replica.vmid } })).toBe(1);
});
