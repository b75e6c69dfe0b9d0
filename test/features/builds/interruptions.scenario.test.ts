/** Tests builds whose Proxmox tasks, node or server fail at an awkward moment. */
import { expect, test } from 'vitest';
import { listProblems } from '../../../src/features/status/index.ts';
import type { FaultInput } from '../../../src/simulator/faults.ts';
import { machine } from '../replication/support/small-world.ts';
import { withFirstRemedy } from '../status/support/remedies.ts';
import { openBuildLab } from './support/build-lab.ts';

type Lab = Awaited<ReturnType<typeof openBuildLab>>;

const source = { bootTest: false };

function inject({ environment }: Lab, fault: FaultInput) {
  return environment.simulator.control({ do: 'fault-on', fault });
}

test('a build continues after a task that does its work and then fails', async () => {
  const lab = await openBuildLab({ source });
  await inject(lab, { kind: 'task-fails', type: 'resize', when: 'end', message: 'no log', times: 1 });

  expect(await lab.build()).toMatchObject({ outcome: 'SUCCEEDED' });
  expect(lab.countTasks('qmcreate')).toBe(1);
});

test('a build reports the volume of an import that was killed while no server was running', async () => {
  const lab = await openBuildLab({ source });
  await inject(lab, { kind: 'worker-killed', type: 'qmconfig', afterMs: 500, times: 1 });
  await lab.buildUntil(() => lab.countTasks('qmconfig') > 0);

  await lab.restart();
  await lab.settle();

  const { prisma } = lab.environment.store;
  expect(await prisma.replicationStep.findFirst({ where: { kind: 'BUILD' } })).toMatchObject({
    phase: 'DONE',
    errorCode: 'UNREFERENCED_VOLUMES',
  });
});

test('a build deletes the volume of a killed import together with its VM', async () => {
  const lab = await openBuildLab({ source });
  await inject(lab, { kind: 'worker-killed', type: 'qmconfig', afterMs: 500, times: 1 });
  await inject(lab, {
    kind: 'refuse',
    status: 403,
    reason: 'Permission check failed',
    method: 'DELETE',
    path: '/content/.*vm-100-',
  });

  expect(await lab.build()).toMatchObject({ outcome: 'SUCCEEDED' });
  expect(lab.countTasks('qmcreate')).toBe(2);
  expect(lab.state().volumes.filter(({ volid }) => volid.includes('vm-100-disk'))).toEqual([]);
});

test('a build that is cancelled before its next attempt reports the volume of the last one', async () => {
  const lab = await openBuildLab({ source });
  const { store, clock, drive } = lab.environment;
  await inject(lab, { kind: 'worker-killed', type: 'qmconfig', afterMs: 500, times: 1 });
  await inject(lab, {
    kind: 'refuse',
    status: 403,
    reason: 'Permission check failed',
    method: 'PUT',
    path: '/qemu/100/config',
  });
  const run = await lab.buildUntil(() => lab.countTasks('qmconfig') > 0);
  const { jobs } = lab.server();
  await drive(
    new Promise<void>((resolve) => {
      jobs.events.on('step', ({ phase }) => phase === 'PLANNED' && resolve());
    }),
  );

  await jobs.cancel(run.id);
  await lab.settle();

  expect(await store.prisma.replicationStep.findFirst({ where: { kind: 'BUILD' } })).toMatchObject({
    phase: 'CANCELLED',
    errorMessage: expect.stringMatching(/\S+vm-100-disk-0/),
  });
  expect((await listProblems(store, clock)).map(withFirstRemedy)).toContainEqual(
    expect.objectContaining({
      code: 'UNREFERENCED_VOLUMES',
      severity: 'ERROR',
      commands: [expect.stringMatching(/^pvesm free \S+vm-100-disk-0/)],
    }),
  );
});

test('the delayed rollback of a finished template yields to the next build', async () => {
  const lab = await openBuildLab({ source });
  const { simulator, store } = lab.environment;
  const listOriginals = () => lab.state().guests.filter(({ name }) => !name.endsWith('-replica'));
  await lab.buildUntil(() => lab.countTasks('imgdel') > 0);
  await inject(lab, { kind: 'refuse', status: 403, reason: 'Permission check failed', path: '/qemu/100/' });
  await lab.settle();
  expect(await lab.lastRun()).toMatchObject({ outcome: 'FAILED' });
  await simulator.control({ do: 'fault-off' });

  // The cleanup run fails again, so the next build starts while the first template still exists.
  await lab.request();
  await inject(lab, { kind: 'refuse', status: 403, reason: 'Permission check failed', path: '/qemu/100/' });
  await lab.settle();
  expect(listOriginals()).toHaveLength(2);
  await simulator.control({ do: 'fault-off' });
  await lab.build();

  expect(listOriginals()).toHaveLength(1);
  expect(await store.prisma.imageBuild.count({ where: { state: 'SUCCEEDED' } })).toBe(1);
});

test("a delayed rollback keeps the staging files of the family's next build", async () => {
  const lab = await openBuildLab();
  const { simulator } = lab.environment;
  const run = await lab.buildUntil(() => lab.running() !== undefined);
  await simulator.control({ do: 'set-guest', vmid: 100, config: { protection: '1' } });
  await lab.server().jobs.cancel(run.id);
  await lab.settle();
  await simulator.control({ do: 'set-guest', vmid: 100, config: { protection: null } });

  // The retries delay the rollback until the next build is booting its test clone.
  const lock = { status: 500, reason: 'VM is locked (backup)', method: 'DELETE', path: '/qemu/100' };
  await inject(lab, { kind: 'refuse', ...lock });
  await lab.buildUntil(() => lab.running() !== undefined);
  await simulator.control({ do: 'fault-off' });
  const { prisma } = lab.environment.store;
  const { runId } = await prisma.replicationStep.findFirstOrThrow({ where: { vmid: 100 } });
  await lab.drive(lab.server().jobs.finished(runId));

  expect(lab.running()).toBeDefined();
  expect(lab.state().volumes.filter(({ content }) => content !== 'images')).toHaveLength(2);
  await lab.settle();
  expect(lab.leftovers()).toEqual([]);
});

test.each([
  { role: 'VM', vmid: 100, path: '/clone' },
  { role: 'test clone', vmid: 101, path: '/upload' },
])('a build does not boot a guest that replaces its $role before $path', async ({ vmid, path }) => {
  let isReplaced = false;
  const lab: Lab = await openBuildLab({
    injectFaults: (transport) => async (request) => {
      if (request.path.endsWith(path) && !isReplaced) {
        isReplaced = true;
        const { control } = lab.environment.simulator;
        await control({ do: 'remove-guest', vmid, task: true });
        await control({ do: 'add-guest', guest: { ...machine(vmid, 'pve1', 'foreign'), disks: [] } });
      }
      return transport(request);
    },
  });

  expect(await lab.build()).toMatchObject({ outcome: 'SUCCEEDED' });
  expect(lab.countTasks('qmstart')).toBe(1);
  expect(lab.leftovers()).toEqual(['foreign']);
});

test('a build that is cancelled during a boot is rolled back although another run is waiting', async () => {
  const lab = await openBuildLab();
  const run = await lab.buildUntil(() => lab.running() !== undefined);

  await lab.server().jobs.cancel(run.id);
  await lab.replicate();

  expect(await lab.lastRun()).toMatchObject({ outcome: 'CANCELLED' });
  expect(lab.leftovers()).toEqual([]);
});

test('a build starts over if its VM was changed while no server was running', async () => {
  const lab = await openBuildLab();
  await lab.buildUntil(() => lab.running() !== undefined);

  await lab.restart();
  await lab.environment.simulator.control({ do: 'set-guest', vmid: 100, config: { ciuser: 'student' } });
  await lab.settle();

  expect(await lab.served()).toEqual(['first', 'first']);
  expect(lab.state().guests.map(({ config }) => config['ciuser'])).toEqual([undefined, undefined]);
  expect(lab.leftovers()).toEqual([]);
});

test.each([
  { type: 'qmconfig', attempts: 4, run: { outcome: 'FAILED', errorCode: 'GUEST_CHANGED' } },
  { type: 'vncproxy', attempts: 1, run: { outcome: 'SUCCEEDED' } },
])(
  "another user's $type task before each conversion ends the build in attempt $attempts",
  async ({ type, attempts, run }) => {
    const lab: Lab = await openBuildLab({
      source,
      injectFaults: (transport) => async (request) => {
        const [, id] = /(\d+)\/template$/.exec(request.path) ?? [];
        const now = Math.floor(lab.environment.clock.now() / 1000);
        const task = {
          node: 'pve1',
          type,
          id,
          user: 'student@pve',
          startTime: now,
          endTime: now,
          exitStatus: 'OK',
        };
        if (id) await lab.environment.simulator.control({ do: 'add-task', task });
        return transport(request);
      },
    });

    expect(await lab.build()).toMatchObject(run);
    expect(lab.countTasks('qmcreate')).toBe(attempts);
    expect(lab.leftovers()).toEqual([]);
  },
);
