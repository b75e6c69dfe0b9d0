/** Tests that failed work is repeated with nobody acting, and at the time that status names. */
import { expect, onTestFinished, test } from 'vitest';
import { formatTime, readEvaluation } from '../../../src/features/placements/index.ts';
import { listProblems } from '../../../src/features/status/index.ts';
import type { FaultInput } from '../../../src/simulator/faults.ts';
import { pruneHistory } from '../../../src/store/history-pruner.ts';
import { createTestEnvironment } from '../../support/environment/environment.ts';
import { listMutations } from '../status/support/remedies.ts';
import { buildWorld, clusterId } from './support/small-world.ts';

const minute = 60_000;
const forbid = (method: string, path: string, times?: number) =>
  ({ kind: 'refuse', status: 403, reason: 'Forbidden', method, path, times }) as const;

async function open(policy?: unknown, { nodes = 2, scanMs = 0 } = {}) {
  const lab = await createTestEnvironment({
    world: buildWorld({ storage: 'data', nodes, local: 1, shared: 0 }),
    intervals: { pollMs: minute, leaseMs: 4 * minute, runMs: 30 * minute, scanMs },
    policy,
  });
  onTestFinished(() => lab.close());
  const { store, clock, simulator } = lab;
  let server = lab.boot();
  const readSteps = (kind: 'REPLICA' | 'UPDATE' | 'REMOVE') =>
    store.prisma.replicationStep.findMany({ where: { kind }, orderBy: { id: 'asc' } });
  return {
    ...lab,
    readSteps,
    start: () => lab.settle(server),
    restart: async () => {
      await lab.drive(server.jobs.stop());
      server = lab.boot();
      await lab.settle(server);
    },
    pass: (minutes: number) => lab.drive(clock.sleep(minutes * minute).then(() => server.jobs.settled())),
    fail: (fault: FaultInput) => simulator.control({ do: 'fault-on', cluster: clusterId, fault }),
    heal: () => simulator.control({ do: 'fault-off', cluster: clusterId }),
    problems: async () => (await listProblems(store, clock)).filter(({ severity }) => severity !== 'INFO'),
    /** Lists the whole minutes between the end of each step and the start of the next. */
    readWaits: async (kind: 'REPLICA' | 'UPDATE') => {
      const steps = await readSteps(kind);
      return steps
        .slice(1)
        .map(({ startedAt }, index) =>
          Math.floor((Number(startedAt) - Number(steps[index]?.finishedAt)) / minute),
        );
    },
  };
}

test('a refused copy is repeated after 5 and 20 minutes, and its count survives pruning and a restart', async () => {
  const lab = await open();
  await lab.fail(forbid('POST', '/clone$'));
  await lab.start();
  await lab.pass(30);
  expect(await lab.readWaits('REPLICA')).toEqual([5, 20]);

  await pruneHistory(lab.store.prisma, { historyMs: 1, auditMs: 0, now: lab.clock.now() });
  await lab.restart();
  const [last, ...others] = await lab.readSteps('REPLICA');
  expect(others).toEqual([]);
  const [problem] = await lab.problems();
  expect(problem?.code).toBe('FORBIDDEN');
  expect(listMutations(problem?.remedies[0])).toMatchObject([{ input: { retry: true } }]);
  expect(problem?.message).toContain(formatTime(Number(last?.finishedAt)));
  expect(problem?.message).toContain(formatTime(Number(last?.finishedAt) + 80 * minute));

  await lab.heal();
  await lab.pass(85);
  expect(await lab.readWaits('REPLICA')).toEqual([80]);
  expect(await lab.problems()).toEqual([]);
});

test('a retry that falls due while its node is off starts when the node returns', async () => {
  // A third node keeps the quorum.
  const lab = await open(undefined, { nodes: 3, scanMs: 5 * minute });
  await lab.fail(forbid('POST', '/clone$'));
  await lab.start();
  await lab.heal();
  await lab.fail({ kind: 'node-off', node: 'pve2' });
  await lab.pass(8);
  await lab.heal();
  await lab.pass(3);
  const steps = await lab.readSteps('REPLICA');
  expect(steps.findLast(({ targetNode }) => targetNode === 'pve2')).toMatchObject({ phase: 'DONE' });
});

test('a failed copy waits for the schedule, and status names that time', async () => {
  const lab = await open({ schedule: '0 * * * *' });
  await lab.fail(forbid('POST', '/clone$', 1));
  await lab.start();
  expect((await lab.problems())[0]?.message).toContain('2026-01-01 01:00 UTC');
  await lab.pass(61);
  const [first, second] = await lab.readSteps('REPLICA');
  expect([first?.phase, second?.phase]).toEqual(['FAILED', 'DONE']);
  expect(second?.startedAt?.getUTCMinutes()).toBe(0);
});

test('one refused read does not roll a copy back', async () => {
  const lab = await open();
  await lab.fail(forbid('GET', '/tasks/.*/status', 1));
  await lab.start();
  expect(await lab.readSteps('REPLICA')).toMatchObject([{ phase: 'DONE' }]);
});

test('a failed update is reported and repeated, and gives way to a new copy after its second failure', async () => {
  const lab = await open();
  await lab.start();
  await lab.simulator.control({ do: 'set-guest', vmid: 9000, config: { ciuser: 'new' } });
  await lab.fail(forbid('PUT', '/qemu/100/config'));
  await lab.restart();
  await lab.pass(1);
  expect(await lab.problems()).toContainEqual(
    expect.objectContaining({ code: 'FORBIDDEN', nodes: ['pve2'] }),
  );
  await lab.pass(30);
  expect(await lab.readWaits('UPDATE')).toEqual([5]);
  expect(await lab.readSteps('REPLICA')).toMatchObject([{ phase: 'DONE' }, { phase: 'DONE' }]);
  // Otherwise the next edit would be reported as failed, and would wait for the timer.
  const [cluster] = (await readEvaluation(lab)).clusters;
  expect(cluster?.originals.map(({ failures }) => failures)).toEqual([[]]);
});

test('an update that cannot give way to a new copy is repeated until it succeeds', async () => {
  const lab = await open({ outdated: 'keep' });
  await lab.start();
  await lab.simulator.control({ do: 'set-guest', vmid: 9000, config: { ciuser: 'new' } });
  await lab.fail(forbid('PUT', '/qemu/100/config'));
  await lab.restart();
  await lab.pass(10);
  await lab.heal();
  await lab.pass(20);
  expect(await lab.readWaits('UPDATE')).toEqual([5, 20]);
  expect(await lab.problems()).toEqual([]);
});

test('a failed rollback is reported with its cause, and finished once that has ended', async () => {
  const lab = await open();
  await lab.fail(forbid('POST', '/migrate$'));
  await lab.fail(forbid('DELETE', '/qemu/'));
  await lab.start();
  await lab.pass(40);
  expect(await lab.problems()).toContainEqual(expect.objectContaining({ code: 'FORBIDDEN' }));
  await lab.heal();
  await lab.pass(90);
  expect(await lab.problems()).toEqual([]);
  const guests = lab.simulator.state().clusters[0]?.guests.filter(({ vmid }) => vmid < 200);
  expect(guests).toMatchObject([{ node: 'pve2', template: true }]);
});

test('a failed removal of a replaced replica is reported, and repeated by each run', async () => {
  const lab = await open();
  await lab.start();
  await lab.simulator.control({ do: 'set-guest', vmid: 9000, config: { cipassword: 'new' } });
  await lab.fail(forbid('DELETE', '/qemu/100'));
  await lab.restart();
  await lab.pass(40);
  expect((await lab.problems()).map(({ message }) => message).join()).toContain('Forbidden');
  await lab.heal();
  await lab.pass(31);
  expect((await lab.readSteps('REMOVE')).at(-1)).toMatchObject({ vmid: 100, phase: 'DONE' });
  expect(await lab.problems()).toEqual([]);
});
