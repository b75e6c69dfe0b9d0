/** An original that is restored under the same VMID may have different content but identical metadata. */
import { afterEach, expect, test } from 'vitest';
import { createTestEnvironment, type TestEnvironment } from '../../support/environment/environment.ts';
import { buildWorld, clusterId } from './support/small-world.ts';

let environment: TestEnvironment | undefined;
afterEach(() => environment?.close());

test('replicas are recreated after their original container is restored from a backup', async () => {
  const container = {
    vmid: 9001,
    node: 'pve1',
    type: 'lxc' as const,
    name: 'ct-base',
    template: true,
    config: { net0: 'name=eth0,bridge=vmbr0,hwaddr=BC:24:11:00:00:01,ip=dhcp,type=veth' },
    disks: [{ key: 'rootfs', storage: 'nas', size: 2 ** 30, data: 2 ** 28 }],
  };
  const world = buildWorld({ nodes: 2, local: 0, shared: 0, foreign: [container] });
  for (const storage of world.clusters[0]?.storages ?? []) storage.content = ['images', 'rootdir'];
  environment = await createTestEnvironment({ world });
  const { clock, drive, simulator } = environment;
  const server = environment.boot();
  const { jobs, replicator } = server;
  await environment.settle(server);
  const pass = async () => {
    await clock.advance(60_000);
    const [run] = (await drive(replicator.request({ trigger: 'COMMAND' }))) ?? [];
    return drive(jobs.finished(run?.id ?? 0));
  };
  await simulator.control({ do: 'remove-guest', cluster: clusterId, vmid: 9001 });
  expect(await pass()).toMatchObject({ stepsTotal: 0 });
  await simulator.control({ do: 'add-guest', cluster: clusterId, guest: container });
  expect(await pass()).toMatchObject({ outcome: 'SUCCEEDED', stepsDone: 1 });
  const replicas = simulator.state().clusters[0]?.guests.filter(({ vmid }) => vmid !== 9001);
  expect(replicas).toMatchObject([{ vmid: 100 }, { vmid: 101, node: 'pve2', template: true }]);
  const previous = await environment.store.prisma.template.findMany({ where: { state: 'PREVIOUS' } });
  expect(previous).toMatchObject([{ vmid: 100 }]);
  expect(await pass()).toMatchObject({ stepsTotal: 0 });
});
