import type { JobLogger } from '../../../jobs/index.ts';
import type { Replicator } from '../../replication/index.ts';

type FollowUpReplicator = Pick<Replicator, 'events' | 'readPolicies' | 'request'>;

/**
 * Queues replication in the target cluster as soon as a transfer or an update completes, instead of waiting for the next
 * run.
 */
export function replicateAfterTransfers(
  replicator: FollowUpReplicator,
  logger: Pick<JobLogger, 'warn'>,
): void {
  replicator.events.on('step', ({ phase, remoteClusterId: clusterId }) => {
    if (phase !== 'DONE' || clusterId === null) return;
    requestReplication(replicator, clusterId).catch((error: unknown) => {
      logger.warn(
        { err: error, clusterId },
        'Failed to queue replication of the transferred template; the next run will replicate it',
      );
    });
  });
}

/** Requests a replication run unless the cluster's policy defines a schedule. */
async function requestReplication(
  { readPolicies, request }: FollowUpReplicator,
  clusterId: string,
): Promise<void> {
  const effective = (await readPolicies([clusterId])).get(clusterId);
  if (effective?.policy.schedule === undefined) await request({ clusterId, trigger: 'TIMER' });
}
