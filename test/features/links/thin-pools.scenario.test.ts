import { expect, onTestFinished, test } from 'vitest';
import { buildTemplate } from '../replication/support/small-world.ts';
import { listGuests, northToSouth, openSites, readSites } from './support/two-sites.ts';

const gib = 1024 ** 3;

test.each([
  ['the server restarts', false, false],
  ['the run is cancelled', false, true],
  ['the database is lost and space is freed', true, false],
])('a transfer into a full thin pool is not converted if %s', async (_, isLost, isCancelled) => {
  const [north, south] = (await readSites()).clusters;
  if (!north || !south) throw new Error('The world must have two clusters');
  const disks = [{ key: 'scsi0', storage: 'thin', size: 2 * gib, data: 2 * gib, image: 'good' }];
  const template = { ...buildTemplate(9000, 'north1', { storage: 'thin', bytes: gib }), disks };
  const clusters = [
    {
      ...north,
      pools: [],
      guests: [template],
      storages: [...(north.storages ?? []), { id: 'thin', type: 'lvmthin' as const }],
    },
    {
      ...south,
      pools: [],
      guests: [],
      storages: [
        ...(south.storages ?? []).filter(({ id }) => id !== 'vault'),
        { id: 'vault', type: 'lvmthin' as const, options: { vgname: 'pve', thinpool: 'data' } },
      ],
    },
  ];
  const lab = await openSites({
    world: { clusters },
    links: [northToSouth()],
    secretKeys: ['a key that survives the database'],
  });
  onTestFinished(() => lab.close());
  const listImages = () =>
    lab.simulator.state().clusters.flatMap(({ volumes }) => volumes.flatMap(({ image }) => image ?? []));
  const server = lab.boot();
  const started = new Promise<void>((resolve) => {
    server.jobs.events.on('step', ({ phase, upid }) => phase === 'MIGRATING' && upid !== null && resolve());
  });
  await lab.drive(server.jobs.start().then(() => started));
  server.lifetime.kill();
  await lab.simulator.control({
    do: 'fault-on',
    cluster: 'south',
    fault: { kind: 'metadata-full', storage: 'vault' },
  });
  await lab.drive(lab.clock.sleep(600_000));
  expect(listImages()).toEqual(['good', 'damaged good']);
  if (isLost) {
    await lab.simulator.control({ do: 'fault-off', cluster: 'south' });
    await lab.forgetDatabase();
  }
  if (isCancelled) {
    const { id } = await lab.store.prisma.replicationRun.findFirstOrThrow({ where: { clusterId: 'north' } });
    await lab.boot().jobs.cancel(id);
  }

  await lab.settle(lab.boot());

  const [step] = await lab.store.prisma.replicationStep.findMany();
  const phase = isCancelled ? 'CANCELLED' : 'FAILED';
  expect(step).toMatchObject(isLost ? { phase: 'DONE' } : { phase, errorCode: 'STORAGE_FULL' });
  expect(listImages()).toEqual(isLost ? ['good', 'good'] : ['good']);
  expect(listGuests(lab, 'south')).toMatchObject(isLost ? [{ template: true }] : []);
});
