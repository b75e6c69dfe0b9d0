import { hash } from 'node:crypto';
import { expect, test } from 'vitest';
import { createClassService } from '../../../src/features/classes/index.ts';
import { createSimulatedImage } from '../../../src/simulator/images.ts';
import { createSilentLogger } from '../../../src/telemetry/logger.ts';
import { createRandom } from '../replication/support/random.ts';
import { buildCluster, openBuildLab } from './support/build-lab.ts';

test('a vmdk image becomes a resizable qcow2 disk on a file storage', async () => {
  const storages = [{ id: 'files', type: 'dir' as const, content: ['import', 'iso', 'images'] }];
  const lab = await openBuildLab({ layout: 'pinned', clusters: [buildCluster({ storages })] });
  const image = createSimulatedImage({ name: 'appliance' });
  lab.mirror.files.set('appliance.vmdk', image);
  await lab.save({ url: `${lab.mirror.url}/appliance.vmdk`, digest: `sha256:${hash('sha256', image)}` });

  await lab.settle();

  expect(await lab.served()).toEqual(['appliance', 'appliance']);
  const original = lab.state().guests.find(({ node }) => node === 'pve1');
  expect(original?.config['scsi0']).toMatch(/\.qcow2,.*size=10G/);
  expect(lab.leftovers()).toEqual([]);
});

test('a class can be deployed from a built version', async () => {
  const lab = await openBuildLab();
  await lab.settle();
  const server = lab.server();
  const classes = createClassService({ ...server, random: createRandom(1), logger: createSilentLogger() });
  const input = {
    name: 'Linux',
    clusterId: 'lab',
    source: 'linux@latest',
    students: 2,
    teacherMachine: false,
  };

  const { id: classId } = await lab.drive(classes.createClass(input));
  await lab.drive(classes.deployClass({ classId, trigger: 'COMMAND' }));
  await lab.settle();

  const students = await server.store.prisma.classMachine.findMany({ where: { classId, role: 'STUDENT' } });
  const images = students.map(
    (student) => lab.state().volumes.find(({ vmid, image }) => vmid === student.vmid && image)?.image,
  );
  expect(images).toEqual(['first', 'first']);
  // The class's base templates inherit the notes of the build, but must not become versions of the family.
  expect(await server.store.prisma.familyVersion.count()).toBe(1);
  expect(await lab.served()).toEqual(['first', 'first']);

  // A password in the family's settings is not in a version that was built before.
  await lab.save({ cloudConfig: { password: 'secret' } });
  const { loginWarning } = await lab.drive(classes.previewClass({ ...input, name: 'Later' }));
  expect(loginWarning).toContain('no cloud-init password');
});

test("a version that an operator's forced build displaces is kept until a regular build displaces it", async () => {
  const lab = await openBuildLab({ family: { keep: { versions: 1 }, removeOriginals: false } });
  const listReasons = async () => {
    await lab.replicate();
    return (await lab.environment.store.prisma.pendingRemoval.findMany()).map(({ reasonCode }) => reasonCode);
  };
  await lab.build();
  await lab.build({ force: true });
  expect(await listReasons()).toEqual(['RETIRED_BY_OPERATOR']);
  await lab.build({ force: true, isAdmin: true });
  expect(await listReasons()).toEqual([]);
});
