import { expect, onTestFinished, test } from 'vitest';
import { createTestEnvironment } from '../../support/environment/environment.ts';
import { buildTemplate, buildWorld } from './support/small-world.ts';

const gibibyte = 1024 ** 3;

test('ten 64 GiB templates with 2 GiB of data replicate between busy sparse ZFS pools with 200 GiB free', async () => {
  const [cluster] = buildWorld({ nodes: 2 }).clusters;
  const disk = { key: 'scsi0', storage: 'local-zfs', size: 64 * gibibyte, data: 2 * gibibyte };
  const guests = Array.from({ length: 10 }, (_, index) => ({
    ...buildTemplate(9000 + index, 'pve1', { storage: disk.storage, bytes: disk.data }),
    disks: [disk],
  }));
  const pool = { total: 1000 * gibibyte, used: 800 * gibibyte, options: { sparse: '1' } };
  const storages = [{ id: disk.storage, type: 'zfspool' as const, ...pool }];
  const lab = await createTestEnvironment({
    world: { clusters: cluster ? [{ ...cluster, storages, guests }] : [] },
  });
  onTestFinished(() => lab.close());
  const server = lab.boot();
  const readLines = async () => {
    const [plan] = (await lab.drive(server.replicator.plan({}))) ?? [];
    return plan?.lines.filter(({ targetNode }) => targetNode === 'pve2') ?? [];
  };

  const planned = await readLines();
  expect(planned).toMatchObject(guests.map(() => ({ state: 'WAITING', warnings: [] })));
  const toGibibytes = (bytes?: bigint) => Math.round(Number(bytes) / gibibyte);
  for (const { bytes, spaceBytes, trafficBytes } of planned)
    expect([bytes, spaceBytes, trafficBytes].map(toGibibytes)).toEqual([64, 2, 2]);

  await lab.settle(server);
  expect(await readLines()).toMatchObject(guests.map(() => ({ state: 'PRESENT' })));
});
