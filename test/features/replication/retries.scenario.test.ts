/** Tests that a failed copy waits before it is tried again, and what ends the wait. */
import { afterEach, describe, expect, test } from 'vitest';
import { listProblems } from '../../../src/features/status/index.ts';
import {
  createTestEnvironment,
  type TestEnvironment,
  type TestServer,
} from '../../support/environment/environment.ts';
import { withLowVmids } from '../../support/low-vmids.ts';
import { buildWorld, clusterId } from './support/small-world.ts';

let environment: TestEnvironment | undefined;

afterEach(() => environment?.close());

/** Creates two nodes with one local template, and a server that has not started yet. */
async function open(policy?: unknown): Promise<{ lab: TestEnvironment; server: TestServer }> {
  environment = await createTestEnvironment({
    world: buildWorld({ storage: 'data', nodes: 2, local: 1, shared: 0 }),
    policy,
  });
  const server = environment.boot();
  return { lab: environment, server };
}

type Request = Parameters<TestServer['replicator']['request']>[0];

/** Starts the server and returns its startup run. */
async function startupRun(lab: TestEnvironment, server: TestServer) {
  await lab.settle(server);
  return lab.store.prisma.replicationRun.findFirstOrThrow({ orderBy: { id: 'asc' } });
}

async function runOnce(
  lab: TestEnvironment,
  { jobs, replicator }: TestServer,
  overrides: Partial<Request> = {},
) {
  const [run] = (await lab.drive(replicator.request({ trigger: 'COMMAND', ...overrides }))) ?? [];
  return lab.drive(jobs.finished(run?.id ?? 0));
}

async function planLine(lab: TestEnvironment, { replicator }: TestServer, vmid = 9000) {
  const [result] = (await lab.drive(replicator.plan({}))) ?? [];
  return result?.lines.find(({ sourceVmid, state }) => sourceVmid === vmid && state !== 'PRESENT');
}

function counts(lab: TestEnvironment) {
  const { tasks = [] } = lab.simulator.state().clusters[0] ?? {};
  const count = (type: string) => tasks.filter((task) => task.type === type).length;
  return { clones: count('qmclone'), migrations: count('qmigrate') };
}

async function breakMigrations(lab: TestEnvironment, message: string): Promise<void> {
  const fault = { kind: 'migration-breaks', when: 'early', message } as const;
  await lab.simulator.control({ do: 'fault-on', cluster: clusterId, fault });
}

const unknownError =
  "storage migration for 'data:100/vm-100-disk-0.qcow2' to storage 'data' failed - the flux capacitor is not charged";

describe('a migration that fails with an unrecognized error', () => {
  test('is attempted only once across three runs', async () => {
    const { lab, server } = await open();
    await breakMigrations(lab, unknownError);
    expect(await startupRun(lab, server)).toMatchObject({ outcome: 'FAILED' });
    expect(await runOnce(lab, server)).toMatchObject({ outcome: 'BLOCKED', stepsTotal: 0 });
    expect(await runOnce(lab, server)).toMatchObject({ outcome: 'BLOCKED', stepsTotal: 0 });
    expect(counts(lab)).toEqual({ clones: 1, migrations: 1 });
    const line = await planLine(lab, server);
    expect(line).toMatchObject({ state: 'FAILED', reasonCode: 'PREVIOUSLY_REJECTED' });
    expect(line?.reason).toContain('the flux capacitor is not charged');
    expect(lab.simulator.state().clusters[0]?.guests.some(({ vmid }) => vmid === 100)).toBe(false);
  });

  test('is retried on request', async () => {
    const { lab, server } = await open();
    await breakMigrations(lab, unknownError);
    await startupRun(lab, server);
    expect(await runOnce(lab, server, { retry: true })).toMatchObject({ outcome: 'FAILED' });
    expect(counts(lab)).toEqual({ clones: 2, migrations: 2 });
    await lab.simulator.control({ do: 'fault-off', cluster: clusterId });
    const again = await lab.drive(server.jobs.retry(2, 'MUTATION'));
    await lab.drive(server.jobs.finished(again?.id ?? 0));
    expect(await planLine(lab, server)).toBeUndefined();
    expect(counts(lab)).toEqual({ clones: 3, migrations: 3 });
  });

  test('is retried automatically if the privileges of the Proxmox account change', async () => {
    const { lab, server } = await open();
    await breakMigrations(lab, unknownError);
    await startupRun(lab, server);
    await lab.simulator.control({ do: 'fault-off', cluster: clusterId });
    const acl = { path: '/mapping', id: 'hub@pve', role: 'PVEMappingUser' };
    await lab.simulator.control({ do: 'set-acl', cluster: clusterId, acl });
    expect(await runOnce(lab, server)).toMatchObject({ outcome: 'SUCCEEDED', stepsDone: 1 });
  });

  test('is forgotten once a run finds that the copy is not needed', async () => {
    const { lab, server } = await open();
    await breakMigrations(lab, unknownError);
    await startupRun(lab, server);
    await lab.simulator.control({ do: 'fault-off', cluster: clusterId });
    const setExcluded = (names: string[]) =>
      lab.drive(
        server.replicator.setPolicy({
          clusterId,
          policy: withLowVmids({ templates: { exclude: { names } } }),
        }),
      );
    await setExcluded(['*']);
    await runOnce(lab, server, { retry: true });
    await setExcluded([]);
    const problems = await listProblems(lab.store, lab.clock);
    expect(problems.filter(({ message }) => message.includes('flux capacitor'))).toEqual([]);
    await runOnce(lab, server);
    expect(await planLine(lab, server)).toBeUndefined();
  });

  test('is not retried after a server restart', async () => {
    const { lab, server } = await open();
    await breakMigrations(lab, unknownError);
    await startupRun(lab, server);
    await lab.drive(server.jobs.stop());
    await lab.settle(lab.boot());
    expect(counts(lab)).toEqual({ clones: 1, migrations: 1 });
  });
});

test('a failed migration is retried once if Proxmox gives no reason for the failure', async () => {
  const { lab, server } = await open();
  await breakMigrations(lab, 'migration aborted');
  expect(await startupRun(lab, server)).toMatchObject({ outcome: 'FAILED' });
  expect(counts(lab)).toEqual({ clones: 1, migrations: 2 });
});

test('a migration that failed because its target went down is retried when the node is back', async () => {
  const { lab, server } = await open();
  await lab.drive(server.jobs.start());
  await lab.drive(new Promise(() => undefined), () => counts(lab).migrations > 0);
  await lab.simulator.control({
    do: 'fault-on',
    cluster: clusterId,
    fault: { kind: 'node-off', node: 'pve2' },
  });
  expect(await lab.drive(server.jobs.finished(1))).toMatchObject({ outcome: 'FAILED' });
  await lab.simulator.control({ do: 'fault-off', cluster: clusterId });
  await lab.clock.advance(5 * 60_000);
  expect(await runOnce(lab, server)).toMatchObject({ outcome: 'SUCCEEDED' });
  expect(await planLine(lab, server)).toBeUndefined();
});

test('a copy is retried after a transient storage lock timeout', async () => {
  const { lab, server } = await open();
  const fault = { kind: 'task-fails', type: 'qmclone', message: lockMessage, times: 3 } as const;
  await lab.simulator.control({ do: 'fault-on', cluster: clusterId, fault });
  expect(await startupRun(lab, server)).toMatchObject({ outcome: 'SUCCEEDED', stepsDone: 1 });
});

const lockMessage = "clone failed: can't lock file '/var/lock/pve-manager/pve-storage-data' - got timeout";

test.each([
  [2, 'SUCCEEDED'],
  [3, 'FAILED'],
])(
  'if a clone request fails %i times with the same unrecognized error, the outcome of the run is %s',
  async (times, outcome) => {
    const { lab, server } = await open();
    const result = { status: 500, reason: 'the stars are wrong' } as const;
    const fault = { kind: 'refuse', ...result, path: '/clone$', times } as const;
    await lab.simulator.control({ do: 'fault-on', cluster: clusterId, fault });
    expect(await startupRun(lab, server)).toMatchObject({ outcome });
    const line = await planLine(lab, server);
    expect(line?.reasonCode).toBe(outcome === 'FAILED' ? 'PREVIOUSLY_REJECTED' : undefined);
  },
);

test('a copy that failed because the storage was full is retried once space is available', async () => {
  const { lab, server } = await open();
  const fault = { kind: 'copy-fails', node: 'pve1' } as const;
  await lab.simulator.control({ do: 'fault-on', cluster: clusterId, fault });
  expect(await startupRun(lab, server)).toMatchObject({ outcome: 'FAILED', errorCode: 'STORAGE_FULL' });
  await lab.simulator.control({ do: 'fault-off', cluster: clusterId });
  expect(await runOnce(lab, server)).toMatchObject({ stepsTotal: 0 });
  const storage = { id: 'data', type: 'dir', content: ['images'], total: 5000 * 1024 ** 3 } as const;
  await lab.simulator.control({
    do: 'set-storage',
    cluster: clusterId,
    storage: { ...storage, content: [...storage.content] },
  });
  await lab.clock.advance(60_000);
  expect(await runOnce(lab, server)).toMatchObject({ outcome: 'SUCCEEDED', stepsDone: 1 });
});

test('a run finds a template that was converted from a VM within the last two seconds', async () => {
  const { lab, server } = await open();
  await startupRun(lab, server);
  await lab.simulator.control({ do: 'broadcast', cluster: clusterId });
  await lab.simulator.control({ do: 'set-guest', cluster: clusterId, vmid: 200, config: { template: '1' } });
  expect(await runOnce(lab, server)).toMatchObject({ outcome: 'SUCCEEDED', stepsDone: 1 });
});

test('a dry run lists only the requested templates and nodes', async () => {
  environment = await createTestEnvironment({
    world: buildWorld({ storage: 'data', nodes: 3, local: 2, shared: 2 }),
  });
  const { replicator } = environment.boot();
  const planLines = async (request: Parameters<typeof replicator.plan>[0]) => {
    const [result] = (await environment?.drive(replicator.plan(request))) ?? [];
    return result?.lines.map(({ sourceVmid, targetNode }) => `${sourceVmid} ${targetNode}`);
  };
  expect(await planLines({ vmids: [9000] })).toEqual(['9000 pve1', '9000 pve2', '9000 pve3']);
  expect(await planLines({ vmids: [9000, 9501], nodes: ['pve3'] })).toEqual(['9000 pve3', '9501 pve3']);
  expect(await planLines({})).toHaveLength(12);
});

test('no templates are copied at server startup if the replication mode is ON_DEMAND', async () => {
  const { lab, server } = await open({ mode: 'ON_DEMAND' });
  await lab.settle(server);
  expect(counts(lab)).toEqual({ clones: 0, migrations: 0 });
});

test('a node in maintenance mode receives replicas only after the maintenance ends', async () => {
  const world = buildWorld({ storage: 'data', nodes: 2, local: 1, shared: 0 });
  const [cluster] = world.clusters;
  const [, second] = cluster?.nodes ?? [];
  Object.assign(second ?? {}, { maintenance: true });
  cluster?.guests?.push({ vmid: 300, node: 'pve1', name: 'kept', ha: 'started' });
  environment = await createTestEnvironment({ world });
  const server = environment.boot();
  expect(await planLine(environment, server)).toMatchObject({ reasonCode: 'NODE_IN_MAINTENANCE' });
  expect(await startupRun(environment, server)).toMatchObject({ outcome: 'BLOCKED', stepsTotal: 0 });
  await environment.simulator.control({
    do: 'set-node',
    cluster: clusterId,
    node: 'pve2',
    maintenance: false,
  });
  expect(await runOnce(environment, server)).toMatchObject({ outcome: 'SUCCEEDED', stepsDone: 1 });
});

test('a storage that filled during a copy gets it again once it has more room than after the rollback', async () => {
  const { lab, server } = await open();
  const resize = async (gibibytes: number) => {
    const storage = {
      id: 'data',
      type: 'dir' as const,
      content: ['images' as const],
      total: gibibytes * 2 ** 30,
    };
    await lab.simulator.control({ do: 'set-storage', cluster: clusterId, storage });
    await lab.clock.advance(60_000);
  };
  await resize(5000);
  const fault = { kind: 'copy-fails', node: 'pve1' } as const;
  await lab.simulator.control({ do: 'fault-on', cluster: clusterId, fault });
  expect(await startupRun(lab, server)).toMatchObject({ errorCode: 'STORAGE_FULL' });
  await lab.simulator.control({ do: 'fault-off', cluster: clusterId });
  await resize(1000);
  expect(await runOnce(lab, server)).toMatchObject({ stepsTotal: 0 });
  await resize(2000);
  expect(await runOnce(lab, server)).toMatchObject({ outcome: 'SUCCEEDED', stepsDone: 1 });
});
