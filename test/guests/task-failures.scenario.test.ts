/** Tests that the error of a task is still reported when its consequence is what stops the step. */
import { expect, onTestFinished, test } from 'vitest';
import type { FaultInput } from '../../src/simulator/faults.ts';
import { buildWorld } from '../features/replication/support/small-world.ts';
import { createTestEnvironment } from '../support/environment/environment.ts';

const message = 'unexpected condition';

async function replicateWith(...faults: FaultInput[]) {
  const lab = await createTestEnvironment({ world: buildWorld({ nodes: 2, shared: 0, bytes: 2 ** 24 }) });
  onTestFinished(() => lab.close());
  for (const fault of faults) await lab.simulator.control({ do: 'fault-on', fault });
  await lab.settle(lab.boot());
  return lab.store.prisma.replicationStep.findFirstOrThrow();
}

test('a failed rollback gives the error of its removal', async () => {
  const step = await replicateWith(
    { kind: 'refuse', status: 403, reason: 'Permission check failed', path: '/migrate$' },
    { kind: 'task-fails', type: 'qmdestroy', message },
  );
  expect(step).toMatchObject({ phase: 'FAILED', errorMessage: expect.stringContaining(message) });
});

test('a stale lock gives the error of the task that has left it', async () => {
  const step = await replicateWith({ kind: 'migration-breaks', when: 'late', message });
  expect(step).toMatchObject({ errorCode: 'STALE_LOCK', errorMessage: expect.stringContaining(message) });
});

test('a failed rollback names the guest that remains', async () => {
  const step = await replicateWith({
    kind: 'refuse',
    status: 403,
    reason: 'Permission check failed',
    path: '/pve1/tasks\\?',
  });
  expect(step).toMatchObject({ phase: 'FAILED', vmid: 100, errorMessage: expect.stringContaining(' 100 ') });
});
