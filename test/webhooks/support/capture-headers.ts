import { attemptDelivery } from '../../../src/webhooks/delivery.ts';
import type { WebhookMessage } from '../../../src/webhooks/message.ts';

/** Returns the headers that a delivery attempt sends at `now` (epoch milliseconds). */
export async function captureHeaders(
  message: WebhookMessage,
  secret: string,
  now: number,
): Promise<Record<string, string>> {
  let captured = {};
  await attemptDelivery({
    webhook: { url: 'http://127.0.0.1/hook', secret },
    vault: { decrypt: (stored) => stored },
    send: async ({ headers }) => {
      captured = headers;
      return { status: 204 };
    },
    message,
    now,
    timeLimitMs: 1000,
    signal: new AbortController().signal,
  });
  return captured;
}
