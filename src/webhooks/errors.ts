import { HubError } from '../lib/hub-error.ts';

export type WebhookErrorCode =
  | 'CLUSTER_NOT_FOUND'
  | 'IDEMPOTENCY_CONFLICT'
  | 'INVALID_INPUT'
  | 'LIMIT_REACHED'
  | 'WEBHOOK_NOT_FOUND';

/** Thrown when a webhook operation is rejected. The message never contains a secret. */
export class WebhookError extends HubError {
  declare readonly code: WebhookErrorCode;
  /** Path of the invalid input field, for example `['url']`. */
  readonly field: readonly string[];

  constructor(code: WebhookErrorCode, message: string, field: readonly string[] = []) {
    super(code, message);
    this.field = field;
  }
}

export function webhookNotFoundError(id: number): WebhookError {
  return new WebhookError(
    'WEBHOOK_NOT_FOUND',
    `Webhook ${id} does not exist. Run "template-hub webhook list" to see the webhook IDs.`,
    ['id'],
  );
}
