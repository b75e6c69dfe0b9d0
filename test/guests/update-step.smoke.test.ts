import { expect, onTestFinished, test, vi } from 'vitest';
import { buildWorld } from '../features/replication/support/small-world.ts';
import { createTestEnvironment } from '../support/environment/environment.ts';

test.each(['kept', 'lost'])(
  'an update that Proxmox applied just before a crash is not repeated if the database is %s',
  async (database) => {
    const onWrite = vi.fn<() => void>();
    const environment = await createTestEnvironment({
      world: buildWorld({ nodes: 2, local: 1, shared: 0 }),
      onRequest: ({ method, body }) => {
        if (method === 'PUT' && body?.includes('ciuser')) onWrite();
      },
    });
    onTestFinished(() => environment.close());
    await environment.settle(environment.boot());
    await environment.simulator.control({ do: 'set-guest', vmid: 9000, config: { ciuser: 'new' } });
    const victim = environment.boot();
    onWrite.mockClear().mockImplementation(() => victim.lifetime.kill());
    await environment.settle(victim);
    const readUpdates = () =>
      environment.store.prisma.replicationStep.findMany({ where: { kind: 'UPDATE' } });
    expect(await readUpdates()).toMatchObject([{ phase: 'PREPARING' }]);

    if (database === 'lost') await environment.forgetDatabase();
    await environment.settle(environment.boot());

    expect(onWrite).toHaveBeenCalledOnce();
    expect(await readUpdates()).toMatchObject(database === 'lost' ? [] : [{ phase: 'DONE' }]);
    expect(await environment.store.prisma.template.findMany({ where: { isReplica: true } })).toMatchObject([
      { vmid: 100, state: 'PRESENT', integrity: 'VERIFIED' },
    ]);
  },
);
