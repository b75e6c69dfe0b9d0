import { afterEach, describe, expect, it } from 'vitest';
import { familyFacts } from '../../../../src/app/optional-features.ts';
import type { ClassRow } from '../../../../src/features/classes/model.ts';
import { createClassService } from '../../../../src/features/classes/service.ts';
import { createFamilyService } from '../../../../src/features/families/service.ts';
import { listProblems } from '../../../../src/features/status/index.ts';
import { parseMarker } from '../../../../src/inventory/lineage/marker.ts';
import { releasedBaseColumns } from '../../../../src/inventory/template-rows.ts';
import { openClassEnvironment, type ClassEnvironment } from '../support/class-environment.ts';
import { clusterId, createGuestInput, original, unmanagedVmid } from '../support/class-world.ts';

const base = 9100;

let environment: ClassEnvironment;
afterEach(() => environment.close());

/** @param nodes - The class's nodes. A base without a standing order serves only its own. */
async function open(nodes?: string[]): Promise<ClassRow> {
  environment = await openClassEnvironment({ nodes: 2 });
  const guest = {
    ...createGuestInput(base, { storage: 'data', bytes: 2 ** 20 }),
    template: true,
    name: 'by-hand',
  };
  await environment.simulator.control({ do: 'add-guest', guest });
  return environment.drive(
    environment.classes.createClass({ name: 'Linux', clusterId, sourceVmid: original, students: 2, nodes }),
  );
}

async function register(classId: number, change: object = {}) {
  const input = { classId, clusterId, vmid: base, sourceVmid: original, node: 'pve1', ...change };
  return (await environment.drive(environment.classes.registerClassTemplate(input))).template;
}

const scan = () => environment.drive(environment.replicator.scan(clusterId));
const adopt = (vmid: number) =>
  environment
    .drive(environment.replicator.adoptTemplate({ clusterId, vmid, asOriginal: true }))
    .then(({ template }) => template);
const findBase = () => environment.store.prisma.template.findFirstOrThrow({ where: { vmid: base } });
const readNotes = () => environment.guests().find(({ vmid }) => vmid === base)?.config['description'];
const released = {
  state: 'PRESENT',
  integrity: 'VERIFIED',
  isClassTemplate: false,
  isReplica: false,
  sourceVmid: null,
  classId: null,
};

describe('registerClassTemplate', () => {
  it('registers an existing template and can safely be called again', async () => {
    const { id } = await open();
    expect(await register(id, { dryRun: true })).toBeNull();
    const row = await register(id);
    expect(row).toMatchObject({
      name: 'by-hand',
      isClassTemplate: true,
      isReplica: true,
      classId: id,
      sourceVmid: original,
    });
    const countRegistered = () =>
      environment.store.prisma.templateChange.count({ where: { kind: 'REGISTERED', vmid: base } });
    expect(await countRegistered()).toBe(1);
    expect((await register(id))?.id).toBe(row?.id);
    expect(await countRegistered()).toBe(1);
    expect(environment.guests().find(({ vmid }) => vmid === base)?.config['description']).toBeUndefined();
  });

  it.each([false, true])(
    'reports earlier replicas until they are removed (writeMarker: %s)',
    async (writeMarker) => {
      const { id } = await open();
      const { store, clock, jobs, replicator, simulator } = environment;
      const readProblems = async () => {
        await scan();
        return (await listProblems(store, clock)).filter(({ code }) => code === 'CLASS_BASE_REPLICATED');
      };
      await simulator.control({ do: 'broadcast' });
      await environment.drive(replicator.request({ trigger: 'COMMAND' }));
      await environment.drive(jobs.settled());
      const { vmid } = await store.prisma.template.findFirstOrThrow({ where: { sourceVmid: base } });
      await register(id, { writeMarker });
      const input = { clusterId, vmids: [vmid] };
      expect(await readProblems()).toMatchObject([
        { severity: 'WARNING', remedies: [{ steps: [{ input }] }] },
      ]);

      await environment.drive(replicator.removeReplicas({ ...input, trigger: 'COMMAND' }));
      await environment.drive(jobs.settled());
      expect(await readProblems()).toEqual([]);
    },
  );

  it.each([false, true])(
    'keeps the build of a base that is registered again, until it is made again (writeMarker: %s)',
    async (writeMarker) => {
      const { id } = await open();
      const { simulator, clock, store } = environment;
      const makeAgain = async (vmid: number) => {
        const name = environment.guests().find((guest) => guest.vmid === vmid)?.config['name'];
        await environment.drive(clock.sleep(60_000));
        await simulator.control({ do: 'remove-guest', vmid });
        const guest = {
          ...createGuestInput(vmid, { storage: 'data', bytes: 2 ** 21 }),
          template: true,
          name,
        };
        // With its earlier UUID, a base would be the same machine with a larger disk.
        const config = { ...guest.config, smbios1: `uuid=11111111-0000-4000-8000-00000000${vmid}` };
        await simulator.control({ do: 'add-guest', guest: { ...guest, config } });
        await simulator.control({ do: 'broadcast' });
      };
      const first = await register(id);
      await makeAgain(original);
      await register(id, { writeMarker });
      await scan();
      const rebuilt = await store.prisma.template.findFirstOrThrow({ where: { vmid: original } });
      expect(rebuilt.buildId).not.toBe(first?.buildId);
      expect((await findBase()).buildId).toBe(first?.buildId);

      await makeAgain(base);
      expect((await register(id))?.buildId).toBe(rebuilt.buildId);
    },
  );

  it('looks up the cluster and the node', async () => {
    const { id } = await open();
    const row = await register(id, { clusterId: undefined, node: undefined });
    expect(row).toMatchObject({ clusterId, node: 'pve1', classId: id });
  });

  it('optionally writes a lineage marker so that a scan can restore the registration', async () => {
    const { id } = await open();
    await register(id, { writeMarker: true });
    const description = environment.guests().find(({ vmid }) => vmid === base)?.config['description'];
    expect(parseMarker(description, base)).toMatchObject({
      kind: 'class-base',
      source: original,
      classId: id,
    });
    await environment.store.prisma.template.deleteMany();
    await environment.drive(environment.replicator.scan(clusterId));
    const row = await environment.store.prisma.template.findFirstOrThrow({ where: { vmid: base } });
    expect(row).toMatchObject({ isClassTemplate: true, classId: id, sourceVmid: original });
  });

  it('makes the registered template the clone source for student VMs', async () => {
    const { id } = await open(['pve1']);
    await register(id, { writeMarker: true });
    await environment.finish(
      environment.classes.deployClass({ classId: id, students: 4, trigger: 'COMMAND' }),
    );
    const students = await environment.store.prisma.classMachine.findMany({
      where: { classId: id, role: 'STUDENT' },
    });
    expect(students.map(({ baseVmid }) => baseVmid)).toEqual([base, base, base, base]);
    await environment.finish(environment.classes.deleteClass({ classId: id, trigger: 'COMMAND' }));
    expect(
      environment
        .guests()
        .map(({ vmid }) => vmid)
        .toSorted((a, b) => a - b),
    ).toEqual([unmanagedVmid, original, base]);
    expect((await environment.store.prisma.class.findUniqueOrThrow({ where: { id } })).state).toBe('DELETED');
  });

  it.each([true, false])('outlasts its class (writeMarker: %s)', async (writeMarker) => {
    const { id } = await open(['pve1']);
    await register(id, { writeMarker });
    await environment.finish(environment.classes.deployClass({ classId: id, trigger: 'COMMAND' }));
    await environment.finish(environment.classes.deleteClass({ classId: id, trigger: 'COMMAND' }));
    await scan();
    expect(await findBase()).toMatchObject({ isClassTemplate: true, classId: id });
    const input = { name: 'Other', clusterId, sourceVmid: original } as const;
    const other = await environment.drive(environment.classes.createClass(input));
    await register(other.id);
    await scan();
    expect(await findBase()).toMatchObject({ isClassTemplate: true, classId: other.id });
  });

  it.each([
    [false, false],
    [false, true],
    [true, false],
    [true, true],
  ])(
    'moves a base to another class once a deletion is accepted (writeMarker: %s, then %s)',
    async (first, second) => {
      const { id: classId } = await open(['pve1']);
      const { classes, jobs } = environment;
      const other = await environment.drive(
        classes.createClass({ name: 'Other', clusterId, sourceVmid: original }),
      );
      const before = await register(classId, { writeMarker: first });
      await environment.finish(classes.deployClass({ classId, trigger: 'COMMAND' }));
      await environment.drive(classes.deleteClass({ classId, trigger: 'COMMAND' }));
      await register(other.id, { writeMarker: second });
      await environment.drive(jobs.settled());
      await scan();
      expect(await findBase()).toMatchObject({
        isClassTemplate: true,
        classId: other.id,
        state: 'PRESENT',
        buildId: before?.buildId,
      });
    },
  );

  it.each([
    ['cloned', false, 'BELONGS_TO_ANOTHER_CLASS'],
    ['published', true, 'SOURCE_NOT_USABLE'],
  ])('rejects a base that was %s for a deleted class', async (_title, isPublished, code) => {
    const { id: classId } = await open();
    const { classes, simulator, store } = environment;
    const request = { classId, trigger: 'COMMAND' } as const;
    await environment.finish(classes.deployClass({ ...request, teacherOnly: isPublished }));
    if (isPublished) await environment.finish(classes.publishClass({ ...request, confirm: 'Linux' }));
    const { vmid, node } = await store.prisma.template.findFirstOrThrow({
      where: { classId, state: { not: 'MISSING' } },
      orderBy: { id: 'desc' },
    });
    await simulator.control({ do: 'set-guest', vmid, config: { protection: '1' } });
    await environment.finish(classes.deleteClass(request));
    const other = await environment.drive(
      classes.createClass({ name: 'Other', clusterId, sourceVmid: original }),
    );
    await expect(register(other.id, { vmid, node, writeMarker: true })).rejects.toMatchObject({ code });
  });

  it('rejects a base as the source, and a copy of a base as the template', async () => {
    const { id } = await open();
    await register(id, { replicate: true });
    await environment.drive(environment.jobs.settled());
    const { vmid, node } = await environment.store.prisma.template.findFirstOrThrow({
      where: { isBaseCopy: true },
    });
    const fromBase = register(id, { vmid, node, sourceVmid: base });
    await expect(fromBase).rejects.toMatchObject({ code: 'CLASS_TEMPLATE_AS_SOURCE' });
    await expect(fromBase).rejects.toThrow('replicate: true');
    await expect(register(id, { vmid, node, writeMarker: true })).rejects.toMatchObject({
      code: 'SOURCE_NOT_USABLE',
    });
  });

  it.each([true, false])('is undone by adoption (writeMarker: %s)', async (writeMarker) => {
    const { id } = await open();
    await register(id, { writeMarker });
    const description = readNotes() ?? null;
    const row = await adopt(base);
    expect(row).toMatchObject({ ...released, buildId: row.generation });
    expect(parseMarker(readNotes(), base)).toBeUndefined();
    // The owner of the template cannot restore the registration from the old notes.
    await environment.simulator.control({ do: 'set-guest', vmid: base, config: { description } });
    await scan();
    expect(await findBase()).toMatchObject(released);
  });

  it('is undone by adoption if an earlier release kept the base of a deleted class', async () => {
    const { id } = await open();
    await register(id, { writeMarker: true });
    const registered = await findBase();
    await environment.drive(environment.classes.deleteClass({ classId: id, trigger: 'COMMAND' }));
    const data = { ...registered, classId: null, proxmoxName: undefined };
    await environment.store.prisma.template.update({ where: { id: registered.id }, data });
    await scan();
    expect(await findBase()).toMatchObject({ isClassTemplate: true });
    expect(await adopt(base)).toMatchObject(released);
  });

  it('differs from a base that Template Hub cloned, which cannot be adopted', async () => {
    const { id } = await open();
    await environment.finish(environment.classes.deployClass({ classId: id, trigger: 'COMMAND' }));
    const { vmid } = await environment.store.prisma.template.findFirstOrThrow({ where: { classId: id } });
    await expect(adopt(vmid)).rejects.toMatchObject({ code: 'ADOPTION_NOT_POSSIBLE' });
  });

  it('rejects an untrusted template, but accepts the base of an imported class in any location', async () => {
    const { id } = await open();
    const { cluster, template } = environment.store.prisma;
    const trust = JSON.stringify({ vmidRanges: [{ first: original, last: original }] });
    await cluster.updateMany({ data: { trust } });
    await expect(register(id, { writeMarker: true })).rejects.toMatchObject({ code: 'SOURCE_NOT_USABLE' });
    await scan();
    expect(await findBase()).toMatchObject({ integrity: 'UNTRUSTED', isClassTemplate: false });

    await template.deleteMany({ where: { vmid: base } });
    const lineage = { imported: true, isClassTemplate: true, classId: id, sourceVmid: original };
    await template.create({ data: { clusterId, vmid: base, name: 'by-hand', node: 'pve1', ...lineage } });
    expect(await register(id)).toMatchObject({ integrity: 'VERIFIED', classId: id });
    expect(await adopt(base)).toMatchObject({ ...released, integrity: 'UNTRUSTED' });
  });

  it('leaves a base an original if an earlier release made it one when it deleted the class', async () => {
    const { id } = await open();
    await register(id, { writeMarker: true });
    await environment.drive(environment.classes.deleteClass({ classId: id, trigger: 'COMMAND' }));
    await environment.store.prisma.template.updateMany({ where: { vmid: base }, data: releasedBaseColumns });
    await scan();
    expect(await findBase()).toMatchObject(released);
  });

  it.each([
    ['a guest that is not a template', { vmid: unmanagedVmid }, 'NOT_A_TEMPLATE'],
    ['a guest on another node', { node: 'pve2' }, 'GUEST_NOT_FOUND'],
    ['an unknown source', { sourceVmid: 4711 }, 'SOURCE_NOT_FOUND'],
    ['a template as its own source', { sourceVmid: base }, 'INVALID_INPUT'],
    ['an unknown class', { classId: 99 }, 'CLASS_NOT_FOUND'],
    ['an unknown cluster', { clusterId: 'moon' }, 'CLUSTER_NOT_FOUND'],
  ])('rejects %s', async (_title, change, code) => {
    const { id } = await open();
    await expect(register(id, change)).rejects.toMatchObject({ code });
  });

  it('rejects a base template that belongs to another class', async () => {
    const { id } = await open();
    await register(id);
    const input = { name: 'Other', clusterId, sourceVmid: original } as const;
    const other = await environment.drive(environment.classes.createClass(input));
    await expect(register(other.id)).rejects.toMatchObject({ code: 'BELONGS_TO_ANOTHER_CLASS' });
  });

  it('rejects a deleted class', async () => {
    const { id } = await open();
    await environment.drive(environment.classes.deleteClass({ classId: id, trigger: 'COMMAND' }));
    await expect(register(id)).rejects.toMatchObject({ code: 'CLASS_DELETED' });
  });

  it('changes the source of a marked base only together with its marker', async () => {
    const { id } = await open();
    const sourceVmid = 9200;
    const guest = { ...createGuestInput(sourceVmid, { storage: 'data', bytes: 2 ** 20 }), template: true };
    await environment.simulator.control({ do: 'add-guest', guest });
    await environment.simulator.control({ do: 'broadcast' });
    await register(id, { writeMarker: true });
    await expect(register(id, { sourceVmid })).rejects.toMatchObject({ field: ['writeMarker'] });
    await register(id, { sourceVmid, writeMarker: true });
    await scan();
    expect(await findBase()).toMatchObject({ classId: id, sourceVmid });
  });

  it('registers a template in offline mode', async () => {
    const { id } = await open();
    const { store, clock } = environment;
    const offline = createClassService({
      store,
      familyFacts,
      clock,
      clients: new Map(),
      random: Math.random,
      logger: { info: () => undefined, warn: () => undefined },
    });
    const { template: row } = await offline.registerClassTemplate({
      classId: id,
      clusterId,
      vmid: 777,
      sourceVmid: original,
      node: 'pve2',
    });
    expect(row).toMatchObject({
      vmid: 777,
      name: 'Linux-basetemplate',
      clusterIp: 'lab.test',
      isClassTemplate: true,
    });
    await expect(offline.deleteClass({ classId: id, trigger: 'COMMAND' })).rejects.toMatchObject({
      code: 'OFFLINE',
    });
  });
});

it.each([
  ['an original', {}],
  ['a replica', { isReplica: true, sourceVmid: original }],
])('registerClassTemplate rejects %s that belongs to a template family', async (_title, lineage) => {
  const { id } = await open();
  const { template } = environment.store.prisma;
  await template.deleteMany({ where: { vmid: base } });
  await template.create({ data: { clusterId, vmid: base, name: 'by-hand', node: 'pve1', ...lineage } });
  const family = { name: 'linux', originals: { vmids: [original, base] }, version: { from: 'CREATED' } };
  await createFamilyService(environment).save({ family });
  await expect(register(id, { writeMarker: true })).rejects.toMatchObject({
    code: 'INVALID_INPUT',
    field: ['vmid'],
  });
  expect(await template.count({ where: { isClassTemplate: true } })).toBe(0);
  expect(environment.guests().find(({ vmid }) => vmid === base)?.config['description']).toBeUndefined();
});
