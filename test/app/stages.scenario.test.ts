import { expect, onTestFinished, test, vi } from 'vitest';
import { optionalFeatures } from '../../src/app/optional-features.ts';
import { createStages } from '../../src/app/stages.ts';
import { recordConfiguredLinks } from '../../src/features/links/index.ts';
import { listProblems, recordStageSuccess } from '../../src/features/status/index.ts';
import { LeaseLostError } from '../../src/jobs/index.ts';
import { northToSouth, openSites } from '../features/links/support/two-sites.ts';
import { buildWorld } from '../features/replication/support/small-world.ts';
import {
  createTestEnvironment,
  silentLogger,
  type EnvironmentOptions,
  type TestEnvironment,
} from '../support/environment/environment.ts';

const intervals = { pollMs: 60_000, leaseMs: 240_000, runMs: 24 * 3_600_000 };

/** pve2 gets blocked. pve3 only keeps the quorum, so its copy is not counted. */
function openLab(options: Partial<EnvironmentOptions> = {}) {
  const world = buildWorld({ nodes: 3, shared: 0, bytes: 2 ** 20 });
  return createTestEnvironment({ world, intervals, ...options });
}

async function serve(environment: TestEnvironment) {
  onTestFinished(() => environment.close());
  const { drive, random, store } = environment;
  const server = environment.boot();
  const { jobs, replicator, clock } = server;
  const stages = createStages({ ...server, random, logger: silentLogger }, optionalFeatures);
  stages.attach(server);
  stages.follow(jobs.events);
  stages.start();
  await environment.settle(server);
  /** Scans once Proxmox's lists are current, and leaves time for any run that follows. */
  const scan = async () => {
    await drive(clock.sleep(60_000));
    await drive(replicator.scan());
    await drive(clock.sleep(120_000));
  };
  await scan();
  const countRuns = (clusterId = 'lab') =>
    store.prisma.replicationRun.count({
      where: { clusterId, trigger: { not: 'BOOT' }, startedAt: { not: null } },
    });
  const countCopies = (kind: 'REPLICA' | 'TRANSFER' = 'REPLICA') =>
    store.prisma.replicationStep.count({ where: { kind, phase: 'DONE', targetNode: { not: 'pve3' } } });
  return { jobs, replicator, scan, countRuns, countCopies };
}

const setMaintenance = ({ simulator }: TestEnvironment, maintenance: boolean) =>
  simulator.control({ do: 'set-node', node: 'pve2', maintenance });

test.each<[string, (environment: TestEnvironment, isBlocked: boolean) => Promise<unknown>]>([
  ['leaves maintenance', setMaintenance],
  [
    'has space again',
    ({ simulator }, isFull) =>
      simulator.control(
        isFull
          ? { do: 'fault-on', fault: { kind: 'storage-full', storage: 'local-lvm', node: 'pve2' } }
          : { do: 'fault-off' },
      ),
  ],
  [
    'returns',
    ({ simulator }, isOff) =>
      simulator.control(
        isOff ? { do: 'fault-on', fault: { kind: 'node-off', node: 'pve2' } } : { do: 'fault-off' },
      ),
  ],
])('a node that %s gets its copy from one run after the next scan', async (_, block) => {
  const environment = await openLab();
  await block(environment, true);
  const { scan, countRuns, countCopies } = await serve(environment);
  expect([await countRuns(), await countCopies()]).toEqual([0, 0]);
  await block(environment, false);
  await scan();
  expect(await countCopies()).toBe(1);
  await scan();
  expect(await countRuns()).toBe(1);
});

test.each([
  ['the timer is off', 0, {}],
  ['the policy has a schedule', intervals.runMs, { schedule: '0 0 29 2 *' }],
  ['replication is paused', intervals.runMs, { paused: true }],
])('a cleared blocker queues no run if %s', async (_, runMs, policy) => {
  const environment = await openLab({ intervals: { ...intervals, runMs } });
  await setMaintenance(environment, true);
  const { replicator, scan } = await serve(environment);
  await environment.drive(replicator.setPolicy({ clusterId: 'lab', policy }));
  await setMaintenance(environment, false);
  await scan();
  expect(await environment.store.prisma.replicationRun.count({ where: { trigger: { not: 'BOOT' } } })).toBe(
    0,
  );
});

test('the run for a cleared blocker waits for the end of quiet hours', async () => {
  const environment = await openLab();
  const { clock, drive } = environment;
  await setMaintenance(environment, true);
  const { replicator, scan, countRuns, countCopies } = await serve(environment);
  const [from, to] = [0, 300_000].map((ms) => new Date(clock.now() + ms).toISOString().slice(11, 16));
  await drive(
    replicator.setPolicy({ clusterId: 'lab', policy: { timezone: 'UTC', quietHours: [{ from, to }] } }),
  );
  await setMaintenance(environment, false);
  await scan();
  expect(await countRuns()).toBe(0);
  await drive(clock.sleep(300_000));
  expect(await countCopies()).toBe(1);
});

test('a transfer starts after the scan that finds its blocker gone', async () => {
  const environment = await openSites({ intervals });
  const rules = { bridge: northToSouth().bridge };
  await recordConfiguredLinks(environment.store.prisma, [], [{ from: 'north', to: 'south', rules }]);
  const block = async (maintenance: boolean) => {
    for (const node of ['south1', 'south2'])
      await environment.simulator.control({ do: 'set-node', cluster: 'south', node, maintenance });
  };
  await block(true);
  const { jobs, scan, countRuns, countCopies } = await serve(environment);
  expect([await countRuns('north'), await countCopies('TRANSFER')]).toEqual([0, 0]);
  await block(false);
  await scan();
  await environment.drive(jobs.settled());
  expect(await countRuns('north')).toBe(1);
  expect(await countCopies('TRANSFER')).toBeGreaterThan(0);
});

test('a stage that keeps failing is a problem until it succeeds in any process', async () => {
  const environment = await openLab();
  onTestFinished(() => environment.close());
  const { store, clock, random } = environment;
  const error = vi.fn<() => void>();
  const context = { store, clock, random, clients: new Map(), logger: { ...silentLogger, error } };
  const changes = { ...store.changes, findEnd: () => Promise.reject(new Error('unreadable')) };
  const broken = createStages({ ...context, store: { ...store, changes } }, optionalFeatures);
  const listFailing = async () =>
    (await listProblems(store, clock)).filter(({ code }) => code === 'STAGE_FAILING');

  await broken.reconcile('families');
  await broken.reconcile('families');
  expect(await listFailing()).toEqual([]);
  await broken.reconcile('families');
  expect(await listFailing()).toMatchObject([{ key: 'stages/STAGE_FAILING/families', severity: 'ERROR' }]);
  expect(error).toHaveBeenCalledTimes(3);
  await createStages(context, optionalFeatures).reconcile('families');
  expect(await listFailing()).toEqual([]);
});

test('a feature that cannot record scans is a problem until that cluster succeeds or is removed', async () => {
  const listener = vi.fn<() => Promise<void>>();
  const environment = await openLab({ scanListeners: () => [listener] });
  onTestFinished(() => environment.close());
  const { store, clock, drive } = environment;
  const { replicator } = environment.boot();
  const listFailing = async () =>
    (await listProblems(store, clock)).filter(({ code }) => code === 'STAGE_FAILING');
  const failScans = async (error: Error) => {
    listener.mockRejectedValue(error);
    for (let count = 0; count < 3; count++) await expect(drive(replicator.scan())).rejects.toBe(error);
  };

  await failScans(new LeaseLostError('replication/lab'));
  expect(await listFailing()).toEqual([]);
  await failScans(new Error('unreadable'));
  expect(await listFailing()).toMatchObject([{ key: 'stages/STAGE_FAILING/records' }]);
  await store.prisma.cluster.updateMany({ data: { configured: false } });
  expect(await listFailing()).toEqual([]);
  await store.prisma.cluster.updateMany({ data: { configured: true } });
  await recordStageSuccess(store, { stage: 'records', clusterId: 'other' });
  expect(await listFailing()).toHaveLength(1);
  listener.mockResolvedValue();
  await drive(replicator.scan());
  expect(await listFailing()).toEqual([]);
});
