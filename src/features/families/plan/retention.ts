import type { FamilySpec } from '../spec.ts';
import { compareVersions, isRevoked, isValidVersion, type VersionFacts } from './versions.ts';

const dayMs = 24 * 60 * 60 * 1000;

interface RetiredSearch {
  readonly family: Pick<FamilySpec, 'version' | 'keep'>;
  readonly versions: readonly VersionFacts[];
  /** The versions that channels point to. */
  readonly pointedTo: ReadonlySet<string>;
  /** The current time, in epoch milliseconds. */
  readonly now: number;
}

/**
 * Returns the versions to retire: those that no channel points to and that neither `keep.versions` nor
 * `keep.days` retains. Revoked versions do not count towards `keep.versions`. Versions newer than the newest
 * READY version are kept because they are still replicating. A version that cannot be parsed is neither
 * retired nor counted.
 */
export function findRetired({ family, versions, pointedTo, now }: RetiredSearch): Set<string> {
  const { keep, version } = family;
  if (keep.versions === undefined && keep.days === undefined) return new Set();
  const newestFirst = versions
    .filter(({ hasOriginal, name }) => hasOriginal && isValidVersion(version.order, name))
    .toSorted((a, b) => compareVersions(version.order, b.name, a.name));
  const usable = newestFirst.filter((candidate) => !isRevoked(candidate, now));
  const firstReady = usable.findIndex(({ readySince }) => readySince !== null);
  const replicatingCount = firstReady < 0 ? usable.length : firstReady;
  const newest = new Set(usable.slice(0, Math.max(replicatingCount, keep.versions ?? 0)));
  const oldest = keep.days === undefined ? undefined : now - keep.days * dayMs;
  return new Set(
    newestFirst
      .filter((candidate) => !pointedTo.has(candidate.name) && !newest.has(candidate))
      .filter(({ firstSeenAt }) => oldest === undefined || firstSeenAt.getTime() < oldest)
      .map(({ name }) => name),
  );
}

/** Identifying details of an original template, recorded when its removal was scheduled. */
export interface RemovalNotice {
  readonly name: string;
  readonly generation: string;
  readonly since: Date;
}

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
