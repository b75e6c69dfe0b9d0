/** Decides which images are kept, which replica is kept for each, and which earlier images are evicted. It is pure. */
import { getTemplateRole } from '../../../domain/template-role.ts';
import { getImageKey, isIntactCopy } from '../../../inventory/images.ts';
import { readLostProfile } from '../../../inventory/lineage/adoption.ts';
import { parseProfile, readProfile, type TemplateProfile } from '../../../inventory/lineage/profile.ts';
import {
  findAnyRebuild,
  isInOtherPool,
  isSameGuest,
  shareFamily,
  type FamilyLookup,
} from '../../../inventory/lineage/successors.ts';
import { hasExpired } from '../../../inventory/previous-images.ts';
import { getBuildKey, isRevoked } from '../../../inventory/revocations.ts';
import type { TemplateRow } from '../../../inventory/template-rows.ts';
import { toCandidate, type ClusterEvaluation, type Evaluation } from '../../placements/index.ts';
import type { GateFamily } from '../inputs.ts';

/** The maximum number of previous images per name: enough for a week of nightly builds and three extra rebuilds. */
export const maxPreviousImages = 10;

/** Previous images beyond this number per name are kept only on storage that passes `hasSpareCapacity`. */
const basePreviousImageLimit = 3;

/** A storage has spare capacity if this fraction of its size is free, in addition to the reserve. */
const spareCapacityRatio = 1 / 4;

/** An image that was replaced sooner than this was probably a failed attempt. */
const minCurrentMs = 12 * 3_600_000;

/** Returns whether a replica's original was rebuilt, changed in place or deleted. */
export function hasLostOriginal({ state }: Pick<TemplateRow, 'state'>): boolean {
  return state === 'OUTDATED' || state === 'ORPHANED';
}

/**
 * Returns whether one copy of a replica's image must be kept, regardless of why the replica is removed. Classes and
 * cloud images are exempt because they keep their own versions, and linked images because they can be transferred
 * again. If Template Hub deletes an original, it removes the replicas first, so this rule never applies to them.
 *
 * @param replacement - The rebuilt original of an outdated replica. Undefined for an orphan.
 */
export function needsPreviousImage(
  replica: TemplateRow,
  replacement: TemplateRow | undefined,
  { now, revoked, built }: { now: number } & Pick<Evaluation, 'revoked' | 'built'>,
): boolean {
  if (!hasLostOriginal(replica) || !isIntactCopy(replica) || hasExpired(replica, now)) return false;
  if (getTemplateRole(replica) !== 'replica' || replica.classId !== null) return false;
  if (revoked.has(getBuildKey(replica)) || built.has(getBuildKey(replica))) return false;
  if (replacement && getTemplateRole(replacement) !== 'original') return false;
  return readFormerProfile(replica, replacement).clusterId === undefined;
}

/**
 * Returns the profile of the original that a replica was copied from. An original that was changed in place has no
 * earlier profile, so its current one is used.
 */
export function readFormerProfile(
  replica: TemplateRow,
  replacement: TemplateRow | undefined,
): TemplateProfile {
  if (!replacement) return readLostProfile(replica);
  return parseProfile(replica.sourceProfile) ?? readProfile(replacement);
}

/**
 * Returns the VMID of the original that has replaced a replica's image, if any. An orphan can have one too: under a family's
 * `keep` rule, replicas do not follow a rebuild that is another version.
 */
export function findReplacementVmid(
  replica: TemplateRow,
  { originals, policy }: Pick<ClusterEvaluation, 'originals' | 'policy'>,
  findFamily: FamilyLookup,
): number | undefined {
  if (replica.state === 'OUTDATED') return replica.sourceVmid ?? undefined;
  const candidates = originals
    .filter((row) => getTemplateRole(row) === 'original')
    .map((row) => toCandidate(row, policy));
  return findAnyRebuild(readLostProfile(replica), candidates, findFamily)?.vmid;
}

/** Lists the builds whose previous images expire early at `now`, in epoch milliseconds. An operator may not delete any. */
export function listBuildsRevokedByAdmin(
  versions: readonly Pick<
    GateFamily['versions'][number],
    'revokedByAdmin' | 'revokedFrom' | 'acceptedBuilds'
  >[],
  now: number,
): string[] {
  return versions
    .filter((version) => version.revokedByAdmin && isRevoked(version, now))
    .flatMap(({ acceptedBuilds }) => acceptedBuilds);
}

/** Returns the intact previous image that was chosen among a replica and its siblings, if any. */
export function findKeptCopy(replica: TemplateRow, rows: readonly TemplateRow[]): TemplateRow | undefined {
  if (replica.replacedAt === null) return undefined;
  return rows.find(
    (row) => row.state === 'PREVIOUS' && isIntactCopy(row) && getImageKey(row) === getImageKey(replica),
  );
}

/**
 * Returns whether two images count towards one limit, and can evict each other. A family counts as one name. Another
 * pool's template with the same name is unrelated, so its rebuilds must not evict an image.
 */
export function sharesLimit(
  later: TemplateProfile,
  earlier: TemplateProfile,
  findFamily: FamilyLookup,
): boolean {
  const hasSameName = later.name === earlier.name || shareFamily(later, earlier, findFamily);
  return hasSameName && later.kind === earlier.kind && !isInOtherPool(later, earlier);
}

/**
 * Lists the previous images that count towards the limit of an original's name at `now`, in epoch milliseconds. Images
 * whose dates were lost with the database are omitted and so never evicted, because any may be the last working image.
 */
export function listCountedImages(
  original: TemplateProfile,
  rows: readonly TemplateRow[],
  { now, findFamily }: { now: number; findFamily: FamilyLookup },
): TemplateRow[] {
  return rows
    .filter((row) => row.state === 'PREVIOUS' && isIntactCopy(row) && !hasExpired(row, now))
    .filter((row) => row.replacedAt !== null && sharesLimit(original, readLostProfile(row), findFamily));
}

/**
 * Lists the templates for whose next rebuild space must be left. An outdated replica counts until its replacement is on
 * its node. An orphan counts unless its version is retired, because most rebuilds begin by deleting the original.
 */
export function listCurrentTemplates<Row extends Pick<TemplateRow, 'vmid' | 'node' | 'state' | 'sourceVmid'>>(
  rows: readonly Row[],
  retiredOrphans: ReadonlySet<number>,
): Row[] {
  const present = rows.filter(({ state }) => state === 'PRESENT');
  const served = new Set(present.map(({ vmid, sourceVmid, node }) => `${sourceVmid ?? vmid} ${node}`));
  const waiting = rows.filter((row) => hasLostOriginal(row) && !served.has(`${row.sourceVmid} ${row.node}`));
  return [...present, ...waiting.filter(({ vmid }) => !retiredOrphans.has(vmid))];
}

/** What is known about the age of an image. Times are in epoch milliseconds. */
export interface ImageHistory {
  readonly original: TemplateProfile;
  readonly replacement: TemplateProfile | undefined;
  /** One of its replicas. Without a replacement, an orphan's image ended when its original was found deleted. */
  readonly replica: Pick<TemplateRow, 'state' | 'orphanedAt'>;
  /** The originals of the name's previous images. */
  readonly earlier: readonly TemplateProfile[];
  /** When each replicated original with its name existed. */
  readonly namesakes: readonly { readonly from: number; readonly until: number }[];
  /** When the oldest of its remaining replicas was made. */
  readonly copiedAt: number;
  readonly now: number;
}

/**
 * Returns the period in which an image was current: from the discovery of its original until a later build took over.
 * The originals' times are preferred, because replicas can be delayed or recreated. A change in place creates no new
 * original, so the period then runs from the first copy until `now`.
 */
export function dateImage({
  original,
  replacement,
  replica,
  earlier,
  namesakes,
  copiedAt,
  now,
}: ImageHistory): Pick<ImageCopy, 'currentSince' | 'replacedAt'> {
  const wasChangedInPlace = earlier.some((other) => isSameGuest(other, original));
  const currentSince = wasChangedInPlace ? copiedAt : Math.min(copiedAt, original.discoveredAt);
  const orphanedAt = replica.state === 'ORPHANED' ? replica.orphanedAt?.getTime() : undefined;
  if (!replacement) return { currentSince, replacedAt: orphanedAt ?? now };
  const later = namesakes.filter(({ from }) => from > Math.max(currentSince, original.discoveredAt));
  let replacedAt = replacement.discoveredAt > original.discoveredAt ? replacement.discoveredAt : now;
  for (const { from, until } of later.toSorted((a, b) => b.from - a.from))
    if (from < replacedAt && replacedAt <= until) replacedAt = from;
  return { currentSince, replacedAt };
}

/** A replica of a replaced or deleted image. Times are in epoch milliseconds. */
export interface ImageCopy {
  readonly vmid: number;
  readonly currentSince: number;
  readonly replacedAt: number;
  /** Whether it cannot be deleted anyway, for example because linked clones depend on it. */
  readonly mustStay: boolean;
  /** Whether another user may have changed the replica. It passes the integrity check, but a recovery would reject it. */
  readonly mayBeModified?: boolean;
  /** The bytes that it occupies, by storage key. */
  readonly bytes: ReadonlyMap<string, number>;
}

export interface ChoiceFacts {
  /** The previous images that the name has already. */
  readonly previous: readonly ImageCopy[];
  /** The free bytes above the reserve, by storage key. A storage without an entry is unlimited. */
  readonly free: ReadonlyMap<string, number>;
  /** The size of each storage in bytes, by storage key. */
  readonly total: ReadonlyMap<string, number>;
  /** The bytes of the current templates of all names, by storage key. */
  readonly current: ReadonlyMap<string, number>;
  /** Whether a rebuild has taken the image's place. */
  readonly hasReplacement: boolean;
  /** The size of the new image in bytes. The next rebuild is expected to be as large, or as large as the old image. */
  readonly rebuildBytes: number;
}

interface Choice {
  readonly kept: ImageCopy;
  readonly dropped: readonly ImageCopy[];
}

/**
 * Chooses the replica of an image that stays, and the previous images that it evicts. A replica that must stay anyway
 * is preferred, then one with spare capacity, then the one with the most headroom. Undefined if none can stay.
 *
 * A replica that may be modified is the last resort: it cannot be recovered, but can still be cloned manually.
 *
 * Any replica that stays must leave room for the next rebuild. The first row that one of them satisfies applies:
 *
 * | The image                               | Previous images  | Spare room | It evicts                |
 * | --------------------------------------- | ---------------- | ---------- | ------------------------ |
 * | Was replaced                            | Fewer than three | Not needed | None                     |
 * | Was replaced or deleted                 | Fewer than ten   | Needed     | None                     |
 * | Was replaced                            | Three or more    | Not needed | One (`sortForEviction`)  |
 * | Was replaced after twelve hours or more | Any number       | Not needed | One more, to free space  |
 */
export function choosePreviousImage(replicas: readonly ImageCopy[], facts: ChoiceFacts): Choice | undefined {
  const recoverable = replicas.filter(({ mayBeModified }) => !mayBeModified);
  return chooseAmong(recoverable, facts) ?? chooseAmong(replicas, facts);
}

function chooseAmong(replicas: readonly ImageCopy[], facts: ChoiceFacts): Choice | undefined {
  const { previous, hasReplacement } = facts;
  const isWithinBaseLimit = hasReplacement && previous.length < basePreviousImageLimit;
  if (previous.length < maxPreviousImages) {
    const eligible = replicas.filter(
      (replica) => isWithinBaseLimit || replica.mustStay || hasSpareCapacity(replica, facts),
    );
    const choice = chooseReplica(eligible, [], facts);
    if (choice) return choice;
  }
  // Deleting a bad build must not evict a working image.
  if (!hasReplacement) return undefined;
  const evictionOrder = sortForEviction(previous);
  const overLimit = isWithinBaseLimit ? [] : evictionOrder.slice(0, 1);
  const others = replicas.some(isShortLived) ? [] : evictionOrder.slice(overLimit.length);
  return [overLimit, ...others.map((other) => [...overLimit, other])]
    .map((dropped) => chooseReplica(replicas, dropped, facts))
    .find((choice) => choice !== undefined);
}

function chooseReplica(
  replicas: readonly ImageCopy[],
  dropped: readonly ImageCopy[],
  facts: ChoiceFacts,
): Choice | undefined {
  const headroom = (replica: ImageCopy) => measureHeadroom(replica, dropped, facts);
  const spare = (replica: ImageCopy) => Number(hasSpareCapacity(replica, facts));
  const [kept] = replicas
    .filter((replica) => replica.mustStay || headroom(replica) >= 0)
    .toSorted(
      (a, b) =>
        Number(b.mustStay) - Number(a.mustStay) ||
        spare(b) - spare(a) ||
        headroom(b) - headroom(a) ||
        a.vmid - b.vmid,
    );
  return kept && { kept, dropped };
}

/**
 * Returns whether each storage of a replica has spare capacity: its free space above the reserve is at least a quarter
 * of its size, or twice the size of its current templates. The second test alone would be too strict for LVM-thin,
 * where templates count with their nominal sizes.
 */
function hasSpareCapacity({ bytes }: ImageCopy, { free, total, current }: ChoiceFacts): boolean {
  return [...bytes.keys()].every((storage) => {
    const headroom = free.get(storage) ?? Infinity;
    return (
      headroom >= spareCapacityRatio * (total.get(storage) ?? Infinity) ||
      headroom >= 2 * (current.get(storage) ?? 0)
    );
  });
}

/** Sorts images in eviction order: short-lived images, newest first, and then the others, oldest first. */
function sortForEviction(images: readonly ImageCopy[]): ImageCopy[] {
  const oldestFirst = images.toSorted((a, b) => a.replacedAt - b.replacedAt || a.vmid - b.vmid);
  return [
    ...oldestFirst.filter(isShortLived).toReversed(),
    ...oldestFirst.filter((image) => !isShortLived(image)),
  ];
}

/** Returns whether an image was current for under twelve hours. Numbers are epoch milliseconds. */
export function isShortLived({
  currentSince,
  replacedAt,
}: Record<'currentSince' | 'replacedAt', Date | number | null>): boolean {
  return Number(replacedAt) - Number(currentSince) < minCurrentMs;
}

/**
 * Returns the free bytes that would remain on a replica's fullest storage after the next rebuild, if the replica is
 * kept.
 */
function measureHeadroom(
  { bytes }: ImageCopy,
  dropped: readonly ImageCopy[],
  { free, rebuildBytes }: ChoiceFacts,
): number {
  const growth = Math.max(1, rebuildBytes / (sum(bytes.values()) || 1));
  const headrooms = [...bytes].map(([storage, size]) => {
    const released = sum(dropped.map((image) => (image.mustStay ? 0 : (image.bytes.get(storage) ?? 0))));
    return (free.get(storage) ?? Infinity) + released - size * growth;
  });
  return Math.min(...headrooms);
}

export function sum(numbers: Iterable<number>): number {
  return [...numbers].reduce((total, number) => total + number, 0);
}
