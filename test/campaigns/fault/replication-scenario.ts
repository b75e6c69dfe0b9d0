import { buildWorld, machine, type LocalStorage } from '../../features/replication/support/small-world.ts';
import { audit, labelDisks } from './support/audit.ts';
import type { Scenario } from './support/scenario.ts';

const mebibyte = 1024 ** 2;

/**
 * Builds a two-node scenario with one local and one shared template. One of the unmanaged VMs has the name of
 * a replica.
 */
export function replicationScenario(storage: LocalStorage): Scenario {
  const impostor = machine(201, 'pve2', 'template-9000-replica');
  const foreign = [machine(200, 'pve1'), impostor];
  return {
    name: 'replication',
    world: labelDisks(
      buildWorld({
        storage,
        nodes: 2,
        local: 1,
        shared: 1,
        bytes: 40 * mebibyte,
        cloudinit: true,
        foreign,
      }),
    ),
    submit: async ({ jobs, replicator }) => {
      const runs = await replicator.request({ trigger: 'COMMAND' });
      for (const { id } of runs) await jobs.finished(id);
    },
    audit,
  };
}
