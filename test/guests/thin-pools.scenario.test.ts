import { readFileSync } from 'node:fs';
import { afterEach, expect, test } from 'vitest';
import { listProblems } from '../../src/features/status/index.ts';
import { runCommand } from '../campaigns/fault/support/administrator.ts';
import { buildWorld } from '../features/replication/support/small-world.ts';
import { withFirstRemedy } from '../features/status/support/remedies.ts';
import { createTestEnvironment, type TestEnvironment } from '../support/environment/environment.ts';

const gib = 1024 ** 3;
const storage = 'thin';
const filler = { storage, name: 'vm-8999-disk-0' };
const guide = readFileSync(new URL('../../docs/installation.md', import.meta.url), 'utf8');
const privileges = /role add TemplateHub -privs "(.+)"/.exec(guide)?.[1]?.split(' ') ?? [];
let lab: TestEnvironment;

afterEach(() => lab.close());

/**
 * Opens two nodes with pools of 100 GiB, and grants only the documented role. The template on pve1 has 20 GiB of data on
 * a disk of `size` GiB.
 */
async function open(size = 20): Promise<void> {
  const disks = [{ key: 'scsi0', storage, size: size * gib, data: 20 * gib, image: 'good' }];
  const options = { vgname: 'pve', thinpool: 'data' };
  const clusters = buildWorld({ storage: 'data', nodes: 2, local: 1, shared: 0, foreign: [] }).clusters.map(
    (cluster) => ({
      ...cluster,
      // Later versions get a linked clone, which cannot fill the source's pool.
      version: '8.4.21',
      storages: [{ id: storage, type: 'lvmthin' as const, total: 100 * gib, options }],
      guests: cluster.guests?.map((guest) => ({ ...guest, disks })),
      roles: [{ id: 'TemplateHub', privileges }],
      acl: cluster.acl?.map((entry) => ({ ...entry, role: 'TemplateHub' })),
    }),
  );
  lab = await createTestEnvironment({
    world: { clusters },
    secretKeys: ['a key that survives the database'],
  });
}

/** Starts a server, and lets another guest take all but 14 GiB of the pool once the phase has started its task. */
async function fillDuring(phase: 'CLONING' | 'MIGRATING') {
  const server = lab.boot();
  const started = new Promise<void>((resolve) => {
    server.jobs.events.on('step', (step) => step.phase === phase && step.upid !== null && resolve());
  });
  await lab.drive(server.jobs.start().then(() => started));
  const [node, data] = phase === 'CLONING' ? ['pve1', 66 * gib] : ['pve2', 86 * gib];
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
  await lab.drive(server.jobs.settled(), () => {
    const { volumes = [] } = lab.simulator.state().clusters[0] ?? {};
    const node = phase === 'CLONING' ? 'pve1' : 'pve2';
    mostData = Math.max(
      mostData,
      volumes.reduce((sum, item) => sum + (item.node === node ? item.data : 0), 0),
    );
    return false;
  });
  expect(await readSteps()).toMatchObject([{ phase: 'FAILED', errorCode: 'STORAGE_FULL', vmid: null }]);
  expect(mostData / gib).toBeGreaterThan(86);
  expect(mostData / gib).toBeLessThan(100);
  expect(listImages()).toEqual(['good']);
});

test('the volume of a stopped migration is deleted although the server crashes after creating its holder', async () => {
  await open();
  const { server } = await fillDuring('MIGRATING');
  const readCluster = () => lab.simulator.state().clusters[0];
  const listCreations = () => readCluster()?.tasks.filter(({ type }) => type === 'qmcreate') ?? [];
  // The server never learns the UPID.
  const fault = { kind: 'slow-answers', ms: 5000, method: 'POST', path: '/pve2/qemu$' } as const;
  await lab.simulator.control({ do: 'fault-on', fault });
  await lab.drive(server.jobs.settled(), () => listCreations().length > 0);
  server.lifetime.kill();
  await lab.drive(lab.clock.sleep(10_000));
  const listOnTarget = () => readCluster()?.guests.filter(({ node }) => node === 'pve2');
  expect(listOnTarget()).toMatchObject([{ config: { unused0: expect.stringMatching(/^thin:vm-/) } }]);
  expect(await readSteps()).toMatchObject([{ phase: 'ROLLING_BACK', upid: null }]);

  await lab.settle(lab.boot());

  expect((await readSteps())[0]).toMatchObject({ phase: 'FAILED', errorCode: 'STORAGE_FULL', vmid: null });
  expect(listCreations()).toHaveLength(1);
  expect(listOnTarget()).toEqual([]);
  expect(listImages()).toEqual(['good']);
});

test.each(['stopped', 'cancelled'])(
  'the volume of a %s migration is an error until it is gone, if its holder cannot be created',
  async (how) => {
    await open();
    await lab.simulator.control({
      do: 'fault-on',
      fault: { kind: 'task-fails', type: 'qmcreate', message: 'unable to create VM' },
    });
    const { server } = await fillDuring('MIGRATING');
    const { jobs, replicator } = server;
    if (how === 'cancelled') {
      await lab.drive(lab.clock.sleep(2000));
      await lab.drive(jobs.cancel((await readSteps())[0]?.runId ?? 0));
    }
    await lab.drive(jobs.settled());
    const listVolumeProblems = async () =>
      (await listProblems(lab.store, lab.clock)).filter(({ code }) => code === 'UNREFERENCED_VOLUMES');
    const problem = { severity: 'ERROR', nodes: ['pve2'] };
    expect(await listVolumeProblems()).toMatchObject([problem]);

    // The pool reaches its reserve, which is a problem of its own.
    const more = {
      storage,
      name: 'vm-8998-disk-0',
      node: 'pve2',
      format: 'raw',
      size: 5 * gib,
      data: 5 * gib,
    };
    await lab.simulator.control({ do: 'add-volume', volume: more });
    await lab.drive(lab.clock.sleep(60_000));
    await lab.drive(replicator.scan('lab'));
    const problems = await listVolumeProblems();
    expect(problems).toMatchObject([problem]);

    const access = { cluster: 'lab', control: lab.simulator.control, state: () => lab.simulator.state() };
    await runCommand(access, problems.map(withFirstRemedy)[0]?.commands[0] ?? '', 'pve2');
    await lab.drive(replicator.scan('lab'));
    expect(await listVolumeProblems()).toEqual([]);
    expect((await readSteps())[0]?.errorMessage).not.toContain('pvesm free');
  },
);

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
