/** Counts requests for the guest list, whose cost grows with the cluster. Comparing two runs leaves out their scans. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { openBuildLab } from '../features/builds/support/build-lab.ts';
import { openClassEnvironment } from '../features/classes/support/class-environment.ts';
import { clusterId, original } from '../features/classes/support/class-world.ts';
import { northToSouth, openSites, pick } from '../features/links/support/two-sites.ts';
import { buildWorld } from '../features/replication/support/small-world.ts';
import { createTestEnvironment, type TestEnvironment } from '../support/environment/environment.ts';

const maxListsPerCopy = 3;

async function count(
  { simulator, store }: Pick<TestEnvironment, 'simulator' | 'store'>,
  work: () => Promise<unknown>,
) {
  const handle = vi.spyOn(simulator, 'handle');
  await work();
  const lists = handle.mock.calls.filter(([{ path }]) => /\/cluster\/resources(?:\?type=vm)?$/.test(path));
  const steps = await store.prisma.replicationStep.findMany();
  expect(new Set(steps.map(({ phase }) => phase))).toEqual(new Set(['DONE']));
  return { lists: lists.length, copies: steps.length };
}

function countFirstRun(lab: TestEnvironment) {
  onTestFinished(() => lab.close());
  return count(lab, () => lab.settle(lab.boot()));
}

async function replicate(isLarge: boolean) {
  const world = buildWorld({ nodes: isLarge ? 5 : 2, local: 2, shared: 0, bytes: 2 ** 28 });
  return countFirstRun(await createTestEnvironment({ world }));
}

async function transfer(isLarge: boolean) {
  const links = [northToSouth(isLarge ? {} : { templates: pick('debian-12') })];
  return countFirstRun(await openSites({ links }));
}

async function deploy(isLarge: boolean) {
  const lab = await openClassEnvironment();
  onTestFinished(() => lab.close());
  const input = { name: 'Linux', clusterId, sourceVmid: original, students: isLarge ? 8 : 1 };
  const { id } = await lab.drive(lab.classes.createClass(input));
  return count(lab, () => lab.finish(lab.classes.deployClass({ classId: id, trigger: 'COMMAND' })));
}

test.each([
  ['replica', replicate],
  ['link copy', transfer],
  ['class guest', deploy],
])('each further %s in a run costs at most three guest lists', async (_kind, run) => {
  const small = await run(false);
  const large = await run(true);
  expect(small.lists).toBeGreaterThan(0);
  expect(large.copies).toBeGreaterThan(small.copies);
  expect((large.lists - small.lists) / (large.copies - small.copies)).toBeLessThanOrEqual(maxListsPerCopy);
});

async function build(bootTest: boolean) {
  const lab = await openBuildLab({ source: { bootTest } });
  return count(lab.environment, lab.build);
}

test('the test clone of a build costs at most three guest lists', async () => {
  const untested = await build(false);
  const tested = await build(true);
  expect(tested.lists - untested.lists).toBeLessThanOrEqual(maxListsPerCopy);
});
