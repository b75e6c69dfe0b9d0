import { expect, onTestFinished, test } from 'vitest';
import { openClassEnvironment } from './support/class-environment.ts';
import { clusterId, createGuestInput, original } from './support/class-world.ts';

test('a new class does not clone the unrecorded base of a lost class with the same ID', async () => {
  const environment = await openClassEnvironment({ nodes: 1 });
  onTestFinished(() => environment.close());
  const { classes, simulator, replicator } = environment;
  const { prisma } = environment.store;
  const windows = { ...createGuestInput(9001, { storage: 'data', bytes: 1024 ** 3 }), template: true };
  await simulator.control({ do: 'add-guest', guest: windows });
  await environment.drive(environment.clock.sleep(60_000));
  await environment.drive(replicator.scan(clusterId));
  const create = (name: string, sourceVmid: number) =>
    environment.drive(
      classes.createClass({ name, clusterId, sourceVmid, students: 1, teacherMachine: false }),
    );
  const { id: classId } = await create('Linux', original);
  await environment.finish(classes.deployClass({ classId, trigger: 'COMMAND' }));
  const lost = await prisma.template.findFirstOrThrow({ where: { classId } });

  // Restore the state of a backup that predates the class, including the next class ID.
  await prisma.replicationRun.deleteMany({ where: { classId } });
  await prisma.template.deleteMany({ where: { classId } });
  await prisma.class.deleteMany();
  await prisma.idempotentResult.deleteMany();
  const { id } = await create('Windows', windows.vmid);
  await prisma.class.update({ where: { id }, data: { id: classId } });

  await environment.finish(classes.deployClass({ classId, trigger: 'COMMAND' }));
  const { baseVmid } = await prisma.classMachine.findFirstOrThrow({ where: { classId } });
  expect(baseVmid).not.toBe(lost.vmid);
  expect(
    await prisma.template.findMany({ where: { isClassTemplate: true }, orderBy: { id: 'asc' } }),
  ).toMatchObject([
    { vmid: lost.vmid, classId: null },
    { vmid: baseVmid, classId, sourceVmid: windows.vmid },
  ]);
});
