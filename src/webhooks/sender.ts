import type { Clock, Random } from '../lib/clock.ts';
import { createWakeSignal } from '../lib/concurrency.ts';
import type { Log } from '../lib/log.ts';
import type { Store } from '../store/store.ts';
import { deliverInOrder, type DeliveryContext, type WebhookRetryPolicy } from './delivery.ts';
import { enqueueDeliveries } from './fan-out.ts';
import { findDueWebhooks, pruneDeliveries } from './outbox.ts';
import type { WebhookTransport } from './transport.ts';

export interface WebhookIntervals {
  /** The interval between database polls for new changes and pending deliveries. Defaults to 2 seconds. */
  readonly pollMs?: number;
  /** Timeout for one delivery attempt, including reading the response. Defaults to 10 seconds. */
  readonly timeLimitMs?: number;
  /** How long a server reserves a delivery. Must exceed `timeLimitMs`. Defaults to 30 seconds. */
  readonly claimMs?: number;
}

export interface WebhookSenderOptions {
  readonly store: Store;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Log<'debug' | 'warn'>;
  readonly send: WebhookTransport;
  /** Returns the URL that notifications link to, ending with a slash. */
  readonly getDashboardUrl?: () => string | undefined;
  /** Retry policy for failed deliveries. Default: 12 attempts, 5 s to 1 h apart (about 3 h in all). */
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

const defaultRetry: WebhookRetryPolicy = { attempts: 12, firstMs: 5000, maxMs: 60 * 60 * 1000 };

const maxConcurrency = 8;

const pruneIntervalMs = 60 * 60 * 1000;

/** Creates a webhook sender. Call `start` to begin delivering. */
export function createWebhookSender(options: WebhookSenderOptions): WebhookSender {
  const { clock, retry = defaultRetry, intervals = {} } = options;
  const { pollMs = 2000, timeLimitMs = 10_000, claimMs = 30_000 } = intervals;
  const context: DeliveryContext = { ...options, retry, timeLimitMs, claimMs };
  const wakeSignal = createWakeSignal(clock);
  let run: { readonly end: AbortController; readonly done: Promise<void> } | undefined;
  return {
    start: () => {
      if (run) return;
      const end = new AbortController();
      run = { end, done: watch(new Dispatcher(context, end.signal, wakeSignal.notify), pollMs, end.signal) };
    },
    stop: async () => {
      run?.end.abort();
      await run?.done;
      run = undefined;
    },
    wake: wakeSignal.notify,
  };

  async function watch(dispatcher: Dispatcher, waitMs: number, signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      await dispatcher.poll();
      await wakeSignal.wait(waitMs, signal).catch((error: unknown) => {
        if (!signal.aborted) throw error;
      });
    }
    await dispatcher.finish();
  }
}

/** Queues and dispatches deliveries. Failures are logged and retried at the next poll. */
class Dispatcher {
  readonly #context: DeliveryContext;
  readonly #signal: AbortSignal;
  /** Called when sending to a webhook has finished, so that sending to another webhook can start. */
  readonly #onFree: () => void;
  /** The promises of the send operations in progress, keyed by webhook ID. */
  readonly #inFlight = new Map<number, Promise<void>>();
  #nextPrune = 0;

  constructor(context: DeliveryContext, signal: AbortSignal, onFree: () => void) {
    this.#context = context;
    this.#signal = signal;
    this.#onFree = onFree;
  }

  async poll(): Promise<void> {
    const { store, clock, logger } = this.#context;
    try {
      await this.#prune();
      await enqueueDeliveries({ store, clock });
      for (const webhookId of await findDueWebhooks(store, clock.now())) this.#dispatch(webhookId);
    } catch (error) {
      logger.warn({ err: error }, 'Failed to poll for webhook deliveries; will retry');
    }
  }

  async finish(): Promise<void> {
    await Promise.all(this.#inFlight.values());
  }

  #dispatch(webhookId: number): void {
    if (this.#inFlight.has(webhookId) || this.#inFlight.size >= maxConcurrency || this.#signal.aborted)
      return;
    this.#inFlight.set(webhookId, this.#deliver(webhookId));
  }

  async #deliver(webhookId: number): Promise<void> {
    try {
      await deliverInOrder(this.#context, webhookId, this.#signal);
      this.#onFree();
    } catch (error) {
      this.#context.logger.warn(
        { err: error, webhookId },
        'Failed to process webhook deliveries; will retry',
      );
    } finally {
      this.#inFlight.delete(webhookId);
    }
  }

  async #prune(): Promise<void> {
    const { store, clock } = this.#context;
    if (clock.now() < this.#nextPrune) return;
    await pruneDeliveries(store, clock.now());
    this.#nextPrune = clock.now() + pruneIntervalMs;
  }
}
