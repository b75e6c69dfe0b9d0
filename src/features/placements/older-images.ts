/**
 * Decides how long a node may keep using an older image under a name: only while the newer one is on its way. A lock on
 * the original ends that wait, because nothing shows whether the backup that holds it will take minutes or days.
 * Everything here is pure.
 */
import { hasLostName, isAvailable, type Namesake } from './current-original.ts';
import { isSourceDelay, type NodePlacement } from './placement.ts';
import type { SnapshotTemplate } from './snapshot.ts';

/** Lists the IDs of the outdated replicas whose update or replacement waits for a lock on their original. */
export function listCopiesAwaitingLock(
  sources: readonly { placements: readonly NodePlacement[] }[],
): number[] {
  return sources
    .flatMap(({ placements }) => placements)
    .filter(({ reasonCode }) => reasonCode === 'SOURCE_LOCKED')
    .flatMap(({ missingReplica }) => missingReplica?.unusable?.id ?? []);
}

/**
 * Returns whether a node has had the current image, or the one that it replaces, under the name. It does not go back to
 * a displaced original while that image is rebuilt, or while its original's node is off.
 */
export function hasHadCurrentImage(
  current:
    | (Namesake & { readonly nameHolders: readonly Pick<SnapshotTemplate, 'node' | 'state'>[] })
    | undefined,
  displaced: Namesake,
  node: string,
): boolean {
  if (!current || current.missing === 'TIMED_OUT' || current.hasMissingDisk) return false;
  if (current.rebuild?.nodes.includes(node)) return true;
  // The node of the deleted original has no replica that shows it.
  if (hasLostName(displaced) && current.nameHolders.some(({ state }) => state === 'OUTDATED')) return true;
  return current.nameHolders.some((replica) => replica.node === node);
}

/**
 * Returns whether a node must stop using displaced originals and their replicas, although it lacks the current image.
 * They remain the fallback while the current original is deleted, damaged or excluded.
 *
 * @param placements - The placements on that node of the current original and its manual copies.
 */
export function isCurrentImageHeldUp(
  current: Namesake | undefined,
  placements: readonly NodePlacement[],
): boolean {
  if (!current || !isAvailable(current) || placements.some(({ isUsable }) => isUsable)) return false;
  return placements.some(
    ({ nodeState, reasonCode, missingReplica }) =>
      nodeState === 'ONLINE' &&
      reasonCode !== null &&
      (reasonCode === 'EXCLUDED_NODE' || isSourceDelay(reasonCode) || missingReplica?.isBlocked),
  );
}
