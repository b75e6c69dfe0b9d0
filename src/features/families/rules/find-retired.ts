import { compareVersions, isValidVersion } from './compare-versions.ts';
import type { FamilySpec } from './family-spec.ts';
import { isRevoked, type VersionFacts } from './version-state.ts';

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
    .filter(({ isThere, name }) => isThere && isValidVersion(version.order, name))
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
