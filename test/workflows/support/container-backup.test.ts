import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { createProxmoxClient } from '../../../src/proxmox/client.ts';
import { createSimulator } from '../../../src/simulator/simulator.ts';
import { readWorld } from '../../../src/simulator/world/schema.ts';
import { createRandom } from '../../features/replication/support/random.ts';
import { createSimulatorTransport } from '../../proxmox/support/simulator-transport.ts';
import { drive, ManualClock } from '../../support/manual-clock.ts';
import { backUpContainer } from './container-backup.ts';

test('a restored container is a template with the data, settings and MAC address of its backup', async () => {
  const [clock, random] = [new ManualClock(), createRandom(1)];
  const world = await readWorld(fileURLToPath(new URL('../real/world.yaml', import.meta.url)));
  const simulator = createSimulator({ world, clock, random });
  const token = 'root@pam!test=00000000-0000-4000-8000-000000000001';
  const client = createProxmoxClient({
    connection: { clusterId: 'lab', host: 'lab.test', token, tls: { mode: 'insecure' } },
    transport: createSimulatorTransport(simulator, { cluster: 'lab' }),
    clock,
    random,
  });
  const original = { node: 'pve1', vmid: 700, name: 'noble' };
  const config = { memory: '513', net0: 'name=eth0,bridge=vmbr0,hwaddr=BC:24:11:00:00:07,type=veth' };
  const disks = [{ key: 'rootfs', storage: 'local-lvm', size: '32M', data: '1M', image: 'old' }];
  await simulator.control({
    do: 'add-guest',
    guest: { ...original, type: 'lxc', template: true, config, disks },
  });
  const tasks = { client, now: () => clock.now(), sleep: (ms: number) => clock.sleep(ms) };
  const storages = { storage: 'local-lvm', backupStorage: 'local' };

  const backup = await drive(clock, backUpContainer(tasks, { ...original, kind: 'lxc' }, storages));
  await simulator.control({ do: 'remove-guest', vmid: 700 });
  await drive(clock, backup.restore({ node: 'pve1', vmid: 701 }));

  const [cluster] = simulator.state().clusters;
  expect(cluster?.guests.find(({ vmid }) => vmid === 701)).toMatchObject({
    name: 'noble',
    template: true,
    config,
  });
  expect(cluster?.volumes).toContainEqual(
    expect.objectContaining({ volid: 'local-lvm:base-701-disk-0', image: 'old' }),
  );
  expect(cluster?.tasks).toContainEqual(expect.objectContaining({ type: 'vzrestore', exitStatus: 'OK' }));
});
