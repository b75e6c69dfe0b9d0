import { afterEach, describe, expect, it } from 'vitest';
import type { CreateClassInput } from '../../../src/features/classes/input.ts';
import type { ClassRow } from '../../../src/features/classes/model.ts';
import { clusterId, original, unmanagedVmid } from './support/class-world.ts';
import { openClassroom, type Classroom } from './support/classroom.ts';

let classroom: Classroom;
afterEach(() => classroom.close());

function create(change: Partial<CreateClassInput> = {}): Promise<ClassRow> {
  return classroom.drive(
    classroom.classes.createClass({ name: 'Linux', clusterId, sourceVmid: original, students: 3, ...change }),
  );
}

function deploy(classId: number, change: { allowFullClones?: boolean; idempotencyKey?: string } = {}) {
  return classroom.classes.deployClass({ classId, trigger: 'MUTATION', ...change });
}

async function captureRejection(asked: Promise<unknown>): Promise<string> {
  const error: unknown = await classroom.drive(
    asked.then(
      () => 'it was done',
      (thrown: unknown) => thrown,
    ),
  );
  return typeof error === 'object' && error !== null && 'code' in error ? String(error.code) : String(error);
}

describe('on storage that cannot make linked clones', () => {
  it('says so before it starts, and makes full clones when that is allowed', async () => {
    classroom = await openClassroom({ storage: 'thick', nodes: 2 });
    const { id } = await create();
    const before = classroom.simulator.state().clusters[0]?.tasks.length;
    await expect(classroom.drive(deploy(id))).rejects.toThrow(
      /thick \(lvm\) cannot make linked clones.*allowFullClones/,
    );
    expect(classroom.simulator.state().clusters[0]?.tasks.length).toBe(before);
    expect(await classroom.store.prisma.classMachine.count()).toBe(0);
    const run = await classroom.finish(deploy(id, { allowFullClones: true }));
    expect(run).toMatchObject({ outcome: 'SUCCEEDED' });
    expect(classroom.simulator.state().clusters[0]?.counts).toMatchObject({
      linkedClones: 0,
      fullClones: 2 + 1 + 3,
    });
  });
});

describe('what is refused, and nothing was begun', () => {
  it.each([
    ['a name of nothing', { name: ' ' }, 'INVALID_INPUT'],
    ['a pattern without a number', { namePattern: '<class>' }, 'INVALID_INPUT'],
    ['a cluster that is not there', { clusterId: 'moon' }, 'CLUSTER_NOT_FOUND'],
    ['an original that is not there', { sourceVmid: 4711 }, 'SOURCE_NOT_FOUND'],
    ['a machine as original', { sourceVmid: unmanagedVmid }, 'SOURCE_NOT_FOUND'],
    ['a range the wrong way round', { vmids: { first: 300, last: 200 } }, 'INVALID_INPUT'],
  ])('%s', async (_what, change, code) => {
    classroom = await openClassroom({ nodes: 1 });
    expect(
      await captureRejection(
        classroom.classes.createClass({ name: 'Linux', clusterId, sourceVmid: original, ...change }),
      ),
    ).toBe(code);
  });

  it('pools, nodes and ranges that do not fit', async () => {
    classroom = await openClassroom({ nodes: 2 });
    const cases = [
      [{ pool: 'no-pool' }, 'POOL_NOT_FOUND'],
      [{ storage: 'no-storage' }, 'NO_NODE'],
      [{ vmids: { first: 500, last: 502 } }, 'VMID_RANGE_TOO_SMALL'],
    ] as const;
    for (const [change, code] of cases) {
      const { id } = await create(change);
      expect(await captureRejection(deploy(id))).toBe(code);
    }
    expect(await captureRejection(create({ nodes: ['pve1', 'pve9'] }))).toBe('NO_NODE');
    await expect(create({ nodes: ['attic'] })).rejects.toThrow(/no node "attic"; there are pve1, pve2$/);
    expect(classroom.simulator.state().clusters[0]?.counts.clones).toBe(0);
  });

  it('a range that another class has, and a base of a class as original', async () => {
    classroom = await openClassroom({ nodes: 1 });
    const { id } = await create({ vmids: { first: 500, last: 520 } });
    expect(await captureRejection(create({ vmids: { first: 510, last: 530 } }))).toBe('VMID_RANGE_TAKEN');
    await classroom.finish(deploy(id));
    const base = await classroom.store.prisma.template.findFirstOrThrow({ where: { classId: id } });
    expect(await captureRejection(create({ sourceVmid: base.vmid }))).toBe('CLASS_TEMPLATE_AS_SOURCE');
  });

  it('a machine that there is not, and a template, for somebody to keep', async () => {
    classroom = await openClassroom({ nodes: 1 });
    const { id: classId } = await create();
    expect(await captureRejection(classroom.classes.attachMachine({ classId, vmid: 4711 }))).toBe(
      'GUEST_NOT_FOUND',
    );
    expect(await captureRejection(classroom.classes.attachMachine({ classId, vmid: original }))).toBe(
      'INVALID_INPUT',
    );
    expect(
      await classroom.drive(classroom.classes.attachMachine({ classId, vmid: unmanagedVmid })),
    ).toMatchObject({
      number: 1,
      madeHere: false,
    });
  });

  it('a cluster that cannot be reached or has no quorum', async () => {
    classroom = await openClassroom({ nodes: 2 });
    const { id } = await create();
    await classroom.simulator.control({ do: 'fault-on', fault: { kind: 'no-quorum' } });
    expect(await captureRejection(deploy(id))).toBe('NO_QUORUM');
    await classroom.simulator.control({ do: 'fault-off' });
    for (const node of ['pve1', 'pve2']) {
      await classroom.simulator.control({ do: 'fault-on', fault: { kind: 'node-off', node } });
    }
    expect(await captureRejection(deploy(id))).toBe('CLUSTER_UNREACHABLE');
  });

  it('a deletion of many guests that does not name the class', async () => {
    classroom = await openClassroom({ nodes: 1 });
    const { id } = await create({ students: 5 });
    await classroom.finish(deploy(id));
    const remove = (confirm?: string) =>
      classroom.classes.deleteClass({ classId: id, trigger: 'MUTATION', confirm });
    expect(await captureRejection(remove())).toBe('CONFIRMATION_NEEDED');
    expect(await captureRejection(remove('linux'))).toBe('CONFIRMATION_NEEDED');
    expect(classroom.guests()).toHaveLength(2 + 1 + 1 + 5);
    expect(await classroom.finish(remove('Linux'))).toMatchObject({ outcome: 'SUCCEEDED' });
  });

  it('a second request while the first is under way; the same key answers the same run', async () => {
    classroom = await openClassroom({ nodes: 2 });
    const { id } = await create();
    const asked = deploy(id, { idempotencyKey: 'monday' });
    const { run } = await classroom.drive(asked);
    expect(
      await captureRejection(classroom.classes.addStudents({ classId: id, count: 1, trigger: 'MUTATION' })),
    ).toBe('CLASS_BUSY');
    expect((await classroom.drive(deploy(id, { idempotencyKey: 'monday' }))).run?.id).toBe(run?.id);
    await classroom.drive(classroom.replicator.finished(run?.id ?? 0));
    expect((await classroom.drive(deploy(id, { idempotencyKey: 'monday' }))).run?.id).toBe(run?.id);
    expect(await classroom.store.prisma.replicationRun.count()).toBe(1);
  });

  it('one of two requests at the same moment', async () => {
    classroom = await openClassroom({ nodes: 2 });
    const { id } = await create();
    const both = await classroom.drive(Promise.allSettled([deploy(id), deploy(id)]));
    expect(both.map(({ status }) => status).toSorted()).toEqual(['fulfilled', 'rejected']);
    expect(await classroom.store.prisma.replicationRun.count()).toBe(1);
    await classroom.drive(classroom.replicator.settled());
    expect(classroom.simulator.state().clusters[0]?.counts.linkedClones).toBe(3);
  });

  it('classes that are not there, deleted or imported', async () => {
    classroom = await openClassroom({ nodes: 1 });
    expect(await captureRejection(deploy(99))).toBe('CLASS_NOT_FOUND');
    const { id } = await create();
    await classroom.drive(classroom.classes.deleteClass({ classId: id, trigger: 'MUTATION' }));
    expect(await captureRejection(deploy(id))).toBe('CLASS_DELETED');
    const imported = await classroom.store.prisma.class.create({ data: { name: 'old', imported: true } });
    expect(await captureRejection(deploy(imported.id))).toBe('CLASS_NOT_DEPLOYED');
  });
});
