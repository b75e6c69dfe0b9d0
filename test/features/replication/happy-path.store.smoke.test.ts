import { expect, test } from 'vitest';
import { createTestEnvironment } from '../../support/environment/environment.ts';
import { buildWorld, clusterId } from './support/small-world.ts';

test('templates are replicated only once, even if the database is lost', async () => {
  const environment = await createTestEnvironment({ world: buildWorld({ nodes: 3, local: 1, shared: 1 }) });
  const clones = () => environment.simulator.state().clusters[0]?.counts.clones;
  try {
    await environment.settle(environment.boot());
    expect(clones()).toBe(4);
    const rows = await environment.store.prisma.template.findMany({
      where: { isReplica: true },
      orderBy: { vmid: 'asc' },
    });
    expect(rows.map(({ sourceVmid, node, state }) => [sourceVmid, node, state])).toHaveLength(4);
    const runs = await environment.store.prisma.replicationRun.findMany({ where: { clusterId } });
    expect(runs.map(({ outcome }) => outcome)).toEqual(['SUCCEEDED']);

    await environment.settle(environment.boot());
    expect(clones()).toBe(4);

    await environment.forgetDatabase();
    await environment.settle(environment.boot());
    expect(clones()).toBe(4);
    const again = await environment.store.prisma.template.findMany({
      where: { isReplica: true },
      orderBy: { vmid: 'asc' },
    });
    expect(again.map(({ vmid, sourceVmid, node }) => [vmid, sourceVmid, node])).toEqual(
      rows.map(({ vmid, sourceVmid, node }) => [vmid, sourceVmid, node]),
    );
  } finally {
    await environment.close();
  }
});
