import { latestChannel } from './find-latest.ts';
import { judgeVersion, type VersionFacts } from './version-state.ts';

/** Why a channel is not moved to a version, as a word for programs and a sentence for people. */
export interface MoveRefusal {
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
export function refuseMove({ channel, version, force, now }: Move): MoveRefusal | undefined {
  const { name } = version;
  if (channel === latestChannel) {
    const message = `The channel ${latestChannel} follows the newest version by itself; move another one.`;
    return { code: 'CHANNEL_MOVES_ITSELF', message };
  }
  const state = judgeVersion(version, now);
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
