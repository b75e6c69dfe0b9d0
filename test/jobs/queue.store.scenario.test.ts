import * as fc from 'fast-check';
import { afterEach, expect, test } from 'vitest';
import { toNewStep } from '../../src/guests/index.ts';
import { isRunnable } from '../../src/jobs/queue.ts';
import type { RunRow } from '../../src/jobs/rows.ts';
import { createToken } from '../../src/lib/token.ts';
import { buildWorld, clusterId } from '../features/replication/support/small-world.ts';
import {
  createTestEnvironment,
  type TestEnvironment,
  type TestServer,
} from '../support/environment/environment.ts';

let environment: TestEnvironment | undefined;

afterEach(() => environment?.close());

async function open(): Promise<{ lab: TestEnvironment; server: TestServer }> {
  environment = await createTestEnvironment({ world: buildWorld({ nodes: 2, local: 1, shared: 1 }) });
  const server = environment.boot({ policy: { mode: 'ON_DEMAND' } });
  await environment.settle(server);
  return { lab: environment, server };
}

/** Submits a class deployment with one full clone, or two sequential clones. */
async function deploy(
  { lab, server }: { lab: TestEnvironment; server: TestServer },
  sourceVmid: number,
  { twice = false } = {},
): Promise<RunRow> {
  const { generation } = await lab.store.prisma.template.findFirstOrThrow({ where: { vmid: sourceVmid } });
  const tokens = [createToken(lab.random), createToken(lab.random)];
  const steps = tokens.slice(0, twice ? 2 : 1).map((token, index) => ({
    kind: 'CLASS_STUDENT' as const,
    token,
    sourceVmid,
    sourceGeneration: generation ?? undefined,
    sourceNode: 'pve1',
    targetNode: 'pve1',
    method: 'FULL_CLONE',
    name: `student-${index}-of-${sourceVmid}`,
    recipe: { convert: false, after: tokens.slice(0, index) },
  }));
  const spec = { kind: 'CLASS_DEPLOY', clusterId, trigger: 'MUTATION', steps: steps.map(toNewStep) } as const;
  const run = await lab.drive(server.jobs.submit(spec));
  if (run === undefined) throw new Error('no run');
  return run;
}

/** Resolves once a step of the run has failed more than once. */
function untilRetrying({ jobs }: TestServer, runId: number): Promise<void> {
  return new Promise((resolve) => {
    jobs.events.on('step', (step) => {
      if (step.runId === runId && step.attempts > 1) resolve();
    });
  });
}

test('a run that is retrying a step does not delay the deployment of another class', async () => {
  const { lab, server } = await open();
  const fault = { kind: 'guest-locked', vmid: 9000, lock: 'backup' } as const;
  const { fault: id } = await lab.simulator.control({ do: 'fault-on', cluster: clusterId, fault });
  const first = await deploy({ lab, server }, 9000);
  await lab.drive(untilRetrying(server, first.id));
  const second = await deploy({ lab, server }, 9500);
  expect(await lab.drive(server.jobs.finished(second.id))).toMatchObject({ outcome: 'SUCCEEDED' });
  const waiting = await lab.store.prisma.replicationRun.findUniqueOrThrow({ where: { id: first.id } });
  expect(waiting.status).not.toBe('FINISHED');
  // Poll, because a run reports no wait during an attempt.
  const findWait = async () => (await lab.drive(server.jobs.findRunWaits([first.id])))?.get(first.id);
  const message: unknown = expect.stringContaining('VM is locked (backup)');
  await expect.poll(findWait).toMatchObject({ reason: 'RETRY_BACKOFF', message });
  await lab.simulator.control({ do: 'fault-off', cluster: clusterId, id });
  expect(await lab.drive(server.jobs.finished(first.id))).toMatchObject({ outcome: 'SUCCEEDED' });
});

test('a class can be deployed while a replication run waits to retry a step', async () => {
  const { lab, server } = await open();
  const fault = {
    kind: 'refuse',
    method: 'POST',
    path: '/migrate$',
    status: 595,
    reason: 'No route to host',
  } as const;
  const { fault: id } = await lab.simulator.control({ do: 'fault-on', cluster: clusterId, fault });
  const request = { clusterId, vmids: [9000], trigger: 'MUTATION' } as const;
  const [run] = (await lab.drive(server.replicator.request(request))) ?? [];
  const runId = run?.id ?? 0;
  await lab.drive(untilRetrying(server, runId));
  const deployment = await deploy({ lab, server }, 9500);
  expect(await lab.drive(server.jobs.finished(deployment.id))).toMatchObject({ outcome: 'SUCCEEDED' });
  // A step that has already started finishes despite the pause.
  await lab.drive(server.replicator.pause(clusterId));
  await lab.simulator.control({ do: 'fault-off', cluster: clusterId, id });
  expect(await lab.drive(server.jobs.finished(runId))).toMatchObject({ outcome: 'SUCCEEDED' });
});

test('two runs with pending retries do not block each other indefinitely', async () => {
  const { lab, server } = await open();
  const fault = { kind: 'guest-locked', vmid: 9000, lock: 'backup' } as const;
  await lab.simulator.control({ do: 'fault-on', cluster: clusterId, fault });
  const first = await deploy({ lab, server }, 9000, { twice: true });
  const second = await deploy({ lab, server }, 9000, { twice: true });
  const both = Promise.all([first, second].map(({ id }) => server.jobs.finished(id)));
  const ended = await lab.drive(both);
  expect(ended?.map(({ outcome, errorCode }) => [outcome, errorCode])).toEqual([
    ['FAILED', 'LOCKED'],
    ['FAILED', 'LOCKED'],
  ]);
});

test('isRunnable returns false for a deferred run', async () => {
  const facts = fc.record({
    isYielding: fc.boolean(),
    hasActiveSteps: fc.boolean(),
    isDeferred: fc.boolean(),
  });
  await fc.assert(
    fc.property(facts, (state) => {
      const { isYielding, hasActiveSteps, isDeferred } = state;
      const queued = { kind: 'REPLICATION', cancelRequestedAt: null } as const;
      expect(isRunnable(queued, state)).toBe(!isDeferred && (!isYielding || hasActiveSteps));
      expect(isRunnable({ ...queued, kind: 'REMOVAL' }, state)).toBe(!isDeferred);
      expect(isRunnable({ ...queued, cancelRequestedAt: new Date(1) }, state)).toBe(true);
    }),
  );
});
