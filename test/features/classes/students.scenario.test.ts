import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { CreateClassInput, SetPowerInput } from '../../../src/features/classes/input.ts';
import { noAddress } from '../../../src/features/classes/live-status.ts';
import { readMachines } from '../../../src/features/classes/machines.ts';
import { formatRoster } from '../../../src/features/classes/roster.ts';
import { familyChannels } from '../../../src/features/families/channel-source.ts';
import { reconcileFamilies } from '../../../src/features/families/index.ts';
import { readClassFailures } from '../../../src/features/status/class-failures.ts';
import { guardServices } from '../../../src/graphql/services.ts';
import { formatMarker, unknownGeneration } from '../../../src/inventory/lineage/marker.ts';
import { listAcl } from '../../../src/proxmox/endpoints/access.ts';
import { openClassEnvironment, type ClassEnvironment } from './support/class-environment.ts';
import { clusterId, createGuestInput, original, unmanagedVmid } from './support/class-world.ts';

const trigger = 'MUTATION';
let room: ClassEnvironment;

beforeAll(async () => {
  room = await openClassEnvironment({ nodes: 1, bytes: 2 ** 20 });
  for (const id of ['anna@pve', 'ben@pve']) await room.simulator.control({ do: 'set-user', user: { id } });
});
afterAll(() => room.close());

function create(roster: string, change: Partial<CreateClassInput> = {}) {
  const input = { name: 'go', clusterId, sourceVmid: original, teacherMachine: false, roster, ...change };
  return room.drive(room.classes.createClass(input));
}

async function deploy(roster: string) {
  const { id: classId } = await create(roster);
  await room.finish(room.classes.deployClass({ classId, trigger }));
  const [first = 0, second = 0] = (await students(classId)).map(({ vmid }) => vmid ?? 0);
  return { classId, first, second };
}

const students = (classId: number) => readMachines(room.store.prisma, classId);
const guest = (vmid: number) => room.guests().find((other) => other.vmid === vmid);
const configure = (vmid: number, config: Record<string, string>) =>
  room.simulator.control({ do: 'set-guest', vmid, config });

async function power(input: SetPowerInput) {
  return (await room.drive(room.classes.setPower(input))).map(({ outcome }) => outcome);
}

describe('a roster', () => {
  it.each([
    ['an unknown Proxmox user', 'Anna,anna@pve\nBen,bne@pve', {}, 'roster'],
    ['too few VMs', 'Anna\nBen', { students: 1 }, 'students'],
    ['two sources', 'Anna', { source: 'debian@stable' }, 'source'],
  ])('is rejected if the request specifies %s', async (_title, roster, change, field) => {
    await expect(create(roster, { name: 'invalid', ...change })).rejects.toMatchObject({
      code: 'INVALID_INPUT',
      field: [field],
    });
    expect(await room.store.prisma.class.count({ where: { name: 'invalid' } })).toBe(0);
  });

  it('gives each VM a unique host name', async () => {
    const { classId } = await deploy('Zoë\nZoe\n李明');
    expect((await students(classId)).map(({ name }) => name)).toEqual(['go-Zoe', 'go-Zoe-2', 'go-LiMing']);
  });

  it('does not reuse the number or VMID of a removed student', async () => {
    const { classId, second } = await deploy('Anna\nBen');
    await room.finish(room.classes.removeStudents({ classId, trigger, numbers: [2] }));
    const add = () =>
      room.finish(room.classes.addStudents({ classId, trigger, roster: 'Cleo', idempotencyKey: 'cleo' }));
    expect((await add()).id).toBe((await add()).id);
    expect(await students(classId)).toMatchObject([
      { number: 1 },
      { number: 3, assignedTo: 'Cleo', state: 'PRESENT' },
    ]);
    expect(guest(second)).toBeUndefined();
  });

  it('tracks the protected VM of a removed student until it can be deleted', async () => {
    const { classId, first } = await deploy('Anna');
    await configure(first, { protection: '1' });
    await room.finish(room.classes.removeStudents({ classId, trigger, numbers: [1] }));
    expect((await readClassFailures(room.store.prisma, [classId])).get(classId)).toMatchObject([
      { code: 'PROTECTED', guests: ['go-Anna'] },
    ]);
    await configure(first, { protection: '0' });
    await room.finish(room.classes.deployClass({ classId, trigger }));
    expect(guest(first)).toBeUndefined();
    expect((await readClassFailures(room.store.prisma, [classId])).get(classId)).toEqual([]);
  });

  it('still allows VM resets after a student is renamed', async () => {
    const { classId, second } = await deploy('Anna\nBen');
    await room.drive(room.classes.updateClass({ classId, name: 'rust' }));
    await room.drive(room.classes.updateStudent({ classId, number: 2, name: 'Benno' }));
    await room.finish(room.classes.resetStudents({ classId, trigger, numbers: [1] }));
    await room.simulator.control({ do: 'remove-guest', vmid: second });
    await room.finish(room.classes.deployClass({ classId, trigger }));
    expect(await students(classId)).toMatchObject([
      { name: 'go-Anna', state: 'PRESENT' },
      { name: 'rust-Benno', state: 'PRESENT' },
    ]);
  });

  it('gives access only to the current Proxmox user of a student', async () => {
    const { classId, first } = await deploy('Anna,anna@pve');
    const users = async () =>
      (await room.drive(listAcl(room.client)))
        .filter(({ path }) => path === `/vms/${first}`)
        .map(({ id }) => id);
    expect(await users()).toEqual(['anna@pve']);
    await room.drive(room.classes.updateStudent({ classId, number: 1, proxmoxUser: 'ben@pve' }));
    expect(await users()).toEqual(['ben@pve']);
    await room.drive(room.classes.updateStudent({ classId, number: 1, proxmoxUser: '' }));
    expect(await users()).toEqual([]);
  });

  it('cannot be previewed while VMs are being reset', async () => {
    const { classId } = await deploy('Anna');
    const reset = await room.drive(room.classes.resetStudents({ classId, trigger, numbers: [1] }));
    const preview = () => room.drive(room.classes.addStudents({ classId, trigger, count: 1, dryRun: true }));
    await expect(preview()).rejects.toMatchObject({ code: 'CLASS_BUSY' });
    await room.finish(Promise.resolve(reset));
    expect((await preview()).plan.create.flatMap(({ number }) => number ?? [])).toEqual([2]);
  });

  it('is exported without spreadsheet formulas', async () => {
    const { id } = await create('=1+1\n"Ng;=2; ""+3;a"');
    expect(formatRoster(await students(id), undefined)).toMatch(/\n1,'=1\+1,.*\n2,"Ng;'=2;' ""\+3;a",/);
  });
});

it('a class can be created for 30 numbered students without a roster', async () => {
  expect(await create('', { roster: undefined })).toMatchObject({
    namePattern: '<class>-<n>',
    settings: expect.stringContaining('"students":30'),
  });
});

it('no guest of a class gets the name of a template or an alias', async () => {
  const aliases = { stable: 'web-1', testing: 'web-base-<node>', next: 'web-teacher' };
  const spec = JSON.stringify({ name: 'web', originals: { names: ['nginx-*'] }, aliases });
  await room.store.prisma.family.create({ data: { name: 'web', spec } });
  const input = { name: 'web', clusterId, sourceVmid: original, nodes: ['pve1'], namePattern: '<student>' };
  const plan = await room.drive(room.classes.previewClass({ ...input, roster: 'web-1\ndebian-12\nAda' }));
  expect(plan.create.map(({ name }) => name)).toEqual([
    'web-class-base-pve1',
    'web-class-teacher',
    'web-1-1',
    'debian-12-2',
    'Ada',
  ]);
});

it('a class can be created from the version that a channel points to', async () => {
  const { prisma } = room.store;
  const spec = JSON.stringify({
    name: 'debian',
    originals: { vmids: [original] },
    version: { from: 'CREATED' },
  });
  await prisma.family.create({ data: { name: 'debian', spec } });
  await room.drive(room.replicator.scan(clusterId));
  await reconcileFamilies(room);
  const from = (source: string) => create('Anna', { source, sourceVmid: undefined });
  expect(await from('debian@latest')).toMatchObject({ sourceVmid: original, sourceName: 'debian-12' });
  await expect(from('debian@stabel')).rejects.toMatchObject({ code: 'SOURCE_NOT_FOUND' });
});

describe('power actions', () => {
  it('immediately update the reported VM state, including any IP address from the guest agent', async () => {
    const { classId, first, second } = await deploy('Anna\nBen');
    const read = async () => {
      const status = await room.drive(room.classes.readStatus(classId));
      return (await students(classId)).map(({ id }) => status.get(id));
    };
    await configure(first, { agent: '1', net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0' });
    await configure(second, { name: 'mine', description: 'My notes' });
    expect(await power({ classId, action: 'START', numbers: [1] })).toEqual(['DONE']);
    expect(await power({ classId, action: 'START' })).toEqual(['UNCHANGED', 'DONE']);
    expect(await read()).toMatchObject([
      {
        power: 'RUNNING',
        ipAddress: expect.stringMatching(/^10\./),
        consoleUrl: `https://lab.test:8006/?console=kvm&novnc=1&vmid=${first}&node=pve1`,
      },
      { power: 'RUNNING', noAddress: noAddress.noAgent },
    ]);
    expect(await power({ classId, action: 'SHUTDOWN' })).toEqual(['DONE', 'DONE']);
    expect(await read()).toMatchObject([{ power: 'STOPPED' }, { power: 'STOPPED' }]);
  });

  it('continue after a VM fails to start', async () => {
    const { classId, first } = await deploy('Anna\nBen');
    await configure(first, { net0: 'virtio=BC:24:11:00:00:02,bridge=gone' });
    expect(await room.drive(room.classes.setPower({ classId, action: 'START' }))).toMatchObject([
      { outcome: 'FAILED', message: "bridge 'gone' does not exist" },
      { outcome: 'DONE' },
    ]);
  });

  it('stop but do not start VMs on a node in maintenance', async () => {
    const { classId } = await deploy('Anna\nBen');
    await power({ classId, action: 'START', numbers: [1] });
    const drain = (maintenance: boolean) =>
      room.simulator.control({ do: 'set-node', node: 'pve1', maintenance });
    await drain(true);
    try {
      expect(await power({ classId, action: 'START' })).toEqual(['UNCHANGED', 'FAILED']);
      expect(await power({ classId, action: 'STOP' })).toEqual(['DONE', 'UNCHANGED']);
      await expect(
        room.drive(room.classes.addStudents({ classId, trigger, roster: 'Cleo' })),
      ).rejects.toMatchObject({ code: 'NO_NODE' });
    } finally {
      await drain(false);
    }
  });

  it('do not affect unmanaged guests', async () => {
    const { classId, first } = await deploy('Anna');
    await room.drive(room.classes.attachMachine({ classId, vmid: unmanagedVmid }));
    await room.simulator.control({ do: 'remove-guest', vmid: first });
    await room.simulator.control({
      do: 'add-guest',
      guest: createGuestInput(first, { storage: 'data', bytes: 2 ** 20 }),
    });
    expect(await power({ classId, action: 'START', numbers: [1, 2] })).toEqual(['FAILED', 'FAILED']);
    for (const number of [1, 2])
      await expect(
        room.drive(room.classes.updateStudent({ classId, number, proxmoxUser: 'ben@pve' })),
      ).rejects.toMatchObject({ code: 'NOT_MANAGED' });
  });
});

describe('a guest outside the class', () => {
  async function replace(vmid: number, change: { name?: string; template?: boolean }) {
    await room.simulator.control({ do: 'remove-guest', vmid });
    const input = createGuestInput(vmid, { storage: 'data', bytes: 2 ** 20 });
    await room.simulator.control({ do: 'add-guest', guest: { ...input, ...change } });
  }

  async function replaceWithRegisteredTemplate(classId: number, vmid: number) {
    await replace(vmid, { template: true });
    const input = { classId, clusterId, vmid, sourceVmid: original, node: 'pve1', writeMarker: true };
    await room.drive(room.classes.registerClassTemplate(input));
  }

  it('is not started even if its VMID and name match a student VM', async () => {
    const { id: classId } = await create('Anna', { teacherMachine: true });
    await room.finish(room.classes.deployClass({ classId, trigger }));
    for (const { role, vmid } of await students(classId)) {
      if (role === 'TEACHER') await configure(vmid ?? 0, { description: 'My notes' });
      else await replace(vmid ?? 0, { name: 'go-Anna' });
    }
    expect(await power({ classId, action: 'START', teacher: true, numbers: [1] })).toEqual([
      'DONE',
      'FAILED',
    ]);
  });

  it('is not deleted if it is registered with the VMID of a former base template', async () => {
    const { classId, first } = await deploy('Anna');
    const { vmid } = await room.store.prisma.template.findFirstOrThrow({ where: { classId } });
    await room.simulator.control({ do: 'remove-guest', vmid: first });
    await replaceWithRegisteredTemplate(classId, vmid);
    const { run } = await room.drive(room.classes.deleteClass({ classId, trigger }));
    if (run) await room.drive(room.jobs.finished(run.id));
    expect(guest(vmid)).toBeDefined();
  });

  it('gets no permissions if it is registered with the VMID of a student', async () => {
    const { classId, first } = await deploy('Anna');
    await replaceWithRegisteredTemplate(classId, first);
    // The registration's scan notices that the student's VM is gone. The check must not depend on that.
    const data = { vmid: first, state: 'PRESENT' } as const;
    await room.store.prisma.classMachine.updateMany({ where: { classId }, data });
    await expect(
      room.drive(room.classes.updateStudent({ classId, number: 1, proxmoxUser: 'ben@pve' })),
    ).rejects.toMatchObject({ code: 'NOT_MANAGED' });
  });

  it('is neither started nor shared if its notes contain a forged class marker', async () => {
    const { classId, first: vmid } = await deploy('Anna');
    await replace(vmid, { name: 'go-Anna' });
    const lineage = { source: original, generation: unknownGeneration, token: '0123456789abcdef' };
    const description = formatMarker({ kind: 'student', vmid, classId, ...lineage });
    await configure(vmid, { description });
    expect(await power({ classId, action: 'START' })).toEqual(['FAILED']);
    await expect(
      room.drive(room.classes.updateStudent({ classId, number: 1, proxmoxUser: 'ben@pve' })),
    ).rejects.toMatchObject({ code: 'NOT_MANAGED' });
  });
});

describe('in a cluster with a trust rule', () => {
  const trusted = { first: 9000, last: 49_999 };
  const setTrust = (trust: string | null) => room.store.prisma.cluster.updateMany({ data: { trust } });
  beforeAll(() => setTrust(JSON.stringify({ pools: ['gold*'], vmidRanges: [trusted] })));
  afterAll(() => setTrust(null));

  async function createAs(role: 'OPERATOR' | 'ADMIN', change: Partial<CreateClassInput>) {
    const caller = { name: 'eve', role, clusters: [clusterId], tokenId: 7 };
    const { classes } = guardServices(
      { channels: familyChannels, classes: room.classes },
      { caller, store: room.store, clock: room.clock },
    );
    return (
      classes && room.drive(classes.createClass({ name: 'go', clusterId, sourceVmid: original, ...change }))
    );
  }

  it.each([{ pool: 'golden' }, { pool: ' golden ' }, { vmids: { first: 49_990, last: 49_999 } }])(
    'only an administrator can create a class in the trusted location %j',
    async (change) => {
      await expect(createAs('OPERATOR', change)).rejects.toThrow('Only an administrator');
      expect(await createAs('ADMIN', change)).toMatchObject({ state: 'DRAFT' });
    },
  );

  it('an operator can use another pool and gets VMIDs outside the trusted ranges', async () => {
    expect((await createAs('OPERATOR', { pool: 'students' }))?.vmidFirst).toBeGreaterThan(trusted.last);
  });
});
