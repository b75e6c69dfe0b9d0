import type { ReplicationRequest } from '../../../src/features/replication/types.ts';
import {
  buildWorld,
  clusterId,
  machine,
  type LocalStorage,
} from '../../features/replication/support/small-world.ts';
import type { TestServer } from '../../support/environment/environment.ts';
import { audit, labelDisks } from './support/audit.ts';
import { injectedErrors } from './support/injector.ts';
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
    submit: async ({ replicator }) => {
      const requests = await findInjectedRejections(replicator);
      const runs = await replicator.request({ trigger: 'COMMAND' });
      for (const request of requests)
        runs.push(...(await replicator.request({ ...request, trigger: 'COMMAND' })));
      for (const { id } of runs) await replicator.finished(id);
    },
    audit,
  };
}

/**
 * Finds placements that injected errors have blocked. They need an explicit retry, because nothing in the
 * cluster will change. Placements blocked by user interference must recover automatically.
 */
async function findInjectedRejections(replicator: TestServer['replicator']): Promise<RetryRequest[]> {
  const [plan] = await replicator.plan({ clusterId });
  const rejected = (plan?.lines ?? []).filter(({ reasonCode }) => reasonCode === 'PREVIOUSLY_REJECTED');
  return rejected
    .filter(({ reason = '' }) => injectedErrors.some((message) => reason.includes(message)))
    .map(({ sourceVmid, targetNode }) => ({ vmids: [sourceVmid], nodes: [targetNode], retry: true }));
}

type RetryRequest = Pick<ReplicationRequest, 'vmids' | 'nodes' | 'retry'>;
