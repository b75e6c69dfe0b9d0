import type { Webhook } from '../../prisma/types.ts';
import { assertUnchanged } from '../domain/confirmation.ts';
import { assertNoConflict } from '../domain/edits.ts';
import { detectWebhookFormat } from '../domain/webhook-format.ts';
import { explainUnknownCluster } from '../store/clusters.ts';
import type { Database } from '../store/database.ts';
import {
  validateIdempotencyKey,
  findIdempotentResult,
  saveIdempotentResult,
  type IdempotentRequest,
} from '../store/idempotency.ts';
import { attemptDelivery, type DeliveryContext, type DeliveryOutcome } from './delivery.ts';
import { WebhookError, webhookNotFoundError } from './errors.ts';
import { lockEventTables, readLatestCursors, serializeKinds } from './fan-out.ts';
import {
  changeDestination,
  createWebhookSchema,
  displayWebhookUrl,
  findFormatIssue,
  parseWebhookInput,
  updateWebhookSchema,
  type CreateWebhookInput,
  type UpdateWebhookInput,
} from './input.ts';
import { createTestMessage } from './message.ts';
import { deactivateWebhook, resetPendingDeliveries } from './outbox.ts';

export interface WebhookServiceOptions extends Pick<
  DeliveryContext,
  'store' | 'clock' | 'send' | 'getDashboardUrl'
> {
  /** Returns why no connection to a URL can be made. */
  readonly probe?: (url: string) => Promise<string | undefined>;
}

/** Manages webhooks. Methods throw `WebhookError` for invalid requests. */
export interface WebhookService {
  /** Creates a webhook that receives future changes and events. */
  create(request: CreateWebhookRequest): Promise<Webhook>;
  /** Updates a webhook. Reactivating a webhook does not deliver the events that it missed. */
  update(id: number, changes: UpdateWebhookInput): Promise<Webhook>;
  /** Returns why an active webhook cannot receive messages, as far as that shows without sending one. */
  check(webhook: Webhook): Promise<string | undefined>;
  /** Deletes a webhook and its deliveries. @throws {WebhookError} `WEBHOOK_NOT_FOUND` */
  remove(id: number, expectedUrl?: string | null): Promise<void>;
  /** Sends a signed test message and returns the result. @throws {WebhookError} `WEBHOOK_NOT_FOUND` */
  test(id: number, signal?: AbortSignal): Promise<DeliveryOutcome>;
}

export function createWebhookService(options: WebhookServiceOptions): WebhookService {
  const { store, probe } = options;
  return {
    create: (request) => createWebhook(options, request),
    update: (id, changes) => updateWebhook(options, id, changes),
    check: async (webhook) => {
      const issue = webhook.active ? (findFormatIssue(webhook) ?? (await probe?.(webhook.url))) : undefined;
      return issue && `Messages cannot be delivered: ${issue}`;
    },
    remove: async (id, expectedUrl) => {
      const url = displayWebhookUrl(await requireWebhook(store.prisma, id));
      assertUnchanged({ expectedDigest: expectedUrl }, url, `The URL of webhook ${id}`);
      const { count } = await store.prisma.webhook.deleteMany({ where: { id } });
      if (count === 0) throw webhookNotFoundError(id);
    },
    test: (id, signal) => testWebhook(options, id, signal),
  };
}

export interface CreateWebhookRequest extends CreateWebhookInput {
  /** The idempotency key. Repeating a request with the same key and input returns the existing webhook. */
  readonly idempotencyKey?: string;
}

async function createWebhook(
  options: WebhookServiceOptions,
  request: CreateWebhookRequest,
): Promise<Webhook> {
  const { idempotencyKey, ...input } = request;
  input.format ??= detectWebhookFormat(input.url);
  // People want to hear about problems, not about every replica.
  if ((input.format ?? 'JSON') !== 'JSON' && !input.kinds)
    input.events ??= ['PROBLEM_OPENED', 'PROBLEM_RESOLVED'];
  const { url, secret, format, kinds, events, clusterId } = parseWebhookInput(createWebhookSchema, input);
  const fields = { url, secret, kinds: serializeKinds(kinds), clusterId, ...(format && { format }) };
  // Omit empty `events`, so that the input hash matches stored idempotency keys whose input has no `events`.
  const data = events.length === 0 ? fields : { ...fields, events: serializeKinds(events) };
  const { store, clock } = options;
  if (idempotencyKey !== undefined) validateIdempotencyKey(idempotencyKey);
  return store.transaction(async (database) => {
    await lockEventTables(database, store.provider);
    await requireCluster(database, clusterId);
    const create = async () => {
      await requireRoom(database);
      const cursors = await readLatestCursors(database);
      return database.webhook.create({
        data: { ...data, secret: store.vault.encrypt(secret), ...cursors, createdAt: new Date(clock.now()) },
      });
    };
    if (idempotencyKey === undefined) return create();
    const key = `webhooks/${idempotencyKey}`;
    const keyed = { key, mutation: 'createWebhook', input: data, now: clock.now() };
    return createOnce(database, keyed, create);
  });
}

async function createOnce(
  database: Database,
  request: IdempotentRequest,
  create: () => Promise<Webhook>,
): Promise<Webhook> {
  const previous = await findIdempotentResult(database, request);
  if (previous && 'conflict' in previous) {
    const message = 'The idempotency key was already used with different input. Use a new key.';
    throw new WebhookError('IDEMPOTENCY_CONFLICT', message, ['idempotencyKey']);
  }
  if (previous === undefined) {
    const webhook = await create();
    await saveIdempotentResult(database, request, String(webhook.id));
    return webhook;
  }
  return requireWebhook(database, Number(previous.result));
}

/**
 * Updates a webhook. If the URL, format or secret changes, pending deliveries are retried immediately with the new
 * values.
 */
async function updateWebhook(
  { store, clock }: WebhookServiceOptions,
  id: number,
  changes: UpdateWebhookInput,
): Promise<Webhook> {
  const { expected, ...edit } = parseWebhookInput(updateWebhookSchema, changes);
  const { kinds, events, active, secret, ...others } = edit;
  return store.transaction(async (database) => {
    await lockEventTables(database, store.provider);
    const webhook = await requireWebhook(database, id);
    assertNoConflict(readShownFields(webhook), edit, expected);
    await requireCluster(database, others.clusterId);
    const isActivating = active === true && !webhook.active;
    if (active === false && webhook.active) await deactivateWebhook(database, id, new Date(clock.now()));
    const { url, format } = changeDestination(webhook, others);
    if (url !== webhook.url || format !== webhook.format || secret !== undefined)
      await resetPendingDeliveries(database, id);
    return database.webhook.update({
      where: { id },
      data: {
        ...others,
        url,
        format,
        secret: secret && store.vault.encrypt(secret),
        active,
        kinds: kinds && serializeKinds(kinds),
        events: events && serializeKinds(events),
        ...(isActivating && (await readLatestCursors(database))),
      },
    });
  });
}

function readShownFields({ url, format, clusterId, kinds, events }: Webhook) {
  const lists = { kinds: kinds.split(',').filter(Boolean), events: events.split(',').filter(Boolean) };
  return { url: displayWebhookUrl({ url, format }), format, clusterId, ...lists };
}

/** Timeout for a test message. Shorter than the delivery timeout, because a user is waiting. */
const testTimeoutMs = 5000;

/** Sends one test message without retries, even if the webhook is inactive. */
async function testWebhook(
  { store, clock, send, getDashboardUrl }: WebhookServiceOptions,
  id: number,
  signal = new AbortController().signal,
): Promise<DeliveryOutcome> {
  const webhook = await requireWebhook(store.prisma, id);
  const now = clock.now();
  const message = createTestMessage(id, now, { format: webhook.format, dashboardUrl: getDashboardUrl?.() });
  return attemptDelivery({
    webhook,
    vault: store.vault,
    message,
    send,
    now,
    timeLimitMs: testTimeoutMs,
    signal,
  });
}

async function requireWebhook(database: Database, id: number): Promise<Webhook> {
  const webhook = await database.webhook.findUnique({ where: { id } });
  if (webhook === null) throw webhookNotFoundError(id);
  return webhook;
}

/** Throws `CLUSTER_NOT_FOUND` if the given cluster does not exist. */
async function requireCluster(database: Database, clusterId: string | null | undefined): Promise<void> {
  if (clusterId === null || clusterId === undefined) return;
  const cluster = await database.cluster.findUnique({ where: { id: clusterId }, select: { id: true } });
  if (cluster === null) {
    const message = await explainUnknownCluster(database, clusterId);
    throw new WebhookError('CLUSTER_NOT_FOUND', message, ['clusterId']);
  }
}

/** Each event is stored and sent once per webhook. */
const maxWebhooks = 500;

async function requireRoom(database: Database): Promise<void> {
  if ((await database.webhook.count()) < maxWebhooks) return;
  const message = `There can be at most ${maxWebhooks} webhooks. Delete those that are no longer needed.`;
  throw new WebhookError('LIMIT_REACHED', message).suggest('template-hub webhook list');
}
