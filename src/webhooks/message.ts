import type { HubEvent, TemplateChange } from '../../prisma/generated/sqlite/client.ts';

export interface WebhookMessage {
  /** The `webhook-id` header, identical across retries. */
  readonly id: string;
  /** The `X-Template-Hub-Event` header: the change or event kind, or TEST. */
  readonly event: string;
  /** The JSON payload, identical across retries. */
  readonly body: string;
}

/**
 * Builds the message for a template change. Includes only immutable fields, so that retries send the same
 * body.
 */
export function createChangeMessage(delivery: DeliveryRef, change: TemplateChange): WebhookMessage {
  const { id: databaseId, at, kind, clusterId, vmid, name, node, fromNode, runId, detail } = change;
  return createMessage(delivery, kind, {
    change: { databaseId, at: at.toISOString(), kind, clusterId, vmid, name, node, fromNode, runId, detail },
  });
}

/** Builds the webhook message for an event, such as a finished run or an unreachable cluster. */
export function createEventMessage(
  delivery: DeliveryRef,
  { id: databaseId, at, kind, clusterId, runId, outcome, code, message, family, version, channel }: HubEvent,
): WebhookMessage {
  const data = {
    databaseId,
    at: at.toISOString(),
    kind,
    clusterId,
    runId,
    outcome,
    code,
    message,
    ...(family === null ? {} : { family, version, channel }),
  };
  return createMessage(delivery, kind, { change: null, data });
}

/** Builds an empty message for testing a receiver. */
export function createTestMessage(webhookId: number, now: number): WebhookMessage {
  return createMessage({ id: `test-${webhookId}-${now}`, webhookId }, 'TEST', { change: null });
}

interface DeliveryRef {
  readonly id: number | string;
  readonly webhookId: number;
}

function createMessage(
  delivery: DeliveryRef,
  event: string,
  payload: { change: object | null; data?: object },
): WebhookMessage {
  const id = String(delivery.id);
  return {
    id,
    event,
    body: JSON.stringify({ delivery: id, webhook: delivery.webhookId, event, ...payload }),
  };
}
