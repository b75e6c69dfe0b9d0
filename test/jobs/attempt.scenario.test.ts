import { expect, onTestFinished, test } from 'vitest';
import type { StepHandler } from '../../src/jobs/handlers.ts';
import { waitForRun } from '../../src/jobs/run-control.ts';
import { readRunWaits } from '../../src/jobs/run-waits.ts';
import { StepFailure } from '../../src/jobs/step-failure.ts';
import { submitRun } from '../../src/jobs/submission.ts';
import { startWorkers } from '../../src/jobs/worker.ts';
import { updateGuestConfig } from '../../src/proxmox/endpoints/guest-config.ts';
import { buildWorld, clusterId } from '../features/replication/support/small-world.ts';
import { createTestEnvironment } from '../support/environment/environment.ts';
import { createEngine } from './support/engine.ts';

const guest = { kind: 'qemu', node: 'pve1', vmid: 200 } as const;

/** Queues a step that consists of the given phases, and records the time of each write that reaches Proxmox. */
async function submit(phases: Partial<StepHandler['phases']>) {
  const writes: number[] = [];
  const lab = await createTestEnvironment({
    world: buildWorld({ nodes: 1, local: 0, shared: 0 }),
    injectFaults: (transport) => (request) => {
      if (request.method === 'PUT') writes.push(clock.now());
      return transport(request);
    },
  });
  const { clock, store } = lab;
  onTestFinished(() => lab.close());
  const engine = createEngine(lab.boot(), lab.random, {
    phases: {
      PLANNED: ({ journal }, step) => journal.writeStep(step, { phase: 'PREPARING', vmid: 500 }),
      ROLLING_BACK: ({ journal }, step) => journal.writeStep(step, { phase: 'FAILED', vmid: null }),
      ...phases,
    },
    uninterruptible: [],
    createsGuest: true,
    concurrencyGroup:
      () =>
      ({ ready }) =>
        ready,
  });
  const step = {
    kind: 'REPLICA',
    token: 'a',
    name: 'a',
    method: 'a',
    targetNode: 'pve1',
    sourceVmid: 0,
  } as const;
  const { id } = await submitRun(engine, {
    kind: 'REPLICATION',
    clusterId,
    trigger: 'COMMAND',
    steps: [step],
  });
  const finished = startWorkers(engine, { shares: false, signal: new AbortController().signal }).then(() =>
    waitForRun(engine, id),
  );
  return {
    lab,
    writes,
    finish: () => lab.drive(finished, () => writes.length > 100),
    readWait: async () => (await readRunWaits({ store, clock }, [id])).get(id),
  };
}

test('a phase that sends a write again uses an attempt and waits', async () => {
  const { writes, finish } = await submit({
    PREPARING: async ({ client }, step) => {
      await updateGuestConfig(client, guest, { set: { cores: '2' } });
      return step;
    },
  });
  expect(await finish()).toMatchObject({ outcome: 'FAILED', errorCode: 'REQUEST_REPEATED' });
  expect(writes).toHaveLength(8);
  expect(new Set(writes).size).toBe(8);
});

test('different writes, and the same write in another phase, use no attempt', async () => {
  const { writes, finish } = await submit({
    PREPARING: async ({ client, journal }, step) => {
      for (const cores of ['2', '3']) await updateGuestConfig(client, guest, { set: { cores } });
      return journal.writeStep(step, { phase: 'STARTING' });
    },
    STARTING: async ({ client, journal }, step) => {
      await updateGuestConfig(client, guest, { set: { cores: '2' } });
      return journal.writeStep(step, { phase: 'DONE' });
    },
  });
  expect(await finish()).toMatchObject({ outcome: 'SUCCEEDED' });
  expect(writes).toHaveLength(3);
});

test('a rollback that keeps handing the step back uses a round each time', async () => {
  const { writes, finish } = await submit({
    PREPARING: async ({ client }) => {
      await updateGuestConfig(client, guest, { set: { cores: '2' } });
      throw new StepFailure('give-up', { code: 'FORBIDDEN', message: 'Denied.' });
    },
    ROLLING_BACK: ({ journal }, step) => journal.writeStep(step, { phase: 'PREPARING', attempts: 0 }),
  });
  expect(await finish()).toMatchObject({ outcome: 'FAILED', errorCode: 'FORBIDDEN' });
  expect(writes).toHaveLength(5);
});

test('a run shows what its step is waiting for, until the step continues', async () => {
  let isLocked = true;
  const { lab, readWait } = await submit({
    PREPARING: async ({ journal, waitFor }, step) => {
      if (!isLocked) return journal.writeStep(step, { phase: 'STARTING' });
      await waitFor('the backup of guest 200');
      return step;
    },
    STARTING: async ({ clock, signal }, step) => {
      await clock.sleep(60_000, signal);
      return step;
    },
  });
  await lab.drive(lab.clock.sleep(10_000));
  expect(await readWait()).toMatchObject({
    reason: 'PROXMOX',
    message: expect.stringContaining('guest 200'),
  });
  isLocked = false;
  await lab.drive(lab.clock.sleep(10_000));
  expect(await readWait()).toBeUndefined();
});
