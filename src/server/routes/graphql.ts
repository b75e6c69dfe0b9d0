import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import type { GraphqlContext } from '../../graphql/context.ts';
import type { Clock } from '../../lib/clock.ts';
import type { StreamGuard } from '../auth/stream-guard.ts';
import { responseCacheKey, type ResponseCache, type CacheableReply } from '../cache/response-cache.ts';
import type { YogaContext } from '../graphql/executor-plugin.ts';
import type { HubYoga } from '../graphql/yoga.ts';
import type { StreamLimiter } from '../limits.ts';
import { replyError, type Reply } from '../response/reply.ts';
import { createDisconnectSignal, sendReply, streamBody, type StreamedReply } from '../response/writer.ts';
import { rejectOtherMethods } from './methods.ts';

/** What the GraphQL route is made of. */
export interface GraphqlRouteOptions {
  readonly yoga: HubYoga;
  readonly cache: ResponseCache;
  readonly clock: Clock;
  /** Aborted when the server closes: streams end. */
  readonly closing: AbortSignal;
  createContext(request: FastifyRequest, signal: AbortSignal): GraphqlContext;
  /** Ends streams whose caller may no longer see them. */
  readonly streamGuard: StreamGuard;
  readonly streamLimiter: StreamLimiter;
  /** Whether browsers are sent to GraphiQL. */
  readonly graphiql: boolean;
}

/** A stream of server-sent events instead of a whole answer. */
interface EventStream extends StreamedReply {
  /** Ends what is watched, so that the client hears `complete`. */
  end(): void;
}

/** /graphql: what yoga answers, kept where it may be. */
export async function graphqlRoute(app: FastifyInstance, options: GraphqlRouteOptions): Promise<void> {
  const answer = async (request: FastifyRequest, reply: FastifyReply) => {
    if (options.graphiql && isBrowserNavigation(request)) return sendReply(reply, graphiqlRedirect);
    const signal = createDisconnectSignal(reply);
    const given = await options.cache.compute<EventStream>(responseCacheKey(request), () =>
      fetchFromYoga(request, signal, options),
    );
    if (!('end' in given)) return sendReply(reply, given);
    const leave = options.streamLimiter.take(request.caller, request.ip);
    if (!leave || request.method === 'HEAD') await discardStream(given);
    if (!leave) return sendReply(reply, tooManyStreams);
    const release = options.streamGuard.watch({ request, scopeKey: request.scopeKey, end: given.end });
    try {
      await streamBody(reply, given, options.clock);
    } finally {
      release();
      leave();
    }
    return reply;
  };
  app.get('/graphql', answer);
  app.post('/graphql', answer);
  const methods = ['PUT', 'PATCH', 'DELETE'];
  rejectOtherMethods(app, { url: '/graphql', methods, allowed: 'GET, HEAD, POST, OPTIONS' });
}

const graphiqlRedirect: Reply = { status: 302, headers: { location: '/graphiql', vary: 'Accept' }, body: '' };

/** Ends a stream that nobody is sent. It has to begin before yoga can end it. */
async function discardStream({ body, end }: EventStream): Promise<void> {
  end();
  const pieces = body[Symbol.asyncIterator]();
  await pieces.next();
  await pieces.return?.();
}

const tooManyStreams = replyError(429, 'too many streams are open: end one, or ask again later', {
  'retry-after': '5',
});

/** Browsers name text/html when somebody types an address; clients of GraphQL do not. */
function isBrowserNavigation({ method, headers, url }: FastifyRequest): boolean {
  return method !== 'POST' && url === '/graphql' && (headers.accept ?? '').includes('text/html');
}

async function fetchFromYoga(
  request: FastifyRequest,
  signal: AbortSignal,
  { yoga, createContext, closing }: GraphqlRouteOptions,
): Promise<CacheableReply | EventStream> {
  const context = createContext(request, signal);
  const asked: YogaContext = { hub: { context, closing, keep: false, models: [] } };
  const response = await yoga.fetch(`http://localhost${request.url}`, toRequestInit(request), asked);
  const headers: Record<string, string> = {};
  response.headers.forEach((value, key) => {
    const name = key.toLowerCase();
    // These headers are set when the response is sent, possibly compressed or from the cache.
    if (name !== 'content-length' && name !== 'connection') headers[name] = value;
  });
  const { keep, models, ended, cost } = asked.hub;
  if (/^(text\/event-stream|multipart\/mixed)/.test(headers['content-type'] ?? '') && response.body)
    return {
      headers: { 'x-accel-buffering': 'no', ...headers },
      body: response.body,
      end: () => ended?.abort(),
    };
  const told = cost === undefined ? headers : { ...headers, 'x-query-cost': String(cost) };
  return { status: response.status, headers: told, body: await response.text(), keep, models };
}

/** Passes on only the parts of a request that Yoga needs. */
function toRequestInit({
  method,
  headers: { accept, 'content-type': type },
  body,
}: FastifyRequest): RequestInit {
  const headers = { ...(accept && { accept }), ...(type && { 'content-type': type }) };
  if (method !== 'POST') return { method: 'GET', headers };
  return { method, headers, body: Buffer.isBuffer(body) ? body.toString('utf8') : '' };
}
