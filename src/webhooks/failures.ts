/** Rules for when a webhook counts as failing, and for which failed deliveries are sent again. */
import type { Webhook, WebhookDelivery } from '../../prisma/types.ts';
import { chunk } from '../store/chunk.ts';
import type { Store } from '../store/store.ts';
import { parseEventProblem } from './notification.ts';
import { maxRetryDelayMs } from './outbox.ts';
import { goneStatuses, isReceiverGone } from './refusals.ts';

/** Eight attempts take five to ten minutes, which is longer than a receiver needs to restart. */
const maxQuietAttempts = 8;

const undeliverable = { deliveredAt: null, attempts: { gte: maxQuietAttempts }, webhook: { active: true } };

const deactivatedByReceiver = { lastStatus: { in: goneStatuses }, webhook: { active: false } };

const heldByReceiver = { attempts: { gt: 0 }, webhook: { active: true, retryAfter: { not: null } } };

type FailedDelivery = WebhookDelivery & { readonly webhook: Webhook };

/** Returns each webhook's newest undeliverable message, unless a later one has arrived. */
export async function listLastFailures({ prisma }: Store): Promise<FailedDelivery[]> {
  const failed = await prisma.webhookDelivery.groupBy({
    by: ['webhookId'],
    where: { deliveredAt: null, OR: [undeliverable, deactivatedByReceiver, heldByReceiver] },
    _max: { id: true },
  });
  if (failed.length === 0) return [];
  const OR = failed.map(({ _max }) => {
    const id = _max.id ?? 0;
    return { id, webhook: { deliveries: { none: { id: { gte: id }, deliveredAt: { not: null } } } } };
  });
  const deliveries = await prisma.webhookDelivery.findMany({ where: { OR }, include: { webhook: true } });
  return deliveries.filter(needsAttention);
}

/** A webhook that a person has disabled needs no attention, and neither does a short `Retry-After`. */
function needsAttention({ webhook, lastStatus, attempts, createdAt }: FailedDelivery): boolean {
  if (!webhook.active) return isReceiverGone(webhook, lastStatus);
  const delayMs = (webhook.retryAfter ?? createdAt).getTime() - createdAt.getTime();
  return attempts >= maxQuietAttempts || delayMs > maxRetryDelayMs;
}

/**
 * Gives one more attempt to the failed messages about open problems, and to each webhook's last failure, which shows
 * whether the receiver is back. They stay failed in between, so that a rejected message never blocks the queue.
 */
export async function retryFailedDeliveries(store: Store): Promise<void> {
  const { webhookDelivery } = store.prisma;
  const where = { ...undeliverable, failedAt: { not: null } };
  const failed = await webhookDelivery.findMany({ where, select: { id: true, eventId: true } });
  if (failed.length === 0) return;
  const announcements = await readOpenAnnouncements(store);
  const last = new Set((await listLastFailures(store)).map(({ id }) => id));
  const ids = failed
    .filter(({ id, eventId }) => last.has(id) || announcements.has(eventId))
    .map(({ id }) => id);
  for (const batch of chunk(ids))
    await webhookDelivery.updateMany({
      where: { ...where, id: { in: [...batch] } },
      data: { failedAt: null },
    });
}

/** Returns the IDs of the events that announce a problem and are the latest event about it. */
async function readOpenAnnouncements({ prisma }: Store): Promise<Set<number>> {
  const events = await prisma.hubEvent.findMany({
    where: { kind: { in: ['PROBLEM_OPENED', 'PROBLEM_RESOLVED'] } },
    orderBy: { id: 'asc' },
  });
  const latest = new Map(events.map((event) => [parseEventProblem(event)['key'], event]));
  return new Set([...latest.values()].filter(({ kind }) => kind === 'PROBLEM_OPENED').map(({ id }) => id));
}
