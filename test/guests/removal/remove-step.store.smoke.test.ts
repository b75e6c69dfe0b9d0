import { expect, onTestFinished, test } from 'vitest';
import { readClaimedVmids } from '../../../src/guests/index.ts';
import { buildWorld, clusterId } from '../../features/replication/support/small-world.ts';
import { createTestEnvironment } from '../../support/environment/environment.ts';

const vmid = 100;

/** Creates replica 100, cancels its removal before it starts, and then runs another replication. */
async function cancelRemoval() {
  const world = buildWorld({ nodes: 2, local: 0, shared: 1, bytes: 2 ** 20 });
  const lab = await createTestEnvironment({ world });
  onTestFinished(() => lab.close());
  const first = lab.boot();
  await lab.settle(first);
  await lab.drive(first.jobs.stop());

  const server = lab.boot();
  const { jobs, replicator } = server;
  const removal = await lab.drive(
    replicator.removeReplicas({ clusterId, vmids: [vmid], trigger: 'COMMAND' }),
  );
  const runId = removal?.run?.id ?? 0;
  await lab.drive(jobs.cancel(runId));
  await lab.settle(server);
  return {
    lab,
    jobs,
    replicator,
    runId,
    retry: () => lab.drive(jobs.retry(runId, 'COMMAND').then(({ id }) => jobs.finished(id))),
    findGuest: () => lab.simulator.state().clusters[0]?.guests.find((guest) => guest.vmid === vmid),
  };
}

test('retrying a cancelled removal deletes the guest', async () => {
  const { retry, findGuest } = await cancelRemoval();
  expect(findGuest()).toBeDefined();
  expect(await retry()).toMatchObject({ outcome: 'SUCCEEDED', errorCode: null });
  expect(findGuest()).toBeUndefined();
});

test('a cancelled removal step keeps the VMID in its database row without reserving that VMID', async () => {
  const { lab, jobs, runId } = await cancelRemoval();
  expect(await lab.drive(jobs.steps(runId))).toMatchObject([{ phase: 'CANCELLED', vmid }]);
  expect(await readClaimedVmids(lab.store.prisma, clusterId)).toEqual(new Set());
});

test('a retried removal does not delete an unrelated guest that reuses the VMID', async () => {
  const { lab, retry, findGuest } = await cancelRemoval();
  await lab.simulator.control({ do: 'remove-guest', vmid });
  await lab.simulator.control({ do: 'add-guest', guest: { vmid, node: 'pve2', name: 'payroll' } });
  expect(await retry()).toMatchObject({ outcome: 'FAILED', errorCode: 'NOT_MANAGED' });
  expect(findGuest()).toMatchObject({ name: 'payroll' });
});

test('a retried removal does not delete a newer replica that has the same source and VMID', async () => {
  const { lab, jobs, replicator, retry, findGuest } = await cancelRemoval();
  await lab.drive(replicator.removeReplicas({ clusterId, vmids: [vmid], trigger: 'COMMAND' }));
  await lab.drive(jobs.settled());
  expect(findGuest()).toBeUndefined();
  await lab.drive(lab.clock.sleep(60_000));
  // The VMID is used again only after the range has wrapped around.
  await lab.drive(lab.store.prisma.cluster.updateMany({ data: { lastVmids: `{"${vmid}":999999999}` } }));
  await lab.drive(replicator.request({ trigger: 'COMMAND' }));
  await lab.drive(jobs.settled());
  expect(await retry()).toMatchObject({ outcome: 'FAILED', errorCode: 'NOT_MANAGED' });
  expect(findGuest()).toMatchObject({ template: true });
});
