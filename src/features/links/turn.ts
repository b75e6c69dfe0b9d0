import { findNextPass } from '../replication/policy/due.ts';
import type { Database } from '../../store/database.ts';
import type { Link } from './link.ts';
import type { LinksOptions } from './links-options.ts';
import type { LinkPlan, LinkReasonCode } from './plan/link-plan.ts';
import { keyOf } from './read-links.ts';

/** A link may begin what there is to send. */
export interface Turn {
  /** The moment of its schedule, epoch milliseconds; now, where it has none or never had a turn. */
  readonly since: number;
}

/** What goes by itself, as the end of a backup or of a restart. */
const passing: ReadonlySet<LinkReasonCode> = new Set([
  'SOURCE_LOCKED',
  'SOURCE_NOT_SEEN',
  'NODE_OFFLINE',
  'NODE_UNKNOWN',
  'NODE_NOT_LISTED',
  'NODE_IN_MAINTENANCE',
]);

/** So long a turn waits for what is passing, milliseconds: a lock that nobody takes away does not end the schedule. */
const longestTurn = 24 * 60 * 60 * 1000;

/** The turn that a link has now; undefined while it waits for the next moment of its schedule. */
export async function findTurn(
  { store, clock }: Pick<LinksOptions, 'store' | 'clock'>,
  link: Link,
): Promise<Turn | undefined> {
  const now = clock.now();
  if (link.schedule === undefined) return { since: now };
  const state = await store.prisma.linkState.findUnique({ where: keyOf(link) });
  const lastStartedAt = state?.lastTurnAt?.getTime();
  const since = findNextPass(link, { lastStartedAt, now, intervalMs: 0 });
  return since !== undefined && since <= now ? { since } : undefined;
}

/** Whether a turn ends with this plan: it goes on while something that is passing keeps a template from being sent. Pure. */
export function endsTurn({ since }: Turn, { lines }: Pick<LinkPlan, 'lines'>, now: number): boolean {
  const waits = lines.some(({ reason }) => reason !== undefined && passing.has(reason.code));
  return !waits || now - since >= longestTurn;
}

/** Notes that a link had its turn, in the transaction that writes what it sends. */
export async function noteTurn({ linkState }: Database, link: Link, now: number): Promise<void> {
  if (link.schedule === undefined) return;
  const lastTurnAt = new Date(now);
  const { from: fromId, to: toId } = link;
  await linkState.upsert({
    where: keyOf(link),
    create: { fromId, toId, lastTurnAt },
    update: { lastTurnAt },
  });
}
