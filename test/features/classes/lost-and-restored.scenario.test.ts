/** Tests that only managed guests are deleted after users destroy, restore or attach VMs. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { openClassEnvironment, type ClassEnvironment } from './support/class-environment.ts';
import { clusterId, original, unmanagedVmid } from './support/class-world.ts';

let environment: ClassEnvironment;
let classId: number;

beforeEach(async () => {
  environment = await openClassEnvironment({ storage: 'data', nodes: 1 });
  const created = await environment.drive(
    environment.classes.createClass({
      name: 'Linux',
      clusterId,
      sourceVmid: original,
      students: 3,
      teacherMachine: false,
    }),
  );
  classId = created.id;
  await environment.finish(environment.classes.deployClass({ classId, trigger: 'MUTATION' }));
});
afterEach(() => environment.close());

const reset = (number: number) =>
  environment.finish(environment.classes.resetStudents({ classId, numbers: [number], trigger: 'MUTATION' }));
const deploy = () => environment.classes.deployClass({ classId, trigger: 'MUTATION' });
/** Refreshes the class rows through a dry run. */
const refresh = () =>
  environment.drive(environment.classes.deployClass({ classId, dryRun: true, trigger: 'MUTATION' }));
const destroy = (vmid: number) => environment.simulator.control({ do: 'remove-guest', vmid });
const guestExists = (vmid: number) => environment.guests().some((guest) => guest.vmid === vmid);

function students() {
  return environment.store.prisma.classMachine.findMany({
    where: { classId, role: 'STUDENT' },
    orderBy: { number: 'asc' },
  });
}

async function findVmid(number: number): Promise<number> {
  return (await students()).find((machine) => machine.number === number)?.vmid ?? 0;
}

async function runReplication(): Promise<void> {
  const [run] = await environment.drive(environment.replicator.request({ trigger: 'COMMAND' }));
  await environment.drive(environment.jobs.finished(run?.id ?? 0));
}

async function deleteClass() {
  await environment.finish(
    environment.classes.deleteClass({ classId, confirm: 'Linux', trigger: 'MUTATION' }),
  );
  return environment.store.prisma.class.findUniqueOrThrow({ where: { id: classId } });
}

/** Simulates restoring a guest from a backup. */
async function restore(vmid: number, description: string): Promise<void> {
  const guest = { vmid, node: 'pve1', name: 'Linux-2', config: { description, memory: '1024' } };
  await environment.simulator.control({ do: 'add-guest', guest });
  await environment.drive(environment.replicator.scan(clusterId));
}

describe('the VMID of a destroyed student VM', () => {
  it('stays reserved for that student', async () => {
    const lost = await findVmid(1);
    await destroy(lost);
    await reset(2);
    expect(await students()).toMatchObject([
      { number: 1, vmid: lost, state: 'MISSING' },
      { number: 2, vmid: lost + 1, state: 'PRESENT' },
      { number: 3, state: 'PRESENT' },
    ]);
    await environment.finish(deploy());
    expect(await findVmid(1)).toBe(lost);
    expect(new Set((await students()).map(({ vmid }) => vmid)).size).toBe(3);
    expect((await deleteClass()).state).toBe('DELETED');
    expect(environment.guests().map(({ vmid }) => vmid)).toEqual([original, unmanagedVmid]);
  });

  it('is assigned according to the lineage marker if two students have that VMID', async () => {
    const [lost, second] = [await findVmid(1), await findVmid(2)];
    await destroy(lost);
    // Earlier versions could leave two rows with the same VMID.
    await environment.store.prisma.classMachine.updateMany({
      where: { classId, number: 1 },
      data: { vmid: second, state: 'PRESENT' },
    });
    await environment.finish(deploy());
    expect(await findVmid(2)).toBe(second);
    expect(await findVmid(1)).not.toBe(second);
    expect((await deleteClass()).state).toBe('DELETED');
  });

  it('is released if an unmanaged guest reuses it', async () => {
    const lost = await findVmid(1);
    await destroy(lost);
    await refresh();
    await environment.simulator.control({
      do: 'add-guest',
      guest: { vmid: lost, node: 'pve1', name: 'mail' },
    });
    await environment.finish(deploy());
    expect(await findVmid(1)).not.toBe(lost);
    await deleteClass();
    expect(guestExists(lost)).toBe(true);
  });

  it('is reassigned to the student when the VM is restored', async () => {
    const lost = await findVmid(2);
    const description = environment.guests().find(({ vmid }) => vmid === lost)?.config['description'] ?? '';
    await destroy(lost);
    await refresh();
    expect(await students()).toMatchObject([{}, { vmid: lost, state: 'MISSING' }, {}]);
    await restore(lost, description);
    expect((await environment.drive(deploy())).plan.create).toEqual([]);
    expect(await students()).toMatchObject([{}, { vmid: lost, state: 'PRESENT' }, {}]);
  });
});

describe('a VM restored from a backup after its removal', () => {
  const descriptionOf = (vmid: number) =>
    environment.guests().find((guest) => guest.vmid === vmid)?.config['description'] ?? '';

  it('is reported as untracked and is not removed by replication runs', async () => {
    const old = await findVmid(2);
    const description = descriptionOf(old);
    await deleteClass();
    await restore(old, description);
    await runReplication();
    expect(guestExists(old)).toBe(true);
    const { leftoverGuest, templateChange } = environment.store.prisma;
    expect(await leftoverGuest.findMany()).toMatchObject([
      { vmid: old, state: 'UNKNOWN', reason: expect.stringContaining('reappeared after') },
    ]);
    expect(await templateChange.findMany({ where: { kind: 'UNTRACKED_FOUND' } })).toMatchObject([
      { vmid: old, detail: expect.stringContaining('reappeared after') },
    ]);
  });

  const removeStudent = () =>
    environment.classes.removeStudents({ classId, numbers: [2], trigger: 'MUTATION' });

  async function expectKept(vmid: number): Promise<void> {
    await runReplication();
    for (let scan = 0; scan < 3; scan += 1) await environment.drive(environment.replicator.scan(clusterId));
    expect(guestExists(vmid)).toBe(true);
    const { leftoverGuest } = environment.store.prisma;
    expect(await leftoverGuest.findMany({ where: { vmid } })).toMatchObject([{ state: 'UNKNOWN' }]);
  }

  it.each([
    ['student', () => environment.drive(removeStudent())],
    ['class', deleteClass],
  ])('is kept if it was deleted in Proxmox before its %s was removed', async (_owner, remove) => {
    const old = await findVmid(2);
    const description = descriptionOf(old);
    await destroy(old);
    await remove();
    await restore(old, description);
    await expectKept(old);
    expect(await environment.store.prisma.templateChange.count({ where: { kind: 'UNTRACKED_FOUND' } })).toBe(
      1,
    );
  });

  it('is kept if its removal was still pending', async () => {
    const { simulator, clock } = environment;
    const vmid = await findVmid(2);
    await simulator.control({ do: 'set-guest', vmid, config: { protection: '1' } });
    await environment.finish(removeStudent());
    await environment.drive(clock.sleep(2000));
    const now = Math.floor(clock.now() / 1000);
    const task = { node: 'pve1', type: 'qmrestore', id: String(vmid), exitStatus: 'OK' };
    await simulator.control({ do: 'add-task', task: { ...task, startTime: now, endTime: now } });
    await simulator.control({ do: 'set-guest', vmid, config: { protection: null } });
    await expectKept(vmid);
    const { runId } = await environment.store.prisma.replicationStep.findFirstOrThrow({
      where: { errorCode: 'UNKNOWN_GUEST' },
    });
    const retry = await environment.drive(environment.jobs.retry(runId, 'MUTATION'));
    await environment.drive(environment.jobs.finished(retry.id));
    await expectKept(vmid);
  });
});

it('a restored teacher VM is not replaced when a cancelled deployment is retried', async () => {
  const { classes, jobs, store } = environment;
  const request = { classId, teacherOnly: true, trigger: 'MUTATION' } as const;
  const readTeacher = () => store.prisma.classMachine.findFirstOrThrow({ where: { role: 'TEACHER' } });
  await environment.finish(classes.deployClass(request));
  const vmid = (await readTeacher()).vmid ?? 0;
  const description = environment.guests().find((guest) => guest.vmid === vmid)?.config['description'] ?? '';
  await destroy(vmid);
  const runId = (await environment.drive(classes.deployClass(request))).run?.id ?? 0;
  await environment.drive(jobs.cancel(runId));
  await environment.drive(jobs.finished(runId));
  await restore(vmid, description);
  await environment.drive(jobs.finished((await environment.drive(jobs.retry(runId, 'MUTATION'))).id));
  await runReplication();
  expect(guestExists(vmid)).toBe(true);
  expect(await readTeacher()).toMatchObject({ vmid, state: 'PRESENT' });
});

describe('attaching a guest', () => {
  const attach = (vmid: number) => environment.drive(environment.classes.attachMachine({ classId, vmid }));
  const protect = (vmid: number, protection: '0' | '1') =>
    environment.simulator.control({ do: 'set-guest', vmid, config: { protection } });

  async function deleteProtected(): Promise<number> {
    const old = await findVmid(2);
    await protect(old, '1');
    await deleteClass();
    expect(
      await environment.store.prisma.leftoverGuest.findMany({ where: { role: 'STUDENT' } }),
    ).toMatchObject([{ vmid: old, state: 'PENDING_REMOVAL' }]);
    return old;
  }

  it('cancels the pending removal of the guest', async () => {
    const old = await deleteProtected();
    await attach(old);
    await protect(old, '0');
    await runReplication();
    expect(guestExists(old)).toBe(true);
    expect(await environment.store.prisma.leftoverGuest.count({ where: { vmid: old } })).toBe(0);
    const { run } = await environment.drive(
      environment.classes.deleteClass({ classId, trigger: 'MUTATION' }),
    );
    expect(run).toBeUndefined();
    expect(guestExists(old)).toBe(true);
  });

  it('is not required to keep a VM whose removal check fails', async () => {
    const old = await deleteProtected();
    await protect(old, '0');
    const fault = { kind: 'broken-json', path: `/qemu/${old}/status/current` } as const;
    await environment.simulator.control({ do: 'fault-on', fault });
    await runReplication();
    expect(guestExists(old)).toBe(true);
    expect(await environment.store.prisma.leftoverGuest.findFirst({ where: { vmid: old } })).toMatchObject({
      reasonCode: 'CHECK_FAILED',
    });
  });

  it('is not required to keep a protected VM when its class is deleted', async () => {
    const old = await deleteProtected();
    const { plan } = await environment.drive(
      environment.classes.deleteClass({ classId, dryRun: true, trigger: 'MUTATION' }),
    );
    expect(plan.keep).toMatchObject([
      { vmid: old, role: 'STUDENT', reason: 'PROTECTED' },
      { role: 'BASE', reason: 'STILL_IN_USE' },
    ]);
  });

  it('requires an existing guest and records its node and name', async () => {
    const [guest] = environment.guests().filter(({ vmid }) => vmid === unmanagedVmid);
    await expect(attach(4711)).rejects.toMatchObject({ code: 'GUEST_NOT_FOUND', field: ['vmid'] });
    expect(await attach(unmanagedVmid)).toMatchObject({
      vmid: unmanagedVmid,
      node: guest?.node,
      name: guest?.name,
    });
  });

  it('protects the guest when a failed removal is retried', async () => {
    const old = await deleteProtected();
    const failed = await environment.store.prisma.replicationStep.findFirstOrThrow({
      where: { kind: 'REMOVE', phase: 'FAILED', vmid: old },
    });
    await attach(old);
    await protect(old, '0');
    const again = await environment.drive(environment.jobs.retry(failed.runId, 'MUTATION'));
    await environment.drive(environment.jobs.finished(again.id));
    expect(guestExists(old)).toBe(true);
    expect(await environment.store.prisma.leftoverGuest.count({ where: { vmid: old } })).toBe(0);
  });

  it('is rejected while the guest is being removed', async () => {
    const old = await findVmid(3);
    const step = await environment.store.prisma.replicationStep.findFirstOrThrow();
    await environment.store.prisma.classMachine.deleteMany({ where: { vmid: old } });
    await environment.store.prisma.replicationStep.update({
      where: { id: step.id },
      data: { kind: 'REMOVE', phase: 'REMOVING', vmid: old },
    });
    await expect(attach(old)).rejects.toMatchObject({ code: 'CLASS_BUSY', field: ['vmid'] });
  });

  it('as a student VM yields exactly one replacement if the guest is later destroyed', async () => {
    await attach(unmanagedVmid);
    await destroy(unmanagedVmid);
    await environment.finish(environment.classes.addStudents({ classId, count: 1, trigger: 'MUTATION' }));
    const five = await students();
    expect(five.map(({ number, state, managed }) => [number, state, managed])).toEqual(
      [1, 2, 3, 4, 5].map((number) => [number, 'PRESENT', true]),
    );
    expect((await environment.drive(deploy())).plan.create).toEqual([]);
    expect(await students()).toEqual(five);
  });

  it('as the teacher VM yields exactly one replacement if the guest is later destroyed', async () => {
    await environment.drive(
      environment.classes.attachMachine({ classId, vmid: unmanagedVmid, role: 'TEACHER' }),
    );
    await destroy(unmanagedVmid);
    const { settings } = await environment.store.prisma.class.findUniqueOrThrow({ where: { id: classId } });
    await environment.store.prisma.class.update({
      where: { id: classId },
      data: { settings: settings.replace('"teacherMachine":false', '"teacherMachine":true') },
    });
    await environment.finish(deploy());
    const teachers = await environment.store.prisma.classMachine.findMany({ where: { role: 'TEACHER' } });
    expect(teachers).toMatchObject([{ state: 'PRESENT', managed: true }]);
    expect((await environment.drive(deploy())).plan.create).toEqual([]);
  });
});
