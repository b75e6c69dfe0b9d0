/** Compares who can use an original with who can use its replicas. */
import type { Reason } from '../../../domain/reason.ts';
import { choosePool, listAccessWarnings, locateOriginal } from '../../../guests/index.ts';
import type { ClusterFacts } from '../../../inventory/cluster-facts.ts';
import type { ReplicationPolicy } from '../../placements/index.ts';

/** A replica, which has no VMID while it is only planned. */
export interface Replica {
  vmid?: number;
  sourceVmid?: number;
  node: string | null;
  pool?: string;
}

export interface AccessDifference extends Reason {
  /** The original's VMID. */
  vmid: number;
  /** The replica's node. */
  node: string | null;
}

/** Lists, for each replica, who can use only it or only its original, and why it stays outside a pool. */
export function listAccessDifferences(
  facts: Pick<ClusterFacts, 'access' | 'permissions' | 'isRoot'>,
  {
    sources,
    replicas,
  }: { sources: readonly Parameters<typeof locateOriginal>[0][]; replicas: readonly Replica[] },
  policy: ReplicationPolicy,
): AccessDifference[] {
  const bySource = Map.groupBy(replicas, ({ sourceVmid }) => sourceVmid);
  return sources.flatMap((source) => {
    const original = locateOriginal(source, policy);
    const choice = choosePool(facts, original, policy);
    return (bySource.get(source.vmid) ?? []).flatMap((replica) =>
      [
        ...('warnings' in choice && choice.pool === replica.pool ? choice.warnings : []),
        ...listAccessWarnings(facts, original, replica),
      ].map((warning) => ({ ...warning, vmid: source.vmid, node: replica.node })),
    );
  });
}
