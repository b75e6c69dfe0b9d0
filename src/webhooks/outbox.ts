import type { Prisma, Webhook, WebhookDelivery } from '../../prisma/types.ts';
import { isWaitingUntil } from '../lib/clock.ts';
import type { Database } from '../store/database.ts';
import type { Store } from '../store/store.ts';

export type ClaimedDelivery = WebhookDelivery & { readonly webhook: Webhook };

/** The longest time between two attempts, unless the receiver sends `Retry-After`. */
export const maxRetryDelayMs = 10 * 60_000;

/** The longest `Retry-After` that is followed. Receivers have daily quotas. */
export const maxRetryAfterMs = 24 * 60 * 60_000;

const pendingDeliveries = { deliveredAt: null, failedAt: null, webhook: { active: true } };

/** Returns whether a delivery has stopped waiting: for its next attempt, for a server's claim, and for its receiver. */
function isDue(
  { notBefore, webhook }: Pick<WebhookDelivery, 'notBefore'> & { webhook: Pick<Webhook, 'retryAfter'> },
  now: number,
  claimMs: number,
): boolean {
  return (
    !isWaitingUntil(notBefore, now, Math.max(maxRetryDelayMs, claimMs)) &&
    !isWaitingUntil(webhook.retryAfter, now, maxRetryAfterMs)
  );
}

/** Holds back all messages of a webhook until a time, or ends that wait. */
export async function holdDeliveries(database: Database, id: number, until: Date | null): Promise<void> {
  await database.webhook.updateMany({ where: { id }, data: { retryAfter: until } });
}

/** Returns the IDs of webhooks whose oldest pending delivery is due at `now` (epoch milliseconds). */
export async function findDueWebhooks({ prisma }: Store, now: number, claimMs: number): Promise<number[]> {
  const heads = await prisma.webhookDelivery.groupBy({
    by: ['webhookId'],
    where: pendingDeliveries,
    _min: { id: true },
  });
  if (heads.length === 0) return [];
  const ids = heads.flatMap(({ _min: { id } }) => (id === null ? [] : [id]));
  const deliveries = await prisma.webhookDelivery.findMany({
    where: { id: { in: ids } },
    orderBy: { id: 'asc' },
    select: { webhookId: true, notBefore: true, webhook: { select: { retryAfter: true } } },
  });
  return deliveries.filter((delivery) => isDue(delivery, now, claimMs)).map(({ webhookId }) => webhookId);
}

export interface ClaimOptions {
  readonly webhookId: number;
  /** The current time in epoch milliseconds. */
  readonly now: number;
  /** How long the delivery stays reserved for this server. Must exceed the request timeout. */
  readonly claimMs: number;
}

/**
 * Claims a webhook's oldest pending delivery for one attempt. Returns undefined if nothing is pending, or if
 * that delivery is not yet due or is claimed by another server. Later deliveries wait so that order is
 * preserved. A crashed server's claim expires after `claimMs`.
 */
export async function claimNextDelivery(
  { prisma }: Store,
  claim: ClaimOptions,
): Promise<ClaimedDelivery | undefined> {
  const { webhookId, now, claimMs } = claim;
  const head = await prisma.webhookDelivery.findFirst({
    where: { ...pendingDeliveries, webhookId },
    orderBy: { id: 'asc' },
    include: { webhook: true },
  });
  if (head === null || !isDue(head, now, claimMs)) return undefined;
  const attempts = head.attempts + 1;
  const notBefore = new Date(now + claimMs);
  const { count } = await prisma.webhookDelivery.updateMany({
    where: { id: head.id, attempts: head.attempts, deliveredAt: null, failedAt: null },
    data: { attempts, notBefore },
  });
  return count === 1 ? { ...head, attempts, notBefore } : undefined;
}

/**
 * Builds a Prisma filter that matches a delivery only while this server's claim is current and the webhook's
 * URL, format and secret are unchanged.
 */
export function whereClaimed({ id, attempts, webhook }: ClaimedDelivery): Prisma.WebhookDeliveryWhereInput {
  const { url, format, secret } = webhook;
  return { id, attempts, deliveredAt: null, failedAt: null, webhook: { url, format, secret } };
}

/** Releases this server's reservation of a webhook delivery, so that any server can retry it immediately. */
export async function releaseClaim({ prisma }: Store, delivery: ClaimedDelivery): Promise<void> {
  await prisma.webhookDelivery.updateMany({ where: whereClaimed(delivery), data: { notBefore: null } });
}

/**
 * Schedules a webhook's pending deliveries for immediate retry and resets their attempt counts. Call this in
 * the transaction that changes the webhook's URL, format or secret.
 */
export async function resetPendingDeliveries(database: Database, webhookId: number): Promise<void> {
  await holdDeliveries(database, webhookId, null);
  await database.webhookDelivery.updateMany({
    where: { webhookId, deliveredAt: null, failedAt: null },
    data: { attempts: 0, notBefore: null },
  });
}

/** Deactivates a webhook and marks its pending deliveries as failed. Must run in a transaction. */
export async function deactivateWebhook(database: Database, id: number, now: Date): Promise<void> {
  await database.webhook.updateMany({ where: { id }, data: { active: false } });
  await database.webhookDelivery.updateMany({
    where: { webhookId: id, deliveredAt: null, failedAt: null },
    data: {
      failedAt: now,
      notBefore: null,
      lastError: 'The delivery was cancelled because the webhook was deactivated.',
    },
  });
}

const deliveryRetentionMs = 30 * 24 * 60 * 60 * 1000;

/** Deletes events and finished deliveries after 30 days. */
export async function pruneDeliveries({ prisma }: Store, now: number): Promise<void> {
  const before = { lt: new Date(now - deliveryRetentionMs) };
  await prisma.webhookDelivery.deleteMany({
    where: { OR: [{ deliveredAt: before }, { failedAt: before }] },
  });
  // After a long downtime, old events may still be waiting to be queued, delivered or retried.
  const queued = await prisma.webhook.aggregate({ where: { active: true }, _min: { eventCursor: true } });
  const pending = await prisma.webhookDelivery.aggregate({
    where: { deliveredAt: null, eventId: { gt: 0 } },
    _min: { eventId: true },
  });
  const id = { lte: queued._min.eventCursor ?? undefined, lt: pending._min.eventId ?? undefined };
  await prisma.hubEvent.deleteMany({ where: { id, at: before } });
}
