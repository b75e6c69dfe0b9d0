import type { FastifyInstance, FastifyRequest } from 'fastify';
import type { ContextOptions, GraphqlContext } from '../../graphql/context.ts';
import { executeDocument, type Yoga } from '../../graphql/execution/yoga.ts';
import { describeRestApi } from '../../rest/openapi.ts';
import { ParameterError } from '../../rest/parameters.ts';
import { restRoutes, type RestResponse, type RestRoute } from '../../rest/routes.ts';
import { splitUrl } from '../paths.ts';
import { toPublicPath } from '../public-url.ts';
import type { ResponseCache } from '../response/cache.ts';
import {
  jsonContentType,
  replyError,
  replyJson,
  replyText,
  revalidate,
  type Reply,
} from '../response/reply.ts';
import { addReadOnlyRoute } from './methods.ts';

export interface RestRouteOptions {
  readonly yoga: Yoga;
  readonly cache: ResponseCache;
  createContext(request: FastifyRequest, options: Partial<ContextOptions>): GraphqlContext;
}

/** Registers the /api routes. */
export async function apiRoutes(app: FastifyInstance, options: RestRouteOptions): Promise<void> {
  for (const [url, route] of Object.entries(restRoutes))
    addReadOnlyRoute(app, url, async (request) => {
      try {
        return await respond(route, request, options);
      } catch (error) {
        if (error instanceof ParameterError) return replyError(400, error.message);
        throw error;
      }
    });
}

function respond(route: RestRoute, request: FastifyRequest, options: RestRouteOptions): Promise<Reply> {
  const { input, load } = route.read({ ...splitUrl(request.url), accept: request.headers.accept });
  // The key has the parsed input rather than the URL, so that other spellings cannot multiply a large response.
  const key = JSON.stringify([request.scopeKey, request.routeOptions.url, input]);
  // A client's disconnect does not cancel the load, because other requests may be waiting for it.
  return options.cache(key, async (miss) => {
    const context = options.createContext(request, { ...miss, allowsUnknownClusters: true });
    return toReply(
      await load((source, variables) => executeDocument(options.yoga, { source, variables, context })),
    );
  });
}

function toReply({ status, json, text, ...response }: RestResponse): Reply {
  const headers = { ...revalidate, ...response.headers };
  if (text !== undefined) return replyText(status, text, headers);
  // The legacy application also ended with a newline.
  return { status, headers: { 'content-type': jsonContentType, ...headers }, body: `${json}\n` };
}

/** Registers /openapi.json. The document is generated on the first request and reused. */
export async function openapiRoute(app: FastifyInstance): Promise<void> {
  let reply: Reply | undefined;
  addReadOnlyRoute(
    app,
    '/openapi.json',
    (request) => (reply ??= replyJson(200, describeRestApi(toPublicPath(request, '/')), revalidate)),
  );
}
