/** Compares who can use an original with who can use its replicas and previous images. */
import type { Reason } from '../../../domain/reason.ts';
import { choosePool, listAccessWarnings, listPreviousImageWarnings } from '../../../guests/index.ts';
import type { ClusterFacts } from '../../../inventory/cluster-facts.ts';
import { locateOriginal } from '../../../inventory/exposure.ts';
import type { TemplateProfile } from '../../../inventory/lineage/profile.ts';
import { shareFamily, type FamilyLookup } from '../../../inventory/lineage/successors.ts';
import type { ReplicationPolicy } from '../../placements/index.ts';

/** A replica, which has no VMID while it is only planned. */
export interface Replica {
  vmid?: number;
  /** For a previous image, the result of `findReplacingVmid`. */
  sourceVmid?: number;
  isPrevious?: boolean;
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
    const listWarnings = (replica: Replica) => {
      if (replica.isPrevious) return listPreviousImageWarnings(facts, original, replica);
      const ofPool = 'warnings' in choice && choice.pool === replica.pool ? choice.warnings : [];
      return [...ofPool, ...listAccessWarnings(facts, original, replica)];
    };
    return (bySource.get(source.vmid) ?? []).flatMap((replica) =>
      listWarnings(replica).map((warning) => ({ ...warning, vmid: source.vmid, node: replica.node })),
    );
  });
}

/**
 * Returns the VMID of the original that has replaced a previous image's former original: one with its name or family.
 * The same VMID is preferred, then the same pool, and then the last discovered. Unlike `findRebuild`, this accepts another
 * pool, because moving the original is how access is withdrawn.
 */
export function findReplacingVmid(
  former: TemplateProfile,
  originals: readonly TemplateProfile[],
  findFamily?: FamilyLookup,
): number | undefined {
  return originals
    .filter(({ kind, clusterId }) => kind === former.kind && clusterId === undefined)
    .filter((item) => item.name === former.name || shareFamily(item, former, findFamily))
    .toSorted(
      (a, b) =>
        Number(a.vmid === former.vmid) - Number(b.vmid === former.vmid) ||
        Number(a.pool === former.pool) - Number(b.pool === former.pool) ||
        a.discoveredAt - b.discoveredAt,
    )
    .at(-1)?.vmid;
}
