/** Machines that people destroy, restore and attach: what is deleted is what a row stands for, and nothing else. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { clusterId, original, stranger } from './support/class-world.ts';
import { openClassroom, type Classroom } from './support/classroom.ts';

let room: Classroom;
let classId: number;

beforeEach(async () => {
  room = await openClassroom({ storage: 'data', nodes: 1 });
  const created = await room.drive(
    room.classes.createClass({
      name: 'Linux',
      clusterId,
      sourceVmid: original,
      students: 3,
      teacherMachine: false,
    }),
  );
  classId = created.id;
  await room.finish(room.classes.deployClass({ classId, trigger: 'MUTATION' }));
});
afterEach(() => room.close());

const reset = (number: number) =>
  room.finish(room.classes.resetStudent({ classId, numbers: [number], trigger: 'MUTATION' }));
const deploy = () => room.classes.deployClass({ classId, trigger: 'MUTATION' });
/** Rows are brought up to date by it. */
const look = () => room.drive(room.classes.deployClass({ classId, dryRun: true, trigger: 'MUTATION' }));
const destroy = (vmid: number) => room.simulator.control({ do: 'remove-guest', vmid });
const isThere = (vmid: number) => room.guests().some((guest) => guest.vmid === vmid);
const tokenOf = (vmid: number) =>
  /token=(\S+)/.exec(room.guests().find((guest) => guest.vmid === vmid)?.config['description'] ?? '')?.[1];

function students() {
  return room.store.prisma.classMachine.findMany({
    where: { classId, role: 'STUDENT' },
    orderBy: { number: 'asc' },
  });
}

async function vmidOf(number: number): Promise<number> {
  return (await students()).find((machine) => machine.number === number)?.vmid ?? 0;
}

async function pass(): Promise<void> {
  const [run] = await room.drive(room.replicator.request({ trigger: 'COMMAND' }));
  await room.drive(room.replicator.finished(run?.id ?? 0));
}

async function deleteClass() {
  await room.finish(room.classes.deleteClass({ classId, confirm: 'Linux', trigger: 'MUTATION' }));
  return room.store.prisma.class.findUniqueOrThrow({ where: { id: classId } });
}

/** Puts a guest into Proxmox as its backup has it. */
async function restore(vmid: number, description: string): Promise<void> {
  const guest = { vmid, node: 'pve1', name: 'Linux-2', config: { description, memory: '1024' } };
  await room.simulator.control({ do: 'add-guest', guest });
  await room.drive(room.replicator.scan(clusterId));
}

describe('the id of a machine that somebody destroyed', () => {
  it('is the machine’s that was made with it: nobody else’s is removed by a reset', async () => {
    const lost = await vmidOf(1);
    await destroy(lost);
    await reset(2);
    expect(await students()).toMatchObject([
      { number: 1, vmid: null, state: 'MISSING' },
      { number: 2, vmid: lost, state: 'PRESENT' },
      { number: 3, state: 'PRESENT' },
    ]);
    await room.finish(deploy());
    const token = tokenOf(lost);
    await reset(1);
    expect(tokenOf(lost)).toBe(token);
    expect(new Set((await students()).map(({ vmid }) => vmid)).size).toBe(3);
    expect((await deleteClass()).state).toBe('DELETED');
    expect(room.guests().map(({ vmid }) => vmid)).toEqual([original, stranger]);
  });

  it('is told apart by the marker where two rows name it', async () => {
    const [lost, second] = [await vmidOf(1), await vmidOf(2)];
    await destroy(lost);
    // As earlier versions left it.
    await room.store.prisma.classMachine.updateMany({
      where: { classId, number: 1 },
      data: { vmid: second, state: 'PRESENT' },
    });
    await room.finish(deploy());
    expect(await vmidOf(2)).toBe(second);
    expect(await vmidOf(1)).not.toBe(second);
    expect((await deleteClass()).state).toBe('DELETED');
  });

  it('is not the student’s when a guest of somebody else’s takes it', async () => {
    const lost = await vmidOf(1);
    await destroy(lost);
    await look();
    await room.simulator.control({ do: 'add-guest', guest: { vmid: lost, node: 'pve1', name: 'mail' } });
    await room.finish(deploy());
    expect(await vmidOf(1)).not.toBe(lost);
    await deleteClass();
    expect(isThere(lost)).toBe(true);
  });

  it('is the student’s again when the machine is restored', async () => {
    const lost = await vmidOf(2);
    const description = room.guests().find(({ vmid }) => vmid === lost)?.config['description'] ?? '';
    await destroy(lost);
    await look();
    expect(await students()).toMatchObject([{}, { vmid: lost, state: 'MISSING' }, {}]);
    await restore(lost, description);
    expect((await room.drive(deploy())).plan.make).toEqual([]);
    expect(await students()).toMatchObject([{}, { vmid: lost, state: 'PRESENT' }, {}]);
  });
});

describe('a machine that an administrator restored from its backup', () => {
  const descriptionOf = (vmid: number) =>
    room.guests().find((guest) => guest.vmid === vmid)?.config['description'] ?? '';

  it('stays, after a reset and after its class was deleted, and that is told', async () => {
    const old = await vmidOf(2);
    const description = descriptionOf(old);
    await reset(2);
    await restore(old, description);
    await pass();
    expect(isThere(old)).toBe(true);
    expect((await deleteClass()).state).toBe('DELETED');
    await pass();
    expect(isThere(old)).toBe(true);
    const { looseGuest, templateChange } = room.store.prisma;
    expect(await looseGuest.findMany()).toMatchObject([
      { vmid: old, state: 'UNKNOWN', reason: expect.stringContaining('was removed here and is back') },
    ]);
    expect(await templateChange.findMany({ where: { kind: 'FOUND' } })).toMatchObject([
      { vmid: old, detail: expect.stringContaining('was removed here and is back') },
    ]);
  });
});

describe('a guest that somebody attached to a class', () => {
  const attach = (vmid: number) => room.drive(room.classes.attachMachine({ classId, vmid }));
  const protect = (vmid: number, protection: '0' | '1') =>
    room.simulator.control({ do: 'set-guest', vmid, config: { protection } });

  async function resetProtected(): Promise<number> {
    const old = await vmidOf(2);
    await protect(old, '1');
    await reset(2);
    expect(await room.store.prisma.looseGuest.findMany()).toMatchObject([{ vmid: old, state: 'LEAVING' }]);
    return old;
  }

  it('is not to go any more, whatever became of it before', async () => {
    const old = await resetProtected();
    await attach(old);
    await protect(old, '0');
    await pass();
    expect(isThere(old)).toBe(true);
    expect(await room.store.prisma.looseGuest.count()).toBe(0);
    await deleteClass();
    expect(isThere(old)).toBe(true);
  });

  it('was a student’s machine before that, and kept its base', async () => {
    const old = await resetProtected();
    const { plan } = await room.drive(
      room.classes.deleteClass({ classId, dryRun: true, trigger: 'MUTATION' }),
    );
    expect(plan.keep).toMatchObject([
      { vmid: old, role: 'STUDENT', reason: 'PROTECTED' },
      { role: 'BASE', reason: 'STILL_IN_USE' },
    ]);
  });

  it('must be there, and is booked where it is', async () => {
    const [guest] = room.guests().filter(({ vmid }) => vmid === stranger);
    await expect(attach(4711)).rejects.toMatchObject({ code: 'GUEST_NOT_FOUND', field: ['vmid'] });
    expect(await attach(stranger)).toMatchObject({ vmid: stranger, node: guest?.node, name: guest?.name });
  });

  it('is not removed by a run that was begun before', async () => {
    const old = await resetProtected();
    const failed = await room.store.prisma.replicationStep.findFirstOrThrow({
      where: { kind: 'REMOVE', phase: 'FAILED', vmid: old },
    });
    await attach(old);
    await protect(old, '0');
    const again = await room.drive(room.replicator.retry(failed.runId, 'MUTATION'));
    await room.drive(room.replicator.finished(again.id));
    expect(isThere(old)).toBe(true);
    expect(await room.store.prisma.looseGuest.count()).toBe(0);
  });

  it('is refused while it is being removed', async () => {
    const old = await vmidOf(3);
    const step = await room.store.prisma.replicationStep.findFirstOrThrow();
    await room.store.prisma.classMachine.deleteMany({ where: { vmid: old } });
    await room.store.prisma.replicationStep.update({
      where: { id: step.id },
      data: { kind: 'REMOVE', phase: 'REMOVING', vmid: old },
    });
    await expect(attach(old)).rejects.toMatchObject({ code: 'CLASS_BUSY', field: ['vmid'] });
  });

  it('leaves its place to one machine of ours when it is gone', async () => {
    await attach(stranger);
    await destroy(stranger);
    await room.finish(room.classes.addStudents({ classId, count: 1, trigger: 'MUTATION' }));
    const five = await students();
    expect(five.map(({ number, state, madeHere }) => [number, state, madeHere])).toEqual(
      [1, 2, 3, 4, 5].map((number) => [number, 'PRESENT', true]),
    );
    expect((await room.drive(deploy())).plan.make).toEqual([]);
    expect(await students()).toEqual(five);
  });

  it('leaves its place to one machine of ours when it is gone, the teacher’s, too', async () => {
    await room.drive(room.classes.attachMachine({ classId, vmid: stranger, role: 'TEACHER' }));
    await destroy(stranger);
    const { settings } = await room.store.prisma.class.findUniqueOrThrow({ where: { id: classId } });
    await room.store.prisma.class.update({
      where: { id: classId },
      data: { settings: settings.replace('"teacherMachine":false', '"teacherMachine":true') },
    });
    await room.finish(deploy());
    const teachers = await room.store.prisma.classMachine.findMany({ where: { role: 'TEACHER' } });
    expect(teachers).toMatchObject([{ state: 'PRESENT', madeHere: true }]);
    expect((await room.drive(deploy())).plan.make).toEqual([]);
  });
});
