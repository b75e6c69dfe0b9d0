import {
  channelTagPrefix,
  computeReplicaTags,
  normalizeTag,
  type ReplicaTags,
} from '../../placements/index.ts';

/** The Proxmox tags that Template Hub should set on a guest. */
export interface DesiredTags {
  /** Tags required by the policy. Null if the policy has no tag settings. */
  readonly byPolicy: readonly string[] | null;
  readonly channels: readonly string[];
}

/** The input for computing a guest's desired tags. */
export interface TaggedGuest {
  /** Tags as of the last scan. */
  readonly tags: readonly string[];
  /** The tags that the guest was supposed to have when its tags were last synchronized, if recorded. */
  readonly last: DesiredTags | undefined;
  /** The tags of the replica's original, without channel tags. Undefined if there is no original. */
  readonly originalTags: readonly string[] | undefined;
  readonly channels: {
    /** The Proxmox tags that represent the channels and revocations of the guest's template family. */
    readonly own: readonly string[];
    /** Tags of the channels that point to the guest's version, and the tag of its revocation. */
    readonly wanted: readonly string[];
  };
}

/**
 * Computes the desired tags of a guest. Without a record of the last sync, the tags that a replica shares
 * with its original serve as the baseline. Unless the policy sets `copy`, a replica keeps those tags and
 * inherits no others. If the policy's tag settings are removed, replicas lose the tags that it added.
 */
export function computeDesiredTags(
  { tags, last, originalTags, channels }: TaggedGuest,
  policy: ReplicaTags | undefined,
): { readonly facts: Omit<TagFacts, 'current'>; readonly wanted: DesiredTags } {
  const previous = last?.byPolicy ?? null;
  const policyApplies = originalTags !== undefined && (policy !== undefined || previous !== null);
  const { copy, add = [], remove = [] } = policy ?? {};
  const shared = policyApplies ? intersect(originalTags, tags) : [];
  const byPolicy = policyApplies
    ? computeReplicaTags({ copy: copy ?? true, add, remove }, copy ? originalTags : shared)
    : previous;
  const before = previous ?? shared;
  return {
    facts: {
      wanted: [...(byPolicy ?? []), ...channels.wanted],
      before: [...before, ...(last?.channels ?? [])],
      own: channels.own,
    },
    wanted: {
      byPolicy: policyApplies && policy === undefined ? null : byPolicy,
      channels: channels.wanted,
    },
  };
}

/** Removes the inherited and policy tags from the desired tags of a copy that must not be cloned. */
export function withdrawTags(
  { originalTags = [], channels }: TaggedGuest,
  { facts, wanted }: ReturnType<typeof computeDesiredTags>,
): ReturnType<typeof computeDesiredTags> {
  return {
    facts: { ...facts, wanted: channels.wanted, own: [...facts.own, ...facts.wanted, ...originalTags] },
    wanted: { ...wanted, byPolicy: wanted.byPolicy && [] },
  };
}

function intersect(tags: readonly string[], others: readonly string[]): string[] {
  const otherTags = toSet(others);
  return tags.filter((tag) => otherTags.has(normalizeTag(tag)));
}

/** The input of the three-way tag merge. */
export interface TagFacts {
  readonly current: readonly string[];
  readonly wanted: readonly string[];
  /** The tags that the guest was supposed to have when its tags were last synchronized. */
  readonly before: readonly string[];
  /** Tags managed exclusively by Template Hub. */
  readonly own: readonly string[];
}

/**
 * Applies the difference between the old and new desired tags to a guest's current tags, so that manual edits
 * are preserved. Manual edits to the tags in `own` are overridden.
 */
export function mergeTags({ current, wanted, before, own }: TagFacts): readonly string[] {
  const has = toSet(current);
  const isWanted = toSet(wanted);
  const wasWanted = toSet(before);
  const isOwn = toSet(own);
  const shouldKeep = (tag: string) => isWanted.has(tag) || !(wasWanted.has(tag) || isOwn.has(tag));
  const shouldAdd = (tag: string) => !has.has(tag) && (isOwn.has(tag) || !wasWanted.has(tag));
  const retained = current.filter((tag) => shouldKeep(normalizeTag(tag)));
  const added = new Map(wanted.map((tag) => [normalizeTag(tag), tag]));
  return [...retained, ...[...added].flatMap(([folded, tag]) => (shouldAdd(folded) ? tag : []))];
}

/** Returns the tags `after` a change, except that the `refused` ones are neither added nor removed. */
export function undoRefusedTags(
  { before, after }: Record<'before' | 'after', readonly string[]>,
  refused: readonly string[],
): string[] {
  return [...without(after, refused), ...intersect(before, refused)];
}

/**
 * Returns the desired tags to record after a sync. A refused change is left out, because `mergeTags` would otherwise
 * take its absence for a manual edit, and never try it again.
 */
export function computeAppliedTags(
  { facts, wanted }: ReturnType<typeof computeDesiredTags>,
  last: DesiredTags | undefined,
  refused: readonly string[],
): DesiredTags {
  const lastChannels = last?.channels ?? [];
  const before = without(facts.before, lastChannels);
  const byPolicy = undoRefusedTags({ before, after: wanted.byPolicy ?? [] }, refused);
  return {
    byPolicy: wanted.byPolicy === null && byPolicy.length === 0 ? null : byPolicy,
    channels: undoRefusedTags({ before: lastChannels, after: wanted.channels }, refused),
  };
}

/** Returns the tags that are not among `others`, ignoring case. */
export function without(tags: readonly string[], others: readonly string[]): string[] {
  const excluded = toSet(others);
  return tags.filter((tag) => !excluded.has(normalizeTag(tag)));
}

/** Compares two tag lists, ignoring order and case. */
export function isSameTags(first: readonly string[], second: readonly string[]): boolean {
  const [left, right] = [toSet(first), toSet(second)];
  return left.size === right.size && left.isSubsetOf(right);
}

function toSet(tags: readonly string[]): ReadonlySet<string> {
  return new Set(tags.map(normalizeTag));
}

export interface ChannelTags {
  /** All channel tags of the family. Template Hub manages these exclusively. */
  readonly own: readonly string[];
  /** Channel tags by version ID. Revoked versions have none. */
  readonly byVersion: ReadonlyMap<number, readonly string[]>;
}

/** Returns the Proxmox tag that represents a channel. */
export function toChannelTag(channel: string): string {
  return normalizeTag(`${channelTagPrefix}${channel}`);
}

/** Leaves the tags of some channels as they are on a guest, or removes them if the guest must not be cloned. */
export function freezeChannelTags(
  { tags, channels: { own, wanted } }: Pick<TaggedGuest, 'tags' | 'channels'>,
  channels: readonly string[],
  isSafe: boolean,
): TaggedGuest['channels'] {
  const frozen = channels.map(toChannelTag);
  const kept = isSafe ? intersect(frozen, tags) : [];
  return { own, wanted: [...wanted.filter((tag) => !frozen.includes(tag)), ...kept] };
}
