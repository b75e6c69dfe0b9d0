import { afterEach, describe, expect, test } from 'vitest';
import { findImageByVmid } from '../../../src/features/lookups/find-by-vmid.ts';
import { listTemplatesByName } from '../../../src/features/lookups/index.ts';
import { listProblems } from '../../../src/features/status/index.ts';
import { openClassEnvironment, type ClassEnvironment } from '../classes/support/class-environment.ts';
import { clusterId, createGuestInput, original } from '../classes/support/class-world.ts';
import { findSample, runImport } from '../legacy-import/support.ts';

const trigger = 'COMMAND';
const base = 401;
const name = 'py101-basetemplate';
let environment: ClassEnvironment;
afterEach(() => environment.close());

async function scan() {
  await environment.drive(environment.clock.sleep(120_000));
  await environment.drive(environment.replicator.scan(clusterId));
}

/** Adds a template that is older than the rows of the sample database. */
async function addTemplate(vmid: number, change: object = {}) {
  const guest = createGuestInput(vmid, { storage: 'data', bytes: 2 ** 20 });
  const config = { ...guest.config, meta: 'creation-qemu=8.1.2,ctime=1700000000' };
  await environment.simulator.control({
    do: 'add-guest',
    guest: { ...guest, template: true, name, config, ...change },
  });
}

const findRow = (vmid: number) => environment.store.prisma.template.findFirstOrThrow({ where: { vmid } });
const createClass = (title: string) =>
  environment.drive(
    environment.classes.createClass({ name: title, clusterId, sourceVmid: original, students: 2 }),
  );

async function register(classId: number, replicate = false) {
  const { classes, jobs } = environment;
  await environment.drive(
    classes.registerClassTemplate({ classId, clusterId, vmid: base, sourceVmid: original, replicate }),
  );
  await environment.drive(jobs.settled());
}

async function lookUp(vmid: number) {
  const image = await findImageByVmid(environment, { vmid, clusterId });
  return (image?.instances ?? []).map((instance) => instance.vmid).sort((a, b) => a - b);
}

async function lookUpNameOf(vmid: number) {
  const context = { store: environment.store, now: environment.clock.now() };
  return (await listTemplatesByName(context, { name: (await findRow(vmid)).name })).map((row) => row.vmid);
}

async function makeCopy() {
  environment = await openClassEnvironment({ nodes: 2, bytes: 2 ** 20 });
  await addTemplate(base);
  const { id: classId } = await createClass('Python');
  await register(classId, true);
  const { vmid } = await environment.store.prisma.template.findFirstOrThrow({ where: { sourceVmid: base } });
  return { classId, copy: vmid };
}

async function importCopy({ scansFirst = false } = {}) {
  environment = await openClassEnvironment({ nodes: 2 });
  await addTemplate(base);
  await addTemplate(402, { name: `${name}-replica-pve2`, node: 'pve2' });
  if (scansFirst) await scan();
  // The host only matches the sample's rows to the cluster. Requests go to the simulator.
  const clusters = [{ id: clusterId, name: clusterId, host: '10.220.15.249', port: 8006 }];
  await runImport(environment.store, findSample('lab_portal'), { clusters });
  return { classId: 1, copy: 402 };
}

const remove = () => environment.simulator.control({ do: 'remove-guest', vmid: base });

async function rebuild(classId: number) {
  await remove();
  await addTemplate(base, {
    config: { smbios1: 'uuid=00000000-0000-4000-8000-999999999999', meta: 'ctime=1730000000' },
  });
  await scan();
  await register(classId);
}

const changes = Object.entries<(classId: number) => Promise<unknown>>({
  deleted: remove,
  rebuilt: rebuild,
  reopened: async (classId) => {
    for (const template of [null, '1']) {
      await environment.simulator.control({ do: 'set-guest', vmid: base, config: { template } });
      await scan();
    }
    await register(classId);
  },
  'rebuilt and registered for another class': async () => rebuild((await createClass('Other')).id),
});

describe.each([
  ['a copy that Template Hub made', makeCopy],
  ['an imported copy', importCopy],
])('%s', (_title, open) => {
  test('matches its base before and after a scan, and raises no problem', async () => {
    const { copy } = await open();
    expect(await lookUp(base)).toEqual([base, copy]);
    await scan();
    expect(await lookUp(base)).toEqual([base, copy]);
    expect(await lookUp(copy)).toEqual([base, copy]);
    expect(await lookUpNameOf(copy)).toEqual([copy]);
    expect(await findRow(copy)).toMatchObject({ state: 'PRESENT', buildId: (await findRow(base)).buildId });
    const problems = await listProblems(environment.store, environment.clock);
    expect(problems.filter(({ message }) => message.includes(name))).toEqual([]);
  });

  test.each(changes)('answers only to its VMID once the base is %s', async (_change, apply) => {
    const { classId, copy } = await open();
    await scan();
    const { buildId } = await findRow(copy);
    await apply(classId);
    await scan();
    expect(await lookUp(base)).not.toContain(copy);
    expect(await lookUp(copy)).toEqual([copy]);
    expect(await lookUpNameOf(copy)).toEqual([]);
    expect(await findRow(copy)).toMatchObject({ isBaseCopy: true, sourceVmid: base, buildId });
  });
});

test('an import after the first scan finds the copy', async () => {
  await importCopy({ scansFirst: true });
  await scan();
  expect(await lookUp(base)).toEqual([401, 402]);
});

test('an imported copy does not match a base that was rebuilt before the first scan', async () => {
  await rebuild((await importCopy()).classId);
  expect(await lookUp(base)).toEqual([base]);
});

test('a copy is recognized after the loss of its base and of the records', async () => {
  const { copy } = await makeCopy();
  await scan();
  await remove();
  await environment.store.prisma.replicationRun.deleteMany();
  await environment.store.prisma.template.deleteMany();
  await scan();
  expect(await findRow(copy)).toMatchObject({ isBaseCopy: true });
  expect(await lookUpNameOf(copy)).toEqual([]);
});

describe('a class', () => {
  const listStudentBases = async () => {
    const where = { role: 'STUDENT' } as const;
    const students = await environment.store.prisma.classMachine.findMany({
      where,
      orderBy: { node: 'asc' },
    });
    return students.map(({ baseVmid }) => baseVmid);
  };

  test('deploys and resets from a copy, and keeps it after a publication', async () => {
    const { classId, copy } = await makeCopy();
    const { classes } = environment;
    const reset = () => environment.finish(classes.resetStudents({ classId, trigger, numbers: [1, 2] }));
    await environment.finish(classes.deployClass({ classId, trigger }));
    expect(await listStudentBases()).toEqual([base, copy]);
    expect(await reset()).toMatchObject({ outcome: 'SUCCEEDED' });
    expect(await listStudentBases()).toEqual([base, copy]);

    await environment.finish(classes.publishClass({ classId, trigger, confirm: 'Python' }));
    expect(await reset()).toMatchObject({ outcome: 'SUCCEEDED' });
    expect(await listStudentBases()).not.toContain(copy);
    expect(await lookUp(base)).toEqual([base, copy]);
  });

  test.each(changes)(
    'deploys neither the original nor a copy unasked if the base is %s',
    async (_change, apply) => {
      const { classId } = await makeCopy();
      await apply(classId);
      await scan();
      await expect(
        environment.drive(environment.classes.deployClass({ classId, trigger })),
      ).rejects.toMatchObject({
        code: expect.stringMatching(/^(INVALID_INPUT|COPY_NOT_POSSIBLE)$/),
      });
      expect(await listStudentBases()).toEqual([]);
    },
  );
});
