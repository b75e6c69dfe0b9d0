/**
 * Decides whether one template may take the place of another. A name is no proof, because another tenant's template,
 * the result of a failed script and an old backup have the right name too. Rebuilds, links, `sameName: merge`, surplus
 * replicas and families therefore ask two questions: `findStandInBlocker` and `isNewer`. Everything here is pure.
 *
 * | The template                                  | Effect on the other one's copies                             |
 * | --------------------------------------------- | ------------------------------------------------------------ |
 * | Stands in, and is newer                       | It replaces them, once a scan has found its disks            |
 * | Stands in for a lost original, may be older   | The nodes follow it, and removing the copies needs approval  |
 * | Stands in, and is not newer                   | It displaces no copy                                         |
 * | Cannot stand in                               | None                                                         |
 */
import { compareChanges, compareDiscovery, compareTimes } from './discovery-order.ts';
import { getHomePool, type TemplateProfile } from './profile.ts';

/** The properties by which families and policies select a template. */
export type TemplateIdentity = Pick<TemplateProfile, 'clusterId' | 'vmid' | 'name' | 'tags' | 'pool'>;

export interface FamilyMembership {
  readonly family: string;
  /** Undefined if each build is a version of its own (`version.from: CREATED`). */
  readonly version: string | undefined;
  /** Whether the family has a `keep` rule. */
  readonly hasRetention: boolean;
}

/** Returns a template's family, or undefined if the template is not a valid version of any family. */
export type FamilyLookup = (template: TemplateIdentity) => FamilyMembership | undefined;

/** An existing template that might take the place of another. */
export interface StandInCandidate extends TemplateProfile {
  /** Whether its origin is verified, and it passes its cluster's trust rule. */
  readonly isTrusted: boolean;
  /** Whether the policy or link copies it, at least on request. */
  readonly isSelected: boolean;
  /** Whether one of its disks is known to be missing. */
  readonly hasMissingDisk: boolean;
}

export type StandInBlocker =
  | 'OTHER_NAME'
  | 'OTHER_GUEST_TYPE'
  | 'NO_DATA_DISK'
  | 'FROM_LINK'
  | 'OTHER_POOL'
  | 'UNTRUSTED'
  | 'DISK_MISSING'
  | 'NOT_SELECTED';

/**
 * Question 1: may `candidate` stand in for `other`? Returns the first reason why not, or undefined if it may.
 *
 * @param isSameFamily - Whether both are versions of one family (see `shareFamily`).
 */
export function findStandInBlocker(
  candidate: StandInCandidate,
  other: TemplateProfile,
  isSameFamily: boolean,
): StandInBlocker | undefined {
  if (!isSameFamily && candidate.name !== other.name) return 'OTHER_NAME';
  if (candidate.kind !== other.kind) return 'OTHER_GUEST_TYPE';
  if (other.dataDisks > 0 && candidate.dataDisks === 0) return 'NO_DATA_DISK';
  if (!isSameFamily && isFromLink(candidate, other)) return 'FROM_LINK';
  if (!isSameFamily && isInOtherPool(candidate, other)) return 'OTHER_POOL';
  if (!candidate.isTrusted) return 'UNTRUSTED';
  if (candidate.hasMissingDisk) return 'DISK_MISSING';
  return candidate.isSelected ? undefined : 'NOT_SELECTED';
}

/**
 * Returns whether `candidate` came over a link, whereas `other` was made in this cluster. Such a candidate must not
 * replace `other`, because users of the link's source could otherwise delete the target's images.
 */
export function isFromLink(candidate: TemplateProfile, other: TemplateProfile): boolean {
  return candidate.clusterId !== undefined && other.clusterId === undefined;
}

/** Returns whether its pool shows that `candidate` is unrelated to the earlier template `other`. */
export function isInOtherPool(candidate: TemplateProfile, other: TemplateProfile): boolean {
  if (candidate.isEstimate || other.isEstimate || getHomePool(candidate) === getHomePool(other)) return false;
  // Deleting a guest removes it from its pool (`remove_vm_access` in pve-access-control), and few scripts add it again.
  // A recovery does add it again.
  return !(
    hasSameVmid(candidate, other) &&
    (candidate.pool === undefined || isRecoveredAfter(candidate, other))
  );
}

/**
 * Question 2: is `candidate` known to be newer than `other`? The first matching row applies.
 *
 * | Case                                     | Newer | Example                                        |
 * | ---------------------------------------- | ----- | ---------------------------------------------- |
 * | It was recovered later                   | yes   | `template recover`                             |
 * | One of the profiles is an estimate       | no    | The database was lost                          |
 * | It is the same guest, changed in place   | yes   | Its disk was resized                           |
 * | It is not later (`compareAge`)           | no    | Last year's `noble` is still on pve2           |
 * | It has a later `ctime`                   | yes   | `packer build -force`                          |
 * | It did not come straight from a backup   | yes   | A container, or a clone of an old cloud image  |
 * | Otherwise                                | no    | `qmrestore`, or the task history is unknown    |
 */
export function isNewer(candidate: TemplateProfile, other: TemplateProfile): boolean {
  if (isRecoveredAfter(candidate, other)) return true;
  if (candidate.isEstimate || other.isEstimate) return false;
  if (isSameGuest(candidate, other)) return true;
  if (compareAge(candidate, other) <= 0) return false;
  return compareTimes(candidate.builtAt, other.builtAt) > 0 || candidate.history === 'CONVERTED';
}

/**
 * Returns whether the last copies of `lost` may be deleted without approval in favour of a stand-in. The stand-in must
 * be newer and, unless it is the same guest, have as many data disks, because a script may have failed to import one.
 */
export function supersedes(standIn: TemplateProfile, lost: TemplateProfile): boolean {
  if (isRecoveredAfter(standIn, lost)) return true;
  return isNewer(standIn, lost) && (isSameGuest(standIn, lost) || standIn.dataDisks >= lost.dataDisks);
}

/**
 * Returns whether an original may have been restored after a copy was made, at `copiedAt` in epoch milliseconds. A
 * container has no `vmgenid`, so its older backup can have the generation of that copy without having its content.
 */
export function mayBeRestoredSince(
  { kind, history, discoveredAt }: TemplateProfile,
  copiedAt: number,
): boolean {
  const mayBeRestored = history === 'UNKNOWN' ? kind === 'lxc' : history === 'RESTORED';
  return mayBeRestored && discoveredAt > copiedAt;
}

/**
 * Chooses the template that the copies of a lost original follow: a stand-in that has taken its VMID, or that has its
 * name and was discovered after it. Unless the result `supersedes` it, removing those copies needs approval.
 *
 * Another version of its family under another VMID is no rebuild, because versions are meant to exist side by side. Nor
 * is a link copy ever the rebuild of a local original, even within a family.
 * Of several rebuilds, the one with the same VMID is preferred, then a newer one, and then the last discovered.
 */
export function findRebuild<Item extends StandInCandidate>(
  lost: TemplateProfile,
  candidates: readonly Item[],
  findFamily?: FamilyLookup,
): Item | undefined {
  const followed = candidates.filter((item) => !isLeftToRetention(lost, item, findFamily));
  return findAnyRebuild(lost, followed, findFamily);
}

/** Like `findRebuild`, but includes a rebuild that the copies do not follow, because a `keep` rule decides when they go. */
export function findAnyRebuild<Item extends StandInCandidate>(
  lost: TemplateProfile,
  candidates: readonly Item[],
  findFamily?: FamilyLookup,
): Item | undefined {
  return candidates
    .filter((item) => !isFromLink(item, lost))
    .filter((item) => hasSameVmid(item, lost) || (item.name === lost.name && compareAge(item, lost) > 0))
    .filter((item) => !findStandInBlocker(item, lost, shareFamily(item, lost, findFamily)))
    .toSorted(
      (a, b) =>
        Number(hasSameVmid(a, lost)) - Number(hasSameVmid(b, lost)) ||
        Number(isNewer(a, lost)) - Number(isNewer(b, lost)) ||
        compareAge(a, b) ||
        a.vmid - b.vmid,
    )
    .at(-1);
}

/** Returns whether two templates are versions of the same family. */
export function shareFamily(a: TemplateIdentity, b: TemplateIdentity, findFamily?: FamilyLookup): boolean {
  const family = findFamily?.(a)?.family;
  return family !== undefined && family === findFamily?.(b)?.family;
}

/** Returns whether a family's `keep` rule decides when `lost` gives way to `next`, because that is another version. */
export function isLeftToRetention(
  lost: TemplateIdentity,
  next: TemplateIdentity,
  findFamily?: FamilyLookup,
): boolean {
  const before = findFamily?.(lost);
  if (!before?.hasRetention) return false;
  const after = findFamily?.(next);
  return before.family !== after?.family || before.version === undefined || before.version !== after.version;
}

/** An administrator has chosen a recovered image over whatever had its name before. */
function isRecoveredAfter(candidate: TemplateProfile, other: TemplateProfile): boolean {
  return candidate.history === 'RECOVERED' && candidate.discoveredAt > other.discoveredAt;
}

/** Returns whether two profiles describe one guest, which may have been changed in place. */
export function isSameGuest(a: TemplateProfile, b: TemplateProfile): boolean {
  return hasSameVmid(a, b) && a.discoveredAt === b.discoveredAt;
}

function hasSameVmid(a: TemplateProfile, b: TemplateProfile): boolean {
  return a.vmid === b.vmid && a.clusterId === b.clusterId;
}

/**
 * Sorts the oldest first. If nothing else distinguishes two, as in the first scan, their `ctime` decides, unless a later
 * change of their disks contradicts it.
 */
function compareAge(a: TemplateProfile, b: TemplateProfile): number {
  const byCreation = compareTimes(a.builtAt, b.builtAt);
  return compareDiscovery(a, b) || (byCreation * compareChanges(a, b) < 0 ? 0 : byCreation);
}
