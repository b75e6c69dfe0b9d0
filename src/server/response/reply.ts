import { hash } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';

/** What a route answers. */
export interface Reply {
  readonly status: number;
  /** Lower-case names. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Buffer | string;
}

/** Content type of plain JSON answers. */
export const jsonContentType = 'application/json; charset=utf-8';

/** Header that forbids caching a response. */
export const noStore = { 'cache-control': 'no-store' };

/** Headers of every answer: nothing of this server is to be taken for another type, or read into another site's page. */
export const securityHeaders: Readonly<Record<string, string>> = {
  'x-content-type-options': 'nosniff',
  'cross-origin-resource-policy': 'same-origin',
};

/** A JSON answer. It ends with a newline, as the predecessor's did. */
export function replyJson(
  status: number,
  value: unknown,
  headers: Readonly<Record<string, string>> = {},
): Reply {
  return replyJsonText(status, JSON.stringify(value), headers);
}

/** The same of what is JSON already. */
export function replyJsonText(
  status: number,
  json: string,
  headers: Readonly<Record<string, string>> = {},
): Reply {
  return { status, headers: { 'content-type': jsonContentType, ...headers }, body: `${json}\n` };
}

/** A line of plain text. */
export function replyText(
  status: number,
  text: string,
  headers: Readonly<Record<string, string>> = {},
): Reply {
  return { status, headers: { 'content-type': 'text/plain; charset=utf-8', ...headers }, body: `${text}\n` };
}

/** An error outside GraphQL: `{"error": "…"}`. */
export function replyError(
  status: number,
  message: string,
  headers: Readonly<Record<string, string>> = {},
): Reply {
  return replyJson(status, { error: message }, headers);
}

/** A strong ETag of a body: equal bodies have equal ones. */
export function computeEtag(body: Buffer | string): string {
  return `"${hash('sha256', body, 'base64url').slice(0, 27)}"`;
}

/** 304 when the client says that it has the answer already. */
export function applyIfNoneMatch(reply: Reply, headers: IncomingHttpHeaders): Reply {
  const wanted = headers['if-none-match'];
  const { etag } = reply.headers;
  if (wanted === undefined || etag === undefined || reply.status !== 200) return reply;
  const tags = wanted.split(',').map((one) => one.trim().replace(/^W\//, ''));
  if (wanted.trim() !== '*' && !tags.includes(etag.replace(/^W\//, ''))) return reply;
  const { 'content-type': _type, 'content-encoding': _encoding, ...kept } = reply.headers;
  return { status: 304, headers: kept, body: '' };
}
