import { Agent as HttpAgent } from 'node:http';
import { Agent as HttpsAgent } from 'node:https';
import { isIP, type LookupFunction } from 'node:net';
import got, { RequestError } from 'got';
import { createCheckedLookup, type AddressRule, type HostResolver } from '../lib/address-rule.ts';
import { describeError, HubError } from '../lib/hub-error.ts';

export interface WebhookRequest {
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
  /** The time limit for sending the request and receiving the complete response, in milliseconds. */
  readonly timeLimitMs: number;
  readonly signal: AbortSignal;
}

/**
 * Sends a POST request and returns the HTTP status, including error statuses. Rejects on a network error or
 * timeout, or with the signal's reason if aborted.
 */
export type WebhookTransport = (request: WebhookRequest) => Promise<{ readonly status: number }>;

/** Maximum number of response bytes to read before closing the connection. */
const maxResponseBytes = 64 * 1024;

class AddressNotAllowedError extends HubError {
  constructor(address: string, host: string) {
    const subject = address === host ? address : `${host} resolves to ${address}, which`;
    super(
      'ADDRESS_NOT_ALLOWED',
      `${subject} is a private, loopback, link-local or reserved address, so nothing was sent. To allow deliveries to this host, add it to WEBHOOK_ALLOWED_HOSTS.`,
    );
  }
}

/**
 * Creates an HTTP transport that neither follows redirects nor retries. To prevent DNS rebinding, each
 * request opens a new connection to an address that has been checked against `rule`.
 */
export function createWebhookTransport(rule: AddressRule, lookUp?: HostResolver): WebhookTransport {
  const dnsLookup = createCheckedLookup((address, host) => checkAddress(rule, address, host), lookUp);
  return async (request) => {
    const host = new URL(request.url).hostname.replace(/^\[|\]$/g, '');
    // IP literals bypass the DNS lookup, so check them here.
    if (isIP(host) !== 0) checkAddress(rule, host, host);
    return post(request, dnsLookup);
  };
}

function checkAddress(rule: AddressRule, address: string, host: string): void {
  if (!rule(address, host)) throw new AddressNotAllowedError(address, host);
}

async function post(
  { url, headers, body, timeLimitMs, signal }: WebhookRequest,
  dnsLookup: LookupFunction,
): Promise<{ readonly status: number }> {
  const stream = got.stream.post(url, {
    headers: { 'user-agent': 'template-hub', 'content-type': 'application/json', ...headers },
    body,
    dnsLookup,
    // Use new agents, because a pooled connection would bypass the address check.
    agent: { http: new HttpAgent(), https: new HttpsAgent() },
    followRedirect: false,
    retry: { limit: 0 },
    throwHttpErrors: false,
    timeout: { request: timeLimitMs },
    signal,
  });
  try {
    let received = 0;
    for await (const chunk of stream) {
      received += Buffer.byteLength(chunk);
      if (received > maxResponseBytes) break;
    }
  } catch (error) {
    signal.throwIfAborted();
    throw new Error(describeFailure(error, timeLimitMs), { cause: error });
  }
  const status = stream.response?.statusCode;
  if (status === undefined) throw new Error('The receiver closed the connection without responding.');
  return { status };
}

function describeFailure(error: unknown, timeLimitMs: number): string {
  if (!(error instanceof RequestError)) return describeError(error);
  if (error.cause instanceof AddressNotAllowedError) return error.cause.message;
  if (error.code === 'ETIMEDOUT')
    return `The receiver did not send a complete response within ${timeLimitMs / 1000} s.`;
  return `The webhook request failed: ${error.message}`;
}
