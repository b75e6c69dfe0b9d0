/** Decides which replicas a node has too many of. Plans, status and automatic runs share this rule. It is pure. */
import { isNewer } from '../../inventory/lineage/successors.ts';
import type { AliasDemand } from './aliases.ts';
import { isAliasName } from './names.ts';
import type { ReplicationPolicy } from './policy/policy.ts';
import { canStandIn, type ProfiledOriginal } from './same-names.ts';

interface NamedReplica {
  readonly vmid: number;
  readonly assignedName?: string | null;
}

export interface SurplusFacts {
  /**
   * Whether the node has the original itself or, under `sameName: merge`, another original with the same name. Only
   * an original that passes `canReplaceReplica` counts.
   */
  readonly hasOriginal: boolean;
  readonly demand: AliasDemand | undefined;
  /** The VMIDs of the templates that have an alias or are about to get one. */
  readonly aliasHolders: ReadonlySet<number> | undefined;
}

/**
 * Returns whether an original makes the replicas of `source` on its own node unnecessary. It must be able to stand in
 * for `source`, and be either `source` itself or newer.
 */
export function canReplaceReplica(
  original: ProfiledOriginal & { withdrawal?: string },
  source: ProfiledOriginal,
  policy: ReplicationPolicy,
): boolean {
  if (original.withdrawal || !canStandIn(original, source, policy)) return false;
  return original.vmid === source.vmid || isNewer(original.profile, source.profile);
}

/**
 * Returns how many replicas of an original a node needs. Without aliases, a node that has the original needs none,
 * and any other node needs one. With aliases, a node needs one template per alias (see `AliasDemand`).
 */
export function countNeededReplicas({ hasOriginal, demand }: Omit<SurplusFacts, 'aliasHolders'>): number {
  const { count = 1, ownNode = 0 } = demand ?? {};
  return hasOriginal ? ownNode : Math.max(1, count);
}

/**
 * Lists the replicas that a node does not need. A replica that has an alias is never surplus, even if the database
 * has lost its family. If the node needs more replicas than those, the ones with the lowest VMIDs are kept, because
 * lookups prefer them.
 *
 * @param replicas - The node's intact and current replicas of one original, sorted by VMID.
 */
export function listSurplusReplicas<Replica extends NamedReplica>(
  replicas: readonly Replica[],
  facts: SurplusFacts,
): Replica[] {
  if (facts.demand?.keepsReplicas) return [];
  const hasAlias = ({ vmid, assignedName }: Replica) =>
    facts.aliasHolders?.has(vmid) || (assignedName ? isAliasName(assignedName, vmid) : false);
  const others = replicas.filter((replica) => !hasAlias(replica));
  const holders = replicas.length - others.length;
  return others.slice(Math.max(0, countNeededReplicas(facts) - holders));
}
