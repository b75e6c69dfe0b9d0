/** Tests that the leftover of a rejected copy does not block later replication. */
import { afterEach, beforeEach, expect, test } from 'vitest';
import { createTestEnvironment, type TestEnvironment } from '../../../support/environment/environment.ts';
import { buildWorld, clusterId } from '../support/small-world.ts';

let environment: TestEnvironment;
afterEach(() => environment.close());

const control = (command: Parameters<TestEnvironment['simulator']['control']>[0]) =>
  environment.simulator.control(command);

/** Makes the migration to storage `old` fail, and prevents the rollback from removing guest 100. */
beforeEach(async () => {
  const world = buildWorld({ storage: 'data', nodes: 2, local: 1, shared: 0, bytes: 2 ** 28 });
  for (const id of ['old', 'new'])
    world.clusters[0]?.storages?.push({ id, type: 'dir', content: ['images'], total: 2 ** 42 });
  environment = await createTestEnvironment({ world, policy: { storage: { pve2: 'old' } } });
  const message =
    "storage migration for 'data:100/vm-100-disk-0.qcow2' to storage 'old' failed - it is broken";
  await control({
    do: 'fault-on',
    cluster: clusterId,
    id: 'm',
    fault: { kind: 'migration-breaks', when: 'early', message },
  });
  const reason = 'Permission check failed (/vms/100, VM.Allocate)';
  const rejection = { kind: 'refuse', status: 403, reason } as const;
  await control({
    do: 'fault-on',
    cluster: clusterId,
    id: 'd',
    fault: { ...rejection, method: 'DELETE', path: '/qemu/100' },
  });
  const server = environment.boot();
  await environment.settle(server);
  await environment.drive(server.jobs.stop());
  for (const id of ['m', 'd']) await control({ do: 'fault-off', cluster: clusterId, id });
});

const guests = () => environment.simulator.state().clusters[0]?.guests ?? [];

test('a failed copy is replaced after the policy is corrected', async () => {
  await environment.settle(environment.boot({ policy: { storage: { pve2: 'new' } } }));
  const copies = guests().filter(({ name }) => name === 'template-9000-replica');
  expect(copies).toMatchObject([{ node: 'pve2', template: true }]);
  expect(copies[0]?.config['scsi0']).toMatch(/^new:/);
});

test("a retry succeeds even if an inaccessible guest has taken the failed copy's VMID", async () => {
  await control({ do: 'remove-guest', cluster: clusterId, vmid: 100 });
  await control({ do: 'add-guest', cluster: clusterId, guest: { vmid: 100, node: 'pve1', name: 'payroll' } });
  await control({
    do: 'set-acl',
    cluster: clusterId,
    acl: { path: '/vms/100', type: 'user', id: 'hub@pve', role: 'NoAccess' },
  });
  await environment.clock.advance(60_000);
  const server = environment.boot();
  await environment.settle(server);
  const requested = server.replicator.request({
    trigger: 'COMMAND',
    retry: true,
    vmids: [9000],
    nodes: ['pve2'],
  });
  const [run] = (await environment.drive(requested)) ?? [];
  expect(await environment.drive(server.jobs.finished(run?.id ?? 0))).toMatchObject({ stepsDone: 1 });
  expect(guests().find(({ vmid }) => vmid === 100)).toMatchObject({ name: 'payroll' });
});
