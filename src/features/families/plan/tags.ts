import {
  channelTagPrefix,
  normalizeTag,
  computeReplicaTags,
  type ReplicaTags,
} from '../../replication/index.ts';
import { isRevoked, type VersionFacts } from './versions.ts';

/** What was wanted of a guest when its tags were last put right. */
export interface DesiredTags {
  /** By the policy; null where it says nothing of tags. */
  readonly byPolicy: readonly string[] | null;
  /** Tags of channels. */
  readonly channels: readonly string[];
}

/** What the tags of a guest follow from. */
export interface TaggedGuest {
  /** Those that the last scan saw. */
  readonly tags: readonly string[];
  /** What was wanted last; undefined where nobody knows. */
  readonly last: DesiredTags | undefined;
  /** Of a replica whose original is there: that one's tags, without those of channels. */
  readonly originalTags: readonly string[] | undefined;
  readonly channels: {
    /** All of its family. */
    readonly own: readonly string[];
    /** Of those that point to it. */
    readonly wanted: readonly string[];
  };
}

const copyOnlyPolicy: ReplicaTags = { copy: true, add: [], remove: [] };

/**
 * What is wanted of the tags of a guest. Where nobody knows what was wanted of a replica before, it is what it has in common
 * with its original. A policy that no longer speaks of tags gives replicas those of their original back, once. Pure.
 */
export function computeDesiredTags(
  { tags, last, originalTags, channels }: TaggedGuest,
  policy: ReplicaTags | undefined,
): { readonly facts: Omit<TagFacts, 'current'>; readonly wanted: DesiredTags } {
  const known = last?.byPolicy ?? null;
  const isMeant = originalTags !== undefined && (policy !== undefined || known !== null);
  const byPolicy = isMeant ? computeReplicaTags(policy ?? copyOnlyPolicy, originalTags) : known;
  const before = known ?? (isMeant ? intersect(originalTags, tags) : []);
  return {
    facts: {
      wanted: [...(byPolicy ?? []), ...channels.wanted],
      before: [...before, ...(last?.channels ?? [])],
      own: channels.own,
    },
    wanted: {
      byPolicy: isMeant && policy === undefined ? null : byPolicy,
      channels: channels.wanted,
    },
  };
}

function intersect(tags: readonly string[], others: readonly string[]): string[] {
  const there = new Set(others.map(normalizeTag));
  return tags.filter((tag) => there.has(normalizeTag(tag)));
}

/** What the tags of a guest are to be worked out from. */
export interface TagFacts {
  /** Those that it has. */
  readonly current: readonly string[];
  /** Those that we want. */
  readonly wanted: readonly string[];
  /** Those that we wanted last, whoever put them there. */
  readonly before: readonly string[];
  /** Those that only we decide about. */
  readonly own: readonly string[];
}

/**
 * The tags that a guest is to have. Only what has changed in what we want is changed on it: a tag that somebody put there
 * stays, and one that somebody took off stays off. Tags of our own are there exactly where we want them. Pure.
 */
export function mergeTags({ current, wanted, before, own }: TagFacts): readonly string[] {
  const has = toSet(current);
  const isWanted = toSet(wanted);
  const wasWanted = toSet(before);
  const isOwn = toSet(own);
  const stays = (tag: string) => isWanted.has(tag) || !(wasWanted.has(tag) || isOwn.has(tag));
  const comes = (tag: string) => !has.has(tag) && (isOwn.has(tag) || !wasWanted.has(tag));
  const kept = current.filter((tag) => stays(normalizeTag(tag)));
  const added = new Map(wanted.map((tag) => [normalizeTag(tag), tag]));
  return [...kept, ...[...added].flatMap(([folded, tag]) => (comes(folded) ? tag : []))];
}

/** Whether two lists name the same tags. */
export function isSameTags(one: readonly string[], other: readonly string[]): boolean {
  const [left, right] = [toSet(one), toSet(other)];
  return left.size === right.size && [...left].every((tag) => right.has(tag));
}

function toSet(tags: readonly string[]): ReadonlySet<string> {
  return new Set(tags.map(normalizeTag));
}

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
  readonly byVersion: ReadonlyMap<number, readonly string[]>;
}

/** The tag of a channel. */
function toChannelTag(channel: string): string {
  return normalizeTag(`${channelTagPrefix}${channel}`);
}

/** Which tags say where the channels of a family point at a time, epoch milliseconds. Pure. */
export function computeChannelTags({ channels, versions }: TaggedFamily, now: number): ChannelTags {
  const usable = versions.filter((version) => !isRevoked(version, now));
  const tagsOf = (id: number) =>
    channels.filter(({ versionId }) => versionId === id).map(({ name }) => toChannelTag(name));
  return {
    own: [...new Set(channels.map(({ name }) => toChannelTag(name)))],
    byVersion: new Map(usable.map(({ id }) => [id, [...new Set(tagsOf(id))]])),
  };
}
