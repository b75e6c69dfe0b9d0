/** Classifies a node's replicas of one original. It is pure. */
import { isExposed, isMisplaced } from '../../inventory/exposure.ts';
import { isNewer } from '../../inventory/lineage/successors.ts';
import type { AliasDemand } from './aliases/alias.ts';
import { hasDamagedName, isAliasName } from './names.ts';
import type { ReplicationPolicy } from './policy/policy.ts';
import { canStandIn, type ProfiledOriginal } from './same-names.ts';
import type { SnapshotTemplate } from './snapshot.ts';

/** `state` is PRESENT if the replica was copied from the disks that its original has now. */
interface Replica extends Pick<SnapshotTemplate, 'vmid' | 'state' | 'integrity'> {
  readonly assignedName?: string | null;
  readonly integrityCode?: SnapshotTemplate['integrityCode'];
}

type ReplicaClass = 'current' | 'outdated' | 'replaced' | 'surplus';

export interface NodeFacts {
  /** The integrity of the replicas' original. */
  readonly integrity: Replica['integrity'];
  /**
   * Whether the node has the original itself or, under `sameName: merge`, another original with the same name. Only
   * an original that passes `canReplaceReplica` counts.
   */
  readonly hasOriginal: boolean;
  /** Whether the original is current, and the node uses a manual copy of it. */
  readonly isServedByCopy?: boolean;
  /** Whether the node clones the original from shared storage, and so gets no replica of a new build. */
  readonly reachesSharedOriginal?: boolean;
  /** Whether a new replica is on its way, or about to start without delay. */
  readonly expectsReplica?: boolean;
  readonly demand: AliasDemand | undefined;
  /** The VMIDs of the templates that have an alias or are about to get one. */
  readonly aliasHolders: ReadonlySet<number> | undefined;
}

/**
 * Classifies the replicas of one original on one node. The node needs all of them unless the original is verified, and
 * always needs a copy of the present build that someone has edited. It needs an exposed one only while it
 * expects the successor.
 *
 * | The replica is  | The node needs it | The node has enough without it |
 * | --------------- | ----------------- | ------------------------------ |
 * | Up to date      | `current`         | `surplus`                      |
 * | Misplaced       | `current`         | `replaced`                     |
 * | Not up to date  | `outdated`        | `replaced`                     |
 *
 * @param replicas - Sorted by VMID.
 */
export function classifyReplicas<Item extends Replica>(
  replicas: readonly Item[],
  facts: NodeFacts,
): Record<ReplicaClass, Item[]> {
  const usable = replicas.filter((replica) => isUpToDate(replica) && replica.integrity === 'VERIFIED');
  const wellPlaced = usable.filter((replica) => !isMisplaced(replica));
  const surplus = listSurplusReplicas(wellPlaced, facts);
  const interim = usable
    .filter((replica) => isMisplaced(replica) && (facts.expectsReplica || !isExposed(replica)))
    .slice(0, Math.max(0, countNeededReplicas(facts) - wellPlaced.length));
  const isServed = wellPlaced.length > 0 || facts.isServedByCopy || countNeededReplicas(facts) === 0;
  const classes = Object.groupBy(replicas, (replica): ReplicaClass => {
    const isRemovable = facts.integrity === 'VERIFIED' && !isEdited(replica);
    if (isUpToDate(replica) && isMisplaced(replica))
      return isRemovable && !interim.includes(replica) ? 'replaced' : 'current';
    if (isUpToDate(replica)) return isRemovable && surplus.includes(replica) ? 'surplus' : 'current';
    // This applies only after a rebuild. If only the settings differ, the replica is updated in place.
    const isRebuiltShared = facts.reachesSharedOriginal && replica.state === 'OUTDATED';
    // A misplaced replica must not displace one that only waits for an update.
    const hasInterim = usable.length > 0 && (isMisplaced(replica) || replica.state === 'OUTDATED');
    const isDispensable = isServed || hasInterim || isRebuiltShared || isExposed(replica);
    return isRemovable && isDispensable ? 'replaced' : 'outdated';
  });
  return { current: [], outdated: [], replaced: [], surplus: [], ...classes };
}

const differentFromOriginal = new Set<Replica['integrity']>(['OUTDATED', 'MODIFIED', 'DISK_MISSING']);

/** Returns whether someone has edited a copy of the present build. No run overwrites or removes it. */
export function isEdited({ state, integrity }: Replica): boolean {
  return state === 'PRESENT' && integrity === 'MODIFIED';
}

/** Returns whether an update in place cannot make a replica current, because its disks or its firewall differ, for example. */
export function needsNewCopy({ state, integrityCode }: Replica): boolean {
  return state === 'OUTDATED' || integrityCode === 'NEEDS_NEW_COPY';
}

/** Returns whether the policy lets a new copy replace a replica. One that is damaged or exposed is never kept. */
export function permitsReplacement(replica: Replica, outdated: ReplicationPolicy['outdated']): boolean {
  return outdated === 'replace' || replica.integrity === 'DISK_MISSING' || isExposed(replica);
}

/** Returns whether a replica has its original's disks and settings. */
export function isUpToDate({ state, integrity }: Replica): boolean {
  return state === 'PRESENT' && !differentFromOriginal.has(integrity);
}

/**
 * Returns whether an original makes the replicas of `source` on its own node unnecessary. It must be able to stand in
 * for `source`, be either `source` itself or newer, and give its clones the disks that it has now.
 */
export function canReplaceReplica(
  original: ProfiledOriginal & { withdrawal?: string },
  source: ProfiledOriginal,
  policy: ReplicationPolicy,
): boolean {
  if (original.withdrawal || original.hasStaleBase || !canStandIn(original, source, policy)) return false;
  return original.vmid === source.vmid || isNewer(original.profile, source.profile);
}

/**
 * Returns how many replicas of an original a node needs. Without aliases, a node that has the original needs none,
 * and any other node needs one. With aliases, a node needs one template per alias (see `AliasDemand`).
 */
export function countNeededReplicas({
  hasOriginal,
  demand,
}: Pick<NodeFacts, 'hasOriginal' | 'demand'>): number {
  const { count = 1, ownNode = 0 } = demand ?? {};
  return hasOriginal ? ownNode : Math.max(1, count);
}

/**
 * Lists the replicas that a node does not need. A replica that has an alias is never surplus, even if the database has
 * lost its family. If the node needs more replicas than those, the ones with the lowest VMIDs are kept, because lookups
 * prefer them. A replica whose missing disk has reappeared is the first to be surplus, because its storage may have
 * been added again only to delete it.
 *
 * @param replicas - The node's intact and current replicas of one original, sorted by VMID.
 */
function listSurplusReplicas(replicas: readonly Replica[], facts: NodeFacts): Replica[] {
  if (facts.demand?.keepsReplicas) return [];
  const hasAlias = ({ vmid, assignedName }: Replica) =>
    facts.aliasHolders?.has(vmid) || (assignedName ? isAliasName(assignedName, vmid) : false);
  const others = replicas
    .filter((replica) => !hasAlias(replica))
    .toSorted((a, b) => Number(hasDamagedName(a)) - Number(hasDamagedName(b)));
  const holders = replicas.length - others.length;
  return others.slice(Math.max(0, countNeededReplicas(facts) - holders));
}
