import { once } from 'node:events';
import type { ServerResponse } from 'node:http';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { FastifyReply } from 'fastify';
import type { Clock } from '../../lib/clock.ts';
import { negotiateEncoding, compressBody, isCompressible, withEncodingHeaders } from './compression.ts';
import { applyIfNoneMatch, securityHeaders, type Reply } from './reply.ts';

/** Sends a reply in fewer bytes where the client takes them, or 304 where it has the reply already. */
export function sendReply(reply: FastifyReply, given: Reply): FastifyReply {
  const asked = reply.request.headers;
  const canShrink = isCompressible(given);
  const encoding = canShrink ? negotiateEncoding(asked['accept-encoding']) : undefined;
  const labelled = canShrink ? { ...given, headers: withEncodingHeaders(given.headers, encoding) } : given;
  const { status, headers, body } = applyIfNoneMatch(labelled, asked);
  void reply.code(status).headers({ ...securityHeaders, 'x-request-id': reply.request.id, ...headers });
  if (status === 304 || status === 204) return reply.send();
  return reply.send(encoding ? compressBody(body, encoding) : body);
}

/** A reply as node:http takes it. What is written again and again is made ready once. */
export interface SerializedReply {
  readonly status: number;
  /** Names and values in turn. */
  readonly headers: readonly string[];
  /** The body's bytes, one character each; absent where the status forbids a body. */
  readonly body: string | undefined;
}

/**
 * Makes a reply ready to be written. Its body is a text of its bytes: Node writes headers and such a text at once, but
 * headers and a Buffer one after the other.
 */
export function serializeReply({ status, headers, body }: Reply): SerializedReply {
  const list = Object.entries({ ...securityHeaders, ...headers }).flat();
  if (status === 204 || status === 304) return { status, headers: list, body: undefined };
  const bytes = Buffer.from(body);
  list.push('content-length', String(bytes.length));
  return { status, headers: list, body: bytes.toString('latin1') };
}

/** Writes a reply; for HEAD without its body. */
export function writeSerializedReply(
  response: ServerResponse,
  { status, headers, body }: SerializedReply,
): void {
  response.writeHead(status, [...headers]);
  if (body === undefined || response.req.method === 'HEAD') response.end();
  else response.end(body, 'latin1');
}

/** How long a client may take to read what was sent, milliseconds; a slower one is dropped. */
const drainTimeoutMs = 10_000;

/** An answer that is sent piece by piece. */
export interface StreamedReply {
  /** Lower-case names. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: AsyncIterable<Uint8Array | string>;
}

/**
 * Writes an answer piece by piece. The next piece is only asked for when the client has read the last one; for HEAD none
 * is.
 */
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
    for await (const piece of body) {
      await writeChunk(response, piece, clock);
      if (response.destroyed) return;
    }
    response.end();
  } finally {
    if (!response.writableEnded) response.destroy();
  }
}

async function writeChunk(response: ServerResponse, piece: Uint8Array | string, clock: Clock): Promise<void> {
  if (response.destroyed || response.write(piece)) return;
  const read = new AbortController();
  await Promise.race([
    once(response, 'drain', { signal: read.signal }),
    once(response, 'close', { signal: read.signal }),
    sleepUnlessAborted(clock, drainTimeoutMs, read.signal),
  ]);
  read.abort();
  // A process that was busy for so long hears only now that its client has read.
  if (response.writableNeedDrain) await nextTurn();
  if (response.writableNeedDrain) response.destroy();
}

async function sleepUnlessAborted(clock: Clock, milliseconds: number, signal: AbortSignal): Promise<void> {
  try {
    await clock.sleep(milliseconds, signal);
  } catch (error) {
    if (!signal.aborted) throw error;
  }
}

/** Makes the signal that is aborted when the client of a reply goes before the answer is complete. */
export function createDisconnectSignal({ raw }: FastifyReply): AbortSignal {
  const gone = new AbortController();
  raw.once('close', () => {
    if (!raw.writableFinished) gone.abort();
  });
  return gone.signal;
}
