import type { ReplicationLogger } from '../replication/replication-logger.ts';
import type { Replicator } from '../replication/replicator.ts';

type Part = Pick<Replicator, 'events' | 'readPolicies' | 'request'>;

/** What has come over a link is copied on to the other nodes at once; without this the next pass does it. */
export function copyOnArrivals(replicator: Part, logger: Pick<ReplicationLogger, 'warn'>): void {
  replicator.events.on('step', ({ kind, phase, remoteClusterId: clusterId }) => {
    if (kind !== 'TRANSFER' || phase !== 'DONE' || clusterId === null) return;
    copyOn(replicator, clusterId).catch((error: unknown) => {
      logger.warn({ err: error, clusterId }, 'the next pass copies on what has come');
    });
  });
}

/** A cluster that has hours of its own for its passes keeps to them. */
async function copyOn({ readPolicies, request }: Part, clusterId: string): Promise<void> {
  const inForce = (await readPolicies([clusterId])).get(clusterId);
  if (inForce?.policy.schedule === undefined) await request({ clusterId, trigger: 'TIMER' });
}
