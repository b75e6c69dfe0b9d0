/** Which cluster a VMID means, if several have it. */
import type { Cluster, Template } from '../../../../prisma/types.ts';

/** A template that has the requested VMID. */
export interface VmidHolder extends Pick<
  Template,
  'id' | 'clusterId' | 'classId' | 'state' | 'isReplica' | 'isClassTemplate' | 'sourceVmid'
> {
  readonly cluster: Pick<Cluster, 'id' | 'configured' | 'quorate'> | null;
  /** Whether its cluster has the requested node. True if no node was requested. */
  readonly hasNode: boolean;
}

/**
 * Returns a test for whether a template's cluster may serve a lookup. Configured clusters are preferred, as in
 * `loadClusterPreference`, and then those that have the node. The holders' roles and states are ignored.
 */
export function preferClusters(
  holders: readonly VmidHolder[],
): (template: Pick<Template, 'clusterId'>) => boolean {
  const configured = holders.filter(({ cluster }) => cluster?.configured);
  const eligible = configured.length > 0 ? configured : holders;
  const nearby = eligible.filter(({ hasNode }) => hasNode);
  const preferred = nearby.length > 0 ? nearby : eligible;
  return (template) => preferred.some(({ clusterId }) => clusterId === template.clusterId);
}

/** Lists the IDs of the configured clusters that have both an existing template with the VMID and the node. */
export function listClustersWithVmid(holders: readonly VmidHolder[]): string[] {
  const ids = holders.flatMap(({ cluster, state, hasNode }) =>
    cluster?.configured && hasNode && state !== 'MISSING' ? cluster.id : [],
  );
  return [...new Set(ids)].sort();
}
