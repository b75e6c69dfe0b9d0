/** Decides which replaced images keep a copy, which replica that is, and which earlier ones give way. It is pure. */
import { getTemplateRole } from '../../../domain/template-role.ts';
import { parseProfile, readProfile, type TemplateProfile } from '../../../inventory/lineage/profile.ts';
import { isInOtherPool, isSameGuest, type FamilyLookup } from '../../../inventory/lineage/successors.ts';
import { getImageKey, hasExpired, isIntactCopy } from '../../../inventory/previous-images.ts';
import type { TemplateRow } from '../../../inventory/template-rows.ts';

const maxPreviousImages = 3;

/** An image that was replaced sooner than this was probably a failed attempt. */
const minCurrentMs = 12 * 3_600_000;

/**
 * Returns whether a replica holds replaced disk content of which one copy must stay. Families and classes keep their own
 * versions, and a link's target can get an image from its source again.
 */
export function needsPreviousImage(
  replica: TemplateRow,
  replacement: TemplateRow,
  { now, findFamily }: { now: number; findFamily: FamilyLookup },
): boolean {
  if (replica.state !== 'OUTDATED' || !isIntactCopy(replica) || hasExpired(replica, now)) return false;
  const original = readFormerProfile(replica, replacement);
  const isLocal = getTemplateRole(replacement) === 'original' && original.clusterId === undefined;
  return isLocal && replica.classId === null && findFamily(original) === undefined;
}

/** Returns the profile of a replaced replica's original. One that was reopened has no earlier profile. */
export function readFormerProfile(replica: TemplateRow, replacement: TemplateRow): TemplateProfile {
  return parseProfile(replica.sourceProfile) ?? readProfile(replacement);
}

/** Returns the intact previous image that was chosen among a replica and its siblings, if any. */
export function findKeptCopy(replica: TemplateRow, rows: readonly TemplateRow[]): TemplateRow | undefined {
  if (replica.replacedAt === null) return undefined;
  return rows.find(
    (row) => row.state === 'PREVIOUS' && isIntactCopy(row) && getImageKey(row) === getImageKey(replica),
  );
}

/** Another pool's template with the same name is unrelated, so its rebuilds must not push an image out. */
export function sharesLimit(later: TemplateProfile, earlier: TemplateProfile): boolean {
  return later.name === earlier.name && later.kind === earlier.kind && !isInOtherPool(later, earlier);
}

/** What is known about the age of a replaced image. Times are in epoch milliseconds. */
export interface ImageHistory {
  readonly original: TemplateProfile;
  readonly replacement: TemplateProfile;
  /** The originals of the name's previous images. */
  readonly earlier: readonly TemplateProfile[];
  /** When each replicated original with its name existed. */
  readonly namesakes: readonly { readonly from: number; readonly until: number }[];
  /** When the oldest of its remaining replicas was made. */
  readonly copiedAt: number;
  readonly now: number;
}

/**
 * Returns when an image was current: from the discovery of its original to the last moment at which no later build
 * existed. Replicas are a poor measure, because they are made late, made again and removed late. If the disks were changed in
 * place, no new original is discovered, so the times of the first copy and of this call are used instead.
 */
export function dateImage({
  original,
  replacement,
  earlier,
  namesakes,
  copiedAt,
  now,
}: ImageHistory): Pick<ImageCopy, 'currentSince' | 'replacedAt'> {
  const wasChangedInPlace = earlier.some((other) => isSameGuest(other, original));
  const currentSince = wasChangedInPlace ? copiedAt : Math.min(copiedAt, original.discoveredAt);
  const later = namesakes.filter(({ from }) => from > Math.max(currentSince, original.discoveredAt));
  let replacedAt = replacement.discoveredAt > original.discoveredAt ? replacement.discoveredAt : now;
  for (const { from, until } of later.toSorted((a, b) => b.from - a.from))
    if (from < replacedAt && replacedAt <= until) replacedAt = from;
  return { currentSince, replacedAt };
}

/** A replica of a replaced image. Times are in epoch milliseconds. */
export interface ImageCopy {
  readonly vmid: number;
  readonly currentSince: number;
  readonly replacedAt: number;
  /** Whether it cannot be deleted anyway, for example because linked clones depend on it. */
  readonly mustStay: boolean;
  /** Whether another user may have changed it in a way that scans miss, so that a recovery would refuse it. */
  readonly isDoubtful?: boolean;
  /** The bytes that it occupies, by storage key. */
  readonly bytes: ReadonlyMap<string, number>;
}

export interface ChoiceFacts {
  /** The previous images that the name has already. */
  readonly previous: readonly ImageCopy[];
  /** The free bytes above the reserve, by storage key. A storage without an entry is unlimited. */
  readonly free: ReadonlyMap<string, number>;
  /** The size of the new image in bytes. The next rebuild is expected to be as large, or as large as the old image. */
  readonly rebuildBytes: number;
}

interface Choice {
  readonly kept: ImageCopy;
  readonly dropped: readonly ImageCopy[];
}

/**
 * Chooses the replica of an image that stays, and the previous images that it displaces. A replica that must stay anyway
 * is preferred, and then the one with the most room. Returns undefined if each would leave no room for the next rebuild.
 *
 * A doubtful replica stays only if no other can, because it can still be cloned by hand.
 *
 * A name keeps three images, or as many as fit. A failed attempt never takes another image's space.
 */
export function choosePreviousImage(replicas: readonly ImageCopy[], facts: ChoiceFacts): Choice | undefined {
  const recoverable = replicas.filter(({ isDoubtful }) => !isDoubtful);
  return chooseAmong(recoverable, facts) ?? chooseAmong(replicas, facts);
}

function chooseAmong(replicas: readonly ImageCopy[], facts: ChoiceFacts): Choice | undefined {
  const expendable = sortByExpendability(facts.previous);
  const overLimit = expendable.slice(0, Math.max(0, expendable.length + 1 - maxPreviousImages));
  const others = replicas.some(isFailedAttempt) ? [] : expendable.slice(overLimit.length);
  for (const dropped of [overLimit, ...others.map((other) => [...overLimit, other])]) {
    const room = (replica: ImageCopy) => measureRoom(replica, dropped, facts);
    const [kept] = replicas
      .filter((replica) => replica.mustStay || room(replica) >= 0)
      .toSorted((a, b) => Number(b.mustStay) - Number(a.mustStay) || room(b) - room(a) || a.vmid - b.vmid);
    if (kept) return { kept, dropped };
  }
  return undefined;
}

/** Sorts the failed attempts first, from the newest, and then the other images, from the oldest. */
function sortByExpendability(images: readonly ImageCopy[]): ImageCopy[] {
  const oldestFirst = images.toSorted((a, b) => a.replacedAt - b.replacedAt || a.vmid - b.vmid);
  return [
    ...oldestFirst.filter(isFailedAttempt).toReversed(),
    ...oldestFirst.filter((image) => !isFailedAttempt(image)),
  ];
}

function isFailedAttempt({ currentSince, replacedAt }: ImageCopy): boolean {
  return replacedAt - currentSince < minCurrentMs;
}

/** Returns the bytes that the next rebuild would leave on the fullest storage of a replica that stays. */
function measureRoom(
  { bytes }: ImageCopy,
  dropped: readonly ImageCopy[],
  { free, rebuildBytes }: ChoiceFacts,
): number {
  const growth = Math.max(1, rebuildBytes / (sum(bytes.values()) || 1));
  const rooms = [...bytes].map(([storage, size]) => {
    const released = sum(dropped.map((image) => (image.mustStay ? 0 : (image.bytes.get(storage) ?? 0))));
    return (free.get(storage) ?? Infinity) + released - size * growth;
  });
  return Math.min(...rooms);
}

export function sum(numbers: Iterable<number>): number {
  return [...numbers].reduce((total, number) => total + number, 0);
}
