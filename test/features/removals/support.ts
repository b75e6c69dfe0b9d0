import type { Laboratory } from '../replication/support/laboratory.ts';

/** Plans every cluster and approves all removals that wait for an administrator. */
export async function approveAllRemovals(laboratory: Laboratory): Promise<void> {
  const { replicator } = laboratory.boot();
  for (const { clusterId } of (await laboratory.drive(replicator.plan({}))) ?? [])
    await replicator.approveRemovals({ clusterId, confirm: clusterId });
}
