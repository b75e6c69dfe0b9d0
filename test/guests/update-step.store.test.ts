import { expect, onTestFinished, test, vi } from 'vitest';
import { createLaboratory } from '../features/replication/support/laboratory.ts';
import { buildWorld } from '../features/replication/support/small-world.ts';

test.each(['kept', 'lost'])(
  'an update that Proxmox applied just before a crash is not repeated if the database is %s',
  async (database) => {
    const onWrite = vi.fn<() => void>();
    const laboratory = await createLaboratory({
      world: buildWorld({ nodes: 2, local: 1, shared: 0 }),
      onRequest: ({ method, body }) => {
        if (method === 'PUT' && body?.includes('ciuser')) onWrite();
      },
    });
    onTestFinished(() => laboratory.close());
    await laboratory.settle(laboratory.boot());
    await laboratory.simulator.control({ do: 'set-guest', vmid: 9000, config: { ciuser: 'new' } });
    const victim = laboratory.boot();
    onWrite.mockClear().mockImplementation(() => victim.life.kill());
    await laboratory.settle(victim);
    const readUpdates = () => laboratory.store.prisma.replicationStep.findMany({ where: { kind: 'UPDATE' } });
    expect(await readUpdates()).toMatchObject([{ phase: 'PREPARING' }]);

    if (database === 'lost') await laboratory.forgetDatabase();
    await laboratory.settle(laboratory.boot());

    expect(onWrite).toHaveBeenCalledOnce();
    expect(await readUpdates()).toMatchObject(database === 'lost' ? [] : [{ phase: 'DONE' }]);
    expect(await laboratory.store.prisma.template.findMany({ where: { isReplica: true } })).toMatchObject([
      { vmid: 100, state: 'PRESENT', integrity: 'VERIFIED' },
    ]);
  },
);
