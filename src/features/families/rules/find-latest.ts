import { compareVersions, isValidVersion } from './compare-versions.ts';
import type { FamilySpec } from './family-spec.ts';
import { judgeVersion, type VersionFacts } from './version-state.ts';

/** The channel that follows the newest version by itself. */
export const latestChannel = 'latest';

interface LatestSearch {
  readonly family: Pick<FamilySpec, 'version' | 'latestAfterMinutes'>;
  readonly versions: readonly VersionFacts[];
  /** The version that it points to now. */
  readonly current: string | undefined;
  /** Epoch milliseconds. */
  readonly now: number;
}

/**
 * The version that `latest` is to point to: the newest one that has been READY for long enough. It goes back to an older
 * one, or to none, only where its own was revoked or is gone. It never moves to a version that cannot be parsed.
 */
export function findLatest({ family, versions, current, now }: LatestSearch): string | undefined {
  const { order } = family.version;
  const since = now - family.latestAfterMinutes * 60_000;
  const newest = versions
    .filter((version) => judgeVersion(version, now) === 'READY' && isBefore(version.readySince, since))
    .map(({ name }) => name)
    .filter((name) => isValidVersion(order, name))
    .reduce<string | undefined>(
      (best, name) => (best === undefined || compareVersions(order, best, name) < 0 ? name : best),
      undefined,
    );
  const held = versions.find(({ name }) => name === current);
  if (held === undefined || ['REVOKED', 'GONE'].includes(judgeVersion(held, now))) return newest;
  return newest !== undefined && compareVersions(order, held.name, newest) < 0 ? newest : held.name;
}

function isBefore(at: Date | null, time: number): boolean {
  return at !== null && at.getTime() <= time;
}
