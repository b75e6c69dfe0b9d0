import { getCluster, wake, type Engine } from '../engine.ts';

/** Holds a cluster's replication, or goes on with it: null. @throws ReplicationError CLUSTER_NOT_FOUND */
export async function setPaused(
  engine: Engine,
  clusterId: string,
  pause: { readonly by?: string } | null,
): Promise<void> {
  getCluster(engine, clusterId);
  const paused = pause !== null;
  // One that is held already is held since then, by who did it.
  await engine.store.prisma.cluster.updateMany({
    where: { id: clusterId, paused: !paused },
    data: {
      paused,
      pausedAt: paused ? new Date(engine.clock.now()) : null,
      pausedBy: pause?.by ?? null,
    },
  });
  engine.logger.info({ clusterId, paused }, paused ? 'replication paused' : 'replication resumed');
  await wake(engine, clusterId);
}
