import { expect, onTestFinished, test } from 'vitest';
import { defaultVmidRange } from '../../../../src/domain/defaults.ts';
import type { BaseCopyResult } from '../../../../src/features/classes/index.ts';
import { createClassService } from '../../../../src/features/classes/service.ts';
import { createTestEnvironment, silentLogger } from '../../../support/environment/environment.ts';
import { moveDisks } from '../../../support/storage-maintenance.ts';
import { buildClassWorld, clusterId, createGuestInput, original } from '../support/class-world.ts';

const base = 9100;

/** Opens three nodes, with a class and the unregistered template `net` on pve1. */
async function open(storage = 'data', classInput: { storage?: string } = {}) {
  const policy = { vmidRange: defaultVmidRange };
  const lab = await createTestEnvironment({
    world: buildClassWorld(),
    policy,
    runAtStart: false,
    isTrusted: false,
  });
  onTestFinished(() => lab.close());
  const { simulator, random } = lab;
  const drive = async <Result>(promise: Promise<Result>) => {
    await lab.drive(promise);
    return promise;
  };
  const addBase = async (vmid: number, name: string, ctime = 1_720_000_000) => {
    const guest = createGuestInput(vmid, { storage, bytes: 2 ** 30 });
    const config = {
      ...guest.config,
      meta: `creation-qemu=9.0.2,ctime=${ctime}`,
      smbios1: `uuid=00000000-0000-4000-8000-00${ctime + vmid}`,
    };
    await simulator.control({ do: 'add-guest', guest: { ...guest, config, name, template: true } });
  };
  await addBase(base, 'net');
  const server = lab.boot();
  await drive(server.replicator.scan(clusterId));
  const context = { ...server, random, logger: silentLogger };
  const classes = createClassService(context);
  const created = await drive(
    classes.createClass({ name: 'Net', clusterId, sourceVmid: original, students: 2, ...classInput }),
  );
  const input = { classId: created.id, clusterId, vmid: base, sourceVmid: original, replicate: true };
  const listCopies = () => (simulator.state().clusters[0]?.guests ?? []).filter(({ vmid }) => vmid >= 10_000);
  return {
    lab,
    server,
    context,
    classes,
    created,
    input,
    drive,
    addBase,
    listCopies,
    prisma: lab.store.prisma,
    describeCopies: () =>
      listCopies()
        .map(({ node, config }) => `${config['name']} on ${node}`)
        .toSorted(),
    register: (change: object = {}) => drive(classes.registerClassTemplate({ ...input, ...change })),
    rebuild: async () => {
      await simulator.control({ do: 'remove-guest', vmid: base });
      await addBase(base, 'net', 1_730_000_000);
    },
    /** Runs stay queued until the first call. */
    finish: async ({ run }: BaseCopyResult) => {
      await lab.settle(server);
      return (await lab.store.prisma.replicationRun.findUniqueOrThrow({ where: { id: run?.id ?? 0 } }))
        .outcome;
    },
  };
}

const everywhere = ['net-replica on pve2', 'net-replica on pve3'];

test.each(['data', 'thin'])('copies a base on %s once, and leaves the class as it was', async (storage) => {
  const { register, finish, describeCopies, prisma, created, classes, drive } = await open(storage);
  const preview = await register({ dryRun: true });
  expect(preview.plan?.create.map(({ node }) => node)).toEqual(['pve2', 'pve3']);
  expect(await prisma.replicationRun.count()).toBe(0);

  const first = await register();
  expect((await register()).run?.id).toBe(first.run?.id);
  expect(await finish(first)).toBe('SUCCEEDED');
  expect(describeCopies()).toEqual(everywhere);
  expect((await register()).plan).toMatchObject({ create: [], remove: [] });
  const stored = await prisma.class.findFirstOrThrow();
  expect(stored).toMatchObject({ state: created.state, generation: created.generation });
  expect(JSON.parse(stored.settings)).toEqual({ ...JSON.parse(created.settings), lostBase: null });

  await finish(await drive(classes.deleteClass({ classId: created.id, trigger: 'MUTATION' })));
  expect(describeCopies()).toEqual([]);
});

test('a base on shared storage needs no copy', async () => {
  const { run, copyErrors } = await (await open('nas')).register();
  expect({ run, copyErrors }).toEqual({ run: undefined, copyErrors: [] });
});

test("one copy on the class's shared storage serves all nodes", async () => {
  const { register, finish, listCopies } = await open('thin', { storage: 'nas' });
  expect(await finish(await register())).toBe('SUCCEEDED');
  expect(listCopies()).toHaveLength(1);
  expect((await register()).plan?.create).toEqual([]);
});

test('simultaneous calls for two bases start one run for each', async () => {
  const { addBase, drive, classes, input, lab, server, describeCopies } = await open();
  await addBase(9101, 'web');
  const calls = [base, base, 9101].map((vmid) => classes.registerClassTemplate({ ...input, vmid }));
  const results = await drive(Promise.all(calls));
  expect(results.flatMap(({ copyErrors = [] }) => copyErrors)).toEqual([]);
  await lab.settle(server);
  expect(describeCopies()).toEqual([...everywhere, 'web-replica on pve2', 'web-replica on pve3']);
});

test('reports an offline node, and fills its gap later', async () => {
  const { lab, drive, register, finish, describeCopies } = await open();
  await lab.simulator.control({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve3' } });
  await drive(lab.clock.sleep(60_000));
  const result = await register();
  expect(result.copyErrors).toMatchObject([{ code: 'NO_NODE', field: ['replicate'] }]);
  expect(await finish(result)).toBe('SUCCEEDED');

  await lab.simulator.control({ do: 'fault-off' });
  await drive(lab.clock.sleep(60_000));
  await finish(await register());
  expect(describeCopies()).toEqual(everywhere);
});

test('replaces the copies of a rebuilt base', async () => {
  const { register, finish, rebuild, listCopies, describeCopies } = await open();
  await finish(await register());
  const old = listCopies().map(({ vmid }) => vmid);
  await rebuild();
  expect(await finish(await register())).toBe('SUCCEEDED');
  expect(describeCopies()).toEqual(everywhere);
  expect(listCopies().filter(({ vmid }) => old.includes(vmid))).toEqual([]);
});

test.each([true, false])('a moved base keeps its plan and its copies (marker: %s)', async (writeMarker) => {
  const { lab, server, drive, register, finish, listCopies, describeCopies, classes, created } = await open();
  const { simulator } = lab;
  const control = (step: Parameters<typeof simulator.control>[0]) => drive(simulator.control(step));
  const renumber = async (vmid: number) => {
    for (const storage of ['thin', 'data']) await moveDisks({ simulator, control }, { vmid, storage });
  };
  const planned = await register({ writeMarker });
  await renumber(base);
  expect(await finish(planned)).toBe('SUCCEEDED');

  for (const { vmid } of [{ vmid: base }, ...listCopies()]) await renumber(vmid);
  await drive(server.replicator.scan(clusterId));
  expect((await register({ writeMarker })).plan).toMatchObject({ create: [], remove: [] });
  expect(describeCopies()).toEqual(everywhere);
  await finish(await drive(classes.deleteClass({ classId: created.id, trigger: 'MUTATION' })));
  expect(describeCopies()).toEqual([]);
});

test('copies nothing if the base is rebuilt after planning', async () => {
  const { register, finish, rebuild, listCopies, prisma } = await open();
  const result = await register();
  await rebuild();
  expect((await register()).copyErrors).toMatchObject([{ code: 'CLASS_BUSY' }]);
  expect(await finish(result)).toBe('BLOCKED');
  expect(listCopies()).toEqual([]);
  expect(await prisma.class.findFirst()).toMatchObject({ state: 'DRAFT' });
});

test('refuses the copies if the VMID range is too small', async () => {
  const { register, prisma } = await open();
  await prisma.class.updateMany({ data: { vmidFirst: 10_000, vmidLast: 10_000 } });
  expect((await register()).copyErrors).toMatchObject([{ code: 'VMID_RANGE_TOO_SMALL' }]);
});

test('a registration is copied during a pause, and lists a replaced copy that cannot be removed', async () => {
  const { lab, server, drive, prisma, register, rebuild, listCopies } = await open();
  const finish = async ({ run }: BaseCopyResult) =>
    (await drive(server.jobs.finished(run?.id ?? 0)))?.outcome;
  await drive(server.jobs.start());
  await prisma.cluster.updateMany({ data: { paused: true } });
  await finish(await register());
  const [held, free] = listCopies().map(({ vmid }) => vmid);
  await lab.simulator.control({ do: 'set-guest', vmid: held ?? 0, config: { protection: '1' } });
  await rebuild();
  const expected = { remove: [{ vmid: free }], keep: [{ vmid: held, reason: 'PROTECTED' }] };
  expect((await register({ dryRun: true })).plan).toMatchObject(expected);
  const result = await register();
  expect(result.plan).toMatchObject(expected);
  expect(await finish(result)).toBe('SUCCEEDED');
  expect(listCopies()).toHaveLength(3);
});

test('an imported class uses the replica range', async () => {
  const { register, finish, listCopies, prisma } = await open();
  await prisma.class.updateMany({
    data: { clusterId: null, sourceVmid: null, vmidFirst: null, vmidLast: null, markerKey: null },
  });
  await finish(await register());
  expect(
    listCopies()
      .map(({ vmid }) => vmid - defaultVmidRange.first)
      .toSorted((a, b) => a - b),
  ).toEqual([0, 1]);
  expect(await prisma.class.findFirst()).toMatchObject({ clusterId, vmidFirst: null });
});

test('the registration stands in offline mode and during a deployment', async () => {
  const { context, input, drive, classes, register } = await open();
  await drive(classes.deployClass({ classId: input.classId, trigger: 'MUTATION' }));
  const offline = createClassService({ ...context, jobs: undefined, replicator: undefined });
  const template = { isClassTemplate: true };
  expect(await offline.registerClassTemplate(input)).toMatchObject({
    template,
    copyErrors: [{ code: 'OFFLINE' }],
  });
  expect(await register()).toMatchObject({ template, copyErrors: [{ code: 'CLASS_BUSY' }] });
});

test.each(['CLONING', 'PREPARING', 'MIGRATING', 'CONVERTING', 'REGISTERING'])(
  'a restart in phase %s makes no copy twice',
  async (last) => {
    const { lab, server, register, drive, describeCopies, prisma } = await open();
    const { run } = await register();
    server.jobs.events.on('step', ({ phase }) => {
      if (phase === last) server.lifetime.kill();
    });
    await lab.settle(server);
    expect(server.lifetime.killed).toBe(true);

    const { jobs } = lab.boot();
    await drive(jobs.start());
    expect(await drive(jobs.finished(run?.id ?? 0))).toMatchObject({ outcome: 'SUCCEEDED' });
    expect(describeCopies()).toEqual(everywhere);
    expect(await prisma.template.count({ where: { isBaseCopy: true } })).toBe(2);
  },
);
