import { availabilityColumns, type Availability } from '../../inventory/cloneable.ts';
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
 * Adds the nodes and storages to a cluster's row. Without a cluster, nothing is known. The caller's scope is ignored,
 * because teachers cannot read storages, and the templates to choose from are already limited to it.
 */
export async function readUnscopedAvailability(
  store: Store,
  cluster: { readonly id: string; readonly quorate: boolean | null } | null | undefined,
): Promise<Availability> {
  if (!cluster) return { quorate: null, nodes: [], storages: [] };
  const { prisma } = store.unscoped ?? store;
  const where = { clusterId: cluster.id };
  return {
    quorate: cluster.quorate,
    nodes: await prisma.node.findMany({ where, ...availabilityColumns.nodes }),
    storages: await prisma.storage.findMany({ where, ...availabilityColumns.storages }),
  };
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
