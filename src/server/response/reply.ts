import { hash } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';

/** A buffered HTTP response. */
export interface Reply {
  readonly status: number;
  /** Response headers, with lowercase names. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Buffer | string;
}

export const jsonContentType = 'application/json; charset=utf-8';

/** Header that forbids caching a response. */
export const noStore = { 'cache-control': 'no-store' };

/** Headers added to every response to prevent MIME sniffing and cross-origin embedding. */
export const securityHeaders: Readonly<Record<string, string>> = {
  'x-content-type-options': 'nosniff',
  'cross-origin-resource-policy': 'same-origin',
};

/** Creates a JSON response. It ends with a newline for compatibility with the legacy application. */
export function replyJson(status: number, value: unknown, headers: Reply['headers'] = {}): Reply {
  return replyJsonText(status, JSON.stringify(value), headers);
}

/** Creates a response from serialized JSON. */
export function replyJsonText(status: number, json: string, headers: Reply['headers'] = {}): Reply {
  return { status, headers: { 'content-type': jsonContentType, ...headers }, body: `${json}\n` };
}

/** Creates a plain-text response with a trailing newline. */
export function replyText(status: number, text: string, headers: Reply['headers'] = {}): Reply {
  return { status, headers: { 'content-type': 'text/plain; charset=utf-8', ...headers }, body: `${text}\n` };
}

/** Creates a non-GraphQL error response: `{"error": "…"}`. */
export function replyError(status: number, message: string, headers: Reply['headers'] = {}): Reply {
  return replyJson(status, { error: message }, headers);
}

/** Computes a strong ETag from the body. */
export function computeEtag(body: Buffer | string): string {
  return `"${hash('sha256', body, 'base64url').slice(0, 27)}"`;
}

/** Converts a response to 304 if its ETag matches `If-None-Match`. */
export function applyIfNoneMatch(reply: Reply, headers: IncomingHttpHeaders): Reply {
  const condition = headers['if-none-match'];
  const { etag } = reply.headers;
  if (condition === undefined || etag === undefined || reply.status !== 200) return reply;
  const tags = condition.split(',').map((tag) => tag.trim().replace(/^W\//, ''));
  if (condition.trim() !== '*' && !tags.includes(etag.replace(/^W\//, ''))) return reply;
  const { 'content-type': _type, 'content-encoding': _encoding, ...remaining } = reply.headers;
  return { status: 304, headers: remaining, body: '' };
}
