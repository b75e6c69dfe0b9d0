import type { TestEnvironment } from '../../support/environment/environment.ts';

/** Plans every cluster and approves all removals that wait for an administrator. */
export async function approveAllRemovals(environment: TestEnvironment): Promise<void> {
  const { replicator } = environment.boot();
  for (const { clusterId } of (await environment.drive(replicator.plan({}))) ?? [])
    await replicator.approveRemovals({ clusterId, confirm: clusterId });
}
