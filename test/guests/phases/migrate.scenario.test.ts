import { expect, onTestFinished, test } from 'vitest';
import { buildWorld } from '../../features/replication/support/small-world.ts';
import { createTestEnvironment } from '../../support/environment/environment.ts';

test('a copy is made again if the migration renames its cloud-init drive', async () => {
  const world = buildWorld({ storage: 'data', nodes: 2, shared: 0, bytes: 2 ** 28, cloudinit: true });
  const environment = await createTestEnvironment({ world });
  onTestFinished(() => environment.close());
  const { simulator } = environment;
  const state = () => simulator.state().clusters[0];
  const findDrive = () => state()?.volumes.find(({ volid }) => volid.includes('vm-100-cloudinit'));
  const { jobs } = environment.boot();
  const replication = jobs.start().then(() => jobs.settled());
  await environment.drive(replication, () => findDrive() !== undefined);

  // A killed migration leaves such a volume on the target node.
  const name = findDrive()?.volid.replace('data:', '') ?? '';
  const volume = { storage: 'data', node: 'pve2', vmid: 100, name, size: '4M', format: 'raw' } as const;
  await simulator.control({ do: 'add-volume', volume });
  await environment.drive(replication);

  const copies = state()?.guests.filter(({ node }) => node === 'pve2');
  expect(copies).toMatchObject([{ template: true, config: { ide2: expect.stringContaining('-cloudinit') } }]);
});
