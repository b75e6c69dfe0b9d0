/** Tests concurrent requests for a class: one succeeds and the other writes nothing. */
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

/** Pauses a request after its cluster scan, runs `meanwhile`, and returns the request's error. */
async function overtake(
  send: (classes: Classroom['classes']) => Promise<ClassResult>,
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
      readPolicies: (ids) => replicator.readPolicies(ids),
      submit: (params) => replicator.submit(params),
      scan: async (id) => {
        const reports = await replicator.scan(id);
        scanned.resolve();
        await gate.promise;
        return reports;
      },
    },
  });
  const request = send(slow).catch((error: unknown) => error);
  await classroom.drive(scanned.promise);
  await meanwhile();
  gate.resolve();
  return classroom.drive(request);
}

const reset = () =>
  classroom.finish(classroom.classes.resetStudent({ classId, numbers: [2], trigger: 'MUTATION' }));

it('repeating a class request returns the same run', async () => {
  const params = { classId, trigger: 'MUTATION', idempotencyKey: 'one' } as const;
  const request = await classroom.drive(classroom.classes.addStudents({ ...params, count: 1 }));
  expect((await readClass()).state).toBe('DEPLOYING');
  const again = await classroom.drive(classroom.classes.addStudents({ ...params, count: 1 }));
  expect(again.run?.id).toBe(request.run?.id);
  await classroom.finish(Promise.resolve(request));
  await classroom.drive(classroom.classes.deleteClass({ ...params, confirm: 'Linux' }));
  expect((await readClass()).state).toBe('DELETING');
});

it('a student VM is reported as incomplete if its creation failed', async () => {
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
    { vmid: machines[0]?.vmid, message: 'the guest was only partially created' },
    { vmid: machines[1]?.vmid, message: 'the guest was only partially created' },
  ]);
});

it('a rejected addStudents request writes nothing and can be repeated', async () => {
  const add = { classId, count: 2, trigger: 'MUTATION' } as const;
  const rejected = await overtake((classes) => classes.addStudents(add), reset);
  expect(rejected).toMatchObject({ code: 'CLASS_BUSY' });
  const { machines, settings, state } = await readClass();
  expect([machines.length, state]).toEqual([3, 'READY']);
  expect(JSON.parse(settings)).toMatchObject({ students: 3 });
  await classroom.finish(classroom.classes.addStudents(add));
  const after = await readClass();
  expect(after.machines).toHaveLength(5);
  expect(JSON.parse(after.settings)).toMatchObject({ students: 5 });
});

it('a class that has no cluster is deleted without starting a run', async () => {
  const { id } = await classroom.store.prisma.class.create({ data: { name: 'Paper', state: 'DRAFT' } });
  const { run, plan } = await classroom.drive(
    classroom.classes.deleteClass({ classId: id, trigger: 'MUTATION' }),
  );
  expect([run, plan.remove]).toEqual([undefined, []]);
  expect(await classroom.store.prisma.class.findUniqueOrThrow({ where: { id } })).toMatchObject({
    state: 'DELETED',
  });
});

it('a rejected deletion leaves the class state unchanged', async () => {
  const params = { classId, confirm: 'Linux', trigger: 'MUTATION' } as const;
  const rejected = await overtake((classes) => classes.deleteClass(params), reset);
  expect(rejected).toMatchObject({ code: 'CLASS_BUSY' });
  expect((await readClass()).state).toBe('READY');
  await reset();
});

it('an empty class cannot be deleted while another request is deploying it', async () => {
  await classroom.finish(classroom.classes.deleteClass({ classId, confirm: 'Linux', trigger: 'MUTATION' }));
  const input = { name: 'Unix', clusterId, sourceVmid: original, students: 1, teacherMachine: false };
  classId = (await classroom.drive(classroom.classes.createClass(input))).id;
  const rejected = await overtake(
    (classes) => classes.deleteClass({ classId, trigger: 'MUTATION' }),
    () => classroom.finish(classroom.classes.deployClass({ classId, trigger: 'MUTATION' })),
  );
  expect(rejected).toMatchObject({ code: 'CLASS_BUSY' });
  expect((await readClass()).state).toBe('READY');
});

async function cancelAddition(): Promise<number> {
  const { classes, replicator } = classroom;
  const request = await classroom.drive(classes.addStudents({ classId, count: 1, trigger: 'MUTATION' }));
  await classroom.drive(replicator.cancel(request.run?.id ?? 0));
  return (await classroom.finish(Promise.resolve(request))).id;
}

const retry = (runId: number) => classroom.drive(classroom.replicator.retry(runId, 'MUTATION'));

it('a run cannot be retried during or after a later run of its class', async () => {
  const runId = await cancelAddition();
  const request = await classroom.drive(classroom.classes.deployClass({ classId, trigger: 'MUTATION' }));
  await expect(retry(runId)).rejects.toMatchObject({ code: 'CLASS_BUSY' });
  await classroom.finish(Promise.resolve(request));
  await expect(retry(runId)).rejects.toMatchObject({ code: 'NOTHING_TO_RETRY' });
});

it('a run cannot be retried after its class was deleted', async () => {
  const runId = await cancelAddition();
  await classroom.store.prisma.class.updateMany({ data: { state: 'DELETED' } });
  await expect(retry(runId)).rejects.toMatchObject({ code: 'CLASS_DELETED' });
});

it('a request is rejected if a retry started while the request was being planned', async () => {
  const runId = await cancelAddition();
  const rejected = await overtake(
    (classes) => classes.deleteClass({ classId, confirm: 'Linux', trigger: 'MUTATION' }),
    async () => classroom.drive(classroom.replicator.finished((await retry(runId)).id)),
  );
  expect(rejected).toMatchObject({ code: 'CLASS_BUSY' });
  expect((await readClass()).state).toBe('READY');
});
