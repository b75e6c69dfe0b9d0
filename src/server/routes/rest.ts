import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import type { GraphqlContext } from '../../graphql/context.ts';
import type { Executor } from '../../graphql/execution/executor.ts';
import type { Clock } from '../../lib/clock.ts';
import { describeRestApi } from '../../rest/openapi.ts';
import { createRestRoutes, type RestRoute } from '../../rest/routes.ts';
import { responseCacheKey, type ResponseCache, type CacheableReply } from '../cache/response-cache.ts';
import { splitUrl } from '../paths.ts';
import { toPublicPath } from '../public-url.ts';
import {
  computeEtag,
  jsonContentType,
  replyJson,
  replyJsonText,
  replyText,
  type Reply,
} from '../response/reply.ts';
import { createDisconnectSignal, sendReply, streamBody } from '../response/writer.ts';
import { addReadOnlyRoute } from './methods.ts';

export interface RestRouteOptions {
  readonly executor: Executor;
  readonly cache: ResponseCache;
  readonly clock: Clock;
  createContext(request: FastifyRequest, signal: AbortSignal): GraphqlContext;
}

/** A streamed response, which is never cached. */
interface ChunkedResponse {
  readonly chunks: AsyncIterable<string>;
}

/** Registers the /api routes. Successful responses are cached until the underlying data changes. */
export async function restRoutes(app: FastifyInstance, options: RestRouteOptions): Promise<void> {
  const { list, nodes, stats, byName, channel } = createRestRoutes(options.executor);
  const serve = (url: string, route: RestRoute) =>
    addReadOnlyRoute(app, url, async (request, reply) => {
      const response = await options.cache.compute<ChunkedResponse>(responseCacheKey(request), () =>
        executeRoute(route, { request, reply, options }),
      );
      if (!('chunks' in response)) return sendReply(reply, response);
      const body = endWithNewline(response.chunks);
      await streamBody(reply, { headers: { 'content-type': jsonContentType }, body }, options.clock);
      return reply;
    });
  serve('/api/templates', list);
  serve('/api/templates/nodes', nodes);
  serve('/api/templates/stats', stats);
  serve('/api/templates/by-name/:name', byName);
  serve('/api/families/:family/channels/:channel', channel);
}

async function executeRoute(
  route: RestRoute,
  { request, reply, options }: { request: FastifyRequest; reply: FastifyReply; options: RestRouteOptions },
): Promise<CacheableReply | ChunkedResponse> {
  const signal = createDisconnectSignal(reply);
  const context = options.createContext(request, signal);
  const { accept } = request.headers;
  const result = await route.handle({ ...splitUrl(request.url), accept, context, signal });
  const { status, json, headers, text } = result;
  if (typeof json !== 'string') return { chunks: json };
  const response =
    text === undefined ? replyJsonText(status, json, headers) : replyText(status, text, headers);
  return { ...response, cacheable: status === 200 && route.models.length > 0, models: route.models };
}

/** Appends a newline for compatibility with the legacy application. */
async function* endWithNewline(chunks: AsyncIterable<string>): AsyncGenerator<string> {
  yield* chunks;
  yield '\n';
}

/** Registers /openapi.json. The document is generated on the first request and reused. */
export async function openapiRoute(app: FastifyInstance): Promise<void> {
  let reply: Reply | undefined;
  addReadOnlyRoute(
    app,
    '/openapi.json',
    (request) => (reply ??= createOpenapiReply(toPublicPath(request, '/'))),
  );
}

function createOpenapiReply(basePath: string): Reply {
  const document = describeRestApi(basePath);
  const etag = computeEtag(JSON.stringify(document));
  return replyJson(200, document, { 'cache-control': 'private, no-cache', etag });
}
