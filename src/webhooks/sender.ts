import { createWakeSignal } from '../lib/concurrency.ts';
import { deliverInOrder, type DeliveryContext, type WebhookRetryPolicy } from './delivery.ts';
import { retryFailedDeliveries } from './failures.ts';
import { enqueueDeliveries } from './fan-out.ts';
import { findDueWebhooks, maxRetryDelayMs, pruneDeliveries } from './outbox.ts';

export interface WebhookIntervals {
  /** The interval between database polls for new changes and pending deliveries. Defaults to 2 seconds. */
  readonly pollMs?: number;
  /** Timeout for one delivery attempt, including reading the response. Defaults to 10 seconds. */
  readonly timeLimitMs?: number;
  /** How long a server reserves a delivery. Must exceed `timeLimitMs`. Defaults to 30 seconds. */
  readonly claimMs?: number;
}

export interface WebhookSenderOptions extends Omit<DeliveryContext, 'retry' | 'timeLimitMs' | 'claimMs'> {
  /** Retry policy for failed deliveries. Default: 24 attempts, 5 s to 10 min apart (1 to 3 h in all). */
  readonly retry?: WebhookRetryPolicy;
  readonly intervals?: WebhookIntervals;
}

/**
 * Delivers changes and events to matching webhooks, in order and at least once. All state is in the database,
 * so several servers can run senders concurrently.
 */
export interface WebhookSender {
  /** Starts polling and resumes pending deliveries. */
  start(): void;
  /** Stops the sender. Deliveries in progress are aborted and retried when a sender next starts. */
  stop(): Promise<void>;
  /** Checks for pending webhook deliveries immediately instead of waiting for the next poll. */
  wake(): void;
}

const defaultRetry: WebhookRetryPolicy = { attempts: 24, firstMs: 5000, maxMs: maxRetryDelayMs };

const maxConcurrency = 8;

/** Creates a webhook sender. Call `start` to begin delivering. */
export function createWebhookSender(options: WebhookSenderOptions): WebhookSender {
  const { store, clock, logger, retry = defaultRetry, intervals = {} } = options;
  const { pollMs = 2000, timeLimitMs = 10_000, claimMs = 30_000 } = intervals;
  const context: DeliveryContext = { ...options, retry, timeLimitMs, claimMs };
  const wakeSignal = createWakeSignal(clock);
  /** The promises of the send operations in progress, keyed by webhook ID. */
  const inFlight = new Map<number, Promise<void>>();
  let maintainedAt = -Infinity;
  let run: { readonly end: AbortController; readonly done: Promise<void> } | undefined;
  return {
    start: () => {
      if (run) return;
      const end = new AbortController();
      run = { end, done: watch(end.signal) };
    },
    stop: async () => {
      run?.end.abort();
      await run?.done;
      run = undefined;
    },
    wake: wakeSignal.notify,
  };

  async function watch(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      await poll(signal);
      await wakeSignal.wait(pollMs, signal).catch((error: unknown) => {
        if (!signal.aborted) throw error;
      });
    }
    await Promise.all(inFlight.values());
  }

  /** Queues and dispatches deliveries. Failures are logged and retried at the next poll. */
  async function poll(signal: AbortSignal): Promise<void> {
    try {
      if (Math.abs(clock.now() - maintainedAt) >= maxRetryDelayMs) {
        await retryFailedDeliveries(store);
        await pruneDeliveries(store, clock.now());
        maintainedAt = clock.now();
      }
      await enqueueDeliveries({ store, clock });
      for (const webhookId of await findDueWebhooks(store, clock.now(), claimMs)) {
        if (inFlight.has(webhookId) || inFlight.size >= maxConcurrency || signal.aborted) continue;
        inFlight.set(webhookId, deliver(webhookId, signal));
      }
    } catch (error) {
      logger.warn({ err: error }, 'Failed to poll for webhook deliveries; will retry');
    }
  }

  async function deliver(webhookId: number, signal: AbortSignal): Promise<void> {
    try {
      await deliverInOrder(context, webhookId, signal);
      // Another webhook may be waiting for a free slot.
      wakeSignal.notify();
    } catch (error) {
      logger.warn({ err: error, webhookId }, 'Failed to process webhook deliveries; will retry');
    } finally {
      inFlight.delete(webhookId);
    }
  }
}
