import { expect, onTestFinished, test } from 'vitest';
import type { RemovalRequest } from '../../../src/features/replication/types.ts';
import { createTestEnvironment } from '../../support/environment/environment.ts';
import { buildWorld, clusterId, user } from './support/small-world.ts';

/** Replicates the originals, and returns a server that only queues runs. */
async function replicate(local = 1) {
  const lab = await createTestEnvironment({
    world: buildWorld({ nodes: 2, local, shared: 0, bytes: 2 ** 20 }),
  });
  onTestFinished(() => lab.close());
  const first = lab.boot();
  await lab.settle(first);
  await lab.drive(first.jobs.stop());
  const { replicator } = lab.boot();
  const { prisma } = lab.store;
  return {
    ...lab,
    prisma,
    remove: (request: Partial<RemovalRequest>) =>
      lab.drive(replicator.removeReplicas({ clusterId, trigger: 'COMMAND', ...request })),
    listQueued: () => prisma.replicationStep.findMany({ where: { kind: 'REMOVE' } }),
  };
}

test('a request queues only the replicas that it selects and confirms', async () => {
  const { remove, listQueued } = await replicate(6);
  const refusals: [Partial<RemovalRequest>, string][] = [
    [{}, 'INVALID_RUN_REQUEST'],
    [{ all: false }, 'INVALID_RUN_REQUEST'],
    [{ all: true, vmids: [100] }, 'INVALID_RUN_REQUEST'],
    [{ all: true }, 'CONFIRMATION_NEEDED'],
    [{ vmids: [100], confirm: 'other' }, 'CONFIRMATION_NEEDED'],
    [{ vmids: [9000] }, 'NOT_A_REPLICA'],
    [{ vmids: [200] }, 'TEMPLATE_NOT_FOUND'],
    [{ sourceVmids: [9000, 200] }, 'TEMPLATE_NOT_FOUND'],
  ];
  for (const [request, code] of refusals) await expect(remove(request)).rejects.toMatchObject({ code });
  await remove({ all: true, confirm: clusterId, dryRun: true });
  await remove({ excluded: true });
  await remove({ all: true, previewedVmids: [] });
  await remove({ sourceVmids: [9001] });
  expect(await listQueued()).toMatchObject([{ sourceVmid: 9001 }]);
});

test.each([
  [{ isClassTemplate: true }, 'NOT_A_REPLICA'],
  [{ isReplica: false }, 'NOT_A_REPLICA'],
  [{ sourceVmid: null }, 'NOT_A_REPLICA'],
  [{ state: 'MISSING' }, 'TEMPLATE_NOT_FOUND'],
  [{ node: null }, 'TEMPLATE_NOT_FOUND'],
] as const)('the removal of a template with %j is refused', async (data, code) => {
  const { remove, prisma } = await replicate();
  await prisma.template.updateMany({ where: { vmid: 100 }, data });
  await expect(remove({ vmids: [100] })).rejects.toMatchObject({ code });
});

test('an unverified replica is not selected', async () => {
  const { remove, prisma, simulator, listQueued } = await replicate();
  await simulator.control({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve2' } });
  await prisma.template.updateMany({ where: { vmid: 100 }, data: { integrity: 'UNVERIFIED' } });
  expect(await remove({ all: true })).toMatchObject({ keep: [{ vmid: 100, reasonCode: 'NOT_MANAGED' }] });
  expect(await listQueued()).toEqual([]);
});

test('an excluded replica is not selected if its original is damaged', async () => {
  const lab = await replicate();
  const { replicator } = lab.boot({ policy: { nodes: { exclude: ['pve2'] } } });
  const preview = () =>
    lab.drive(replicator.removeReplicas({ clusterId, trigger: 'COMMAND', excluded: true, dryRun: true }));
  expect(await preview()).toMatchObject({ remove: [{ vmid: 100 }] });
  await lab.simulator.control({ do: 'set-guest', vmid: 9000, config: { scsi0: null } });
  expect(await preview()).toMatchObject({ remove: [] });
});

test('replicas are not selected from the records of an unreachable cluster', async () => {
  const { remove, simulator } = await replicate();
  await simulator.control({ do: 'fault-on', fault: { kind: 'cut-connection', when: 'before' } });
  await expect(remove({ all: true })).rejects.toMatchObject({ code: 'CLUSTER_UNREACHABLE' });
});

test('replicas are not selected if the account sees no guests', async () => {
  const { remove, simulator } = await replicate();
  await simulator.control({ do: 'set-acl', acl: { path: '/vms', id: user, role: 'NoAccess' } });
  await expect(remove({ all: true })).rejects.toMatchObject({ code: 'CLUSTER_UNREACHABLE' });
});

test('a replica that was confirmed without the caution stays if it becomes the last copy while it waits', async () => {
  const lab = await replicate();
  const { digest, caution } = (await lab.remove({ vmids: [100], dryRun: true })) ?? {};
  expect(caution).toBeUndefined();
  await lab.remove({ vmids: [100], expectedDigest: digest });
  await lab.simulator.control({ do: 'remove-guest', vmid: 9000 });
  await lab.settle(lab.boot());
  expect(await lab.listQueued()).toMatchObject([{ vmid: 100, errorCode: 'LAST_COPY' }]);
});
