import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { openClassEnvironment, type ClassEnvironment } from '../support/class-environment.ts';
import { clusterId, original } from '../support/class-world.ts';

const input = {
  name: 'Linux',
  clusterId,
  sourceVmid: original,
  students: 1,
  ownerId: 'token:1',
  idempotencyKey: 'course-7',
};
const conflict = { code: 'IDEMPOTENCY_CONFLICT', field: ['idempotencyKey'] };

let environment: ClassEnvironment;
beforeEach(async () => {
  environment = await openClassEnvironment({ nodes: 1 });
});
afterEach(() => environment.close());

const create = (change: object = {}, classes = environment.classes) =>
  environment.drive(classes.createClass({ ...input, ...change }));

describe('createClass with an idempotency key', () => {
  it('creates one class for concurrent and later requests, even if the source is gone', async () => {
    const { classes, simulator, replicator, store } = environment;
    const [first, second] = await environment.drive(
      Promise.all([classes.createClass(input), classes.createClass(input)]),
    );
    expect(second.id).toBe(first.id);
    await simulator.control({ do: 'remove-guest', vmid: original });
    await environment.drive(replicator.scan(clusterId));
    expect((await create()).id).toBe(first.id);
    expect(await store.prisma.class.count()).toBe(1);
  });

  it('rejects other input, another caller, and a teacher who has lost the class', async () => {
    const teacher = environment.classes.forTeachers();
    const { id } = await create({}, teacher);
    expect((await create({}, teacher)).id).toBe(id);
    await expect(create({ name: 'Other' })).rejects.toMatchObject(conflict);
    await expect(create({ ownerId: 'token:2' })).rejects.toMatchObject(conflict);
    await environment.store.prisma.class.update({ where: { id }, data: { ownerId: 'token:2' } });
    await expect(create({}, teacher)).rejects.toMatchObject(conflict);
  });

  it.each([{}, { students: 2 }])('creates a new class once a deletion is accepted (%o)', async (change) => {
    const { id: classId } = await create();
    await environment.finish(environment.classes.deployClass({ classId, trigger: 'COMMAND' }));
    await environment.drive(environment.classes.deleteClass({ classId, trigger: 'COMMAND' }));
    const { id } = await create(change);
    expect(id).not.toBe(classId);
    expect((await create(change)).id).toBe(id);
  });
});

it("answers the name of another class's base like an unknown source", async () => {
  const { id: classId } = await create();
  const lineage = { isReplica: true, isClassTemplate: true, classId, sourceVmid: original };
  const request = { name: 'Other', clusterId, source: 'exam@latest', ownerId: 'token:2' };
  const readError = () =>
    environment
      .drive(environment.classes.forTeachers().createClass(request))
      .catch((error: unknown) => error);
  const unknown = await readError();
  expect(unknown).toMatchObject({ code: 'SOURCE_NOT_FOUND' });

  const guest = { vmid: 7777, node: 'pve1', name: 'exam' };
  await environment.store.prisma.template.create({ data: { ...guest, ...lineage, clusterId } });
  expect(await readError()).toEqual(unknown);
});
