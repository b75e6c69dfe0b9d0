/**
 * Chooses the current original among namesakes: the originals of one cluster that have the same name and guest type.
 *
 * The replicas of the current original hold the name, such as `deb-replica`. The replicas of the others yield it: they
 * are renamed to `namesake-<vmid>-deb`. Nothing is deleted. The choice is not stored, because those names record it.
 */
import { compareChanges, compareDiscovery, dateBuild } from '../../inventory/lineage/discovery-order.ts';
import { getHomePool } from '../../inventory/lineage/profile.ts';
import {
  findRebuild,
  findStandInBlocker,
  isFromLink,
  supersedes,
  type StandInCandidate,
} from '../../inventory/lineage/successors.ts';
import type { RebuildGuest } from '../../inventory/rebuilds/unconverted.ts';

/** An original that exists, or that is missing and may be rebuilt. */
export interface Namesake extends StandInCandidate {
  /**
   * The original's node, for `areManualCopies`. Null for a link copy or an adopted replica, which is never a manual
   * copy.
   */
  readonly node: string | null;
  /** Set if the original is missing: `WAITING` during the waiting period for a rebuild, and `TIMED_OUT` after it. */
  readonly missing?: 'WAITING' | 'TIMED_OUT';
  /** Set while it is `WAITING`, if a regular guest looks like its rebuild. `nodes` have had its image. */
  readonly rebuild?: RebuildGuest & { readonly nodes: readonly string[] };
  /** Whether other nodes can clone its image already. */
  readonly hasReplicas: boolean;
  /** Whether any of its replicas has the shared name. */
  readonly holdsName: boolean;
  /** Whether any of its replicas was renamed to `namesake-<vmid>-<name>`. */
  readonly hasYielded: boolean;
  /** Whether the original was imported, so that `discoveredAt` comes from the legacy application. */
  readonly isImported?: boolean;
  /** If set, the namesakes that were discovered from then until `discoveredAt` are the same build. */
  readonly sameBuildSince?: number;
}

/**
 * The status of an original among its namesakes.
 * - CURRENT: it is the current original, or a manual copy of it (see `areManualCopies`).
 * - DISPLACED: another original of its pool is current.
 * - OTHER_POOL: an original of another pool is current.
 * - CONTESTED: the candidates are in different pools, so none is current.
 */
export type Standing = 'CURRENT' | 'DISPLACED' | 'OTHER_POOL' | 'CONTESTED';

/**
 * Returns the current original, which may be missing, or undefined if the name is contested or has no candidate.
 *
 * 1. Start with the original whose replicas hold the name. If there are several or none, `byPrecedence` decides.
 * 2. If that original is missing, continue with its replacement (`findReplacement`).
 * 3. If a newer original `displaces` that original or one of its manual copies, choose the newer one.
 * 4. If the result is an original that a missing one has displaced, stay with that one while it `isBeingRebuilt`.
 */
export function chooseCurrentOriginal<Item extends Namesake>(namesakes: readonly Item[]): Item | undefined {
  const ranked = namesakes.toSorted(byPrecedence);
  const chosen = chooseByNames(ranked);
  if (!chosen || chosen.missing) return chosen;
  // A missing original is listed once by its record, and once for each of its builds that has replicas.
  const [awaited] = ranked
    .filter((lost) => isBeingRebuilt(lost, chosen))
    .sort(
      (a, b) => Number(b.holdsName) - Number(a.holdsName) || Number(b.hasReplicas) - Number(a.hasReplicas),
    );
  return awaited ?? chosen;
}

/**
 * Returns whether `older` must wait for the rebuild of `lost`. If the nodes have returned to `older` already, only a
 * prompt rebuild takes the name back. A later one follows a rollback, and would bring the bad image back.
 */
function isBeingRebuilt(lost: Namesake, older: Namesake): boolean {
  const { rebuild } = lost;
  if (!rebuild || getHomePool(lost) !== getHomePool(older)) return false;
  // A build that the policy excluded, or that had lost a disk, never had the name.
  if (!lost.hasReplicas && !isAvailable({ ...lost, missing: undefined })) return false;
  const isElsewhere = older.node !== null && !rebuild.nodes.includes(older.node);
  const isManualCopy = isElsewhere && isSameBuild(lost, older) && compareChanges(lost, older) === 0;
  const isNewer = !isManualCopy && (supersedes(lost, older) || wasChangedAfter(lost, older));
  if (rebuild.isPrompt && isNewer) return true;
  return lost.holdsName && hasLostName(older);
}

function chooseByNames<Item extends Namesake>(ranked: readonly Item[]): Item | undefined {
  const available = ranked.filter(isAvailable);
  const named = ranked.filter(({ holdsName }) => holdsName);
  const candidates =
    named.length > 0
      ? named
      : ranked.filter((item) => isAvailable(item) || isAwaitingRebuild(item, available));
  const [first] = candidates;
  // A link copy has the pool of its original, which people in the source can change.
  if (
    !first ||
    candidates.some((item) => getHomePool(item) !== getHomePool(first) && !isFromLink(item, first))
  )
    return undefined;
  const previous = first.missing ? findReplacement(first, available) : first;
  if (!previous) return first;
  const equivalents = [previous, ...available.filter((item) => areManualCopies(item, previous))];
  const newer = available.filter((item) => equivalents.some((other) => displaces(item, other)));
  return newer.find((item) => !newer.some((other) => wasChangedAfter(other, item))) ?? previous;
}

/** Returns an original's standing, given the result of `chooseCurrentOriginal`. */
export function getStanding(
  item: Namesake,
  current: Namesake | undefined,
  namesakes: readonly Namesake[],
): Standing {
  if (!current) return 'CONTESTED';
  if (getHomePool(item) !== getHomePool(current)) return 'OTHER_POOL';
  const copies = current.missing
    ? []
    : namesakes.filter((other) => isAvailable(other) && areManualCopies(other, current));
  const onNode = copies.toSorted(byPrecedence).find(({ node }) => node === item.node);
  return item === current || item === onNode ? 'CURRENT' : 'DISPLACED';
}

/** Returns whether an original can become current. An original that is already current stays current without this check. */
export function isAvailable({ missing, isTrusted, isSelected, hasMissingDisk }: Namesake): boolean {
  return !missing && isTrusted && isSelected && !hasMissingDisk;
}

/**
 * Returns whether a missing original remains a candidate although no replica holds the name. Otherwise, deleting it for
 * a rebuild would pass the name to another pool, to a link copy, or to an older image on another node.
 */
function isAwaitingRebuild(item: Namesake, available: readonly Namesake[]): boolean {
  if (item.missing !== 'WAITING') return false;
  const outranks = (other: Namesake) =>
    isFromLink(other, item) || (other.node !== item.node && displaces(item, other));
  return item.hasReplicas || available.some(outranks);
}

/**
 * Returns the rebuild of a missing original, or else another original that can stand in for it. A stand-in without
 * replicas is chosen only after the waiting period.
 */
function findReplacement<Item extends Namesake>(lost: Item, available: readonly Item[]): Item | undefined {
  const standIns = available.filter((item) => canStandInWithinPool(item, lost));
  const fallback = lost.missing === 'WAITING' ? undefined : standIns[0];
  return findRebuild(lost, standIns) ?? standIns.find(({ hasReplicas }) => hasReplicas) ?? fallback;
}

function displaces(item: Namesake, other: Namesake): boolean {
  if (wasChangedAfter(other, item)) return false;
  if (wasChangedAfter(item, other))
    return canStandInWithinPool(item, other) && item.dataDisks >= other.dataDisks;
  // A new database gives all originals the same discovery time. The replicas' names are then more reliable than
  // `ctime`, which clones inherit.
  if (item === other || (hasLostName(item) && dateBuild(item) === dateBuild(other))) return false;
  return canStandInWithinPool(item, other) && supersedes(item, other) && !areManualCopies(item, other);
}

/**
 * Returns whether two originals began as manual copies, or are the link copies of such, and the disks of `item` were
 * changed last. That counts like its rebuild. A change never promotes an original that another build has displaced.
 */
function wasChangedAfter(item: Namesake, other: Namesake): boolean {
  if (compareChanges(item, other) <= 0 || item.clusterId !== other.clusterId) return false;
  if (item.node !== null && item.node === other.node) return false;
  if (other.changedAt === undefined && wasDisplacedBy(item, other)) return false;
  return isSameBuild(item, other);
}

/**
 * Returns whether two originals appear to be manual copies of one template: they are interchangeable, are on different
 * nodes, count as the same build, and neither was changed after the other.
 */
function areManualCopies(a: Namesake, b: Namesake): boolean {
  if (a.node === null || b.node === null || a.node === b.node) return false;
  if (a.history === 'RECOVERED' || b.history === 'RECOVERED') return false;
  if (wasDisplacedBy(a, b) || wasDisplacedBy(b, a) || compareChanges(a, b) !== 0) return false;
  return isSameBuild(a, b) && canStandInWithinPool(a, b) && canStandInWithinPool(b, a);
}

/** Two originals count as the same build if nothing shows which came first, or if their records say so. */
function isSameBuild(a: Namesake, b: Namesake): boolean {
  const covers = ({ sameBuildSince = Infinity, discoveredAt }: Namesake, other: Namesake) =>
    sameBuildSince <= other.discoveredAt && other.discoveredAt <= discoveredAt;
  if (compareDiscovery(a, b) === 0) return true;
  if (a.reconvertedAt !== undefined || b.reconvertedAt !== undefined) return false;
  return Boolean(a.isImported && b.isImported) || covers(a, b) || covers(b, a);
}

/** Compares the pools even if a profile is only estimated, so that a database loss cannot move a name to another pool. */
function canStandInWithinPool(item: Namesake, other: Namesake): boolean {
  return getHomePool(item) === getHomePool(other) && findStandInBlocker(item, other, false) === undefined;
}

/** Returns whether the replicas' names show that `other` has displaced `item`. This evidence survives a database loss. */
function wasDisplacedBy(item: Namesake, other: Namesake): boolean {
  return hasLostName(item) && !other.hasYielded && !supersedes(item, other);
}

/** Returns whether an original has replicas, and all of them have yielded the name. */
export function hasLostName({ hasYielded, holdsName }: Namesake): boolean {
  return hasYielded && !holdsName;
}

/**
 * Sorts by latest discovery, then by latest `ctime`, then by lowest VMID. Restored backups and originals that have lost
 * the name come last, because their images may be much older than their discovery. Link copies follow the cluster's own.
 */
function byPrecedence(a: Namesake, b: Namesake): number {
  const mayBeOld = (item: Namesake) => item.history === 'RESTORED' || hasLostName(item);
  return (
    Number(mayBeOld(a)) - Number(mayBeOld(b)) ||
    Number(a.clusterId !== undefined) - Number(b.clusterId !== undefined) ||
    compareDiscovery(b, a) ||
    (b.builtAt ?? 0) - (a.builtAt ?? 0) ||
    a.vmid - b.vmid
  );
}
