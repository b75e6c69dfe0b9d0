import { expect, test } from 'vitest';
import { createClassService } from '../../../src/features/classes/service.ts';
import { createFamilyService } from '../../../src/features/families/index.ts';
import { findInstances } from '../../../src/features/lookups/find-by-vmid.ts';
import { createTestEnvironment, silentLogger } from '../../support/environment/environment.ts';
import { buildClassWorld, clusterId, original } from './support/class-world.ts';

const trigger = 'COMMAND';

test('published content reaches no replica, lookup, family or other class, even after a lost database', async () => {
  const environment = await createTestEnvironment({
    world: buildClassWorld({ nodes: 2, bytes: 1024 ** 2 }),
    secretKeys: ['a key that outlives the database'],
    runAtStart: false,
  });
  const { simulator, clock, random } = environment;
  const listContents = (vmids: readonly (number | null)[]) =>
    vmids.map((vmid) => simulator.state().clusters[0]?.volumes.find((volume) => volume.vmid === vmid)?.image);
  const startServer = async () => {
    const server = environment.boot();
    await environment.settle(server);
    await environment.drive(server.replicator.scan(clusterId));
    const classes = createClassService({ ...server, random, logger: silentLogger });
    const finish = (request: Promise<unknown>) =>
      environment.drive(request.then(() => server.jobs.settled()));
    return { ...server, classes, finish };
  };
  try {
    await simulator.control({ do: 'write-data', vmid: original, image: 'original' });
    const first = await startServer();
    const input = { clusterId, sourceVmid: original, students: 2 };
    await first.finish(first.classes.createClass({ ...input, name: 'Linux' }));
    await first.finish(first.classes.deployClass({ classId: 1, teacherOnly: true, trigger }));
    const teacher = await environment.store.prisma.classMachine.findFirstOrThrow({
      where: { role: 'TEACHER' },
    });
    await simulator.control({ do: 'write-data', vmid: teacher.vmid ?? 0, image: 'exam' });
    await first.finish(first.classes.publishClass({ classId: 1, confirm: 'Linux', trigger }));

    await environment.forgetDatabase();
    const { classes, replicator, finish } = await startServer();
    const { store } = environment;
    const family = { name: 'all', originals: { names: ['*'] }, version: { pattern: '.+-(?<version>.+)' } };
    await createFamilyService({ store, clock }).save({ family });
    await finish(classes.createClass({ ...input, name: 'Other' }));
    await finish(replicator.request({ clusterId, trigger }));
    await finish(classes.deployClass({ classId: 1, trigger }));

    const templates = await store.prisma.template.findMany();
    const published = templates.filter(({ vmid }) => listContents([vmid])[0] === 'exam');
    const own = { isClassTemplate: true, sourceVmid: original, classId: null, versionId: null };
    const base = { ...own, state: 'PRESENT', integrity: 'VERIFIED', assignedName: null };
    expect(published).toMatchObject([base, base]);
    const nearest = (await findInstances({ store, now: 0 }, { clusterId, vmid: original }))?.instances.find(
      ({ node }) => node === 'pve2',
    );
    expect(nearest).toMatchObject({ node: 'pve2', isReplica: true });
    const machines = await store.prisma.classMachine.findMany();
    expect(listContents([nearest?.vmid ?? 0, ...machines.map(({ vmid }) => vmid)])).toEqual(
      Array.from({ length: 4 }, () => 'original'),
    );
  } finally {
    await environment.close();
  }
});
