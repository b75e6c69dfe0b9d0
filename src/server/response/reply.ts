import { hash } from 'node:crypto';
import type { Readable } from 'node:stream';
import type { FastifyReply } from 'fastify';
import { errorPageHeaders, renderErrorPage, wantsPage, type ErrorPage } from './error-page.ts';

/** A buffered HTTP response. */
export interface Reply {
  readonly status: number;
  /** Response headers, with lowercase names. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Buffer | string;
  /** What a person in a browser gets instead of the body. */
  readonly page?: ErrorPage;
}

/** A response that streams server-sent events. */
export interface EventStream {
  readonly headers: Reply['headers'];
  readonly body: AsyncIterable<Uint8Array>;
  /** Interrupts a subscription, which then closes its connection. The result of a mutation is still sent. */
  readonly end: () => void;
}

export function isReply(response: Reply | EventStream): response is Reply {
  return 'status' in response;
}

export const jsonContentType = 'application/json; charset=utf-8';

/** Header that forbids caching a response. */
export const noStore = { 'cache-control': 'no-store' };

/** Header that lets only the client cache a response, which it must revalidate with `If-None-Match`. */
export const revalidate = { 'cache-control': 'private, no-cache' };

/** Headers added to every response to prevent MIME sniffing and cross-origin embedding. */
export const securityHeaders: Readonly<Record<string, string>> = {
  'x-content-type-options': 'nosniff',
  'cross-origin-resource-policy': 'same-origin',
};

/** Creates a JSON response. It ends with a newline for compatibility with the legacy application. */
export function replyJson(status: number, value: unknown, headers: Reply['headers'] = {}): Reply {
  const body = `${JSON.stringify(value)}\n`;
  return { status, headers: { 'content-type': jsonContentType, ...headers }, body };
}

/** Creates a plain-text response with a trailing newline. */
export function replyText(status: number, text: string, headers: Reply['headers'] = {}): Reply {
  return { status, headers: { 'content-type': 'text/plain; charset=utf-8', ...headers }, body: `${text}\n` };
}

/** Creates a non-GraphQL error response: `{"error": "…"}`, or a page with that message. */
export function replyError(status: number, message: string, headers: Reply['headers'] = {}): Reply {
  return { ...replyJson(status, { error: message }, headers), page: { message } };
}

/** Returns the ETag that Fastify's plugin gives a body. The plugin hashes no response that already has one. */
export function computeEtag(body: Reply['body']): string {
  return `W/"${hash('sha1', body, 'base64')}"`;
}

/** Sends a response. Fastify's plugins then add the ETag and compress the body. */
export function sendReply(
  reply: FastifyReply,
  { status, headers, body, page }: Omit<Reply, 'body'> & { readonly body: Reply['body'] | Readable },
): FastifyReply {
  void reply.code(status).headers({ ...securityHeaders, 'x-request-id': reply.request.id, ...headers });
  if (page && wantsPage(reply.request))
    return reply.headers(errorPageHeaders).send(renderErrorPage(reply.request, status, page));
  return status === 204 ? reply.send() : reply.send(body);
}
