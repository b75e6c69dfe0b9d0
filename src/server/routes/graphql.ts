import type { ServerResponse } from 'node:http';
import { Readable } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import type { CacheMiss } from '../../graphql/cache/recording.ts';
import type { ContextOptions, GraphqlContext } from '../../graphql/context.ts';
import type { Yoga } from '../../graphql/execution/yoga.ts';
import { sleepUnlessAborted, type Clock } from '../../lib/clock.ts';
import type { StreamGuard } from '../auth/stream-guard.ts';
import { bodyLimitOptions } from '../graphql/body-limit.ts';
import type { StreamLimiter } from '../limits.ts';
import { toPublicPath } from '../public-url.ts';
import type { ResponseCache } from '../response/cache.ts';
import {
  isReply,
  replyError,
  revalidate,
  sendReply,
  type EventStream,
  type Reply,
} from '../response/reply.ts';
import { rejectOtherMethods } from './methods.ts';

export interface GraphqlRouteOptions {
  readonly yoga: Yoga;
  readonly cache: ResponseCache;
  readonly clock: Clock;
  /** Signals server shutdown, which ends all streams. */
  readonly closing: AbortSignal;
  createContext(request: FastifyRequest, options: Partial<ContextOptions>): GraphqlContext;
  readonly streamGuard: StreamGuard;
  readonly streamLimiter: StreamLimiter;
  /** Whether to redirect browsers to GraphiQL. */
  readonly graphiql: boolean;
}

const allowedMethods = 'GET, HEAD, POST, OPTIONS';

/** Registers /graphql, which passes each request that the cache cannot serve to Yoga. */
export async function graphqlRoute(app: FastifyInstance, options: GraphqlRouteOptions): Promise<void> {
  const { yoga, clock, closing, streamGuard, streamLimiter } = options;
  const openStreams = new Map<FastifyReply, EventStream>();
  closing.addEventListener('abort', () => {
    for (const { end } of openStreams.values()) end();
  });

  async function handler(request: FastifyRequest, reply: FastifyReply) {
    if (options.graphiql && isBrowserNavigation(request))
      return sendReply(reply, redirectToGraphiql(request));
    const ended = new AbortController();
    reply.raw.once('close', () => {
      if (!reply.raw.writableFinished) ended.abort();
    });
    const init = toRequestInit(request);
    // The key has all that Yoga gets: the document, the operation's name and the variables are in the URL or the body.
    const key = JSON.stringify([request.scopeKey, request.url, init]);
    const response = await options.cache(key, (miss) => execute(reply, init, { ended, miss }));
    return isReply(response) ? sendReply(reply, response) : sendStream(reply, response);
  }

  async function execute(
    reply: FastifyReply,
    init: RequestInit,
    { ended, miss }: { ended: AbortController; miss: CacheMiss },
  ): Promise<Reply | EventStream> {
    const { request } = reply;
    const disconnect = () => {
      if (openStreams.has(reply)) reply.raw.destroy();
    };
    const hub = options.createContext(request, { ...miss, signal: ended.signal, disconnect });
    const response = await yoga.fetch(`http://localhost${request.url}`, init, { hub });
    const { status, body } = response;
    const headers = readHeaders(response);
    if (body && /^(text\/event-stream|multipart\/mixed)/.test(headers['content-type'] ?? ''))
      return { headers: { 'x-accel-buffering': 'no', ...headers }, body, end: () => ended.abort() };
    // Yoga can still fail after the execution, as it does for a media type that it cannot produce.
    if (status !== 200) miss.recording?.refuse();
    return { status, headers: { ...revalidate, ...headers }, body: await response.text() };
  }

  async function sendStream(reply: FastifyReply, stream: EventStream) {
    const { request } = reply;
    const { headers, body, end } = stream;
    if (request.method === 'HEAD' || reply.raw.destroyed) {
      await discardStream(stream);
      return sendReply(reply, { status: 200, headers, body: '' });
    }
    const releaseSlot = streamLimiter.take(request.caller, request.ip);
    if (!releaseSlot) {
      await discardStream(stream);
      return sendReply(reply, tooManyStreams);
    }
    const stopGuard = streamGuard.watch({ request, scopeKey: request.scopeKey, end });
    openStreams.set(reply, stream);
    if (closing.aborted) end();
    reply.raw.once('close', () => {
      openStreams.delete(reply);
      stopGuard();
      releaseSlot();
    });
    const events = Readable.from(body).on('pause', () => void disconnectIfStalled(reply.raw, clock));
    return sendReply(reply, { status: 200, headers, body: events });
  }

  app.get('/graphql', handler);
  app.post('/graphql', bodyLimitOptions, handler);
  const methods = ['PUT', 'PATCH', 'DELETE'];
  rejectOtherMethods(app, { url: '/graphql', methods, allowed: allowedMethods });
}

function redirectToGraphiql(request: FastifyRequest): Reply {
  return { status: 302, headers: { location: toPublicPath(request, '/graphiql'), vary: 'Accept' }, body: '' };
}

/** Disposes of an unsent stream. Reads one chunk first, because Yoga cannot clean up an unread stream. */
async function discardStream({ body, end }: EventStream): Promise<void> {
  end();
  const chunks = body[Symbol.asyncIterator]();
  await chunks.next();
  await chunks.return?.();
}

/** Maximum time to wait for a client to read an event. */
const drainTimeoutMs = 10_000;

/** Closes the connection of a client that does not catch up with its stream in time. */
async function disconnectIfStalled(response: ServerResponse, clock: Clock): Promise<void> {
  if (!response.writableNeedDrain) return;
  const resumed = new AbortController();
  const resume = () => resumed.abort();
  response.once('drain', resume).once('close', resume);
  await sleepUnlessAborted(clock, drainTimeoutMs, resumed.signal);
  // If the event loop was blocked until the timeout, a drain event may still be pending.
  await nextTurn();
  response.off('close', resume);
  if (!resumed.signal.aborted) response.destroy();
}

const tooManyStreams = replyError(429, 'Too many open streams. Close a stream or retry later.', {
  'retry-after': '5',
});

/** Detects browser navigation by `Accept: text/html`, which GraphQL clients do not send. */
function isBrowserNavigation({ method, headers, url }: FastifyRequest): boolean {
  return method !== 'POST' && url === '/graphql' && (headers.accept ?? '').includes('text/html');
}

/** Returns Yoga's response headers, without those that Fastify and Node set. */
function readHeaders(response: Response): Record<string, string> {
  const headers: Record<string, string> = {};
  response.headers.forEach((value, key) => {
    const name = key.toLowerCase();
    if (name !== 'content-length' && name !== 'connection') headers[name] = value;
  });
  // When it refuses malformed parameters, Yoga lists its own methods, which include QUERY.
  if (headers['allow'] && response.status !== 405) headers['allow'] = allowedMethods;
  return headers;
}

function toRequestInit({
  method,
  headers: { accept, 'content-type': type },
  body,
}: FastifyRequest): RequestInit {
  const headers = { ...(accept && { accept }), ...(type && { 'content-type': type }) };
  if (method !== 'POST') return { method: 'GET', headers };
  return { method, headers, body: Buffer.isBuffer(body) ? body.toString('utf8') : '' };
}
