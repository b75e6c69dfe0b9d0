/** Two requests about one class at a time: one is served, and of the other nothing is written. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { ClassResult } from '../../../../src/features/classes/operations/submission.ts';
import { createClassService } from '../../../../src/features/classes/service.ts';
import { findIncompleteGuests } from '../../../../src/features/classes/state.ts';
import { createRandom } from '../../replication/support/random.ts';
import { clusterId, original } from '../support/class-world.ts';
import { openClassroom, type Classroom } from '../support/classroom.ts';

let classroom: Classroom;
let classId: number;

beforeEach(async () => {
  classroom = await openClassroom({ storage: 'data', nodes: 1 });
  const input = { name: 'Linux', clusterId, sourceVmid: original, students: 3, teacherMachine: false };
  classId = (await classroom.drive(classroom.classes.createClass(input))).id;
  await classroom.finish(classroom.classes.deployClass({ classId, trigger: 'MUTATION' }));
});
afterEach(() => classroom.close());

const readClass = () =>
  classroom.store.prisma.class.findUniqueOrThrow({ where: { id: classId }, include: { machines: true } });

/** Asks, lets `meanwhile` happen once the cluster was scanned for it, and returns how it was refused. */
async function overtake(
  ask: (classes: Classroom['classes']) => Promise<ClassResult>,
  meanwhile: () => Promise<unknown>,
): Promise<unknown> {
  const { store, clock, client, replicator } = classroom;
  const scanned = Promise.withResolvers<void>();
  const gate = Promise.withResolvers<void>();
  const silent = () => undefined;
  const slow = createClassService({
    store,
    clock,
    clients: new Map([[clusterId, client]]),
    random: createRandom(2),
    logger: { info: silent, warn: silent },
    replicator: {
      submit: (order) => replicator.submit(order),
      scan: async (id) => {
        const reports = await replicator.scan(id);
        scanned.resolve();
        await gate.promise;
        return reports;
      },
    },
  });
  const asked = ask(slow).catch((error: unknown) => error);
  await classroom.drive(scanned.promise);
  await meanwhile();
  gate.resolve();
  return classroom.drive(asked);
}

const reset = () =>
  classroom.finish(classroom.classes.resetStudent({ classId, numbers: [2], trigger: 'MUTATION' }));

it('a class says what is done with it, and its run once more where it is asked for again', async () => {
  const order = { classId, trigger: 'MUTATION', idempotencyKey: 'one' } as const;
  const asked = await classroom.drive(classroom.classes.addStudents({ ...order, count: 1 }));
  expect((await readClass()).state).toBe('DEPLOYING');
  const again = await classroom.drive(classroom.classes.addStudents({ ...order, count: 1 }));
  expect(again.run?.id).toBe(asked.run?.id);
  await classroom.finish(Promise.resolve(asked));
  await classroom.drive(classroom.classes.deleteClass({ ...order, confirm: 'Linux' }));
  expect((await readClass()).state).toBe('DELETING');
});

it('students are added to a class that has none yet, and a step left half made tells so', async () => {
  const input = { name: 'Unix', clusterId, sourceVmid: original, students: 0, teacherMachine: false };
  const empty = await classroom.drive(classroom.classes.createClass(input));
  await classroom.finish(classroom.classes.addStudents({ classId: empty.id, count: 2, trigger: 'MUTATION' }));
  const machines = await classroom.store.prisma.classMachine.findMany({
    where: { classId: empty.id },
    orderBy: { number: 'asc' },
  });
  expect(machines.map(({ number }) => number)).toEqual([1, 2]);
  const step = { where: { classId: empty.id, kind: 'CLASS_STUDENT' } } as const;
  await classroom.store.prisma.replicationStep.updateMany({ ...step, data: { phase: 'FAILED' } });
  expect(await findIncompleteGuests(classroom.store.prisma, empty.id)).toMatchObject([
    { vmid: machines[0]?.vmid, message: 'it was left half made' },
    { vmid: machines[1]?.vmid, message: 'it was left half made' },
  ]);
});

it('students that were refused are not there when they are asked for again', async () => {
  const add = { classId, count: 2, trigger: 'MUTATION' } as const;
  const refused = await overtake((classes) => classes.addStudents(add), reset);
  expect(refused).toMatchObject({ code: 'CLASS_BUSY' });
  const { machines, settings, state } = await readClass();
  expect([machines.length, state]).toEqual([3, 'READY']);
  expect(JSON.parse(settings)).toMatchObject({ students: 3 });
  await classroom.finish(classroom.classes.addStudents(add));
  const after = await readClass();
  expect(after.machines).toHaveLength(5);
  expect(JSON.parse(after.settings)).toMatchObject({ students: 5 });
});

it('a class that never had a cluster has nothing to be removed, and is deleted', async () => {
  const { id } = await classroom.store.prisma.class.create({ data: { name: 'Paper', state: 'DRAFT' } });
  const { run, plan } = await classroom.drive(
    classroom.classes.deleteClass({ classId: id, trigger: 'MUTATION' }),
  );
  expect([run, plan.remove]).toEqual([undefined, []]);
  expect(await classroom.store.prisma.class.findUniqueOrThrow({ where: { id } })).toMatchObject({
    state: 'DELETED',
  });
});

it('a class is not being deleted when its deletion was refused', async () => {
  const order = { classId, confirm: 'Linux', trigger: 'MUTATION' } as const;
  const refused = await overtake((classes) => classes.deleteClass(order), reset);
  expect(refused).toMatchObject({ code: 'CLASS_BUSY' });
  expect((await readClass()).state).toBe('READY');
  await reset();
});

it('a class that had nothing to be deleted is not deleted once it gets machines', async () => {
  await classroom.finish(classroom.classes.deleteClass({ classId, confirm: 'Linux', trigger: 'MUTATION' }));
  const input = { name: 'Unix', clusterId, sourceVmid: original, students: 1, teacherMachine: false };
  classId = (await classroom.drive(classroom.classes.createClass(input))).id;
  const refused = await overtake(
    (classes) => classes.deleteClass({ classId, trigger: 'MUTATION' }),
    () => classroom.finish(classroom.classes.deployClass({ classId, trigger: 'MUTATION' })),
  );
  expect(refused).toMatchObject({ code: 'CLASS_BUSY' });
  expect((await readClass()).state).toBe('READY');
});
