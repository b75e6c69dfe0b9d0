import { expect, onTestFinished, test } from 'vitest';
import { recordConfiguredFamilies } from '../../../src/features/families/definitions.ts';
import { parseFamilyWarnings } from '../../../src/features/families/repository.ts';
import { createFamilyService } from '../../../src/features/families/service.ts';
import { createTestEnvironment } from '../../support/environment/environment.ts';
import { approveAllRemovals } from '../removals/support.ts';
import { buildWorld } from '../replication/support/small-world.ts';

const family = {
  name: 'template',
  originals: { names: ['template-*'] },
  version: { pattern: 'template-(?<version>.+)' },
  keep: { versions: 1 },
  removeOriginals: true,
};

/** Replicates two versions and retires the older one, whose replica the next run would remove. */
async function openWithRetiredVersion() {
  const lab = await createTestEnvironment({
    world: buildWorld({ nodes: 2, local: 2, shared: 0 }),
  });
  onTestFinished(() => lab.close());
  const run = async () => {
    await approveAllRemovals(lab);
    const server = lab.boot();
    await lab.settle(server);
    await lab.drive(server.jobs.stop());
  };
  await run();
  await createFamilyService(lab).save({ family });
  expect(await lab.store.prisma.pendingOriginalRemoval.count()).toBe(1);
  return { lab, run, prisma: lab.store.prisma };
}

test.each([
  [
    'versions that are invalid for the configured sort order',
    { ...family.version, order: 'DATE' },
    'template-9000',
  ],
  ['a pattern that RE2 rejects', { pattern: 'template-(?<version>.{1,2000})' }, 'RE2'],
])('no versions are retired from a stored family that has %s', async (_title, version, reported) => {
  const { lab, run, prisma } = await openWithRetiredVersion();
  await prisma.family.updateMany({ data: { spec: JSON.stringify({ ...family, version }) } });
  await recordConfiguredFamilies(lab, { families: [] });
  await run();
  expect(await prisma.replicationStep.count({ where: { kind: 'REMOVE' } })).toBe(0);
  expect(await prisma.pendingOriginalRemoval.count()).toBe(0);
  const readWarnings = async () => parseFamilyWarnings((await prisma.family.findFirstOrThrow()).warnings);
  expect((await readWarnings())[0]?.message).toContain(reported);

  await createFamilyService(lab).save({ family });
  expect(await readWarnings()).toEqual([]);
});

test('a replica is kept if its retired original is renamed to an invalid version', async () => {
  const { lab, run, prisma } = await openWithRetiredVersion();
  await lab.drive(
    lab.simulator.control({ do: 'set-guest', vmid: 9000, config: { name: 'template-docker' } }),
  );
  await lab.drive(lab.clock.sleep(60_000));
  await run();
  await createFamilyService(lab).save({ family });
  await run();
  expect(await prisma.replicationStep.count({ where: { kind: 'REMOVE' } })).toBe(0);
  expect(await prisma.pendingOriginalRemoval.count()).toBe(0);
});
