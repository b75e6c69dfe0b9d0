import { expect, onTestFinished, test } from 'vitest';
import { createTestEnvironment } from '../../support/environment/environment.ts';
import { buildWorld } from '../replication/support/small-world.ts';

const entry = (path: string, role: string) =>
  ({ path, id: 'tool@pve', role, type: 'user', propagate: true }) as const;
const denial = entry('/vms/9000', 'NoAccess');

test.each([
  ['stays', 0],
  ['ends', 2],
])('if a denial %s after the removal of exposed replicas is planned, %i are left', async (change, left) => {
  const clusters = buildWorld({ shared: 0 }).clusters.map((cluster) => ({
    ...cluster,
    users: [...(cluster.users ?? []), { id: 'tool@pve' }],
    acl: [...(cluster.acl ?? []), entry('/vms', 'PVETemplateUser')],
  }));
  let isEnding = false;
  const lab = await createTestEnvironment({
    world: { clusters },
    injectFaults: (transport) => async (request) => {
      if (isEnding && (await countRemovals()) > 0) {
        isEnding = false;
        await lab.simulator.control({ do: 'remove-acl', acl: denial });
      }
      return transport(request);
    },
  });
  onTestFinished(() => lab.close());
  const countRemovals = (): Promise<number> =>
    lab.store.prisma.replicationStep.count({ where: { kind: 'REMOVE' } });
  const server = lab.boot();
  await lab.settle(server);
  await lab.clock.advance(20_000);
  const replicas = await lab.store.prisma.template.findMany({ where: { sourceVmid: 9000 } });

  await lab.simulator.control({ do: 'set-acl', acl: denial });
  isEnding = change === 'ends';
  await lab.drive(server.replicator.request({ trigger: 'COMMAND' }));
  await lab.settle(server);
  expect(await countRemovals()).toBe(2);
  const guests = lab.simulator.state().clusters[0]?.guests ?? [];
  expect(replicas.filter(({ vmid }) => guests.some((guest) => guest.vmid === vmid))).toHaveLength(left);
});
