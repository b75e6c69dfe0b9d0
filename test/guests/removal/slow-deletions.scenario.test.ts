/** Before Proxmox frees a VMID, it replaces the guest's configuration with `lock: destroyed`. */
import { expect, onTestFinished, test } from 'vitest';
import type { FaultInput } from '../../../src/simulator/faults.ts';
import { followAdvice } from '../../campaigns/fault/support/administrator.ts';
import { buildWorld, clusterId } from '../../features/replication/support/small-world.ts';
import { createTestEnvironment, type TestEnvironment } from '../../support/environment/environment.ts';
import { sameVmid } from '../../workflows/renewing.ts';
import type { OpenLab } from '../../workflows/support/lab.ts';
import { openSimulatedLab } from '../../workflows/support/simulated-lab.ts';
import { runWorkflow } from '../../workflows/support/workflow.ts';

const vmid = 100;
const slow: FaultInput = { kind: 'slow-deletion', ms: 30_000 };
const lostResponse: FaultInput = { kind: 'cut-connection', when: 'after', method: 'DELETE', times: 1 };
const killed: FaultInput = { kind: 'worker-killed', type: 'qmdestroy', afterMs: 20_000 };
const failedMigration: FaultInput = { kind: 'migration-breaks', when: 'early' };

async function open(): Promise<TestEnvironment> {
  const lab = await createTestEnvironment({ world: buildWorld({ nodes: 2, shared: 0 }) });
  onTestFinished(() => lab.close());
  return lab;
}

async function enable({ simulator }: TestEnvironment, faults: readonly FaultInput[]): Promise<void> {
  for (const fault of faults) await simulator.control({ do: 'fault-on', fault });
}

async function readOutcome({ store, simulator }: TestEnvironment, kind: 'REMOVE' | 'REPLICA') {
  const step = await store.prisma.replicationStep.findFirst({ where: { kind }, orderBy: { id: 'asc' } });
  const guest = simulator.state().clusters[0]?.guests.find((listed) => listed.vmid === vmid);
  return { step, guest };
}

async function removeReplica(faults: readonly FaultInput[]) {
  const lab = await open();
  await lab.settle(lab.boot());
  const { jobs, replicator } = lab.boot();
  const removal = await lab.drive(
    replicator.removeReplicas({ clusterId, trigger: 'COMMAND', vmids: [vmid] }),
  );
  await enable(lab, faults);
  await lab.drive(jobs.start().then(() => jobs.finished(removal?.run?.id ?? 0)));
  return lab;
}

/** Expects a failed step, whose printed command removes the stub. */
async function expectRemedy(lab: TestEnvironment, kind: 'REMOVE' | 'REPLICA'): Promise<void> {
  const { store, simulator } = lab;
  expect(await readOutcome(lab, kind)).toMatchObject({
    step: { errorCode: 'STALE_LOCK' },
    guest: { lock: 'destroyed' },
  });
  await followAdvice({
    store,
    cluster: clusterId,
    state: () => simulator.state(),
    control: (step) => simulator.control(step),
  });
  expect((await readOutcome(lab, kind)).guest).toBeUndefined();
}

test.each<[string, FaultInput[]]>([
  ['its task is known', [slow]],
  ['the response was lost', [slow, lostResponse]],
])('a removal waits until the VMID is free if %s', async (_, faults) => {
  const { step, guest } = await readOutcome(await removeReplica(faults), 'REMOVE');
  expect(step).toMatchObject({ phase: 'DONE' });
  expect(guest).toBeUndefined();
});

test('a removal whose task dies gives the command that frees the VMID', async () => {
  await expectRemedy(await removeReplica([slow, killed]), 'REMOVE');
});

test('so does the rollback of a copy', async () => {
  const lab = await open();
  await enable(lab, [failedMigration, slow, killed]);
  await lab.settle(lab.boot());
  await expectRemedy(lab, 'REPLICA');
});

const openSlowLab: OpenLab = async (settings) => {
  const lab = await openSimulatedLab(settings);
  await lab.simulator.control({ do: 'fault-on', fault: { kind: 'slow-deletion', ms: 15_000 } });
  return lab;
};

test.each(['qemu', 'lxc'] as const)(
  'a rebuild reaches every node if scans see the lock (%s)',
  async (kind) => {
    const run = runWorkflow(sameVmid, { kind, namePattern: '<name>-replica' }, openSlowLab);
    await expect(run).resolves.toBeUndefined();
  },
);
