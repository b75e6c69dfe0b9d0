import type { ChannelMove, PendingOriginalRemoval } from '../../../../prisma/types.ts';
import type { StandInBlocker } from '../../../inventory/lineage/successors.ts';
import { isRevoked } from '../../../inventory/revocations.ts';
import { digest } from '../../../lib/digest.ts';
import type { StoredFamily, StoredOriginal } from '../repository.ts';
import { hasRetention, type FamilySpec } from '../spec.ts';
import { describeOriginal } from './builds.ts';
import { latestChannel } from './channels.ts';
import { compareVersions, isValidVersion, type VersionFacts } from './versions.ts';

export const dayMs = 24 * 60 * 60 * 1000;

/** How long a promotion keeps the version that its channel left, so that a rollback needs no copy. */
export const rollbackWindowMs = 7 * dayMs;

/**
 * Returns the versions that channels left by their last change, if that was a promotion within the rollback window.
 *
 * @param moves - The history of a family's channels, oldest first. Moves before the window may be left out.
 */
export function findKeptForRollback(
  moves: readonly Pick<ChannelMove, 'channel' | 'at' | 'fromVersion' | 'fromBuilds' | 'toVersion'>[],
  now: number,
): Set<string> {
  const changes = moves.filter(({ fromVersion, toVersion }) => fromVersion !== toVersion);
  const lastChanges = new Map(changes.map((move) => [move.channel, move]));
  // A removal has no `toVersion`. Rollbacks and the moves of `latest` record no builds to return to.
  const promotions = [...lastChanges.values()].filter((move) => move.toVersion && move.fromBuilds);
  const recent = promotions.filter(({ at }) => now < at.getTime() + rollbackWindowMs);
  return new Set(recent.flatMap(({ fromVersion }) => fromVersion ?? []));
}

interface RetiredSearch {
  readonly family: Pick<FamilySpec, 'version' | 'keep'>;
  readonly versions: readonly VersionFacts[];
  /** The versions that channels point to, or that a node still serves under an alias. */
  readonly pointedTo: ReadonlySet<string>;
  /** The result of `findKeptForRollback`. It only postpones a retirement, and not that of a revoked version. */
  readonly keptForRollback?: ReadonlySet<string>;
  /** The versions of which only link copies are left, so that the source cluster cannot get them back. */
  readonly orphaned?: ReadonlySet<string>;
  /** The versions that cannot stand in for the others, such as one without a disk, with the reason. */
  readonly standInBlockers?: ReadonlyMap<string, StandInBlocker>;
  /** The versions whose original was deleted, and of which replicas are left. */
  readonly deleted?: ReadonlySet<string>;
  /** The current time, in epoch milliseconds. */
  readonly now: number;
}

/**
 * Returns the versions to retire: those that no channel points to and that neither `keep.versions` nor
 * `keep.days` retains. A version that cannot be parsed is neither retired nor counted.
 */
export function findRetired(search: RetiredSearch): Set<string> {
  const { family, versions, pointedTo, keptForRollback, deleted, now } = search;
  const { keep, version } = family;
  if (!hasRetention(family)) return new Set();
  const newestFirst = versions
    .filter((item) => item.hasOriginal || (deleted?.has(item.name) && !isRevoked(item, now)))
    .filter(({ name }) => isValidVersion(version.order, name))
    .toSorted((a, b) => compareVersions(version.order, b.name, a.name));
  const usable = newestFirst.filter((candidate) => !isRevoked(candidate, now));
  const newest = new Set(usable.filter((item, index) => !isDisplaced(item, usable.slice(0, index), search)));
  const oldest = keep.days === undefined ? undefined : now - keep.days * dayMs;
  return new Set(
    newestFirst
      .filter((candidate) => !pointedTo.has(candidate.name) && !newest.has(candidate))
      .filter(({ firstSeenAt }) => oldest === undefined || firstSeenAt.getTime() < oldest)
      .filter((item) => !keptForRollback?.has(item.name) || item.retiredAt !== null || isRevoked(item, now))
      .map(({ name }) => name),
  );
}

/**
 * Returns whether the `newer` versions include enough successors to satisfy `keep.versions` without `version`.
 *
 * A version that is not READY may still be replicating, so it also needs a newer one that is READY. If it is already
 * retired, a newer one in use suffices. Otherwise the loss of a node would bring back all retired versions, and their
 * second retirement would need approval.
 */
function isDisplaced(version: VersionFacts, newer: readonly VersionFacts[], search: RetiredSearch): boolean {
  const successors = newer.filter((other) => isSuccessor(other, version, search)).length;
  if (successors < (search.family.keep.versions ?? 0)) return false;
  if ([version, ...newer].some(({ readySince }) => readySince !== null)) return true;
  return version.retiredAt !== null && successors > 0 && newer.some(({ name }) => search.pointedTo.has(name));
}

/**
 * Returns whether `newer` counts towards `keep.versions` in place of `version`. It must be READY to retire a version,
 * but need only be intact to keep it retired, so that nothing returns because a node temporarily lacks a copy.
 *
 * A version is lost if its original was deleted or has lost a disk. It is retained and retired like any other. It cannot
 * be copied again, so it displaces only other lost versions.
 */
function isSuccessor(
  newer: VersionFacts,
  version: VersionFacts,
  { orphaned, standInBlockers }: RetiredSearch,
): boolean {
  const isLost = ({ name, hasOriginal }: VersionFacts) =>
    !hasOriginal || standInBlockers?.get(name) === 'DISK_MISSING';
  if (isLost(newer)) return isLost(version);
  if (version.retiredAt === null) return newer.readySince !== null;
  return !orphaned?.has(newer.name) && !standInBlockers?.has(newer.name);
}

/** Returns a fingerprint of the family settings that determine which templates are removed. */
export function fingerprintRules({
  originals,
  version,
  keep,
  removeOriginals,
  graceDays,
}: FamilySpec): string {
  return digest([originals, version, keep, removeOriginals, graceDays]);
}

/**
 * Returns the `keptByRules` value of a version from which an operator has taken a channel. `findNewlyKept`
 * replaces it if the rules still retain the version, so it remains only if the operator caused the retirement.
 */
export function formatUnpinnedMark(spec: FamilySpec): string {
  return `unpinned:${fingerprintRules(spec)}`;
}

/**
 * Returns the versions to mark as retained under the family's current rules, so that retiring them later
 * counts as routine. A version qualifies if the rules would retain it once all versions are READY, or if it
 * was added after an older version qualified. Being kept for a rollback does not count, as that would waive approvals.
 */
export function findNewlyKept({ family, versions }: DesiredRetention, now: number): string[] {
  const { spec, channels } = family;
  if (!hasRetention(spec)) return [];
  const rules = fingerprintRules(spec);
  const kept = family.versions.flatMap(({ name, keptByRules }) => (keptByRules === rules ? name : []));
  const promoted = family.versions.filter(({ id }) =>
    channels.some(({ name, versionId }) => name !== latestChannel && versionId === id),
  );
  const retired = findRetired({
    family: spec,
    versions: versions.map((version) => ({ ...version, readySince: new Date(now) })),
    pointedTo: new Set(promoted.map(({ name }) => name)),
    now,
  });
  const isAddedLater = (name: string) =>
    !family.versions.some((stored) => stored.name === name) &&
    kept.some((older) => compareVersions(spec.version.order, older, name) < 0);
  return versions
    .filter(({ name, hasOriginal }) => hasOriginal && !kept.includes(name))
    .map(({ name }) => name)
    .filter((name) => !retired.has(name) || isAddedLater(name));
}

interface DesiredRetention {
  readonly family: Pick<StoredFamily, 'spec' | 'versions' | 'channels'>;
  readonly versions: readonly VersionFacts[];
}

/** Warns if the most recent build is retired in favor of older builds, which suggests a wrong version order. */
export function listRetirementWarnings(
  { family, versions, now }: Omit<RetiredSearch, 'pointedTo'>,
  members: readonly { original: StoredOriginal; version: string | undefined }[],
  retired: ReadonlySet<string>,
): string[] {
  const usable = new Set(versions.flatMap((version) => (isRevoked(version, now) ? [] : version.name)));
  const builds = members
    // A link copy is as old as its transfer.
    .filter(({ original }) => !original.sourceClusterId)
    .flatMap(({ original, version = '' }) => (usable.has(version) ? { ...original, version } : []))
    .toSorted((a, b) => b.builtAt.getTime() - a.builtAt.getTime());
  const [newest] = builds;
  const kept = builds.find(({ version }) => !retired.has(version));
  if (!newest || !kept || kept.builtAt >= newest.builtAt) return [];
  return [
    `${describeOriginal(newest)} is the most recent original, but it is retired while the older ${describeOriginal(kept)} is kept. Check that ${family.version.order} is the intended version.order`,
  ];
}

/** Identifying details of an original template, recorded when its removal was scheduled. */
export type RemovalNotice = Readonly<Pick<PendingOriginalRemoval, 'name' | 'generation' | 'since'>>;

export interface Member {
  readonly original: { readonly id: number; readonly name: string; readonly generation: string | null };
  readonly version: string | undefined;
}

interface RemovalSearch {
  readonly family: Pick<FamilySpec, 'removeOriginals'>;
  readonly members: readonly Member[];
  readonly retired: ReadonlySet<string>;
  /** The removals that are already scheduled, keyed by template ID. */
  readonly notices: ReadonlyMap<number, RemovalNotice>;
  /** The current time, in epoch milliseconds. */
  readonly now: number;
}

/**
 * Schedules the originals of retired versions for removal if `removeOriginals` is set, and returns the
 * removal notices by template ID. The grace period starts when an original is first scheduled, even if its
 * version was retired earlier, and restarts if the original is rebuilt or renamed.
 */
export function findOriginalsToRemove({
  family,
  members,
  retired,
  notices,
  now,
}: RemovalSearch): Map<number, RemovalNotice> {
  if (!family.removeOriginals) return new Map();
  return new Map(
    members.flatMap(({ original: { id, name, generation }, version }) => {
      if (version === undefined || !retired.has(version) || generation === null) return [];
      const existing = notices.get(id);
      const isSame = existing?.name === name && existing.generation === generation;
      return [[id, isSame ? existing : { name, generation, since: new Date(now) }] as const];
    }),
  );
}

/** Returns the time when the grace period ends and an original template may be removed. */
export function computeRemovalDate(
  { graceDays }: Pick<FamilySpec, 'graceDays'>,
  { since }: Pick<RemovalNotice, 'since'>,
): Date {
  return new Date(since.getTime() + graceDays * dayMs);
}
