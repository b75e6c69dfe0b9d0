/** Tests concurrent requests for a class: one succeeds and the other writes nothing. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { familyFacts } from '../../../../src/app/optional-features.ts';
import type { ClassResult } from '../../../../src/features/classes/operations/submission.ts';
import { createClassService } from '../../../../src/features/classes/service.ts';
import { findIncompleteGuests } from '../../../../src/features/classes/state.ts';
import { createRandom } from '../../replication/support/random.ts';
import { openClassEnvironment, type ClassEnvironment } from '../support/class-environment.ts';
import { clusterId, original } from '../support/class-world.ts';

let environment: ClassEnvironment;
let classId: number;

beforeEach(async () => {
  environment = await openClassEnvironment({ storage: 'data', nodes: 1 });
  const input = { name: 'Linux', clusterId, sourceVmid: original, students: 3, teacherMachine: false };
  classId = (await environment.drive(environment.classes.createClass(input))).id;
  await environment.finish(environment.classes.deployClass({ classId, trigger: 'MUTATION' }));
});
afterEach(() => environment.close());

const readClass = () =>
  environment.store.prisma.class.findUniqueOrThrow({ where: { id: classId }, include: { machines: true } });

/** Pauses a request after its cluster scan, runs `meanwhile`, and returns the request's error. */
async function overtake(
  send: (classes: ClassEnvironment['classes']) => Promise<ClassResult>,
  meanwhile: () => Promise<unknown>,
): Promise<unknown> {
  const { store, clock, client, jobs, replicator } = environment;
  const scanned = Promise.withResolvers<void>();
  const gate = Promise.withResolvers<void>();
  const silent = () => undefined;
  const slow = createClassService({
    store,
    familyFacts,
    clock,
    clients: new Map([[clusterId, client]]),
    random: createRandom(2),
    logger: { info: silent, warn: silent },
    jobs,
    replicator: {
      ...replicator,
      scan: async (id) => {
        const reports = await replicator.scan(id);
        scanned.resolve();
        await gate.promise;
        return reports;
      },
    },
  });
  const request = send(slow).catch((error: unknown) => error);
  await environment.drive(scanned.promise);
  await meanwhile();
  gate.resolve();
  return environment.drive(request);
}

const reset = () =>
  environment.finish(environment.classes.resetStudents({ classId, numbers: [2], trigger: 'MUTATION' }));

it('repeating a class request returns the same run', async () => {
  const params = { classId, trigger: 'MUTATION', idempotencyKey: 'one' } as const;
  const request = await environment.drive(environment.classes.addStudents({ ...params, count: 1 }));
  expect((await readClass()).state).toBe('DEPLOYING');
  const again = await environment.drive(environment.classes.addStudents({ ...params, count: 1 }));
  expect(again.run?.id).toBe(request.run?.id);
  await environment.finish(Promise.resolve(request));
  await environment.drive(environment.classes.deleteClass({ ...params, confirm: 'Linux' }));
  expect((await readClass()).state).toBe('DELETING');
});

it('a student VM is reported as incomplete if its creation failed', async () => {
  const input = { name: 'Unix', clusterId, sourceVmid: original, students: 0, teacherMachine: false };
  const empty = await environment.drive(environment.classes.createClass(input));
  await environment.finish(
    environment.classes.addStudents({ classId: empty.id, count: 2, trigger: 'MUTATION' }),
  );
  const machines = await environment.store.prisma.classMachine.findMany({
    where: { classId: empty.id },
    orderBy: { number: 'asc' },
  });
  expect(machines.map(({ number }) => number)).toEqual([1, 2]);
  const step = { where: { classId: empty.id, kind: 'CLASS_STUDENT' } } as const;
  await environment.store.prisma.replicationStep.updateMany({ ...step, data: { phase: 'FAILED' } });
  expect(await findIncompleteGuests(environment.store.prisma, empty.id)).toMatchObject([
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
  await environment.finish(environment.classes.addStudents(add));
  const after = await readClass();
  expect(after.machines).toHaveLength(5);
  expect(JSON.parse(after.settings)).toMatchObject({ students: 5 });
});

it('a class that has no cluster is deleted without starting a run', async () => {
  const { id } = await environment.store.prisma.class.create({ data: { name: 'Paper', state: 'DRAFT' } });
  const { run, plan } = await environment.drive(
    environment.classes.deleteClass({ classId: id, trigger: 'MUTATION' }),
  );
  expect([run, plan.remove]).toEqual([undefined, []]);
  expect(await environment.store.prisma.class.findUniqueOrThrow({ where: { id } })).toMatchObject({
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
  await environment.finish(
    environment.classes.deleteClass({ classId, confirm: 'Linux', trigger: 'MUTATION' }),
  );
  const input = { name: 'Unix', clusterId, sourceVmid: original, students: 1, teacherMachine: false };
  classId = (await environment.drive(environment.classes.createClass(input))).id;
  const rejected = await overtake(
    (classes) => classes.deleteClass({ classId, trigger: 'MUTATION' }),
    () => environment.finish(environment.classes.deployClass({ classId, trigger: 'MUTATION' })),
  );
  expect(rejected).toMatchObject({ code: 'CLASS_BUSY' });
  expect((await readClass()).state).toBe('READY');
});

it('a deployment is refused if its class was deleted without a run during planning', async () => {
  const input = { name: 'Unix', clusterId, sourceVmid: original, students: 1, teacherMachine: false };
  classId = (await environment.drive(environment.classes.createClass(input))).id;
  const rejected = await overtake(
    (classes) => classes.deployClass({ classId, trigger: 'MUTATION' }),
    () => environment.drive(environment.classes.deleteClass({ classId, trigger: 'MUTATION' })),
  );
  expect(rejected).toMatchObject({ code: 'CLASS_DELETED' });
  expect((await readClass()).state).toBe('DELETED');
});

async function cancelAddition(): Promise<number> {
  const { classes, jobs } = environment;
  const request = await environment.drive(classes.addStudents({ classId, count: 1, trigger: 'MUTATION' }));
  await environment.drive(jobs.cancel(request.run?.id ?? 0));
  return (await environment.finish(Promise.resolve(request))).id;
}

const retry = (runId: number) => environment.drive(environment.jobs.retry(runId, 'MUTATION'));

it('a run cannot be retried during or after a later run of its class', async () => {
  const runId = await cancelAddition();
  const request = await environment.drive(environment.classes.deployClass({ classId, trigger: 'MUTATION' }));
  await expect(retry(runId)).rejects.toMatchObject({ code: 'CLASS_BUSY' });
  await environment.finish(Promise.resolve(request));
  await expect(retry(runId)).rejects.toMatchObject({ code: 'NOTHING_TO_RETRY' });
});

it('a retry does not delete a VM that a failed reset has spared', async () => {
  await environment.simulator.control({
    do: 'fault-on',
    fault: { kind: 'refuse', status: 403, reason: 'Permission check failed', method: 'DELETE', times: 1 },
  });
  const reset = environment.classes.resetStudents({ classId, numbers: [1], trigger: 'MUTATION' });
  const { id, outcome } = await environment.finish(reset);
  expect(outcome).toBe('FAILED');
  await expect(retry(id)).rejects.toMatchObject({ code: 'NOTHING_TO_RETRY' });
});

it('a run cannot be retried after its class was deleted', async () => {
  const runId = await cancelAddition();
  await environment.store.prisma.class.updateMany({ data: { state: 'DELETED', deletedAt: new Date(0) } });
  await expect(retry(runId)).rejects.toMatchObject({ code: 'CLASS_DELETED' });
});

it('a request is rejected if a retry started while the request was being planned', async () => {
  const runId = await cancelAddition();
  const rejected = await overtake(
    (classes) => classes.deleteClass({ classId, confirm: 'Linux', trigger: 'MUTATION' }),
    async () => environment.drive(environment.jobs.finished((await retry(runId)).id)),
  );
  expect(rejected).toMatchObject({ code: 'CLASS_BUSY' });
  expect((await readClass()).state).toBe('READY');
});

it('adding students to a draft keeps its unnamed students', async () => {
  const { classes } = environment;
  const input = { name: 'Unix', clusterId, sourceVmid: original, students: 3, teacherMachine: false };
  const draft = await environment.drive(classes.createClass(input));
  const request = { classId: draft.id, count: 1, trigger: 'MUTATION', dryRun: true } as const;
  const { plan } = await environment.drive(classes.addStudents(request));
  expect(plan.create.flatMap(({ number }) => number ?? [])).toEqual([1, 2, 3, 4]);
});
