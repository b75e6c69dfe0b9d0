import { channelPrefix, foldTag } from '../../replication/policy/replica-tags.ts';
import { isRevoked, type VersionFacts } from './version-state.ts';

/** What the tags of a family's channels follow from. */
interface TaggedFamily {
  readonly channels: readonly { readonly name: string; readonly versionId: number | null }[];
  readonly versions: readonly (Pick<VersionFacts, 'revokedFrom'> & { readonly id: number })[];
}

/** The tags of a family's channels. */
export interface ChannelTags {
  /** All of them: nobody else decides who has these. */
  readonly own: readonly string[];
  /** By the number of a version, those of the channels that point to it. None of a revoked one, which nobody may use. */
  readonly of: ReadonlyMap<number, readonly string[]>;
}

/** The tag of a channel. */
function toChannelTag(channel: string): string {
  return foldTag(`${channelPrefix}${channel}`);
}

/** Which tags say where the channels of a family point at a time, epoch milliseconds. Pure. */
export function judgeChannelTags({ channels, versions }: TaggedFamily, now: number): ChannelTags {
  const usable = versions.filter((version) => !isRevoked(version, now));
  const tagsOf = (id: number) =>
    channels.filter(({ versionId }) => versionId === id).map(({ name }) => toChannelTag(name));
  return {
    own: [...new Set(channels.map(({ name }) => toChannelTag(name)))],
    of: new Map(usable.map(({ id }) => [id, [...new Set(tagsOf(id))]])),
  };
}
