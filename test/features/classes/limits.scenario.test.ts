import { expect, onTestFinished, test } from 'vitest';
import { defaultTeacherLimits, type TeacherLimits } from '../../../src/domain/teacher-limits.ts';
import type { CreateClassInput } from '../../../src/features/classes/index.ts';
import { familyChannels } from '../../../src/features/families/channel-source.ts';
import { guardServices } from '../../../src/graphql/services.ts';
import { openClassEnvironment } from './support/class-environment.ts';
import { clusterId, original } from './support/class-world.ts';

const refused = (field: string) => ({ code: 'TEACHER_LIMIT', field: [field] });
const draft = { name: 'Go', clusterId, sourceVmid: original, ownerId: 'token:7' };

async function openAsTeacher() {
  const room = await openClassEnvironment({ nodes: 1, storage: 'thin' });
  onTestFinished(() => room.close());
  const caller = { name: 'ada', role: 'TEACHER', clusters: null, tokenId: 7 } as const;
  const { classes } = guardServices({ channels: familyChannels, classes: room.classes }, { ...room, caller });
  if (!classes) throw new Error('The class service is missing.');
  return {
    room,
    classes,
    create: (change: Partial<CreateClassInput>) => room.drive(classes.createClass({ ...draft, ...change })),
    limit: (change: Partial<TeacherLimits>) =>
      Object.assign(room.cluster, { teachers: { ...defaultTeacherLimits, ...change } }),
  };
}

test('by default, a teacher has 200 VMs across all classes and no choice of pool', async () => {
  const { room, classes, create } = await openAsTeacher();
  await expect(create({ pool: 'lab-pool' })).rejects.toMatchObject(refused('pool'));
  await expect(room.drive(classes.previewClass({ ...draft, students: 201 }))).rejects.toMatchObject(
    refused('students'),
  );
  const both = [1, 2].map(() => classes.createClass({ ...draft, students: 101 }));
  const results = await room.drive(Promise.allSettled(both));
  expect(results.map(({ status }) => status).toSorted()).toEqual(['fulfilled', 'rejected']);
  await room.drive(
    room.classes.createClass({ ...draft, ownerId: 'token:8', students: 1000, pool: 'lab-pool' }),
  );
  expect(await create({ students: 99 })).toMatchObject({ state: 'DRAFT' });
  await expect(create({ students: 0 })).rejects.toMatchObject(refused('students'));
});

test('the limits apply to every request that creates VMs', async () => {
  const { room, classes, create, limit } = await openAsTeacher();
  const { drive, finish } = room;
  limit({ maxVms: 2, pools: ['lab-pool'] });
  const { id: classId, pool } = await create({ students: 2 });
  expect(pool).toBe('lab-pool');
  const request = { classId, trigger: 'MUTATION' } as const;
  const confirmed = { ...request, confirm: draft.name };
  await expect(drive(classes.deployClass({ ...request, students: 3 }))).rejects.toMatchObject(
    refused('students'),
  );
  await finish(classes.deployClass({ ...request, teacherOnly: true }));
  await expect(drive(classes.addStudents({ ...request, count: 1 }))).rejects.toMatchObject(
    refused('students'),
  );
  limit({ maxVms: 1 });
  await expect(drive(classes.publishClass(confirmed))).rejects.toMatchObject(refused('students'));
  await finish(room.classes.publishClass(confirmed));

  const reset = () => classes.resetStudents({ ...confirmed, numbers: [1] });
  expect((await finish(reset())).outcome).toBe('SUCCEEDED');
  limit({ pools: ['other'] });
  await expect(drive(reset())).rejects.toMatchObject(refused('pool'));
  limit({ storages: ['other'], maxVms: 0 });
  await expect(drive(reset())).rejects.toMatchObject(refused('storage'));
  expect((await finish(classes.removeStudents({ ...confirmed, numbers: [1] }))).outcome).toBe('SUCCEEDED');
  expect((await finish(classes.deleteClass(confirmed))).outcome).toBe('SUCCEEDED');
});

test('only a teacher is not told which pools exist', async () => {
  const { room, classes, limit } = await openAsTeacher();
  limit({ pools: ['gone'] });
  const input = { ...draft, pool: 'gone' };
  await expect(room.drive(room.classes.previewClass(input))).rejects.toThrow('lab-pool');
  await expect(room.drive(classes.previewClass(input))).rejects.toMatchObject({
    code: 'POOL_NOT_FOUND',
    message: expect.not.stringContaining('lab-pool'),
  });
});

test("a class's VMIDs avoid the replica range", async () => {
  const { room, create } = await openAsTeacher();
  await room.drive(
    room.replicator.setPolicy({ clusterId, policy: { vmidRange: { first: 10_050, last: 20_000 } } }),
  );
  expect(await create({})).toMatchObject({ vmidFirst: 20_100 });
  const explicit = room.classes.createClass({ ...draft, vmids: { first: 9990, last: 10_050 } });
  await expect(room.drive(explicit)).rejects.toMatchObject({ code: 'VMID_RANGE_TAKEN' });
});

test("a class's VMIDs avoid the default range of replicas, whatever the datacenter offers", async () => {
  const { room } = await openAsTeacher();
  await room.drive(room.replicator.setPolicy({ clusterId, policy: {} }));
  await room.simulator.control({ do: 'set-options', options: { 'next-id': 'lower=100,upper=20000' } });
  const explicit = room.classes.createClass({ ...draft, vmids: { first: 90_000, last: 90_099 } });
  await expect(room.drive(explicit)).rejects.toMatchObject({ code: 'VMID_RANGE_TAKEN' });
});
