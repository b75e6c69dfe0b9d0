import type { JobLogger } from '../../../jobs/index.ts';
import { requestUnlessScheduled, type Replicator } from '../../replication/index.ts';

/**
 * Queues replication in the target cluster as soon as a transfer or an update completes, instead of waiting for the next
 * run.
 */
export function replicateAfterTransfers(
  replicator: Pick<Replicator, 'events' | 'readPolicies' | 'request'>,
  logger: Pick<JobLogger, 'warn'>,
): void {
  replicator.events.on('step', ({ phase, remoteClusterId: clusterId }) => {
    if (phase !== 'DONE' || clusterId === null) return;
    requestUnlessScheduled(replicator, clusterId).catch((error: unknown) => {
      logger.warn(
        { err: error, clusterId },
        'Failed to queue replication of the transferred template; the next run will replicate it',
      );
    });
  });
}
