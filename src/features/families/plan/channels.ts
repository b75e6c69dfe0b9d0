import type { FamilyChannel, FamilyVersion } from '../../../../prisma/types.ts';
import type { Reason } from '../../../domain/reason.ts';
import { latestChannel } from '../../placements/index.ts';
import type { FamilySpec } from '../spec.ts';
import { compareVersions, computeVersionState, isValidVersion, type VersionFacts } from './versions.ts';

export { latestChannel };

/** Returns the version that a channel points to, if any. */
export function findChannelVersion(
  { channels, versions }: { channels: readonly FamilyChannel[]; versions: readonly FamilyVersion[] },
  channel: string,
) {
  const versionId = channels.find(({ name }) => name === channel)?.versionId;
  return versions.find(({ id }) => id === versionId);
}

export interface LatestSearch {
  readonly family: Pick<FamilySpec, 'version' | 'latestAfterMinutes'>;
  readonly versions: readonly VersionFacts[];
  /** The version that `latest` currently points to. */
  readonly current: string | undefined;
  /** Whether replicas can serve the current version without its original, until the image is built again. */
  readonly isCarried?: boolean;
  /** The current time, in epoch milliseconds. */
  readonly now: number;
}

/**
 * Returns the version that `latest` should point to: the newest that has been READY for `latestAfterMinutes`.
 * The channel moves backwards or becomes empty only if its current version is revoked, or gone and not carried. It never moves
 * to a version that cannot be parsed.
 */
export function findLatest({ family, versions, current, isCarried, now }: LatestSearch): string | undefined {
  const { order } = family.version;
  const since = now - family.latestAfterMinutes * 60_000;
  const newest = versions
    .filter((version) => computeVersionState(version, now) === 'READY' && isBefore(version.readySince, since))
    .map(({ name }) => name)
    .filter((name) => isValidVersion(order, name))
    .sort((a, b) => compareVersions(order, a, b))
    .at(-1);
  const currentVersion = versions.find(({ name }) => name === current);
  if (currentVersion === undefined) return newest;
  const state = computeVersionState(currentVersion, now);
  if (state === 'REVOKED' || (state === 'GONE' && !isCarried)) return newest;
  return newest !== undefined && compareVersions(order, currentVersion.name, newest) < 0
    ? newest
    : currentVersion.name;
}

/** Like `findLatest`, but restores a retired version rather than leave `latest` empty. */
export function chooseLatest(search: LatestSearch): string | undefined {
  const versions = search.versions.map((version) => ({ ...version, retiredAt: null }));
  return findLatest(search) ?? findLatest({ ...search, versions });
}

function isBefore(at: Date | null, time: number): boolean {
  return at !== null && at.getTime() <= time;
}

export type MoveRejectionCode =
  | 'CHANNEL_READ_ONLY'
  | 'VERSION_REVOKED'
  | 'VERSION_GONE'
  | 'VERSION_NOT_READY';

interface Move {
  readonly channel: string;
  readonly version: VersionFacts;
  /** Whether the channel may point to a version that is not READY. */
  readonly force: boolean;
  /** The current time, in epoch milliseconds. */
  readonly now: number;
}

/**
 * Returns the reason why a channel cannot move to a version, or undefined if it can. `force` does not apply
 * to REVOKED or GONE versions.
 */
export function validateChannelMove({
  channel,
  version,
  force,
  now,
}: Move): Reason<MoveRejectionCode> | undefined {
  const { name } = version;
  if (channel.toLowerCase() === latestChannel) {
    const message = `Channel ${latestChannel} follows the newest version automatically. Roll it back to return to an earlier version, or promote to another channel.`;
    return { code: 'CHANNEL_READ_ONLY', message };
  }
  const state = computeVersionState(version, now);
  if (state === 'REVOKED')
    return {
      code: 'VERSION_REVOKED',
      message: `Cannot point a channel to version ${name} because it was revoked.`,
    };
  if (state === 'GONE')
    return {
      code: 'VERSION_GONE',
      message: `Cannot point a channel to version ${name} because its original templates were deleted. If the version was rebuilt after a promotion, repeat that promotion with the force option.`,
    };
  if (state === 'READY' || force) return undefined;
  const problem = state === 'RETIRED' ? 'was retired' : 'is not ready';
  return {
    code: 'VERSION_NOT_READY',
    message: `Version ${name} ${problem}. Use the force option to move channel ${channel} anyway.`,
  };
}
