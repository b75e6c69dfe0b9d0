/**
 * Chooses the current original among namesakes: the originals of one cluster that have the same name and guest type.
 * The choice decides names, and deletes nothing. It is not stored, because the names of the replicas record it.
 */
import {
  findRebuild,
  findStandInBlocker,
  supersedes,
  type StandInCandidate,
} from '../../inventory/lineage/successors.ts';

/** An original that exists, or that is missing and may be rebuilt. */
export interface Namesake extends StandInCandidate {
  /** Null if it cannot be a copy made by hand, as with a link copy or an adopted replica. */
  readonly node: string | null;
  /** Set if it is missing. `WAITING` lasts for the waiting period. */
  readonly missing?: 'WAITING' | 'TIMED_OUT';
  /** Whether other nodes can clone its image already. */
  readonly hasReplicas: boolean;
  /** Whether any of its replicas bears the name. */
  readonly holdsName: boolean;
  /** Whether any of its replicas has yielded the name. */
  readonly hasYielded: boolean;
  /** Whether it was imported, so that `discoveredAt` is another application's time. */
  readonly isImported?: boolean;
}

/**
 * What a name means for one of its originals.
 * - CURRENT: it is the current original, or a copy of it that was made by hand.
 * - DISPLACED: another original of its pool is current.
 * - OTHER_POOL: an original of another pool is current.
 * - CONTESTED: several pools have an equal claim, so none is current.
 */
export type Standing = 'CURRENT' | 'DISPLACED' | 'OTHER_POOL' | 'CONTESTED';

const manualCopyWindowMs = 12 * 3_600_000;

/**
 * Returns the current original, which may be missing, or undefined if there is no choice between pools.
 *
 * 1. The incumbent is the source of the replicas that bear the name. Of several or none, `byPrecedence` takes one.
 * 2. If it is missing, `findReplacement` says which original follows it.
 * 3. An original that `displaces` it, or a copy of it made by hand, becomes current.
 */
export function chooseCurrentOriginal<Item extends Namesake>(namesakes: readonly Item[]): Item | undefined {
  const ranked = namesakes.toSorted(byPrecedence);
  const available = ranked.filter(isAvailable);
  const named = ranked.filter(({ holdsName }) => holdsName);
  const candidates =
    named.length > 0
      ? named
      : ranked.filter((item) => isAvailable(item) || isAwaitingRebuild(item, available));
  const [first] = candidates;
  if (!first || candidates.some(({ pool }) => pool !== first.pool)) return undefined;
  const previous = first.missing ? findReplacement(first, available) : first;
  if (!previous) return first;
  const equivalents = [previous, ...available.filter((item) => areManualCopies(item, previous))];
  return available.find((item) => equivalents.some((other) => displaces(item, other))) ?? previous;
}

/** Returns an original's standing, given the result of `chooseCurrentOriginal`. */
export function getStanding(
  item: Namesake,
  current: Namesake | undefined,
  namesakes: readonly Namesake[],
): Standing {
  if (!current) return 'CONTESTED';
  if (item.pool !== current.pool) return 'OTHER_POOL';
  const copies = current.missing
    ? []
    : namesakes.filter((other) => isAvailable(other) && areManualCopies(other, current));
  const onNode = copies.toSorted(byPrecedence).find(({ node }) => node === item.node);
  return item === current || item === onNode ? 'CURRENT' : 'DISPLACED';
}

/** Returns whether an original can become current. One that is current already stays so while damaged or excluded. */
export function isAvailable({ missing, isTrusted, isSelected, hasMissingDisk }: Namesake): boolean {
  return !missing && isTrusted && isSelected && !hasMissingDisk;
}

/**
 * Returns whether a missing original keeps its claim for now, although no replica bears the name. Otherwise, a rebuild
 * would give the name to another pool, or to an older image on another node.
 */
function isAwaitingRebuild(item: Namesake, available: readonly Namesake[]): boolean {
  if (item.missing !== 'WAITING') return false;
  return item.hasReplicas || available.some((other) => other.node !== item.node && displaces(item, other));
}

/** Returns the rebuild of a missing original, or a stand-in. One without replicas must wait for the waiting period. */
function findReplacement<Item extends Namesake>(lost: Item, available: readonly Item[]): Item | undefined {
  const standIns = available.filter((item) => canStandInWithinPool(item, lost));
  const fallback = lost.missing === 'WAITING' ? undefined : standIns[0];
  return findRebuild(lost, standIns) ?? standIns.find(({ hasReplicas }) => hasReplicas) ?? fallback;
}

function displaces(item: Namesake, other: Namesake): boolean {
  // A new database discovers all originals at once. The replicas then know better than `ctime`, which clones inherit.
  if (item === other || (hasLostName(item) && item.discoveredAt === other.discoveredAt)) return false;
  return canStandInWithinPool(item, other) && supersedes(item, other) && !areManualCopies(item, other);
}

/** Returns whether two originals are copies made by hand, which count as one. */
function areManualCopies(a: Namesake, b: Namesake): boolean {
  if (a.node === null || b.node === null || a.node === b.node) return false;
  if (a.history === 'RECOVERED' || b.history === 'RECOVERED') return false;
  if (wasDisplacedBy(a, b) || wasDisplacedBy(b, a)) return false;
  const isClose = Math.abs(a.discoveredAt - b.discoveredAt) <= manualCopyWindowMs;
  return (
    (isClose || Boolean(a.isImported && b.isImported)) &&
    canStandInWithinPool(a, b) &&
    canStandInWithinPool(b, a)
  );
}

/** The pools are compared even for an estimate, so that losing the database gives no name to another pool. */
function canStandInWithinPool(item: Namesake, other: Namesake): boolean {
  return item.pool === other.pool && findStandInBlocker(item, other, false) === undefined;
}

/** Returns whether the replicas record that one original has displaced another, which a new database would not know. */
function wasDisplacedBy(item: Namesake, other: Namesake): boolean {
  return hasLostName(item) && !other.hasYielded && !supersedes(item, other);
}

function hasLostName({ hasYielded, holdsName }: Namesake): boolean {
  return hasYielded && !holdsName;
}

/**
 * Sorts the last discovered first, then the later `ctime`, then the lowest VMID. Discovery says nothing about the age of
 * a restored backup, or of an original that has lost the name before, so those come last.
 */
function byPrecedence(a: Namesake, b: Namesake): number {
  const mayBeOld = (item: Namesake) => item.history === 'RESTORED' || hasLostName(item);
  return (
    Number(mayBeOld(a)) - Number(mayBeOld(b)) ||
    b.discoveredAt - a.discoveredAt ||
    (b.builtAt ?? 0) - (a.builtAt ?? 0) ||
    a.vmid - b.vmid
  );
}
