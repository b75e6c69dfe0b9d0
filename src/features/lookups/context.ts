import type { Store } from '../../store/store.ts';
import { readClusterEvaluation, type ClusterEvaluation } from '../placements/index.ts';

/** What all steps of one lookup share. */
export interface LookupContext {
  /** Limited to the caller's access scope. */
  readonly store: Store;
  /** The time of the lookup in epoch milliseconds. */
  readonly now: number;
}

/**
 * Evaluates a cluster regardless of the caller's scope, because teachers get no evaluation.
 * Use the result only to choose among templates that were read within that scope.
 */
export async function readUnscopedCluster(
  { store, now }: LookupContext,
  clusterId = '',
): Promise<ClusterEvaluation | undefined> {
  return readClusterEvaluation({ store: store.unscoped ?? store, clock: { now: () => now } }, clusterId);
}
