import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import type { GraphqlContext } from '../../graphql/context.ts';
import type { Clock } from '../../lib/clock.ts';
import type { StreamGuard } from '../auth/stream-guard.ts';
import type { YogaContext } from '../graphql/executor-plugin.ts';
import type { HubYoga } from '../graphql/yoga.ts';
import type { StreamLimiter } from '../limits.ts';
import { toPublicPath } from '../public-url.ts';
import { replyError, type Reply } from '../response/reply.ts';
import { createDisconnectSignal, sendReply, streamBody, type StreamedReply } from '../response/writer.ts';
import { rejectOtherMethods } from './methods.ts';

export interface GraphqlRouteOptions {
  readonly yoga: HubYoga;
  readonly clock: Clock;
  /** Signals server shutdown, which ends all streams. */
  readonly closing: AbortSignal;
  createContext(request: FastifyRequest, signal: AbortSignal): GraphqlContext;
  readonly streamGuard: StreamGuard;
  readonly streamLimiter: StreamLimiter;
  /** Whether to redirect browsers to GraphiQL. */
  readonly graphiql: boolean;
}

/** A response that streams server-sent events. */
interface EventStream extends StreamedReply {
  /** Ends the subscription, so that the client receives `complete`. */
  end(): void;
}

/** Registers /graphql, which delegates to Yoga and caches eligible responses. */
export async function graphqlRoute(app: FastifyInstance, options: GraphqlRouteOptions): Promise<void> {
  const handler = async (request: FastifyRequest, reply: FastifyReply) => {
    if (options.graphiql && isBrowserNavigation(request))
      return sendReply(reply, redirectToGraphiql(request));
    const signal = createDisconnectSignal(reply);
    const response = await fetchFromYoga(request, signal, options);
    if (!('end' in response)) return sendReply(reply, response);
    const releaseSlot = options.streamLimiter.take(request.caller, request.ip);
    if (!releaseSlot || request.method === 'HEAD') await discardStream(response);
    if (!releaseSlot) return sendReply(reply, tooManyStreams);
    const stopGuard = options.streamGuard.watch({ request, scopeKey: request.scopeKey, end: response.end });
    try {
      await streamBody(reply, response, options.clock);
    } finally {
      stopGuard();
      releaseSlot();
    }
    return reply;
  };
  app.get('/graphql', handler);
  app.post('/graphql', handler);
  const methods = ['PUT', 'PATCH', 'DELETE'];
  rejectOtherMethods(app, { url: '/graphql', methods, allowed: 'GET, HEAD, POST, OPTIONS' });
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

const tooManyStreams = replyError(429, 'Too many open streams. Close a stream or retry later.', {
  'retry-after': '5',
});

/** Detects browser navigation by `Accept: text/html`, which GraphQL clients do not send. */
function isBrowserNavigation({ method, headers, url }: FastifyRequest): boolean {
  return method !== 'POST' && url === '/graphql' && (headers.accept ?? '').includes('text/html');
}

async function fetchFromYoga(
  request: FastifyRequest,
  signal: AbortSignal,
  { yoga, createContext, closing }: GraphqlRouteOptions,
): Promise<Reply | EventStream> {
  const context = createContext(request, signal);
  const yogaContext: YogaContext = { hub: { context, closing } };
  const response = await yoga.fetch(`http://localhost${request.url}`, toRequestInit(request), yogaContext);
  const headers: Record<string, string> = {};
  response.headers.forEach((value, key) => {
    const name = key.toLowerCase();
    // These headers are set when the response is sent, possibly compressed or from the cache.
    if (name !== 'content-length' && name !== 'connection') headers[name] = value;
  });
  const { ended, cost } = yogaContext.hub;
  if (/^(text\/event-stream|multipart\/mixed)/.test(headers['content-type'] ?? '') && response.body)
    return {
      headers: { 'x-accel-buffering': 'no', ...headers },
      body: response.body,
      end: () => ended?.abort(),
    };
  if (cost !== undefined) headers['x-query-cost'] = String(cost);
  return { status: response.status, headers, body: await response.text() };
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
