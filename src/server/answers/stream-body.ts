import { once } from 'node:events';
import type { ServerResponse } from 'node:http';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { FastifyReply } from 'fastify';
import type { Clock } from '../../lib/clock.ts';
import { securityHeaders } from './reply.ts';

/** How long a client may take to read what was sent, milliseconds; a slower one is dropped. */
const drainLimit = 10_000;

/** An answer that is sent piece by piece. */
export interface StreamedAnswer {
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
  { headers, body }: StreamedAnswer,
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
      await send(response, piece, clock);
      if (response.destroyed) return;
    }
    response.end();
  } finally {
    if (!response.writableEnded) response.destroy();
  }
}

async function send(response: ServerResponse, piece: Uint8Array | string, clock: Clock): Promise<void> {
  if (response.destroyed || response.write(piece)) return;
  const read = new AbortController();
  await Promise.race([
    once(response, 'drain', { signal: read.signal }),
    once(response, 'close', { signal: read.signal }),
    waitQuietly(clock, drainLimit, read.signal),
  ]);
  read.abort();
  // A process that was busy for so long hears only now that its client has read.
  if (response.writableNeedDrain) await nextTurn();
  if (response.writableNeedDrain) response.destroy();
}

async function waitQuietly(clock: Clock, milliseconds: number, signal: AbortSignal): Promise<void> {
  try {
    await clock.sleep(milliseconds, signal);
  } catch (error) {
    if (!signal.aborted) throw error;
  }
}
