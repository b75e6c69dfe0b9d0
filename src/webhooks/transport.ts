import { once } from 'node:events';
import { Agent as HttpAgent } from 'node:http';
import { Agent as HttpsAgent } from 'node:https';
import { connect, isIP, type LookupFunction } from 'node:net';
import { connect as connectTls } from 'node:tls';
import type { RequestError } from 'got';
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

export interface WebhookResponse {
  readonly status: number;
  /** The start of the body, if the status is 400 or higher. */
  readonly body?: string;
  /** The `Retry-After` header. */
  readonly retryAfter?: string;
}

/**
 * Sends a POST request and returns the response, including error statuses. Rejects on a network error or
 * timeout, or with the signal's reason if aborted.
 */
export type WebhookTransport = (request: WebhookRequest) => Promise<WebhookResponse>;

/** Maximum number of response bytes to read before closing the connection. */
const maxResponseBytes = 64 * 1024;

class AddressNotAllowedError extends HubError {
  constructor(address: string, host: string) {
    const subject = address === host ? address : `${host} resolves to ${address}, which`;
    super(
      'ADDRESS_NOT_ALLOWED',
      `${subject} is a private, loopback, link-local or reserved address, so nothing is sent. To allow deliveries to this host, add it to WEBHOOK_ALLOWED_HOSTS.`,
    );
  }
}

/**
 * Creates an HTTP transport that neither follows redirects nor retries. To prevent DNS rebinding, each
 * request opens a new connection to an address that has been checked against `rule`.
 */
export function createWebhookTransport(rule: AddressRule, lookUp?: HostResolver): WebhookTransport {
  return async (request) => post(request, guardHost(rule, request.url, lookUp).lookup);
}

const probeTimeoutMs = 3000;

/** Connects to a receiver as a delivery would, but sends no request. Returns why that failed, if it did. */
export async function probeReceiver(rule: AddressRule, url: string): Promise<string | undefined> {
  const { protocol, port, host: endpoint } = new URL(url);
  const isSecure = protocol === 'https:';
  const signal = AbortSignal.timeout(probeTimeoutMs);
  try {
    const options = { ...guardHost(rule, url), port: Number(port || (isSecure ? 443 : 80)) };
    const servername = isIP(options.host) ? undefined : options.host;
    const socket = isSecure ? connectTls({ ...options, servername }) : connect(options);
    await once(socket, isSecure ? 'secureConnect' : 'connect', { signal }).finally(() => socket.destroy());
    return undefined;
  } catch (error) {
    if (error instanceof AddressNotAllowedError) return error.message;
    // A host with several addresses fails with one error for each.
    const cause: unknown = error instanceof AggregateError ? error.errors[0] : error;
    const reason = signal.aborted
      ? `no answer within ${probeTimeoutMs / 1000} s`
      : describeError(cause).trim();
    return `The connection to ${endpoint} failed (${reason}). Check the URL and the receiver.`;
  }
}

/** Returns the host of a URL, and a DNS lookup that enforces `rule`. */
function guardHost(rule: AddressRule, url: string, lookUp?: HostResolver) {
  const host = new URL(url).hostname.replace(/^\[|\]$/g, '');
  // IP literals bypass the DNS lookup, so check them here.
  if (isIP(host) !== 0) checkAddress(rule, host, host);
  return { host, lookup: createCheckedLookup((address, name) => checkAddress(rule, address, name), lookUp) };
}

function checkAddress(rule: AddressRule, address: string, host: string): void {
  if (!rule(address, host)) throw new AddressNotAllowedError(address, host);
}

async function post(
  { url, headers, body, timeLimitMs, signal }: WebhookRequest,
  dnsLookup: LookupFunction,
): Promise<WebhookResponse> {
  // Loaded on first use, because most commands send no webhook.
  const { default: got, RequestError } = await import('got');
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
  const chunks: Buffer[] = [];
  try {
    let received = 0;
    for await (const chunk of stream) {
      chunks.push(chunk);
      received += Buffer.byteLength(chunk);
      if (received > maxResponseBytes) break;
    }
  } catch (error) {
    signal.throwIfAborted();
    const message =
      error instanceof RequestError ? describeFailure(error, timeLimitMs) : describeError(error);
    throw new Error(message, { cause: error });
  }
  const status = stream.response?.statusCode;
  if (status === undefined) throw new Error('The receiver closed the connection without responding.');
  const text = status >= 400 ? Buffer.concat(chunks).toString('utf8', 0, maxResponseBytes) : '';
  return { status, body: text || undefined, retryAfter: stream.response?.headers['retry-after'] };
}

function describeFailure(error: RequestError, timeLimitMs: number): string {
  if (error.cause instanceof AddressNotAllowedError) return error.cause.message;
  if (error.code === 'ETIMEDOUT')
    return `The receiver did not send a complete response within ${timeLimitMs / 1000} s.`;
  return `The webhook request failed: ${error.message}`;
}
