import { isRevoked } from '../../../inventory/revocations.ts';
import { toChannelTag, type ChannelTags } from '../../names/index.ts';
import type { VersionFacts } from './versions.ts';

interface TaggedFamily {
  readonly channels: readonly { readonly name: string; readonly versionId: number | null }[];
  readonly versions: readonly (Pick<VersionFacts, 'revokedFrom'> & { readonly id: number })[];
}

/** Computes the channel tags of each version of a family. `now` is in epoch milliseconds. */
export function computeChannelTags({ channels, versions }: TaggedFamily, now: number): ChannelTags {
  const usable = versions.filter((version) => !isRevoked(version, now));
  const tagsOf = (id: number) =>
    channels.filter(({ versionId }) => versionId === id).map(({ name }) => toChannelTag(name));
  return {
    own: [...new Set(channels.map(({ name }) => toChannelTag(name)))],
    byVersion: new Map(usable.map(({ id }) => [id, [...new Set(tagsOf(id))]])),
  };
}
