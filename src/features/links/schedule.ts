import type { ProblemCode } from '../../domain/problem-codes.ts';
import type { Database } from '../../store/database.ts';
import { findNextRunTime } from '../placements/index.ts';
import type { LinksOptions } from './context.ts';
import type { Link } from './link.ts';
import type { LinkPlan } from './plan/types.ts';
import { toLinkStateKey } from './repository.ts';

/** A period during which a link may start transfers. */
export interface ScheduleSlot {
  /** The start of the period, in epoch milliseconds. */
  readonly since: number;
}

/** Temporary reasons for a blocked transfer, which usually end when a backup or reboot finishes. */
const transientReasons: ReadonlySet<ProblemCode> = new Set([
  // The transfer was left out of an automatic run, for example because its original is still being edited.
  'NOT_REQUESTED',
  'SOURCE_LOCKED',
  'SOURCE_UNAVAILABLE',
  'NODE_OFFLINE',
  'NODE_UNKNOWN',
  'NODE_NOT_LISTED',
  'NODE_IN_MAINTENANCE',
]);

/** How long a scheduled transfer keeps waiting for a temporary blocker, such as a lock, to clear. */
const maxSlotMs = 24 * 60 * 60 * 1000;

/** Returns the link's current transfer window, or undefined if no scheduled transfer is due. */
export async function findDueSlot(
  { store, clock }: Pick<LinksOptions, 'store' | 'clock'>,
  link: Link,
): Promise<ScheduleSlot | undefined> {
  const now = clock.now();
  if (link.schedule === undefined) return { since: now };
  const state = await store.prisma.linkState.findUnique({ where: toLinkStateKey(link) });
  const lastStartedAt = state?.lastScheduledAt?.getTime();
  const since = findNextRunTime(link, { lastStartedAt, now, intervalMs: 0 });
  return since !== undefined && since <= now ? { since } : undefined;
}

/** Returns whether a transfer window can close. It stays open while a template is temporarily blocked. */
export function isSlotComplete(
  { since }: ScheduleSlot,
  { lines }: Pick<LinkPlan, 'lines'>,
  now: number,
): boolean {
  const waits = lines.some(({ reason }) => reason !== undefined && transientReasons.has(reason.code));
  return !waits || now - since >= maxSlotMs;
}

/** Records that a link's scheduled transfers were queued. Call it in the transaction that queues them. */
export async function recordSlot({ linkState }: Database, link: Link, now: number): Promise<void> {
  if (link.schedule === undefined) return;
  const lastScheduledAt = new Date(now);
  const { from: fromId, to: toId } = link;
  await linkState.upsert({
    where: toLinkStateKey(link),
    create: { fromId, toId, lastScheduledAt },
    update: { lastScheduledAt },
  });
}
