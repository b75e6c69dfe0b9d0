import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { ClassRow } from '../../../src/features/classes/model.ts';
import { listProblems } from '../../../src/features/status/index.ts';
import { cloneGuest } from '../../../src/proxmox/endpoints/guest-tasks.ts';
import { waitForTask } from '../../../src/proxmox/tasks/polling.ts';
import { openClassEnvironment, type ClassEnvironment } from './support/class-environment.ts';
import { clusterId, original, unmanagedVmid } from './support/class-world.ts';

let environment: ClassEnvironment;
beforeEach(async () => {
  environment = await openClassEnvironment({ storage: 'data' });
});
afterEach(() => environment.close());

async function open(name: string, students: number): Promise<ClassRow> {
  const created = await environment.drive(
    environment.classes.createClass({
      name,
      clusterId,
      sourceVmid: original,
      students,
      snapshot: 'baseline',
    }),
  );
  const run = await environment.finish(
    environment.classes.deployClass({ classId: created.id, trigger: 'MUTATION' }),
  );
  expect(run).toMatchObject({ outcome: 'SUCCEEDED', errorMessage: null });
  return created;
}

function remove({ id, name }: ClassRow, dryRun = false) {
  return environment.classes.deleteClass({ classId: id, confirm: name, dryRun, trigger: 'MUTATION' });
}

/** Returns all guests and volumes in the simulator. */
function readRecords() {
  const { guests = [], volumes = [] } = environment.simulator.state().clusters[0] ?? {};
  return { guests, volumes };
}

function readRecordsFor(vmids: ReadonlySet<number>) {
  const { guests, volumes } = readRecords();
  return {
    guests: guests.filter(({ vmid }) => vmids.has(vmid)),
    volumes: volumes.filter(({ vmid = 0 }) => vmids.has(vmid)),
  };
}

function listStudents({ id }: ClassRow) {
  return environment.store.prisma.classMachine.findMany({
    where: { classId: id, role: 'STUDENT' },
    orderBy: { number: 'asc' },
  });
}

async function readState({ id }: ClassRow): Promise<string> {
  return (await environment.store.prisma.class.findUniqueOrThrow({ where: { id } })).state;
}

describe('two classes with the same original and similar names', () => {
  it('can be deleted independently', async () => {
    const before = readRecords();
    const firstClass = await open('Linux', 4);
    const vmids = new Set(readRecords().guests.map(({ vmid }) => vmid));
    const records = readRecordsFor(vmids);
    const secondClass = await open('Linux 1', 4);
    expect(firstClass.vmidLast).toBeLessThan(secondClass.vmidFirst ?? 0);
    for (const { vmid } of await listStudents(secondClass)) {
      expect(vmid).toBeGreaterThanOrEqual(secondClass.vmidFirst ?? 0);
      expect(vmid).toBeLessThanOrEqual(secondClass.vmidLast ?? 0);
    }
    expect(readRecordsFor(vmids)).toEqual(records);
    const { plan } = await environment.drive(remove(secondClass, true));
    expect(plan.remove.some(({ vmid }) => vmids.has(vmid))).toBe(false);
    await environment.finish(remove(secondClass));
    expect(readRecords()).toEqual(records);
    expect([await readState(firstClass), await readState(secondClass)]).toEqual(['READY', 'DELETED']);
    await environment.finish(remove(firstClass));
    expect(readRecords()).toEqual(before);
    expect(await environment.store.prisma.classMachine.count()).toBe(0);
    expect(await environment.store.prisma.template.count({ where: { isClassTemplate: true } })).toBe(0);
  });
});

describe('class deployment', () => {
  it('creates VMs that have the lineage marker of the class', async () => {
    const found = await open('Linux', 3);
    const machines = environment
      .guests()
      .filter(({ config }) => config['description']?.includes(`class=${found.id} key=${found.markerKey} `));
    expect(machines).toHaveLength(3 + 1 + 3);
    const students = machines.filter(({ config }) => config['description']?.includes('kind=student'));
    expect(students.map(({ name }) => name).toSorted()).toEqual(['Linux-1', 'Linux-2', 'Linux-3']);
    expect(
      students.every(({ config }) => config['parent'] === 'baseline' && config['onboot'] === undefined),
    ).toBe(true);
  });

  it('is idempotent and recreates only missing VMs', async () => {
    const found = await open('Linux', 3);
    const again = await environment.drive(
      environment.classes.deployClass({ classId: found.id, trigger: 'MUTATION' }),
    );
    expect(again.plan.create).toEqual([]);
    expect(again.run).toBeUndefined();
    const [, lost] = await listStudents(found);
    await environment.simulator.control({ do: 'remove-guest', vmid: lost?.vmid ?? 0 });
    const run = await environment.finish(
      environment.classes.deployClass({ classId: found.id, trigger: 'MUTATION' }),
    );
    expect(run).toMatchObject({ outcome: 'SUCCEEDED', stepsTotal: 1 });
    expect((await listStudents(found)).map(({ number, state }) => [number, state])).toEqual([
      [1, 'PRESENT'],
      [2, 'PRESENT'],
      [3, 'PRESENT'],
    ]);
  });

  it('distributes the VMs of additional students evenly across nodes', async () => {
    const found = await open('Linux', 4);
    await environment.finish(
      environment.classes.addStudents({ classId: found.id, count: 5, trigger: 'COMMAND' }),
    );
    const students = await listStudents(found);
    expect(students.map(({ number }) => number)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9]);
    const perNode = Map.groupBy(students, ({ node }) => node);
    expect([...perNode.values()].map((group) => group.length)).toEqual([3, 3, 3]);
  });
});

describe('resetStudents', () => {
  it("replaces only the selected student's VM with a new linked clone", async () => {
    const found = await open('Linux', 3);
    const [first, second] = await listStudents(found);
    await environment.simulator.control({ do: 'set-guest', vmid: first?.vmid ?? 0, running: true });
    const others = new Set(environment.guests().flatMap(({ vmid }) => (vmid === first?.vmid ? [] : [vmid])));
    const records = readRecordsFor(others);
    const run = await environment.finish(
      environment.classes.resetStudents({ classId: found.id, numbers: [1], trigger: 'MUTATION' }),
    );
    expect(run).toMatchObject({ outcome: 'SUCCEEDED', stepsTotal: 2 });
    expect(readRecordsFor(others)).toEqual(records);
    const [fresh, same] = await listStudents(found);
    expect(same).toEqual(second);
    expect(fresh).toMatchObject({
      node: first?.node,
      name: first?.name,
      baseVmid: first?.baseVmid,
      state: 'PRESENT',
    });
    expect(environment.guests().find(({ vmid }) => vmid === first?.vmid)).toMatchObject({ running: true });
    expect(await readState(found)).toBe('READY');
  });

  it('keeps the old VM if the new base template cannot be created', async () => {
    const found = await open('Linux', 1);
    const [old] = await listStudents(found);
    const fault = { kind: 'task-fails', type: 'qmclone', message: 'clone failed: out of luck' } as const;
    await environment.simulator.control({ do: 'fault-on', fault });
    const smbios1 = 'uuid=00000000-0000-4000-8000-ffffffffffff';
    await environment.simulator.control({ do: 'set-guest', vmid: original, config: { smbios1 } });
    const run = await environment.finish(
      environment.classes.resetStudents({
        classId: found.id,
        numbers: [1],
        refreshBase: true,
        trigger: 'MUTATION',
      }),
    );
    expect(run.outcome).toBe('FAILED');
    expect(await listStudents(found)).toEqual([old]);
    expect(environment.guests().some(({ vmid }) => vmid === old?.vmid)).toBe(true);
    expect(await readState(found)).toBe('READY');
  });

  it('removes an outdated base template once no linked clones depend on it', async () => {
    const found = await open('Linux', 2);
    const nodes = new Set((await listStudents(found)).map(({ node }) => node));
    const uuid = 'uuid=00000000-0000-4000-8000-ffffffffffff';
    await environment.simulator.control({ do: 'set-guest', vmid: original, config: { smbios1: uuid } });
    for (const number of [1, 2]) {
      const request = environment.classes.resetStudents({
        classId: found.id,
        numbers: [number],
        refreshBase: true,
        trigger: 'MUTATION',
      });
      expect((await environment.finish(request)).outcome).toBe('SUCCEEDED');
    }
    const bases = await environment.store.prisma.template.findMany({ where: { classId: found.id } });
    expect(bases).toHaveLength(nodes.size);
    const students = await listStudents(found);
    expect(
      students.every(
        ({ baseVmid, generation }) => generation === 2 && bases.some(({ vmid }) => vmid === baseVmid),
      ),
    ).toBe(true);
  });
});

describe('a step that left an incomplete, locked guest', () => {
  it('is rolled back by the next run after an administrator removes the guest', async () => {
    const found = await open('Linux', 1);
    const fault = { kind: 'worker-killed', type: 'qmclone', afterMs: 10, times: 1 } as const;
    await environment.simulator.control({ do: 'fault-on', fault });
    const more = environment.classes.addStudents({ classId: found.id, count: 1, trigger: 'MUTATION' });
    expect(await environment.finish(more)).toMatchObject({ outcome: 'FAILED', errorCode: 'STALE_LOCK' });
    expect(await readState(found)).toBe('DEGRADED');
    const again = { classId: found.id, trigger: 'MUTATION' } as const;
    const { plan } = await environment.drive(environment.classes.deployClass({ ...again, dryRun: true }));
    const [left] = plan.rollBack;
    expect(left?.message).toContain(`qm unlock ${left?.vmid}`);
    await environment.simulator.control({ do: 'remove-guest', vmid: left?.vmid ?? 0 });
    expect(await environment.finish(environment.classes.deployClass(again))).toMatchObject({
      outcome: 'SUCCEEDED',
      stepsTotal: 3,
    });
    expect(await readState(found)).toBe('READY');
    const { plan: after } = await environment.drive(
      environment.classes.deployClass({ ...again, dryRun: true }),
    );
    expect(after).toMatchObject({ create: [], rollBack: [] });
  });
});

describe('a class whose original was deleted', () => {
  it('can still reset and add student VMs by cloning its existing base templates', async () => {
    const found = await open('Linux', 3);
    await environment.simulator.control({ do: 'remove-guest', vmid: original });
    const reset = environment.classes.resetStudents({ classId: found.id, numbers: [2], trigger: 'MUTATION' });
    expect((await environment.finish(reset)).outcome).toBe('SUCCEEDED');
    const more = environment.classes.addStudents({ classId: found.id, count: 2, trigger: 'MUTATION' });
    expect((await environment.finish(more)).outcome).toBe('SUCCEEDED');
    expect(await listStudents(found)).toHaveLength(5);
    await environment.finish(remove(found));
    expect(environment.guests().map(({ vmid }) => vmid)).toEqual([unmanagedVmid]);
  });
});

describe('deleteClass', () => {
  it('keeps guests that were attached manually', async () => {
    const found = await open('Linux', 3);
    const attached = await environment.drive(
      environment.classes.attachMachine({ classId: found.id, vmid: unmanagedVmid, assignedTo: 'eve' }),
    );
    expect(attached).toMatchObject({ vmid: unmanagedVmid, managed: false, number: 4 });
    const [base] = await environment.store.prisma.template.findMany({
      where: { classId: found.id },
      orderBy: { vmid: 'asc' },
    });
    const template = { kind: 'qemu', node: base?.node ?? '', vmid: base?.vmid ?? 0 } as const;
    const upid = await environment.drive(
      cloneGuest(environment.client, template, { newid: 300, full: false }),
    );
    await environment.drive(waitForTask(environment.client, { upid }));
    const { plan } = await environment.drive(remove(found, true));
    expect(plan.keep).toEqual([
      expect.objectContaining({ vmid: unmanagedVmid, reason: 'NOT_MANAGED' }),
      expect.objectContaining({ vmid: base?.vmid, reason: 'STILL_IN_USE' }),
    ]);
    await environment.finish(remove(found));
    const left = environment.guests().map(({ vmid }) => vmid);
    expect(left.toSorted((a, b) => a - b)).toEqual([unmanagedVmid, 300, original, base?.vmid]);
    expect(await readState(found)).toBe('DELETED');
    const problems = await listProblems(environment.store, environment.clock);
    expect(problems.filter(({ subject }) => subject !== 'replicas')).toMatchObject([
      { code: 'TEMPLATES_IN_USE', severity: 'INFO', vmid: base?.vmid },
    ]);
    await environment.simulator.control({ do: 'remove-guest', vmid: 300 });
    await environment.finish(remove(found));
    expect(await readState(found)).toBe('DELETED');
    expect(environment.guests().some(({ vmid }) => vmid === unmanagedVmid)).toBe(true);
  });

  it.each([
    ['a guest that reuses the VMID of a student VM', { description: 'mine now' }],
    ['a student VM that was converted to a template', { template: '1' }],
  ])('keeps %s', async (_title, config) => {
    const found = await open('Linux', 2);
    const [first] = await listStudents(found);
    await environment.simulator.control({
      do: 'set-guest',
      vmid: first?.vmid ?? 0,
      config,
    });
    const { plan } = await environment.drive(remove(found, true));
    expect(plan.keep).toContainEqual(
      expect.objectContaining({ vmid: first?.vmid, reason: 'NO_LONGER_MANAGED' }),
    );
    await environment.finish(remove(found));
    expect(environment.guests().some(({ vmid }) => vmid === first?.vmid)).toBe(true);
  });

  it('can be completed after another guest took a VMID during the run', async () => {
    const { simulator } = environment;
    const found = await open('Linux', 1);
    const vmid = (await listStudents(found))[0]?.vmid ?? 0;
    await simulator.control({
      do: 'fault-on',
      fault: {
        kind: 'refuse',
        method: 'DELETE',
        path: `/qemu/${vmid}`,
        status: 500,
        reason: 'unexpected error',
      },
    });
    const queued = await environment.drive(remove(found));
    await simulator.control({ do: 'remove-guest', vmid });
    await simulator.control({ do: 'add-guest', guest: { vmid, node: 'pve1', name: 'unrelated' } });
    await simulator.control({ do: 'fault-off' });
    await environment.finish(Promise.resolve(queued));
    expect(await readState(found)).toBe('DEGRADED');
    await environment.finish(remove(found));
    expect(await readState(found)).toBe('DELETED');
    expect(environment.guests()).toContainEqual(expect.objectContaining({ vmid, name: 'unrelated' }));
  });

  it('deletes an empty class without starting a run', async () => {
    const created = await environment.drive(
      environment.classes.createClass({ name: 'Empty', clusterId, sourceVmid: original }),
    );
    const { class: deleted, run } = await environment.drive(remove(created));
    expect(deleted.state).toBe('DELETED');
    expect(run).toBeUndefined();
  });
});
