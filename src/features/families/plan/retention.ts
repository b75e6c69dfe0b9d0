import type { FamilySpec } from '../spec.ts';
import { compareVersions, isRevoked, isValidVersion, type VersionFacts } from './versions.ts';

const dayMs = 24 * 60 * 60 * 1000;

interface RetiredSearch {
  readonly family: Pick<FamilySpec, 'version' | 'keep'>;
  readonly versions: readonly VersionFacts[];
  /** The versions that channels point to. */
  readonly pointedTo: ReadonlySet<string>;
  /** Epoch milliseconds. */
  readonly now: number;
}

/**
 * The versions that retention gives up: no channel points to them, and neither number of `keep` keeps them. Revoked ones
 * do not count among the newest. What is newer than every version that is READY stays: it is on its way.
 * A version that cannot be parsed is neither retired nor counted.
 */
export function findRetired({ family, versions, pointedTo, now }: RetiredSearch): Set<string> {
  const { keep, version } = family;
  if (keep.versions === undefined && keep.days === undefined) return new Set();
  const newestFirst = versions
    .filter(({ hasOriginal, name }) => hasOriginal && isValidVersion(version.order, name))
    .toSorted((a, b) => compareVersions(version.order, b.name, a.name));
  const usable = newestFirst.filter((one) => !isRevoked(one, now));
  const firstReady = usable.findIndex(({ readySince }) => readySince !== null);
  const onTheirWay = firstReady < 0 ? usable.length : firstReady;
  const newest = new Set(usable.slice(0, Math.max(onTheirWay, keep.versions ?? 0)));
  const oldest = keep.days === undefined ? undefined : now - keep.days * dayMs;
  return new Set(
    newestFirst
      .filter((one) => !pointedTo.has(one.name) && !newest.has(one))
      .filter(({ appearedAt }) => oldest === undefined || appearedAt.getTime() < oldest)
      .map(({ name }) => name),
  );
}

/** An original that is to go, as it was when that was settled. */
export interface RemovalNotice {
  readonly name: string;
  readonly generation: string;
  readonly since: Date;
}

/** An original of a family and the version that it is. */
export interface Member {
  readonly original: { readonly id: number; readonly name: string; readonly generation: string | null };
  readonly version: string | undefined;
}

interface RemovalSearch {
  readonly family: Pick<FamilySpec, 'removeOriginals'>;
  readonly members: readonly Member[];
  /** Versions that retention has given up. */
  readonly retired: ReadonlySet<string>;
  /** What was settled before, by the numbers of the originals' rows. */
  readonly notices: ReadonlyMap<number, RemovalNotice>;
  /** Epoch milliseconds. */
  readonly now: number;
}

/**
 * The originals that a family gives up, by the numbers of their rows: those of retired versions, where the family says
 * `removeOriginals`. The days of grace begin when that is first so: also for one that comes late to an old version, is
 * rebuilt or renamed, or whose family said so only now.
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
      const known = notices.get(id);
      const isSame = known?.name === name && known.generation === generation;
      return [[id, isSame ? known : { name, generation, since: new Date(now) }] as const];
    }),
  );
}

/** From when on an original goes. */
export function computeRemovalDate(
  { graceDays }: Pick<FamilySpec, 'graceDays'>,
  { since }: Pick<RemovalNotice, 'since'>,
): Date {
  return new Date(since.getTime() + graceDays * dayMs);
}
