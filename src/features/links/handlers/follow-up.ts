import type { JobLogger } from '../../../jobs/index.ts';
import type { Replicator } from '../../replication/index.ts';

type FollowUpReplicator = Pick<Replicator, 'events' | 'readPolicies' | 'request'>;

/** What has come over a link is copied on to the other nodes at once; without this the next pass does it. */
export function replicateAfterTransfers(
  replicator: FollowUpReplicator,
  logger: Pick<JobLogger, 'warn'>,
): void {
  replicator.events.on('step', ({ kind, phase, remoteClusterId: clusterId }) => {
    if (kind !== 'TRANSFER' || phase !== 'DONE' || clusterId === null) return;
    requestReplication(replicator, clusterId).catch((error: unknown) => {
      logger.warn({ err: error, clusterId }, 'the next pass copies on what has come');
    });
  });
}

/** A cluster that has hours of its own for its passes keeps to them. */
async function requestReplication(
  { readPolicies, request }: FollowUpReplicator,
  clusterId: string,
): Promise<void> {
  const inForce = (await readPolicies([clusterId])).get(clusterId);
  if (inForce?.policy.schedule === undefined) await request({ clusterId, trigger: 'TIMER' });
}
