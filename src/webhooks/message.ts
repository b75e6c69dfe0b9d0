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
export function createChangeMessage(
  delivery: { readonly id: number; readonly webhookId: number },
  change: TemplateChange,
): WebhookMessage {
  const { id: databaseId, at, kind, clusterId, vmid, name, node, fromNode, runId, detail } = change;
  const details = {
    databaseId,
    at: at.toISOString(),
    kind,
    clusterId,
    vmid,
    name,
    node,
    fromNode,
    runId,
    detail,
  };
  return createMessage({
    id: String(delivery.id),
    webhookId: delivery.webhookId,
    event: kind,
    change: details,
  });
}

/** Builds the message for a cluster, run or family event. */
export function createEventMessage(
  delivery: { readonly id: number; readonly webhookId: number },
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
  return createMessage({
    id: String(delivery.id),
    webhookId: delivery.webhookId,
    event: kind,
    change: null,
    data,
  });
}

/** Builds an empty message for testing a receiver. */
export function createTestMessage(webhookId: number, now: number): WebhookMessage {
  return createMessage({ id: `test-${webhookId}-${now}`, webhookId, event: 'TEST', change: null });
}

interface MessageParts {
  readonly id: string;
  readonly webhookId: number;
  readonly event: string;
  readonly change: object | null;
  /** Event details. Omitted from change and test messages. */
  readonly data?: object;
}

function createMessage({ id, webhookId: webhook, event, change, data }: MessageParts): WebhookMessage {
  return { id, event, body: JSON.stringify({ delivery: id, webhook, event, change, data }) };
}
