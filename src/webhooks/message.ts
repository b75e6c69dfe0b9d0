import type { HubEvent, TemplateChange, WebhookFormat } from '../../prisma/types.ts';
import {
  describeChange,
  describeEvent,
  formatNotification,
  parseEventProblem,
  testNotification,
  type Notification,
} from './notification.ts';

export interface WebhookMessage {
  /** The `webhook-id` header, identical across retries. */
  readonly id: string;
  /** The `X-Template-Hub-Event` header: the change or event kind, or TEST. */
  readonly event: string;
  /** The request body, identical across retries. */
  readonly body: string;
  /** Additional headers that the webhook's format requires. */
  readonly headers?: Readonly<Record<string, string>>;
}

/** Determines how a message is presented. The default is JSON. */
interface Presentation {
  readonly format?: WebhookFormat;
  /** The base URL for links in notifications. */
  readonly dashboardUrl?: string;
}

/**
 * Builds the message for a template change. Includes only immutable fields, so that retries send the same
 * body.
 */
export function createChangeMessage(delivery: DeliveryRef, change: TemplateChange): WebhookMessage {
  const { id: databaseId, at, kind, clusterId, vmid, name, node, fromNode, runId, detail } = change;
  return createMessage(delivery, kind, describeChange(change), {
    change: { databaseId, at: at.toISOString(), kind, clusterId, vmid, name, node, fromNode, runId, detail },
  });
}

/** Builds the webhook message for an event, such as a finished run or an unreachable cluster. */
export function createEventMessage(delivery: DeliveryRef, event: HubEvent): WebhookMessage {
  const {
    id: databaseId,
    at,
    kind,
    clusterId,
    runId,
    outcome,
    code,
    family,
    version,
    channel,
    message,
  } = event;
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
    ...(kind.startsWith('PROBLEM_') && { problem: parseEventProblem(event) }),
  };
  return createMessage(delivery, kind, describeEvent({ ...event, message }), { change: null, data });
}

/** Builds a message for testing a receiver. */
export function createTestMessage(
  webhookId: number,
  now: number,
  presentation?: Presentation,
): WebhookMessage {
  return createMessage(
    { id: `test-${webhookId}-${now}`, webhookId, ...presentation },
    'TEST',
    testNotification,
    { change: null },
  );
}

interface DeliveryRef extends Presentation {
  readonly id: number | string;
  readonly webhookId: number;
}

function createMessage(
  delivery: DeliveryRef,
  event: string,
  notification: Notification,
  payload: { change: object | null; data?: object },
): WebhookMessage {
  const id = String(delivery.id);
  const { format = 'JSON', dashboardUrl } = delivery;
  if (format !== 'JSON') return { id, event, ...formatNotification(format, notification, dashboardUrl) };
  return {
    id,
    event,
    body: JSON.stringify({ delivery: id, webhook: delivery.webhookId, event, ...payload }),
  };
}
