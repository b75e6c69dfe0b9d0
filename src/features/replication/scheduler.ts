import type { ClusterScheduler } from '../../jobs/index.ts';
import { getDefaultClusterLimit, toPausePolicy } from '../placements/index.ts';
import { isBesideServer } from './automatic-runs.ts';
import { isPausedOrQuiet, readPolicies, readPolicy } from './effective-policy.ts';
import { scanAndRefresh } from './refresh.ts';
import { requestReplication } from './requests.ts';
import type { ReplicationRuntime } from './runtime.ts';
import { runTimers } from './timers.ts';
import { watchCluster } from './watch.ts';

/**
 * Creates the scheduler, through which the job engine follows the replication policies.
 *
 * @param runOtherTimers Queues the periodic work of other features. Returns the next due time in epoch milliseconds,
 *   or Infinity.
 */
export function createScheduler(
  engine: ReplicationRuntime,
  runOtherTimers: (clusterId: string) => Promise<number>,
): ClusterScheduler {
  return {
    onStart: async ({ isServer }) => {
      const { runAtStart } = engine;
      engine.process.isServer = isServer;
      const clusters = [...engine.clusters.keys()];
      engine.logger.info({ clusters, trigger: 'BOOT', runAtStart }, 'Template replication startup');
      if (runAtStart) await requestAtStart(engine);
    },
    watch: (cluster, signal) => watchCluster(engine, cluster, signal),
    isPaused: (clusterId) => isPausedOrQuiet(engine, clusterId),
    readPausePolicies: async (clusterIds) => {
      const policies = await readPolicies(engine, clusterIds);
      return new Map([...policies].map(([id, { policy }]) => [id, toPausePolicy(policy)]));
    },
    readReservePercent: async (clusterId) => (await readPolicy(engine, clusterId)).reservePercent,
    readLimits: async (clusterId) => {
      const { limits } = await readPolicy(engine, clusterId);
      const perCluster =
        limits.perCluster ??
        getDefaultClusterLimit(await engine.store.prisma.node.count({ where: { clusterId } }));
      return { ...limits, perCluster };
    },
    runTimers: async (cluster, signal) => {
      if (await isBesideServer(engine, cluster.id)) return Infinity;
      return Math.min(await runTimers(engine, cluster, signal), await runOtherTimers(cluster.id));
    },
    onPolicyChanged: async ({ cluster, lease, signal }) => {
      await scanAndRefresh({ engine, cluster, lease, signal });
    },
  };
}

/**
 * Queues the startup runs. Errors are logged rather than thrown, so that a database outage does not prevent
 * the workers from starting.
 */
async function requestAtStart(engine: ReplicationRuntime): Promise<void> {
  try {
    await requestReplication(engine, { trigger: 'BOOT' });
  } catch (error) {
    engine.logger.error(
      { err: error },
      'Failed to queue a replication run at startup; request a run manually or wait for the next scheduled run',
    );
  }
}
