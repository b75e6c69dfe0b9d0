import { Webhook } from 'standardwebhooks';
import { computeBackoff, type Backoff } from '../lib/backoff.ts';
import type { Clock, Random } from '../lib/clock.ts';
import { describeError } from '../lib/hub-error.ts';
import type { Vault } from '../lib/vault.ts';
import type { Store } from '../store/store.ts';
import { decodeStandardSecret } from './input.ts';
import { createChangeMessage, createEventMessage, type WebhookMessage } from './message.ts';
import {
  claimNextDelivery,
  deactivateWebhook,
  releaseClaim,
  whereClaimed,
  type ClaimedDelivery,
} from './outbox.ts';
import type { WebhookTransport } from './transport.ts';

/** What the sender tells; a pino logger fits. */
export interface WebhookLogger {
  debug(fields: object, message: string): void;
  warn(fields: object, message: string): void;
}

/** What sending needs. */
export interface DeliveryContext {
  readonly store: Store;
  readonly clock: Clock;
  readonly random: Random;
  readonly retry: WebhookRetryPolicy;
  readonly send: WebhookTransport;
  readonly logger: WebhookLogger;
  /** For one try, milliseconds. */
  readonly timeLimitMs: number;
  /** How long a try is nobody else's, milliseconds. */
  readonly claimMs: number;
}

/** Sends what is due for one webhook, one after the other in the order of the changes. */
export async function deliverInOrder(
  tools: DeliveryContext,
  webhookId: number,
  signal: AbortSignal,
): Promise<void> {
  const { store, clock, claimMs } = tools;
  while (!signal.aborted) {
    const delivery = await claimNextDelivery(store, { webhookId, now: clock.now(), claimMs });
    if (delivery === undefined) return;
    try {
      await deliver(tools, delivery, signal);
    } catch (error) {
      if (!signal.aborted) throw error;
      await releaseClaim(store, delivery);
    }
  }
}

async function deliver(
  tools: DeliveryContext,
  delivery: ClaimedDelivery,
  signal: AbortSignal,
): Promise<void> {
  const { store, clock, send, timeLimitMs, logger } = tools;
  const { id, webhookId, attempts, webhook } = delivery;
  const message = await readMessage(store, delivery);
  if (message === undefined) return failOrphanedDelivery(tools, delivery);
  const now = clock.now();
  const outcome = await attemptDelivery({
    webhook,
    vault: store.vault,
    message,
    send,
    now,
    timeLimitMs,
    signal,
  });
  const verdict = await recordOutcome(tools, delivery, outcome);
  const { status, error } = outcome;
  logDelivery(logger, verdict, { webhookId, deliveryId: id, attempts, status, error });
}

/** Undefined when what it tells of is no longer in the store. */
async function readMessage(
  { prisma }: Store,
  delivery: ClaimedDelivery,
): Promise<WebhookMessage | undefined> {
  const { changeId, eventId } = delivery;
  if (eventId > 0) {
    const event = await prisma.hubEvent.findUnique({ where: { id: eventId } });
    return event ? createEventMessage(delivery, event) : undefined;
  }
  const change = await prisma.templateChange.findUnique({ where: { id: changeId } });
  return change ? createChangeMessage(delivery, change) : undefined;
}

async function failOrphanedDelivery(
  { store, clock }: DeliveryContext,
  { id }: ClaimedDelivery,
): Promise<void> {
  const data = { failedAt: new Date(clock.now()), lastError: 'What it tells of is no longer in the store.' };
  await store.prisma.webhookDelivery.updateMany({ where: { id, deliveredAt: null }, data });
}

function logDelivery(logger: WebhookLogger, verdict: DeliveryDecision, fields: object): void {
  if (verdict === 'DELIVERED') logger.debug(fields, 'Webhook delivered');
  if (verdict === 'RETRY') logger.debug(fields, 'Webhook will be tried again');
  if (verdict === 'GIVEN_UP') logger.warn(fields, 'Webhook given up for this change');
  if (verdict === 'GONE') logger.warn(fields, 'Webhook deactivated: its receiver is gone');
}

/** What came of one try. */
export interface DeliveryOutcome {
  readonly delivered: boolean;
  /** The receiver's status; null when it gave no answer. */
  readonly status: number | null;
  /** Why it was not delivered, in words; null when it was. */
  readonly error: string | null;
}

/** One try of a message. */
export interface DeliveryAttempt {
  /** Its secret as it is in the store. */
  readonly webhook: { readonly url: string; readonly secret: string };
  readonly vault: Pick<Vault, 'decrypt'>;
  readonly message: WebhookMessage;
  readonly send: WebhookTransport;
  /** Epoch milliseconds. */
  readonly now: number;
  readonly timeLimitMs: number;
  readonly signal: AbortSignal;
}

/** The receiver's word for "never again". */
const goneStatus = 410;

/**
 * Signs and sends a message once. Rejects only with the signal's reason.
 * If the secret is not in `whsec_` format, its UTF-8 bytes are the signing key.
 *
 * @see https://www.standardwebhooks.com
 */
export async function attemptDelivery(attempt: DeliveryAttempt): Promise<DeliveryOutcome> {
  const { webhook, vault, message, send, now, timeLimitMs, signal } = attempt;
  try {
    const secret = vault.decrypt(webhook.secret);
    const signer = new Webhook(decodeStandardSecret(secret) ?? Buffer.from(secret), { format: 'raw' });
    const headers = {
      'webhook-id': message.id,
      'webhook-timestamp': String(Math.floor(now / 1000)),
      'webhook-signature': signer.sign(message.id, new Date(now), message.body),
      'x-template-hub-event': message.event,
    };
    const { status } = await send({ url: webhook.url, headers, body: message.body, timeLimitMs, signal });
    return outcomeFromStatus(status);
  } catch (error) {
    signal.throwIfAborted();
    return { delivered: false, status: null, error: describeError(error).slice(0, 500) };
  }
}

function outcomeFromStatus(status: number): DeliveryOutcome {
  if (status >= 200 && status < 300) return { delivered: true, status, error: null };
  return { delivered: false, status, error: describeStatus(status) };
}

function describeStatus(status: number): string {
  if (status === goneStatus) return 'The receiver answered 410: it is gone, and the webhook was deactivated.';
  if (status >= 300 && status < 400) {
    return `The receiver answered ${status}: redirects are not followed, give the webhook the final URL.`;
  }
  return `The receiver answered ${status}.`;
}

/** How failures are answered. */
export interface WebhookRetryPolicy extends Backoff {
  /** Tries before a delivery is given up. */
  readonly attempts: number;
}

/** What a try made of its delivery. */
export type DeliveryDecision = 'DELIVERED' | 'RETRY' | 'GIVEN_UP' | 'GONE';

/**
 * Writes down what came of a try. One whose claim ran out meanwhile, or whose webhook was moved, can still tell of its
 * success, of nothing else.
 */
async function recordOutcome(
  tools: DeliveryContext,
  delivery: ClaimedDelivery,
  outcome: DeliveryOutcome,
): Promise<DeliveryDecision> {
  const { store, clock } = tools;
  const now = new Date(clock.now());
  const told = { lastStatus: outcome.status, lastError: outcome.error };
  if (outcome.delivered) {
    await store.prisma.webhookDelivery.updateMany({
      where: { id: delivery.id, deliveredAt: null },
      data: { ...told, deliveredAt: now, failedAt: null, notBefore: null },
    });
    return 'DELIVERED';
  }
  const where = whereClaimed(delivery);
  if (outcome.status === goneStatus) {
    return store.transaction(async (database) => {
      const data = { ...told, failedAt: now, notBefore: null };
      const { count } = await database.webhookDelivery.updateMany({ where, data });
      if (count === 0) return 'RETRY';
      await deactivateWebhook(database, delivery.webhookId, now);
      return 'GONE';
    });
  }
  const next = scheduleRetry(tools, delivery.attempts);
  await store.prisma.webhookDelivery.updateMany({ where, data: { ...told, ...next } });
  return next.failedAt === null ? 'RETRY' : 'GIVEN_UP';
}

function scheduleRetry({ clock, random, retry }: DeliveryContext, attempts: number) {
  const now = clock.now();
  if (attempts >= retry.attempts) return { failedAt: new Date(now), notBefore: null };
  return { failedAt: null, notBefore: new Date(now + computeBackoff(attempts, retry, random)) };
}
