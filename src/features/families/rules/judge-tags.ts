import { foldTag, wantReplicaTags, type ReplicaTags } from '../../replication/policy/replica-tags.ts';
import type { TagFacts } from './merge-tags.ts';

/** What was wanted of a guest when its tags were last put right. */
export interface WantedTags {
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
  readonly last: WantedTags | undefined;
  /** Of a replica whose original is there: that one's tags, without those of channels. */
  readonly ofOriginal: readonly string[] | undefined;
  readonly channels: {
    /** All of its family. */
    readonly own: readonly string[];
    /** Of those that point to it. */
    readonly wanted: readonly string[];
  };
}

const asCopied: ReplicaTags = { copy: true, add: [], remove: [] };

/**
 * What is wanted of the tags of a guest. Where nobody knows what was wanted of a replica before, it is what it has in common
 * with its original. A policy that no longer speaks of tags gives replicas those of their original back, once. Pure.
 */
export function judgeTags(
  { tags, last, ofOriginal, channels }: TaggedGuest,
  policy: ReplicaTags | undefined,
): { readonly facts: Omit<TagFacts, 'current'>; readonly wanted: WantedTags } {
  const known = last?.byPolicy ?? null;
  const isMeant = ofOriginal !== undefined && (policy !== undefined || known !== null);
  const byPolicy = isMeant ? wantReplicaTags(policy ?? asCopied, ofOriginal) : known;
  const before = known ?? (isMeant ? intersect(ofOriginal, tags) : []);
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
  const there = new Set(others.map(foldTag));
  return tags.filter((tag) => there.has(foldTag(tag)));
}
