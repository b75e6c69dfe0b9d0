import { Webhook } from 'standardwebhooks';
import type { WebhookFormat } from '../../prisma/types.ts';
import { computeBackoff, type Backoff } from '../lib/backoff.ts';
import type { Clock, Random } from '../lib/clock.ts';
import { describeError } from '../lib/hub-error.ts';
import type { Log } from '../lib/log.ts';
import { parseRetryAfter } from '../lib/retry-after.ts';
import type { Vault } from '../lib/vault.ts';
import type { Store } from '../store/store.ts';
import { decodeStandardSecret } from './input.ts';
import { createChangeMessage, createEventMessage, type WebhookMessage } from './message.ts';
import {
  claimNextDelivery,
  deactivateWebhook,
  holdDeliveries,
  maxRetryAfterMs,
  releaseClaim,
  whereClaimed,
  type ClaimedDelivery,
} from './outbox.ts';
import { describeRefusal, isReceiverGone } from './refusals.ts';
import type { WebhookTransport } from './transport.ts';

export interface DeliveryContext {
  readonly store: Store;
  readonly clock: Clock;
  readonly random: Random;
  readonly retry: WebhookRetryPolicy;
  readonly send: WebhookTransport;
  /** Returns the URL that notifications link to, ending with a slash. */
  readonly getDashboardUrl?: () => string | undefined;
  readonly logger: Log<'debug' | 'warn'>;
  /** The timeout for each webhook delivery attempt, in milliseconds. */
  readonly timeLimitMs: number;
  /** How long a server has the exclusive right to send a delivery after claiming it. */
  readonly claimMs: number;
}

/** Sends the deliveries that are due for a webhook, one at a time and oldest first. */
export async function deliverInOrder(
  context: DeliveryContext,
  webhookId: number,
  signal: AbortSignal,
): Promise<void> {
  const { store, clock, claimMs } = context;
  while (!signal.aborted) {
    const delivery = await claimNextDelivery(store, { webhookId, now: clock.now(), claimMs });
    if (delivery === undefined) return;
    try {
      await deliver(context, delivery, signal);
    } catch (error) {
      if (!signal.aborted) throw error;
      await releaseClaim(store, delivery);
    }
  }
}

async function deliver(
  context: DeliveryContext,
  delivery: ClaimedDelivery,
  signal: AbortSignal,
): Promise<void> {
  const { store, clock, send, timeLimitMs, logger } = context;
  const { id, webhookId, attempts, webhook } = delivery;
  const message = await readMessage(context, delivery);
  if (message === undefined) {
    const lastError = 'The delivery was not sent because its event has been deleted from the database.';
    // Without attempts, the delivery is neither retried nor counted against the receiver.
    const data = { failedAt: new Date(clock.now()), lastError, attempts: 0 };
    await store.prisma.webhookDelivery.updateMany({ where: { id, deliveredAt: null }, data });
    return;
  }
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
  const decision = await recordOutcome(context, delivery, outcome);
  const { status, error } = outcome;
  logDelivery(logger, decision, { webhookId, deliveryId: id, attempts, status, error });
}

/** Builds the message for a delivery. Returns undefined if its change or event has been deleted. */
async function readMessage(
  { store: { prisma }, getDashboardUrl }: DeliveryContext,
  delivery: ClaimedDelivery,
): Promise<WebhookMessage | undefined> {
  const { id, webhookId, changeId, eventId, webhook } = delivery;
  const target = { id, webhookId, format: webhook.format, dashboardUrl: getDashboardUrl?.() };
  if (eventId > 0) {
    const event = await prisma.hubEvent.findUnique({ where: { id: eventId } });
    return event ? createEventMessage(target, event) : undefined;
  }
  const change = await prisma.templateChange.findUnique({ where: { id: changeId } });
  return change ? createChangeMessage(target, change) : undefined;
}

function logDelivery(logger: Log<'debug' | 'warn'>, decision: DeliveryDecision, fields: object): void {
  if (decision === 'DELIVERED') logger.debug(fields, 'Webhook delivered');
  if (decision === 'RETRY') logger.debug(fields, 'Webhook delivery failed; will retry');
  if (decision === 'FAILED')
    logger.warn(fields, 'Webhook delivery failed repeatedly; continuing with the next message');
  if (decision === 'GONE') logger.warn(fields, 'Webhook deactivated because its receiver is gone');
}

/** The result of one delivery attempt. */
export interface DeliveryOutcome {
  readonly delivered: boolean;
  /** HTTP status, or null if no response was received. */
  readonly status: number | null;
  /** Error message, or null on success. */
  readonly error: string | null;
  /** How long the receiver wants no further request, in milliseconds. */
  readonly retryAfterMs?: number;
}

export interface DeliveryAttempt {
  /** The target webhook. `secret` is the stored, encrypted value. */
  readonly webhook: { readonly url: string; readonly secret: string; readonly format?: WebhookFormat };
  readonly vault: Pick<Vault, 'decrypt'>;
  readonly message: WebhookMessage;
  readonly send: WebhookTransport;
  /** The current time in epoch milliseconds. */
  readonly now: number;
  readonly timeLimitMs: number;
  readonly signal: AbortSignal;
}

/**
 * Signs a message and makes one attempt to send it. Delivery failures are returned as an outcome; the promise
 * rejects only if `signal` aborts. A secret without the `whsec_` format is used as a raw UTF-8 key.
 *
 * @see https://www.standardwebhooks.com
 */
export async function attemptDelivery(attempt: DeliveryAttempt): Promise<DeliveryOutcome> {
  const { webhook, vault, message, send, now, timeLimitMs, signal } = attempt;
  try {
    const secret = vault.decrypt(webhook.secret);
    const signer = new Webhook(decodeStandardSecret(secret) ?? Buffer.from(secret), { format: 'raw' });
    const url = new URL(webhook.url);
    // In a header, the token stays out of the access logs of proxies.
    const token = webhook.format === 'GOTIFY' && url.searchParams.get('token');
    if (token) url.searchParams.delete('token');
    const headers = {
      ...(token && { 'x-gotify-key': token }),
      ...message.headers,
      'webhook-id': message.id,
      'webhook-timestamp': String(Math.floor(now / 1000)),
      'webhook-signature': signer.sign(message.id, new Date(now), message.body),
      'x-template-hub-event': message.event,
    };
    const response = await send({ url: url.href, headers, body: message.body, timeLimitMs, signal });
    const { status, retryAfter } = response;
    if (status >= 200 && status < 300) return { delivered: true, status, error: null };
    const error = describeRefusal(response, { url: webhook.url, secret });
    return {
      delivered: false,
      status,
      error,
      retryAfterMs: parseRetryAfter(retryAfter, now, maxRetryAfterMs),
    };
  } catch (error) {
    signal.throwIfAborted();
    return { delivered: false, status: null, error: describeError(error).slice(0, 500) };
  }
}

export interface WebhookRetryPolicy extends Backoff {
  /** Maximum number of attempts per delivery. */
  readonly attempts: number;
}

export type DeliveryDecision = 'DELIVERED' | 'RETRY' | 'FAILED' | 'GONE';

/**
 * Records the result of a delivery attempt. A failure is ignored if this server has lost its claim on the
 * delivery, or if the webhook's URL, format or secret has changed.
 */
async function recordOutcome(
  context: DeliveryContext,
  delivery: ClaimedDelivery,
  outcome: DeliveryOutcome,
): Promise<DeliveryDecision> {
  const { store, clock } = context;
  const now = new Date(clock.now());
  const lastResult = { lastStatus: outcome.status, lastError: outcome.error };
  if (outcome.delivered) {
    await store.prisma.webhookDelivery.updateMany({
      where: { id: delivery.id, deliveredAt: null },
      data: { ...lastResult, deliveredAt: now, failedAt: null, notBefore: null },
    });
    if (delivery.webhook.retryAfter) await holdDeliveries(store.prisma, delivery.webhookId, null);
    return 'DELIVERED';
  }
  const where = whereClaimed(delivery);
  if (isReceiverGone(delivery.webhook, outcome.status)) {
    return store.transaction(async (database) => {
      const lastError = `The webhook was deactivated. ${outcome.error}`;
      const data = { ...lastResult, lastError, failedAt: now, notBefore: null };
      const { count } = await database.webhookDelivery.updateMany({ where, data });
      if (count === 0) return 'RETRY';
      await deactivateWebhook(database, delivery.webhookId, now);
      return 'GONE';
    });
  }
  const { retryAfterMs = 0 } = outcome;
  const data = { ...lastResult, ...scheduleRetry(context, delivery.attempts, retryAfterMs) };
  await store.transaction(async (database) => {
    const { count } = await database.webhookDelivery.updateMany({ where, data });
    const until = retryAfterMs > 0 ? new Date(now.getTime() + retryAfterMs) : null;
    if (count > 0 && (until ?? delivery.webhook.retryAfter))
      await holdDeliveries(database, delivery.webhookId, until);
  });
  // Further attempts come from `retryFailedDeliveries`, and would repeat the warning.
  return delivery.attempts === context.retry.attempts ? 'FAILED' : 'RETRY';
}

function scheduleRetry({ clock, random, retry }: DeliveryContext, attempts: number, minDelayMs: number) {
  const now = clock.now();
  if (attempts >= retry.attempts) return { failedAt: new Date(now), notBefore: null };
  const delayMs = Math.max(minDelayMs, computeBackoff(attempts, retry, random));
  return { failedAt: null, notBefore: new Date(now + delayMs) };
}
