/** Tests each check that comes before a build deletes, stops or overwrites something in Proxmox. */
import { expect, onTestFinished, test, vi } from 'vitest';
import type { StepPhase } from '../../../src/jobs/index.ts';
import { Lease, LeaseLostError } from '../../../src/jobs/lease.ts';
import { createRequestWatch, otherIdentity } from '../../support/environment/request-watch.ts';
import { machine, user } from '../replication/support/small-world.ts';
import { buildCluster, openBuildLab } from './support/build-lab.ts';

/** Prepares a build whose VM gets VMID 100. */
async function openBuild(source: object = {}) {
  const watch = createRequestWatch();
  const clusters = [buildCluster()];
  const lab = await openBuildLab({
    ...watch,
    clusters,
    source: { node: 'pve1', bootTest: false, ...source },
  });
  const { simulator, clock, store } = lab.environment;
  const { control } = simulator;
  await lab.request();
  return {
    ...lab,
    ...watch,
    control,
    set: (config: Record<string, string>, vmid = 100) => control({ do: 'set-guest', vmid, config }),
    addTask: (type: string, by: string) => {
      const now = Math.floor(clock.now() / 1000);
      return control({
        do: 'add-task',
        task: { node: 'pve1', type, id: '100', user: by, startTime: now, endTime: now, exitStatus: 'OK' },
      });
    },
    setPhase: (phase: StepPhase) => store.prisma.replicationStep.updateMany({ data: { phase } }),
    /** Runs a server until the step reaches the phase or its attempt ends, then kills the server. */
    runUntil: async (last?: StepPhase) => {
      const { jobs, lifetime } = lab.server();
      let isRollingBack = false;
      jobs.events.on('step', ({ phase }) => {
        isRollingBack ||= phase === 'ROLLING_BACK';
        if (phase === last || phase === 'DONE' || (isRollingBack && phase === 'PLANNED')) lifetime.kill();
      });
      watch.clear();
      await lab.settle();
      await lab.restart();
    },
  };
}

type Lab = Awaited<ReturnType<typeof openBuild>>;

const changes = {
  replaced: ({ set }) => set(otherIdentity),
  started: ({ addTask }) => addTask('qmstart', user),
  moved: ({ control }) => control({ do: 'set-guest', vmid: 100, node: 'pve2' }),
  converted: ({ set }) => set({ template: '1' }),
  reconfigured: ({ set }) => set({ ciuser: 'student' }),
  'resized by another user': ({ addTask }) => addTask('resize', 'student@pve'),
} satisfies Record<string, (lab: Lab) => Promise<unknown>>;

test.each([
  ['replaced', 'PREPARING', {}],
  ['started', 'PREPARING', {}],
  ['started', 'CUSTOMIZING', { packages: ['vim'] }],
  ['started', 'TESTING', { bootTest: true }],
  ['started', 'CONVERTING', {}],
] as const)('a build does not touch a VM that was %s before %s', async (change, phase, source) => {
  const lab = await openBuild(source);
  await lab.runUntil(phase);
  await changes[change](lab);

  await lab.runUntil();

  expect(lab.listWrites(String.raw`/qemu/100\b`)).toEqual([]);
});

test.each([
  ['converted', 'PREPARING'],
  ['converted', 'CUSTOMIZING'],
  ['moved', 'PREPARING'],
  ['reconfigured', 'CONVERTING'],
  ['resized by another user', 'CONVERTING'],
] as const)('a build discards a VM that was %s before %s', async (change, phase) => {
  const lab = await openBuild(phase === 'CUSTOMIZING' ? { packages: ['vim'] } : {});
  await lab.runUntil(phase);
  await changes[change](lab);

  await lab.runUntil();

  expect(lab.listWrites(String.raw`/qemu/100\b`)).toEqual([expect.stringMatching(/^DELETE/)]);
});

test('a build does not touch a guest that takes its VMID just before the creation', async () => {
  const lab = await openBuild();
  lab.before(/^POST \S+\/qemu /, () =>
    lab.control({ do: 'add-guest', guest: { ...machine(100, 'pve1'), disks: [] } }),
  );

  await lab.runUntil('PREPARING');

  expect(lab.listWrites(String.raw`/qemu/100\b`)).toEqual([]);
  expect(lab.listWrites('/qemu .*vmid=100')).toHaveLength(1);
  expect(lab.listWrites('/qemu/101/config')).toHaveLength(1);
});

test.each([
  ['the upload of the seed', /\/upload/],
  ['its conversion', /\/template /],
])('a build does not configure a guest that replaces its VM during %s', async (_, request) => {
  const lab = await openBuild({ packages: ['vim'] });
  lab.before(request, () => changes.replaced(lab).then(lab.clear));

  await lab.runUntil();

  expect(lab.listWrites(String.raw`^(PUT|DELETE) .*/qemu/100\b`)).toEqual([]);
});

test('a build does not sign over a concurrent edit', async () => {
  const lab = await openBuild();
  lab.before(/^PUT .*description=/, () => lab.set({ ...otherIdentity, description: 'mine' }));

  await lab.runUntil();

  expect(lab.state().guests[0]?.config).toMatchObject({ description: 'mine' });
});

test('a repeated phase neither replaces nor resizes a disk', async () => {
  const lab = await openBuild({ options: { bios: 'ovmf' } });
  await lab.runUntil('CONVERTING');
  await lab.setPhase('IMPORTING');

  await lab.runUntil('CONVERTING');

  expect(lab.listWrites('import-from|efidisk0=|/resize')).toEqual([]);
});

test.each([
  ['its finished template', {}],
  ['a protected guest', { protection: '1', description: '' }],
  ['a signed template that has changed since', { scsi1: 'local-lvm:base-100-disk-9,size=1G' }],
])('a rollback keeps %s', async (_, config) => {
  const lab = await openBuild();
  await lab.runUntil('REGISTERING');
  await lab.set(config);
  await lab.setPhase('ROLLING_BACK');

  await lab.runUntil('PLANNED');

  expect(lab.listWrites(String.raw`^(PUT|DELETE) .*/qemu/100\b`)).toEqual([]);
});

test('a cancellation does not stop an import', async () => {
  const lab = await openBuild();
  const run = await lab.buildUntil(() => lab.countTasks('qmconfig') > 0);

  await lab.server().jobs.cancel(run.id);
  await lab.settle();

  expect(lab.listWrites('^DELETE .*/(tasks|qemu)/')).toEqual([expect.stringContaining('/qemu/100')]);
  expect(lab.leftovers()).toEqual([]);
});

test('a partial volume is attached only to the configuration that was checked', async () => {
  const lab = await openBuild();
  await lab.control({
    do: 'fault-on',
    fault: { kind: 'worker-killed', type: 'qmconfig', afterMs: 500, times: 1 },
  });

  await lab.runUntil();

  expect(lab.listWrites('unused0=')).toEqual([expect.stringContaining('digest=')]);
});

test("a build deletes only its own family's staging files", async () => {
  const lab = await openBuild();
  const names = ['linux-0123456789ab', 'template-hub-linux-lts-0123456789ab', 'template-hub-linux-mine'].map(
    (name) => `import/${name}.qcow2`,
  );
  for (const name of names)
    await lab.control({
      do: 'add-volume',
      volume: { storage: 'staging', node: 'pve1', name, content: 'import', format: 'qcow2', size: 1024 },
    });

  await lab.runUntil();

  expect(lab.leftovers()).toEqual(names.map((name) => `staging:${name}`));
});

test('no partial volume is attached to a VM that a user has started', async () => {
  const lab = await openBuild();
  await lab.control({
    do: 'fault-on',
    fault: { kind: 'worker-killed', type: 'qmconfig', afterMs: 500, times: 1 },
  });
  await lab.runUntil('ROLLING_BACK');
  await changes.started(lab);

  await lab.runUntil('PLANNED');

  expect(lab.listWrites(String.raw`/qemu/100\b`)).toEqual([]);
});

test.each([
  ['FAILED', 'FAILED'],
  ['BUILDING', 'SUCCEEDED'],
] as const)(
  'a rollback keeps the finished template of a %s build if the next build has %s',
  async (state, next) => {
    const lab = await openBuild();
    const { imageBuild } = lab.environment.store.prisma;
    await lab.runUntil('REGISTERING');
    const { id, ...build } = await imageBuild.findFirstOrThrow();
    await imageBuild.update({ where: { id }, data: { state } });
    await imageBuild.create({ data: { ...build, token: 'next', version: 'next', state: next } });
    await lab.setPhase('ROLLING_BACK');

    await lab.runUntil('PLANNED');

    expect(lab.listWrites(String.raw`/qemu/100\b`)).toEqual([]);
  },
);

test('a build does not detach a drive from a guest that replaces its VM during its boot', async () => {
  const lab = await openBuild({ packages: ['vim'] });
  await lab.buildUntil(() => lab.running() !== undefined);
  // The build reads the node's uptime once the VM has powered off.
  lab.before(/^GET \/nodes\/pve1\/status/, () => changes.replaced(lab));
  lab.clear();

  await lab.settle();

  expect(lab.listWrites(String.raw`/qemu/100\b`)).toEqual([]);
});

test('a build does not boot the clone of a lookalike that has replaced its VM', async () => {
  const lab = await openBuild({ bootTest: true });
  lab.before(/\/clone /, () => lab.set({ smbios1: otherIdentity.smbios1 }));

  await lab.runUntil();

  expect(lab.countTasks('qmstart')).toBe(0);
});

test('a rollback deletes no guest while the test clone is being made', async () => {
  const lab = await openBuild({ bootTest: true });
  await lab.runUntil('TESTING');
  await lab.control({ do: 'fault-on', fault: { kind: 'slow-volumes', ms: 20_000 } });
  const run = await lab.buildUntil(() => lab.countTasks('qmclone') > 0);
  let cloneStatus: string | undefined;
  lab.before(/^DELETE .*\/qemu\//, async () => {
    cloneStatus = lab.state().tasks.find(({ type }) => type === 'qmclone')?.exitStatus;
  });

  await lab.server().jobs.cancel(run.id);
  await lab.settle();

  expect(cloneStatus).toBe('OK');
  expect(lab.state().guests).toEqual([]);
});

test('no partial volume is attached to a VM on another node, where its ID names another volume', async () => {
  const lab = await openBuild();
  await lab.control({
    do: 'fault-on',
    fault: { kind: 'worker-killed', type: 'qmconfig', afterMs: 500, times: 1 },
  });
  await lab.runUntil('ROLLING_BACK');
  await changes.moved(lab);

  await lab.runUntil('PLANNED');

  expect(lab.listWrites(String.raw`/qemu/100\b`)).toEqual([expect.stringMatching(/^DELETE/)]);
});

test('a rollback does not take a VM that it cannot read for deleted', async () => {
  const lab = await openBuild();
  await lab.runUntil('PREPARING');
  await lab.control({ do: 'set-acl', acl: { path: '/vms/100', type: 'user', id: user, role: 'NoAccess' } });
  await lab.setPhase('ROLLING_BACK');

  await lab.runUntil('PLANNED');

  expect(lab.listWrites()).toEqual([]);
  expect(await lab.environment.store.prisma.replicationStep.findFirst()).toMatchObject({ vmid: 100 });
});

test('a step sends no further write once its lease may have expired', async () => {
  const lab = await openBuild();
  await lab.runUntil('PREPARING');
  const assertHeld = vi.spyOn(Lease.prototype, 'assertHeld');
  onTestFinished(() => assertHeld.mockRestore());
  lab.before(/^PUT /, async () => {
    assertHeld.mockImplementationOnce(() => {
      // Otherwise the server would acquire the lease again and continue.
      lab.server().lifetime.kill();
      throw new LeaseLostError('test');
    });
  });

  await lab.runUntil('CONVERTING');

  expect(lab.listWrites()).toHaveLength(1);
});

test("a VM is discarded once the build's own edit has applied someone's pending change", async () => {
  const lab = await openBuild();
  await lab.runUntil('CONVERTING');
  await lab.control({ do: 'set-guest', vmid: 100, pending: { ciuser: 'student' } });
  await lab.runUntil();
  const step = await lab.environment.store.prisma.replicationStep.findFirstOrThrow();
  expect(step.phase).not.toBe('DONE');
  const guests = lab.environment.simulator.state().clusters[0]?.guests ?? [];
  expect(guests.filter(({ config }) => config['ciuser'] === 'student')).toEqual([]);
});
