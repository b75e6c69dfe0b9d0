import { afterEach, expect, test } from 'vitest';
import { buildWorld } from '../features/replication/support/small-world.ts';
import { createTestEnvironment, type TestEnvironment } from '../support/environment/environment.ts';

const gib = 1024 ** 3;
const storage = 'thin';
const filler = { storage, name: 'vm-8999-disk-0' };
let lab: TestEnvironment;

afterEach(() => lab.close());

/** Opens two nodes with pools of 100 GiB. The template on pve1 has 20 GiB of data on a disk of `size` GiB. */
async function open(size = 20): Promise<void> {
  const disks = [{ key: 'scsi0', storage, size: size * gib, data: 20 * gib, image: 'good' }];
  const options = { vgname: 'pve', thinpool: 'data' };
  const clusters = buildWorld({ storage: 'data', nodes: 2, local: 1, shared: 0, foreign: [] }).clusters.map(
    (cluster) => ({
      ...cluster,
      storages: [{ id: storage, type: 'lvmthin' as const, total: 100 * gib, options }],
      guests: cluster.guests?.map((guest) => ({ ...guest, disks })),
    }),
  );
  lab = await createTestEnvironment({
    world: { clusters },
    secretKeys: ['a key that survives the database'],
  });
}

/** Starts a server, and lets another guest take all but 10 GiB of the pool once the phase has started its task. */
async function fillDuring(phase: 'CLONING' | 'MIGRATING') {
  const server = lab.boot();
  const started = new Promise<void>((resolve) => {
    server.replicator.events.on('step', (step) => step.phase === phase && step.upid !== null && resolve());
  });
  await lab.drive(server.replicator.start().then(() => started));
  const [node, data] = phase === 'CLONING' ? ['pve1', 70 * gib] : ['pve2', 90 * gib];
  await lab.simulator.control({
    do: 'add-volume',
    volume: { ...filler, node, format: 'raw', size: data, data },
  });
  return { server, free: () => lab.simulator.control({ do: 'remove-volume', ...filler, node }) };
}

function listImages() {
  const volumes = lab.simulator.state().clusters[0]?.volumes ?? [];
  return volumes.filter(({ volid }) => !volid.endsWith(filler.name)).map(({ image }) => image);
}

const readSteps = () => lab.store.prisma.replicationStep.findMany();

test.each(['CLONING', 'MIGRATING'] as const)('%s is stopped before the pool is full', async (phase) => {
  await open();
  const { server } = await fillDuring(phase);
  let mostData = 0;
  await lab.drive(server.replicator.settled(), () => {
    const { volumes = [] } = lab.simulator.state().clusters[0] ?? {};
    const node = phase === 'CLONING' ? 'pve1' : 'pve2';
    mostData = Math.max(
      mostData,
      volumes.reduce((sum, item) => sum + (item.node === node ? item.data : 0), 0),
    );
    return false;
  });
  expect(await readSteps()).toMatchObject([{ phase: 'FAILED', errorCode: 'STORAGE_FULL', vmid: null }]);
  expect(mostData / gib).toBeGreaterThan(95);
  expect(mostData / gib).toBeLessThan(100);
  expect(listImages()).toEqual(['good']);
});

test.each(['CLONING', 'MIGRATING'] as const)(
  'a copy is removed if the pool ran full in %s while the server was down',
  async (phase) => {
    await open();
    (await fillDuring(phase)).server.lifetime.kill();
    await lab.drive(lab.clock.sleep(600_000));
    expect(lab.simulator.state().clusters[0]?.tasks.map(({ exitStatus }) => exitStatus)).not.toContain(
      undefined,
    );
    expect(listImages()).toContain('damaged good');
    await lab.settle(lab.boot());
    expect((await readSteps())[0]).toMatchObject({ phase: 'FAILED', errorCode: 'STORAGE_FULL' });
    expect(listImages()).toEqual(['good']);
  },
);

test.each([
  ['it could have filled the pool', 'MIGRATING', 60, false],
  ['the database was lost during the clone', 'CLONING', 20, true],
  ['the database was lost during the migration', 'MIGRATING', 20, true],
] as const)(
  'an unwatched copy is made again if %s, although space was freed',
  async (_, phase, size, isLost) => {
    await open(size);
    const { server, free } = await fillDuring(phase);
    server.lifetime.kill();
    await lab.drive(lab.clock.sleep(900_000));
    expect(listImages()).toContain('damaged good');
    await free();
    if (isLost) await lab.forgetDatabase();
    await lab.drive(lab.clock.sleep(20_000));
    await lab.settle(lab.boot());
    expect(await readSteps()).toMatchObject([{ phase: 'DONE' }]);
    expect(listImages()).toEqual(['good', 'good']);
  },
);
