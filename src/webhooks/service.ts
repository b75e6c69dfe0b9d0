import type { Webhook } from '../../prisma/generated/sqlite/client.ts';
import type { Clock } from '../lib/clock.ts';
import { explainUnknownCluster } from '../store/clusters.ts';
import type { Database } from '../store/database.ts';
import {
  validateIdempotencyKey,
  findIdempotentResult,
  saveIdempotentResult,
  type IdempotentRequest,
} from '../store/idempotency.ts';
import type { Store } from '../store/store.ts';
import { attemptDelivery, type DeliveryOutcome } from './delivery.ts';
import { WebhookError, webhookNotFoundError } from './errors.ts';
import { lockEventTables, readLatestCursors, serializeKinds } from './fan-out.ts';
import {
  createWebhookSchema,
  parseWebhookInput,
  updateWebhookSchema,
  type CreateWebhookInput,
  type UpdateWebhookInput,
} from './input.ts';
import { createTestMessage } from './message.ts';
import { deactivateWebhook, resetPendingDeliveries } from './outbox.ts';
import type { WebhookTransport } from './transport.ts';

/** What the service's functions need. */
export interface WebhookServiceOptions {
  readonly store: Store;
  readonly clock: Clock;
  readonly send: WebhookTransport;
}

/** What administrators do with webhooks. Every refusal is a WebhookError. */
export interface WebhookService {
  /** A webhook for changes from now on. @throws WebhookError */
  create(request: CreateWebhookRequest): Promise<Webhook>;
  /** Changes what is given. Switched off, it misses what happens; switched on, it is told of what happens then. */
  update(id: number, changes: UpdateWebhookInput): Promise<Webhook>;
  /** Deletes it with its deliveries. @throws WebhookError WEBHOOK_NOT_FOUND */
  remove(id: number): Promise<void>;
  /** Sends a signed test message at once, and says what came of it. @throws WebhookError WEBHOOK_NOT_FOUND */
  test(id: number, signal?: AbortSignal): Promise<DeliveryOutcome>;
}

/** Makes the service. */
export function createWebhookService(tools: WebhookServiceOptions): WebhookService {
  const { store } = tools;
  return {
    create: (request) => createWebhook(tools, request),
    update: (id, changes) => updateWebhook(tools, id, changes),
    remove: async (id) => {
      const { count } = await store.prisma.webhook.deleteMany({ where: { id } });
      if (count === 0) throw webhookNotFoundError(id);
    },
    test: (id, signal) => testWebhook(tools, id, signal),
  };
}

/** What is asked for. */
export interface CreateWebhookRequest extends CreateWebhookInput {
  /** The same key with the same input gives the first webhook again. */
  readonly idempotencyKey?: string;
}

/** Makes a webhook that is told of what happens from now on. */
async function createWebhook(tools: WebhookServiceOptions, request: CreateWebhookRequest): Promise<Webhook> {
  const { idempotencyKey, ...input } = request;
  const { url, secret, kinds, events, clusterId } = parseWebhookInput(createWebhookSchema, input);
  const asked = { url, secret, kinds: serializeKinds(kinds), clusterId };
  // Without events the same as before there were any, so that older keys are known again.
  const data = events.length === 0 ? asked : { ...asked, events: serializeKinds(events) };
  const { store, clock } = tools;
  if (idempotencyKey !== undefined) validateIdempotencyKey(idempotencyKey);
  return store.transaction(async (database) => {
    await lockEventTables(database, store.provider);
    await requireCluster(database, clusterId);
    const create = async () => {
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
  const known = await findIdempotentResult(database, request);
  if (known && 'conflict' in known) {
    const message = 'The idempotency key was used for another webhook; take a new one.';
    throw new WebhookError('IDEMPOTENCY_CONFLICT', message, ['idempotencyKey']);
  }
  if (known === undefined) {
    const webhook = await create();
    await saveIdempotentResult(database, request, String(webhook.id));
    return webhook;
  }
  const id = Number(known.result);
  const webhook = await database.webhook.findUnique({ where: { id } });
  if (webhook === null) throw webhookNotFoundError(id);
  return webhook;
}

/** Changes a webhook. What is queued already goes to its new URL, signed with its new secret, and does so at once. */
async function updateWebhook(
  { store, clock }: WebhookServiceOptions,
  id: number,
  changes: UpdateWebhookInput,
): Promise<Webhook> {
  const { kinds, events, active, secret, ...others } = parseWebhookInput(updateWebhookSchema, changes);
  return store.transaction(async (database) => {
    await lockEventTables(database, store.provider);
    const webhook = await database.webhook.findUnique({ where: { id } });
    if (webhook === null) throw webhookNotFoundError(id);
    await requireCluster(database, others.clusterId);
    const starts = active === true && !webhook.active;
    if (active === false && webhook.active) await deactivateWebhook(database, id, new Date(clock.now()));
    const moves = others.url !== undefined && others.url !== webhook.url;
    if (moves || secret !== undefined) await resetPendingDeliveries(database, id);
    return database.webhook.update({
      where: { id },
      data: {
        ...others,
        secret: secret && store.vault.encrypt(secret),
        active,
        kinds: kinds && serializeKinds(kinds),
        events: events && serializeKinds(events),
        ...(starts && (await readLatestCursors(database))),
      },
    });
  });
}

/** For a test, milliseconds: somebody waits for the answer. */
const testTimeoutMs = 5000;

/** Sends a test message to a webhook, active or not; it is not tried again. */
async function testWebhook(
  { store, clock, send }: WebhookServiceOptions,
  id: number,
  signal = new AbortController().signal,
): Promise<DeliveryOutcome> {
  const webhook = await store.prisma.webhook.findUnique({ where: { id } });
  if (webhook === null) throw webhookNotFoundError(id);
  const now = clock.now();
  const message = createTestMessage(id, now);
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

/** @throws WebhookError CLUSTER_NOT_FOUND when a cluster is named that is not there. */
async function requireCluster(
  database: Pick<Database, 'cluster'>,
  clusterId: string | null | undefined,
): Promise<void> {
  if (clusterId === null || clusterId === undefined) return;
  const cluster = await database.cluster.findUnique({ where: { id: clusterId }, select: { id: true } });
  if (cluster === null) {
    const message = await explainUnknownCluster(database, clusterId);
    throw new WebhookError('CLUSTER_NOT_FOUND', message, ['clusterId']);
  }
}
