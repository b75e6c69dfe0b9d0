import { expect, expectTypeOf, onTestFinished, test } from 'vitest';
import type { StepHandler, ConcurrencyGroup, Engine, JobHandlers } from '../../src/jobs/handlers.ts';
import type { StepKind } from '../../src/jobs/rows.ts';
import { waitForRun, cancelRun } from '../../src/jobs/run-control.ts';
import { StepFailure } from '../../src/jobs/step-failure.ts';
import { submitRun } from '../../src/jobs/submission.ts';
import { startWorkers } from '../../src/jobs/worker.ts';
import { buildWorld, clusterId } from '../features/replication/support/small-world.ts';
import { createTestEnvironment } from '../support/environment/environment.ts';
import { createEngine } from './support/engine.ts';

/** Prisma rejects values outside the schema's enum, so the new handler is registered under an existing value. */
const kind: StepKind = 'REPLICA';

/** A kind that shares no code with the existing ones: it has no source guest, and its own state and phase order. */
function createBuildHandler(calls: string[], onStarted: () => void): StepHandler {
  return {
    phases: {
      PLANNED: ({ journal }, step) => {
        calls.push('plan');
        return journal.writeStep(step, { phase: 'STARTING', vmid: 500 });
      },
      STARTING: async ({ journal, clock, signal }, step) => {
        if (step.upid === null) {
          calls.push('start');
          return journal.writeStep(step, { upid: 'build-task' });
        }
        onStarted();
        await clock.sleep(60_000, signal);
        return journal.writeStep(step, { phase: 'PREPARING', upid: null });
      },
      PREPARING: async ({ journal }, step) => {
        calls.push('verify');
        if (step.attempts === 0)
          throw new StepFailure('retry', { code: 'TIMEOUT', message: 'Not ready yet.' });
        return journal.writeStep(step, { phase: 'DONE' });
      },
      ROLLING_BACK: ({ journal }, step) => {
        calls.push('roll back');
        return journal.writeStep(step, { phase: 'CANCELLED', vmid: null });
      },
    },
    uninterruptible: [],
    createsGuest: true,
    concurrencyGroup: () => unlimited,
  };
}

const unlimited: ConcurrencyGroup = ({ ready }) => ready;

/** Submits a build and kills its server while the build's task is running. */
async function crashDuringBuild() {
  const lab = await createTestEnvironment({ world: buildWorld({ nodes: 1, local: 0, shared: 0 }) });
  onTestFinished(() => lab.close());
  const calls: string[] = [];
  const server = lab.boot();
  const first = createEngine(
    server,
    lab.random,
    createBuildHandler(calls, () => server.lifetime.kill()),
  );
  const parameters = JSON.stringify({ image: 'debian-13' });
  const step = {
    kind,
    token: 'build',
    name: 'image',
    method: 'BUILD',
    targetNode: 'pve1',
    sourceVmid: 0,
    parameters,
  };
  const { id } = await submitRun(first, {
    kind: 'REPLICATION',
    clusterId,
    trigger: 'COMMAND',
    steps: [step],
  });
  const execute = async (engine: Engine) => {
    await startWorkers(engine, { shares: false, signal: new AbortController().signal });
    return waitForRun(engine, id);
  };
  await lab.drive(execute(first), () => server.lifetime.killed);
  const readStep = () => lab.store.prisma.replicationStep.findFirstOrThrow();
  expect(await readStep()).toMatchObject({ phase: 'STARTING', upid: 'build-task' });
  const second = createEngine(
    lab.boot(),
    lab.random,
    createBuildHandler(calls, () => undefined),
  );
  return {
    lab,
    calls,
    readStep,
    cancel: () => cancelRun(second, id),
    resume: () => lab.drive(execute(second)),
  };
}

test('a step with a custom handler resumes in its stored phase after a crash', async () => {
  const { calls, resume } = await crashDuringBuild();
  expect(await resume()).toMatchObject({ outcome: 'SUCCEEDED', stepsDone: 1 });
  expect(calls).toEqual(['plan', 'start', 'verify', 'verify']);
});

test("cancelling a step with a custom handler runs the handler's rollback", async () => {
  const { calls, cancel, resume, readStep } = await crashDuringBuild();
  await cancel();
  expect(await resume()).toMatchObject({ outcome: 'CANCELLED' });
  expect(calls).toEqual(['plan', 'start', 'roll back']);
  expect(JSON.parse((await readStep()).parameters)).toMatchObject({ image: 'debian-13', verdict: 'CANCEL' });
});

test('a step fails if its handler does not define the current phase', async () => {
  const { lab, resume } = await crashDuringBuild();
  await lab.store.prisma.replicationStep.updateMany({ data: { phase: 'CLONING' } });
  expect(await resume()).toMatchObject({ outcome: 'FAILED', errorCode: 'INTERNAL' });
});

test('the step handler registry fails type checking if a handler is missing', () => {
  expectTypeOf<Omit<JobHandlers['steps'], 'REMOVE'>>().not.toExtend<JobHandlers['steps']>();
  expectTypeOf<Omit<JobHandlers['runs'], 'REMOVAL'>>().not.toExtend<JobHandlers['runs']>();
});
