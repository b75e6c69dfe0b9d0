import { afterEach, expect, test } from 'vitest';
import type { ScanListener } from '../../../src/features/replication/runtime.ts';
import { toNewStep, toRemoveStepSpec } from '../../../src/guests/index.ts';
import type { Clock } from '../../../src/lib/clock.ts';
import {
  createTestEnvironment,
  type TestEnvironment,
  type TestServer,
} from '../../support/environment/environment.ts';
import { buildWorld, clusterId } from './support/small-world.ts';

let environment: TestEnvironment;
afterEach(() => environment.close());

/** Start times of the scans that reached the listener. */
let startTimes: number[];

/** Creates a scan listener that sleeps for `ms` and then records the start time of its scan. */
function createSlowListener(ms: number): (clock: Clock) => ScanListener[] {
  startTimes = [];
  return (clock) => [
    async ({ store, observation: { at } }) => {
      startTimes.push(at);
      await clock.sleep(ms);
      const change = { kind: 'UNTRACKED_FOUND', clusterId, vmid: 100, name: 'left', node: 'pve1' } as const;
      await store.transaction((database) =>
        database.templateChange.create({ data: { ...change, at: new Date(at) } }),
      );
    },
  ];
}

test('the scan result from a stalled server is discarded if a newer scan has been recorded', async () => {
  let first: TestServer | undefined;
  environment = await createTestEnvironment({
    world: buildWorld({ nodes: 2, local: 1, shared: 0 }),
    scanListeners: createSlowListener(0),
    onRequest: () => {
      first?.lifetime.suspend({ ms: 40_000, clock });
      first = undefined;
    },
  });
  const { clock, drive } = environment;
  const late = environment.boot();
  const emitted: boolean[] = [];
  late.jobs.events.on('scan', ({ reached }) => emitted.push(reached));
  first = late;
  const scanned = late.replicator.scan();
  await drive(clock.sleep(10_000));
  const now = clock.now();
  await drive(environment.boot().replicator.scan());
  await drive(scanned);
  expect(startTimes).toEqual([now]);
  expect(emitted).toEqual([]);
});

test('a scan listener cannot write to the database after a newer scan is recorded', async () => {
  environment = await createTestEnvironment({
    world: buildWorld({ nodes: 2, local: 1, shared: 0 }),
    scanListeners: createSlowListener(30_000),
  });
  const { clock, drive } = environment;
  const [first, second] = [environment.boot(), environment.boot()];
  const early = first.replicator.scan();
  await drive(clock.sleep(10_000));
  const late = second.replicator.scan();
  await drive(Promise.all([early, late]));
  expect(startTimes).toHaveLength(2);
  const written = await environment.store.prisma.templateChange.findMany({
    where: { kind: 'UNTRACKED_FOUND' },
  });
  expect(written.map(({ at }) => at.getTime())).toEqual(startTimes.slice(1));
});

test('a slow scan does not bring back a replica that a run has removed meanwhile', async () => {
  let isSlow = false;
  environment = await createTestEnvironment({
    world: buildWorld({ nodes: 2, local: 1, shared: 0 }),
    injectFaults: (transport) => async (request) => {
      const response = await transport(request);
      if (isSlow && request.path.includes('/qemu/100/config')) {
        isSlow = false;
        void server.jobs.submit({ kind: 'REMOVAL', clusterId, trigger: 'COMMAND', steps: [removal] });
        await environment.clock.sleep(20_000);
      }
      return response;
    },
  });
  const { store, clock, drive } = environment;
  const server = environment.boot();
  await environment.settle(server);
  await drive(clock.sleep(30_000));
  const replica = { vmid: 100, node: 'pve2', name: 'template-9000-replica', sourceVmid: 9000 };
  const removal = toNewStep(toRemoveStepSpec({ ...replica, guestKind: 'qemu' }, 'removal'));
  isSlow = true;
  await drive(server.replicator.scan());
  expect(await store.prisma.replicationStep.findMany({ where: { kind: 'REMOVE' } })).toMatchObject([
    { phase: 'DONE', errorMessage: null },
  ]);
  expect(await store.prisma.template.findMany({ select: { vmid: true } })).toEqual([{ vmid: 9000 }]);
});
