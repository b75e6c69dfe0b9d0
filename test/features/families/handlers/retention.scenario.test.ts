import { expect, test } from 'vitest';
import { reconcileFamilies } from '../../../../src/features/families/reconciler.ts';
import { createFamilyService } from '../../../../src/features/families/service.ts';
import { createTestEnvironment } from '../../../support/environment/environment.ts';
import { approveAllRemovals } from '../../removals/support.ts';
import { cloneLinked } from '../../replication/support/clone-linked.ts';
import { buildWorld } from '../../replication/support/small-world.ts';

test('retiring a version removes only its unused replicas', async () => {
  // Originals template-9000, -9001 and -9002, one on each of three nodes.
  const environment = await createTestEnvironment({
    world: buildWorld({ storage: 'local-zfs', nodes: 3, local: 3, shared: 0 }),
  });
  try {
    const first = environment.boot();
    await environment.settle(first);
    const { store, clock } = environment;
    const list = async (sourceVmid: number) =>
      (await store.prisma.template.findMany({ where: { sourceVmid }, orderBy: { vmid: 'asc' } })).map(
        ({ vmid }) => vmid,
      );
    const [held = 0, free = 0] = await list(9000);
    expect(free).toBeGreaterThan(0);
    await cloneLinked(environment, first, held);

    const service = createFamilyService({ store, clock });
    const family = {
      name: 'template',
      originals: { names: ['template-*'] },
      version: { pattern: 'template-(?<version>.+)' },
      keep: { versions: 1 },
    };
    await service.save({ family });
    await service.promote({
      family: 'template',
      version: '9001',
      channel: 'stable',
      actor: 'anna',
      force: true,
    });
    await reconcileFamilies({ store, clock });
    await approveAllRemovals(environment);

    await environment.settle(environment.boot());
    expect(await list(9000)).toEqual([held]);
    expect(await list(9001)).toHaveLength(2);
    expect(await list(9002)).toHaveLength(2);
    const originals = await store.prisma.template.findMany({
      where: { isReplica: false, state: 'PRESENT' },
      orderBy: { vmid: 'asc' },
    });
    expect(originals.map(({ vmid }) => vmid)).toEqual([9000, 9001, 9002]);

    // A second run neither recreates nor removes replicas.
    await environment.settle(environment.boot());
    expect(await list(9000)).toEqual([held]);
  } finally {
    await environment.close();
  }
});
