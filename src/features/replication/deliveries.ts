/** What follows a delivery: a template that a build or a recovery has made in a cluster, or that a link has copied to it. */
import type { RunContext } from '../../jobs/index.ts';
import { readPolicy } from './effective-policy.ts';
import { queueReplication } from './requests.ts';
import type { ReplicationRuntime } from './runtime.ts';
import { runTimers } from './timers.ts';

/**
 * In a server, requests a scan of the cluster, after which the template's copies are outstanding work like any other.
 *
 * A command that works without a server starts no runs for outstanding work, and nothing continues once it exits. It
 * therefore requests the run that completes its own delivery, unless the cluster's policy has a schedule.
 */
export async function recordDelivery(engine: ReplicationRuntime, clusterId: string): Promise<void> {
  const cluster = engine.clusters.get(clusterId);
  // If the cluster belongs to another server, that server's next scan finds the outstanding work.
  if (!cluster?.isAssigned()) return;
  if (engine.process.isServer) {
    engine.requestedScans.add(clusterId);
    cluster.wakeSignal.notify();
  } else if ((await readPolicy(engine, clusterId)).schedule === undefined) {
    await queueReplication(engine, { clusterId, request: { trigger: 'CHANGE' } });
  }
}

/**
 * Records the delivery of a run in its own cluster, and makes the requested scan at once. A client that waits for
 * that run then finds the replication run already queued. A failed scan is only logged.
 */
export async function followOwnDelivery(
  engine: ReplicationRuntime,
  { cluster, signal }: Pick<RunContext, 'cluster' | 'signal'>,
): Promise<void> {
  await recordDelivery(engine, cluster.id);
  if (!engine.requestedScans.has(cluster.id)) return;
  try {
    await runTimers(engine, cluster, signal);
  } catch (error) {
    signal.throwIfAborted();
    engine.logger.error(
      { err: error, clusterId: cluster.id },
      'Failed to scan for a new template; the next scan will find it',
    );
  }
}
