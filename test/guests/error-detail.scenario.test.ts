import { expect, test } from 'vitest';
import { buildWorld, clusterId } from '../features/replication/support/small-world.ts';
import { createTestEnvironment } from '../support/environment/environment.ts';

const message =
  "storage migration for 'data:100/vm-100-disk-0.qcow2' failed - no such logical volume pve/data";

test('the end of the task log is stored only for failed steps', async () => {
  const environment = await createTestEnvironment({
    world: buildWorld({ storage: 'data', nodes: 2, local: 1, shared: 0 }),
  });
  try {
    const fault = { kind: 'migration-breaks', when: 'early', message } as const;
    const { fault: id } = await environment.simulator.control({ do: 'fault-on', cluster: clusterId, fault });
    const server = environment.boot();
    await environment.settle(server);
    const [failed] = await environment.store.prisma.replicationStep.findMany();
    expect(failed).toMatchObject({ phase: 'FAILED', vmid: null });
    expect(failed?.errorDetail).toMatch(/^UPID:pve1:.*:qmigrate:100:.* ended with: migration aborted\n/);
    expect(failed?.errorDetail).toContain("starting migration of VM 100 to node 'pve2'");
    expect(failed?.errorDetail).toContain(`ERROR: migration aborted (duration 00:00:01): ${message}`);
    await environment.simulator.control({ do: 'fault-off', cluster: clusterId, id });
    const retry = server.replicator.request({ clusterId, trigger: 'COMMAND', retry: true });
    const [run] = (await environment.drive(retry)) ?? [];
    await environment.drive(server.jobs.finished(run?.id ?? 0));
    const done = await environment.store.prisma.replicationStep.findFirstOrThrow({ orderBy: { id: 'desc' } });
    expect(done).toMatchObject({ phase: 'DONE', errorMessage: null, errorDetail: null });
  } finally {
    await environment.close();
  }
});
