import { once } from 'node:events';
import type { ServerResponse } from 'node:http';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { FastifyReply } from 'fastify';
import { sleepUnlessAborted, type Clock } from '../../lib/clock.ts';
import { negotiateEncoding, compressBody, isCompressible, withEncodingHeaders } from './compression.ts';
import { applyIfNoneMatch, securityHeaders, type Reply } from './reply.ts';

/** Sends a response, honoring `Accept-Encoding` and `If-None-Match`. */
export function sendReply(reply: FastifyReply, response: Reply): FastifyReply {
  const requestHeaders = reply.request.headers;
  const canCompress = isCompressible(response);
  const encoding = canCompress ? negotiateEncoding(requestHeaders['accept-encoding']) : undefined;
  const labelled = canCompress
    ? { ...response, headers: withEncodingHeaders(response.headers, encoding) }
    : response;
  const { status, headers, body } = applyIfNoneMatch(labelled, requestHeaders);
  void reply.code(status).headers({ ...securityHeaders, 'x-request-id': reply.request.id, ...headers });
  if (status === 304 || status === 204) return reply.send();
  return reply.send(encoding ? compressBody(body, encoding) : body);
}

/** A response prepared for `node:http`, so that it can be written repeatedly at low cost. */
export interface SerializedReply {
  readonly status: number;
  /** A flat list of alternating header names and values. */
  readonly headers: readonly string[];
  /** The body bytes as a latin1 string. Undefined if the status forbids a body. */
  readonly body: string | undefined;
}

/**
 * Serializes a response for `node:http`. The body is converted to a string so that Node can send the headers
 * and body in a single write.
 */
export function serializeReply({ status, headers, body }: Reply): SerializedReply {
  const list = Object.entries({ ...securityHeaders, ...headers }).flat();
  if (status === 204 || status === 304) return { status, headers: list, body: undefined };
  const bytes = Buffer.from(body);
  list.push('content-length', String(bytes.length));
  return { status, headers: list, body: bytes.toString('latin1') };
}

/** Writes a response, omitting the body for HEAD requests. */
export function writeSerializedReply(
  response: ServerResponse,
  { status, headers, body }: SerializedReply,
): void {
  response.writeHead(status, [...headers]);
  if (body === undefined || response.req.method === 'HEAD') response.end();
  else response.end(body, 'latin1');
}

/** Maximum time to wait for a client to read a chunk before closing the connection. */
const drainTimeoutMs = 10_000;

export interface StreamedReply {
  /** Response headers, with lowercase names. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: AsyncIterable<Uint8Array | string>;
}

/** Streams a response with backpressure. For HEAD requests, the body is not consumed. */
export async function streamBody(
  reply: FastifyReply,
  { headers, body }: StreamedReply,
  clock: Clock,
): Promise<void> {
  reply.hijack();
  const { raw: response, request } = reply;
  response.writeHead(200, { ...securityHeaders, 'x-request-id': request.id, ...headers });
  if (request.method === 'HEAD') {
    response.end();
    return;
  }
  response.flushHeaders();
  try {
    for await (const chunk of body) {
      await writeChunk(response, chunk, clock);
      if (response.destroyed) return;
    }
    response.end();
  } finally {
    if (!response.writableEnded) response.destroy();
  }
}

async function writeChunk(response: ServerResponse, chunk: Uint8Array | string, clock: Clock): Promise<void> {
  if (response.destroyed || response.write(chunk)) return;
  const read = new AbortController();
  await Promise.race([
    once(response, 'drain', { signal: read.signal }),
    once(response, 'close', { signal: read.signal }),
    sleepUnlessAborted(clock, drainTimeoutMs, read.signal),
  ]);
  read.abort();
  // If the event loop was blocked until the timeout, a drain event may still be pending.
  if (response.writableNeedDrain) await nextTurn();
  if (response.writableNeedDrain) response.destroy();
}

/** Returns a signal that aborts if the client disconnects before the response is complete. */
export function createDisconnectSignal({ raw }: FastifyReply): AbortSignal {
  const disconnected = new AbortController();
  raw.once('close', () => {
    if (!raw.writableFinished) disconnected.abort();
  });
  return disconnected.signal;
}
