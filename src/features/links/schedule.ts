import type { Database } from '../../store/database.ts';
import { findNextRunTime } from '../replication/index.ts';
import type { LinksOptions } from './context.ts';
import type { Link } from './link.ts';
import type { LinkPlan, LinkReasonCode } from './plan/types.ts';
import { toLinkStateKey } from './repository.ts';

/** A link may begin what there is to send. */
export interface ScheduleSlot {
  /** The moment of its schedule, epoch milliseconds; now, where it has none or never had a turn. */
  readonly since: number;
}

/** What goes by itself, as the end of a backup or of a restart. */
const transientReasons: ReadonlySet<LinkReasonCode> = new Set([
  'SOURCE_LOCKED',
  'SOURCE_NOT_SEEN',
  'NODE_OFFLINE',
  'NODE_UNKNOWN',
  'NODE_NOT_LISTED',
  'NODE_IN_MAINTENANCE',
]);

/** So long a turn waits for what is passing, milliseconds: a lock that nobody takes away does not end the schedule. */
const maxSlotMs = 24 * 60 * 60 * 1000;

/** The turn that a link has now; undefined while it waits for the next moment of its schedule. */
export async function findDueSlot(
  { store, clock }: Pick<LinksOptions, 'store' | 'clock'>,
  link: Link,
): Promise<ScheduleSlot | undefined> {
  const now = clock.now();
  if (link.schedule === undefined) return { since: now };
  const state = await store.prisma.linkState.findUnique({ where: toLinkStateKey(link) });
  const lastStartedAt = state?.lastTurnAt?.getTime();
  const since = findNextRunTime(link, { lastStartedAt, now, intervalMs: 0 });
  return since !== undefined && since <= now ? { since } : undefined;
}

/** Whether a turn ends with this plan: it goes on while something that is passing keeps a template from being sent. Pure. */
export function isSlotComplete(
  { since }: ScheduleSlot,
  { lines }: Pick<LinkPlan, 'lines'>,
  now: number,
): boolean {
  const waits = lines.some(({ reason }) => reason !== undefined && transientReasons.has(reason.code));
  return !waits || now - since >= maxSlotMs;
}

/** Notes that a link had its turn, in the transaction that writes what it sends. */
export async function recordSlot({ linkState }: Database, link: Link, now: number): Promise<void> {
  if (link.schedule === undefined) return;
  const lastTurnAt = new Date(now);
  const { from: fromId, to: toId } = link;
  await linkState.upsert({
    where: toLinkStateKey(link),
    create: { fromId, toId, lastTurnAt },
    update: { lastTurnAt },
  });
}
