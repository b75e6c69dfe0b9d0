import type { FamilySpec } from '../spec.ts';
import { compareVersions, computeVersionState, isValidVersion, type VersionFacts } from './versions.ts';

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
    .filter((version) => computeVersionState(version, now) === 'READY' && isBefore(version.readySince, since))
    .map(({ name }) => name)
    .filter((name) => isValidVersion(order, name))
    .reduce<string | undefined>(
      (best, name) => (best === undefined || compareVersions(order, best, name) < 0 ? name : best),
      undefined,
    );
  const held = versions.find(({ name }) => name === current);
  if (held === undefined || ['REVOKED', 'GONE'].includes(computeVersionState(held, now))) return newest;
  return newest !== undefined && compareVersions(order, held.name, newest) < 0 ? newest : held.name;
}

function isBefore(at: Date | null, time: number): boolean {
  return at !== null && at.getTime() <= time;
}

/** Why a channel is not moved to a version, as a word for programs and a sentence for people. */
export interface MoveRejection {
  readonly code: 'CHANNEL_MOVES_ITSELF' | 'VERSION_REVOKED' | 'VERSION_GONE' | 'VERSION_NOT_READY';
  readonly message: string;
}

interface Move {
  readonly channel: string;
  readonly version: VersionFacts;
  /** Who moves it knows that the version is not READY. */
  readonly force: boolean;
  /** Epoch milliseconds. */
  readonly now: number;
}

/** Why somebody may not move a channel to a version; undefined when they may. Nothing forces a revoked or lost one. */
export function validateChannelMove({ channel, version, force, now }: Move): MoveRejection | undefined {
  const { name } = version;
  if (channel === latestChannel) {
    const message = `The channel ${latestChannel} follows the newest version by itself; move another one.`;
    return { code: 'CHANNEL_MOVES_ITSELF', message };
  }
  const state = computeVersionState(version, now);
  if (state === 'REVOKED')
    return { code: 'VERSION_REVOKED', message: `Version ${name} was revoked: no channel may point to it.` };
  if (state === 'GONE')
    return { code: 'VERSION_GONE', message: `No original of version ${name} is there any more.` };
  if (state === 'READY' || force) return undefined;
  const why = state === 'RETIRED' ? 'was retired' : 'is not on every node yet where it is wanted';
  return {
    code: 'VERSION_NOT_READY',
    message: `Version ${name} ${why}; to move ${channel} anyway, force it.`,
  };
}

/** A move of a channel as far as the way back needs to know it. */
export interface PastMove {
  readonly toVersion: string | null;
}

/**
 * The version that a channel goes back to: what it pointed to before it came to where it is, further back where that may
 * not be used. A version that it went back to does not count as a step forward, so that the next one goes further.
 */
export function findPreviousVersion(
  moves: readonly PastMove[],
  isUsable: (version: string) => boolean,
): string | undefined {
  const way: string[] = [];
  for (const { toVersion } of moves) {
    if (toVersion === null) continue;
    const before = way.indexOf(toVersion);
    if (before < 0) way.push(toVersion);
    else way.length = before + 1;
  }
  return way.slice(0, -1).findLast(isUsable);
}
