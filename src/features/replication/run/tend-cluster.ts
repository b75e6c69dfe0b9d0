import type { Chore, ChoreTools } from '../chore.ts';
import { getCluster, type Engine } from '../engine.ts';
import { guardStore } from '../guard-store.ts';
import { acquireLease, LeaseLostError } from '../lease.ts';
import { guardClient } from './guard-client.ts';
import { holdLease } from './hold-lease.ts';

/**
 * Does a chore under a lease of its own.
 *
 * @returns false when another server does the same now, or took it over from this one: what this one knew may not be done.
 * @throws ReplicationError CLUSTER_NOT_FOUND
 */
export async function tendCluster(
  engine: Engine,
  { clusterId, what, signal }: Chore,
  work: (tools: ChoreTools) => Promise<void>,
): Promise<boolean> {
  const { store, clock, owner, intervals } = engine;
  const { client } = getCluster(engine, clusterId);
  const name = `${what}/${clusterId}`;
  const lease = await acquireLease({ store, clock, name, owner, leaseMs: intervals.leaseMs });
  if (lease === undefined) return false;
  const guarded = { client: guardClient(client, lease), store: guardStore(store, lease) };
  try {
    await holdLease(engine, { lease, signal }, (working) => work({ ...guarded, signal: working }));
    return true;
  } catch (error) {
    if (error instanceof LeaseLostError) return false;
    throw error;
  } finally {
    await lease.release();
  }
}
