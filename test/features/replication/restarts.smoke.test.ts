import { expect, test } from 'vitest';
import { createTestEnvironment, type TestEnvironment } from '../../support/environment/environment.ts';
import { buildWorld } from './support/small-world.ts';

function countClones({ simulator }: TestEnvironment): number {
  return simulator.state().clusters[0]?.counts.clones ?? 0;
}

test('restarting the server twenty times creates no additional clones, even if the database is deleted', async () => {
  const environment = await createTestEnvironment({ world: buildWorld({ nodes: 3, local: 1, shared: 1 }) });
  const readLineage = async () => {
    const rows = await environment.store.prisma.template.findMany({ orderBy: { vmid: 'asc' } });
    return rows.map(({ vmid, node, isReplica, sourceVmid, sourceNode, state }) => {
      return { vmid, node, isReplica, sourceVmid, sourceNode, state };
    });
  };
  try {
    await environment.settle(environment.boot());
    expect(countClones(environment)).toBe(4);
    const lineage = await readLineage();
    for (let restart = 1; restart <= 20; restart += 1) {
      if (restart % 5 === 0) await environment.forgetDatabase();
      const server = environment.boot();
      await environment.settle(server);
      await environment.drive(server.jobs.stop());
    }
    expect(countClones(environment)).toBe(4);
    expect(await readLineage()).toEqual(lineage);
  } finally {
    await environment.close();
  }
});

test('the server leaves a Proxmox task running on shutdown and resumes tracking the task after a restart', async () => {
  const environment = await createTestEnvironment({ world: buildWorld({ nodes: 2, local: 0, shared: 1 }) });
  try {
    const first = environment.boot();
    const cloning = new Promise<void>((resolve) => {
      first.jobs.events.on('step', ({ upid }) => upid !== null && resolve());
    });
    await environment.drive(first.jobs.start().then(() => cloning));
    await environment.drive(first.jobs.stop());
    const [step] = await environment.store.prisma.replicationStep.findMany();
    expect(step).toMatchObject({ phase: 'CLONING', errorCode: null });

    await environment.settle(environment.boot());
    expect(countClones(environment)).toBe(1);
    const [run] = await environment.store.prisma.replicationRun.findMany({ orderBy: { id: 'asc' } });
    expect(run).toMatchObject({ status: 'FINISHED', outcome: 'SUCCEEDED', stepsDone: 1 });
  } finally {
    await environment.close();
  }
});

test('the server finishes creating an incomplete replica after the database is lost', async () => {
  const environment = await createTestEnvironment({
    world: buildWorld({ storage: 'local-zfs', nodes: 2, local: 1, shared: 0 }),
  });
  try {
    const first = environment.boot();
    const migrating = new Promise<void>((resolve) => {
      first.jobs.events.on('step', ({ phase }) => phase === 'MIGRATING' && resolve());
    });
    await environment.drive(first.jobs.start().then(() => migrating));
    first.lifetime.kill();
    await environment.forgetDatabase();

    await environment.settle(environment.boot());
    expect(countClones(environment)).toBe(1);
    const guests = environment.simulator.state().clusters[0]?.guests ?? [];
    expect(
      guests
        .filter(({ template }) => template)
        .map(({ node }) => node)
        .sort(),
    ).toEqual(['pve1', 'pve2']);
  } finally {
    await environment.close();
  }
});
