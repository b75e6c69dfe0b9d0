import { foldTag } from '../../replication/policy/replica-tags.ts';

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
  const kept = current.filter((tag) => stays(foldTag(tag)));
  const added = new Map(wanted.map((tag) => [foldTag(tag), tag]));
  return [...kept, ...[...added].flatMap(([folded, tag]) => (comes(folded) ? tag : []))];
}

/** Whether two lists name the same tags. */
export function isSameTags(one: readonly string[], other: readonly string[]): boolean {
  const [left, right] = [toSet(one), toSet(other)];
  return left.size === right.size && [...left].every((tag) => right.has(tag));
}

function toSet(tags: readonly string[]): ReadonlySet<string> {
  return new Set(tags.map(foldTag));
}
