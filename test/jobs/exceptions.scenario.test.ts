/** Tests that neither an exception nor a hang in a handler keeps a run from finishing. */
import { expect, onTestFinished, test } from 'vitest';
import type { ConcurrencyGroup, Engine, RunHandler, StepHandler } from '../../src/jobs/handlers.ts';
import { LeaseLostError } from '../../src/jobs/lease.ts';
import { cancelRun, waitForRun } from '../../src/jobs/run-control.ts';
import { submitRun } from '../../src/jobs/submission.ts';
import { startWorkers } from '../../src/jobs/worker.ts';
import { buildWorld, clusterId } from '../features/replication/support/small-world.ts';
import { createTestEnvironment } from '../support/environment/environment.ts';
import { createEngine } from './support/engine.ts';

const throwBug = (): never => {
  throw new TypeError('bug');
};

const upid = 'UPID:pve1:00000001:00000001:00000001:qmdestroy:501:root@pam:';

interface Setup {
  /** Replaces phases of the first step. The second step is healthy. */
  phases?: Partial<StepHandler['phases']>;
  parameters?: string;
  run?: RunHandler;
  hasSteps?: boolean;
  /** Replaces the concurrency group, which has no limit. */
  group?: ConcurrencyGroup;
  /** Called after ten minutes. */
  meanwhile?: (engine: Engine) => Promise<unknown>;
}

/** Executes a run of two steps with the default settings, for half an hour. */
async function execute({
  phases = {},
  parameters = '{}',
  run = {},
  hasSteps = true,
  group,
  meanwhile,
}: Setup) {
  const lab = await createTestEnvironment({ world: buildWorld({ nodes: 1, local: 0, shared: 0 }) });
  onTestFinished(() => lab.close());
  const healthy = {
    PLANNED: ({ journal }, step) =>
      journal.writeStep(step, { phase: 'PREPARING', vmid: 500 + step.id, upid }),
    PREPARING: ({ journal }, step) => journal.writeStep(step, { phase: 'DONE' }),
    ROLLING_BACK: ({ journal }, step) => journal.writeStep(step, { phase: 'FAILED', vmid: null }),
  } satisfies StepHandler['phases'];
  const select = (phase: keyof typeof healthy): StepHandler['phases']['PLANNED'] => {
    return (context, step) => ((step.token === 'first' && phases[phase]) || healthy[phase])(context, step);
  };
  const selectAll: ReturnType<StepHandler['concurrencyGroup']> = ({ ready }) => ready;
  const base = createEngine(lab.boot(), lab.random, {
    phases: {
      PLANNED: select('PLANNED'),
      PREPARING: select('PREPARING'),
      ROLLING_BACK: select('ROLLING_BACK'),
    },
    uninterruptible: [],
    createsGuest: true,
    concurrencyGroup: () => group ?? selectAll,
  });
  const runs = { ...base.handlers.runs, REPLICATION: run };
  const engine: Engine = { ...base, handlers: { ...base.handlers, runs } };
  const common = { kind: 'REPLICA', name: 'a', method: 'BUILD', targetNode: 'pve1', sourceVmid: 0 } as const;
  const steps = ['first', 'second'].map((token) => ({ ...common, token, parameters: '{}' }));
  await submitRun(engine, { kind: 'REPLICATION', clusterId, trigger: 'COMMAND', steps });
  const { replicationRun, replicationStep } = lab.store.prisma;
  await replicationStep.update({ where: { token: 'first' }, data: { parameters } });
  if (!hasSteps) await replicationStep.deleteMany();
  const { signal } = new AbortController();
  await startWorkers(engine, { shares: false, signal });
  await lab.drive(engine.clock.sleep(10 * 60_000, signal));
  if (meanwhile) await lab.drive(meanwhile(engine));
  await lab.drive(engine.clock.sleep(20 * 60_000, signal));
  return replicationRun.findFirstOrThrow({ include: { steps: { orderBy: { id: 'asc' } } } });
}

test('an exception uses an attempt and keeps the task, and the last attempt rolls the step back', async () => {
  const tasks: (string | null)[] = [];
  const PREPARING: StepHandler['phases']['PLANNED'] = (_context, { upid }) => {
    tasks.push(upid);
    return throwBug();
  };
  expect(await execute({ phases: { PREPARING } })).toMatchObject({
    outcome: 'PARTIAL',
    errorCode: 'INTERNAL',
    errorMessage: expect.stringContaining('TypeError: bug'),
    steps: [{ phase: 'FAILED', vmid: null }, { phase: 'DONE' }],
  });
  expect(tasks).toEqual(Array.from({ length: 8 }, () => upid));
});

test('a rollback that a handler began without an error names its guest if it fails', async () => {
  const PREPARING: StepHandler['phases']['PLANNED'] = ({ journal }, step) =>
    journal.writeStep(step, { phase: 'ROLLING_BACK' });
  expect(await execute({ phases: { PREPARING, ROLLING_BACK: throwBug } })).toMatchObject({
    steps: [{ phase: 'FAILED', errorMessage: expect.stringContaining('501') }, { phase: 'DONE' }],
  });
});

test('a lost lease uses no attempt', async () => {
  const PREPARING = () => Promise.reject(new LeaseLostError('lease'));
  expect(await execute({ phases: { PREPARING } })).toMatchObject({
    status: 'RUNNING',
    steps: [{ phase: 'PREPARING', attempts: 0 }, {}],
  });
});

test.each<[string, Setup, object]>([
  ['a rollback', { phases: { PREPARING: throwBug, ROLLING_BACK: throwBug } }, { vmid: 501 }],
  ['scheduling', { parameters: '{' }, { vmid: null }],
  ['the recovery', { parameters: '{"rounds":"x"}', phases: { PREPARING: throwBug } }, { vmid: 501 }],
])('an exception in %s fails only its own step', async (_name, setup, step) => {
  expect(await execute(setup)).toMatchObject({
    outcome: 'PARTIAL',
    steps: [{ phase: 'FAILED', errorCode: 'INTERNAL', ...step }, { phase: 'DONE' }],
  });
});

test.each([
  ['plan', 'FAILED'],
  ['followUp', 'PARTIAL'],
  ['findBlocked', 'PARTIAL'],
  ['onFinished', 'PARTIAL'],
])('an exception in %s ends the run as %s', async (method, outcome) => {
  const run = await execute({ run: { [method]: throwBug }, hasSteps: method !== 'plan' });
  expect(run).toMatchObject({ outcome, errorCode: 'INTERNAL' });
});

const hang: StepHandler['phases']['PLANNED'] = async ({ waitFor }, step) => {
  await waitFor('a task that cannot be stopped', 60_000);
  return step;
};

test('a cancelled run ends although its rollback hangs, and keeps the VMID for a later run', async () => {
  const phases = { PREPARING: hang, ROLLING_BACK: hang };
  expect(await execute({ phases, meanwhile: (engine) => cancelRun(engine, 1) })).toMatchObject({
    outcome: 'CANCELLED',
    steps: [{ phase: 'FAILED', errorCode: 'CANCELLATION_STALLED', vmid: 501 }, { phase: 'DONE' }],
  });
});

test('a rollback that waits for Proxmox lets other runs pass', async () => {
  const phases = { PREPARING: throwBug, ROLLING_BACK: hang };
  let hasPassed = false;
  const meanwhile = async (engine: Engine) => {
    const { id } = await submitRun(engine, { kind: 'REMOVAL', clusterId, trigger: 'COMMAND', steps: [] });
    void waitForRun(engine, id).then(() => (hasPassed = true));
  };
  expect(await execute({ phases, meanwhile })).toMatchObject({ steps: [{ phase: 'ROLLING_BACK' }, {}] });
  expect(hasPassed).toBe(true);
});

const oneAtATime: ConcurrencyGroup = ({ ready, running }) => (running.length > 0 ? [] : ready.slice(0, 1));

test('a rollback that waits for Proxmox gives up its concurrency slot', async () => {
  const phases = { PREPARING: throwBug, ROLLING_BACK: hang };
  expect(await execute({ phases, group: oneAtATime })).toMatchObject({
    steps: [{ phase: 'ROLLING_BACK' }, { phase: 'DONE' }],
  });
});
