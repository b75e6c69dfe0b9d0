import type { Prisma, Webhook, WebhookDelivery } from '../../prisma/generated/sqlite/client.ts';
import type { Database } from '../store/database.ts';
import type { Store } from '../store/store.ts';

/** A delivery with the webhook that it goes to. */
export type ClaimedDelivery = WebhookDelivery & { readonly webhook: Webhook };

const pendingDeliveries = { deliveredAt: null, failedAt: null, webhook: { active: true } };

/** Webhooks whose first undelivered change may be sent now. */
export async function findDueWebhooks({ prisma }: Store, now: number): Promise<number[]> {
  const heads = await prisma.webhookDelivery.groupBy({
    by: ['webhookId'],
    where: pendingDeliveries,
    _min: { id: true },
  });
  if (heads.length === 0) return [];
  const ids = heads.flatMap(({ _min: { id } }) => (id === null ? [] : [id]));
  const due = await prisma.webhookDelivery.findMany({
    where: { id: { in: ids }, OR: [{ notBefore: null }, { notBefore: { lte: new Date(now) } }] },
    orderBy: { id: 'asc' },
    select: { webhookId: true },
  });
  return due.map(({ webhookId }) => webhookId);
}

/** What a claim is made with. */
export interface ClaimOptions {
  readonly webhookId: number;
  /** Epoch milliseconds. */
  readonly now: number;
  /** How long nobody else sends it, milliseconds: longer than a try can take. */
  readonly claimMs: number;
}

/**
 * Takes the first undelivered change of a webhook for one try. Undefined when there is none, when it is not due, and
 * when another server has it: later changes wait for it, so that they arrive in order. Who dies with a claim leaves
 * the delivery to others once the claim is over.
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
  if (head === null || (head.notBefore !== null && head.notBefore.getTime() > now)) return undefined;
  const attempts = head.attempts + 1;
  const notBefore = new Date(now + claimMs);
  const { count } = await prisma.webhookDelivery.updateMany({
    where: { id: head.id, attempts: head.attempts, deliveredAt: null, failedAt: null },
    data: { attempts, notBefore },
  });
  return count === 1 ? { ...head, attempts, notBefore } : undefined;
}

/**
 * Finds the row of a claim for as long as what came of its try counts: nobody took the delivery since, and the webhook
 * is still where it was tried, and as it was signed.
 */
export function whereClaimed({ id, attempts, webhook }: ClaimedDelivery): Prisma.WebhookDeliveryWhereInput {
  const { url, secret } = webhook;
  return { id, attempts, deliveredAt: null, failedAt: null, webhook: { url, secret } };
}

/** Gives a claim back, so that nobody waits for its end. */
export async function releaseClaim({ prisma }: Store, delivery: ClaimedDelivery): Promise<void> {
  await prisma.webhookDelivery.updateMany({ where: whereClaimed(delivery), data: { notBefore: null } });
}

/**
 * Part of a transaction that changes where a webhook is or how it is signed: what failed before says nothing any more, so
 * what waits is due now, with all tries before it.
 */
export async function resetPendingDeliveries(database: Database, webhookId: number): Promise<void> {
  await database.webhookDelivery.updateMany({
    where: { webhookId, deliveredAt: null, failedAt: null },
    data: { attempts: 0, notBefore: null },
  });
}

/** Switches a webhook off, as part of a transaction: what was waiting is given up, and nothing is queued from now on. */
export async function deactivateWebhook(database: Database, id: number, now: Date): Promise<void> {
  await database.webhook.updateMany({ where: { id }, data: { active: false } });
  await database.webhookDelivery.updateMany({
    where: { webhookId: id, deliveredAt: null, failedAt: null },
    data: { failedAt: now, notBefore: null, lastError: 'Given up: the webhook was deactivated.' },
  });
}

/** How long deliveries that are over are kept, milliseconds. */
const deliveryRetentionMs = 30 * 24 * 60 * 60 * 1000;

/** Deletes deliveries that were delivered or given up long ago, and events of that time. Returns how many deliveries. */
export async function pruneDeliveries({ prisma }: Store, now: number): Promise<number> {
  const before = { lt: new Date(now - deliveryRetentionMs) };
  const { count } = await prisma.webhookDelivery.deleteMany({
    where: { OR: [{ deliveredAt: before }, { failedAt: before }] },
  });
  // After a long downtime, old events may still be waiting to be queued or delivered.
  const queued = await prisma.webhook.aggregate({ where: { active: true }, _min: { eventCursor: true } });
  const pending = await prisma.webhookDelivery.aggregate({
    where: { deliveredAt: null, failedAt: null, eventId: { gt: 0 } },
    _min: { eventId: true },
  });
  const id = { lte: queued._min.eventCursor ?? undefined, lt: pending._min.eventId ?? undefined };
  await prisma.hubEvent.deleteMany({ where: { id, at: before } });
  return count;
}
