import { randomUUID } from 'node:crypto';
import type { ServerOptions } from 'node:http';
import { constants } from 'node:zlib';
import compress from '@fastify/compress';
import etag from '@fastify/etag';
import fastify, { type FastifyInstance, type FastifyRequest } from 'fastify';
import { LRUCache } from 'lru-cache';
import { Registry } from 'prom-client';
import { getAccessScope, isHubAdmin, type Caller } from '../access/caller.ts';
import { defaultLimits, type ServerTlsConfig } from '../config/config.ts';
import { createContext, type ContextOptions } from '../graphql/context.ts';
import { maxRequestBytes } from '../graphql/execution/input-limits.ts';
import { createServerState } from '../graphql/server-state.ts';
import { createMigrationCheck } from '../store/migrations.ts';
import { createScopedStore } from '../store/scoped-store.ts';
import type { Store } from '../store/store.ts';
import { installCors } from './auth/cors.ts';
import { installAuthentication } from './auth/hooks.ts';
import { createStreamGuard } from './auth/stream-guard.ts';
import {
  handleClientError,
  handleFrameworkError,
  installErrorHandlers,
  notFoundReply,
} from './error-handlers.ts';
import { createServerYoga } from './graphql/yoga.ts';
import { createRateLimiter, createStreamLimiter } from './limits.ts';
import { createServerMetrics } from './metrics/server-metrics.ts';
import { createStoreMetrics } from './metrics/store-metrics.ts';
import type { HubServerOptions } from './options.ts';
import { toPublicPath, toRoutePath } from './public-url.ts';
import { createResponseCache } from './response/cache.ts';
import { sendReply } from './response/reply.ts';
import { authRoutes } from './routes/auth.ts';
import { dashboardRoute, findDashboard } from './routes/dashboard.ts';
import { graphiqlRoute } from './routes/graphiql.ts';
import { graphqlRoute } from './routes/graphql.ts';
import { healthRoutes } from './routes/health.ts';
import { metricsRoute } from './routes/metrics.ts';
import { apiRoutes, openapiRoute } from './routes/rest.ts';
import { traceRequests } from './tracing.ts';

/** Size of the response cache. A list of 50,000 templates takes about 13 MB. */
const defaultCacheBytes = 24_000_000;
/** Maximum length of a percent-encoded path parameter. */
const maxParamLength = 8000;

/**
 * Creates the Fastify application. Hooks run in the order they are installed. Aborting `closing` ends all
 * streams.
 */
export function createHttpApp(options: HubServerOptions, closing: AbortSignal): FastifyInstance {
  const { settings, store, services, logger, clock } = options;
  const app = createFastify(settings);
  const registry = options.registry ?? new Registry();
  const storeMetrics = createStoreMetrics({ store, clock, logger, registry });
  const metrics = createServerMetrics(registry, storeMetrics.refresh);
  const probes = { store, services, clock, checkMigrations: createMigrationCheck(store) };
  installRawBodyParser(app);
  installEncoding(app);
  installErrorHandlers(app, logger);
  metrics.install(app);
  traceRequests(app);
  installCors(app, options);
  const limits = settings.perMinute ?? defaultLimits.perMinute;
  const mutations = createRateLimiter(limits.mutations, clock);
  const requests = createRateLimiter(limits.requests, clock);
  const { authenticate, audit, sessions, oidc } = installAuthentication(app, options, requests);

  const graphiql = settings.graphiql ?? true;
  const isDemo = settings.demoExample !== undefined;
  const server = createServerState({ store, clock, graphiql, isDemo, settings: settings.displayedSettings });
  const storeFor = createScopedStoreCache(store);
  const createContextFor =
    (unlimited: boolean) => (request: FastifyRequest, extra: Partial<ContextOptions>) =>
      createContext({
        caller: request.caller,
        clientAddress: request.ip,
        requestId: request.id,
        audit,
        unlimited,
        trigger: 'MUTATION',
        ...extra,
        store: storeFor(request.caller),
        services,
        clock,
        server,
      });

  const yoga = createServerYoga(options, mutations);
  const cache = createResponseCache({
    revision: store.revision,
    clock,
    maxBytes: settings.cacheBytes ?? defaultCacheBytes,
    countLookup: metrics.countLookup,
  });
  void app.register(graphqlRoute, {
    yoga,
    cache,
    clock,
    closing,
    createContext: createContextFor(false),
    streamGuard: createStreamGuard({ clock, authenticate }),
    streamLimiter: createStreamLimiter(settings.streams ?? defaultLimits.streams),
    graphiql,
  });
  void app.register(apiRoutes, { yoga, cache, createContext: createContextFor(true) });
  void app.register(healthRoutes, probes);
  void app.register(metricsRoute, { metrics });
  void app.register(openapiRoute);
  void app.register(authRoutes, {
    authenticate,
    sessions,
    oidc,
    vault: store.vault,
    audit,
    mutations,
    clock,
    logger,
  });
  if (graphiql) void app.register(graphiqlRoute, { storeFor, demoExample: settings.demoExample });
  const dashboard = (settings.dashboard ?? true) ? findDashboard() : undefined;
  if (dashboard !== undefined) void app.register(dashboardRoute, { folder: dashboard });
  else {
    app.get('/', (request, reply) => reply.redirect(toPublicPath(request, '/graphql')));
    app.setNotFoundHandler((_request, reply) => sendReply(reply, notFoundReply));
  }
  return app;
}

function createFastify(settings: HubServerOptions['settings']): FastifyInstance {
  const publicUrl = settings.publicUrl === undefined ? undefined : new URL(settings.publicUrl);
  const app = fastify({
    rewriteUrl: publicUrl && (({ url = '/' }: { url?: string }) => toRoutePath({ publicUrl }, url)),
    bodyLimit: maxRequestBytes,
    requestTimeout: 30_000,
    keepAliveTimeout: 10_000,
    // Drops clients that stop reading a buffered response. No request takes this long, and streams send
    // keep-alives.
    connectionTimeout: 120_000,
    forceCloseConnections: 'idle',
    // By default, Node checks connection timeouts only every 30 s.
    ...transportOptions(settings.certificate, { headersTimeout: 10_000, connectionsCheckingInterval: 1000 }),
    trustProxy: settings.trustProxy?.length ? [...settings.trustProxy] : false,
    genReqId: createRequestIdGenerator(),
    // Routes parse the query string themselves.
    routerOptions: { maxParamLength, querystringParser: () => ({}) },
    // Such a request lacks the decorators.
    frameworkErrors: (error, request, reply) =>
      handleFrameworkError(error, Object.assign(request, { publicUrl }), reply),
    clientErrorHandler: handleClientError,
  });
  app.decorateRequest('publicUrl', { getter: () => publicUrl });
  app.server.maxConnections = settings.connections ?? defaultLimits.connections;
  return app;
}

/** Returns a generator of request IDs, each consisting of a random server prefix and a counter. */
function createRequestIdGenerator(): () => string {
  const prefix = randomUUID().slice(0, 8);
  let count = 0;
  return () => `${prefix}-${(count += 1)}`;
}

/** Buffers request bodies and leaves parsing to the routes. */
function installRawBodyParser(app: FastifyInstance): void {
  app.removeAllContentTypeParsers();
  // Fastify matches an explicit content type faster than the wildcard.
  const types = ['application/json', '*'];
  app.addContentTypeParser(types, { parseAs: 'buffer' }, (_request, body, done) => done(null, body));
}

/** Adds ETags and compression. The ETags are weak because they identify the uncompressed body. */
function installEncoding(app: FastifyInstance): void {
  void app.register(etag, { weak: true });
  void app.register(compress, {
    encodings: ['br', 'gzip'],
    // Shorter bodies already fit into one packet.
    threshold: 1400,
    // The fastest settings already shrink a page of templates to a tenth of its size.
    brotliOptions: { params: { [constants.BROTLI_PARAM_QUALITY]: 2 } },
    zlibOptions: { level: 1 },
    globalDecompression: false,
  });
}

/** Returns HTTPS options if a certificate is configured, and HTTP options otherwise. */
function transportOptions(
  certificate: ServerTlsConfig | undefined,
  timeouts: ServerOptions,
): { http: ServerOptions } | { https: ServerOptions & { cert: string; key: string } } {
  if (!certificate) return { http: timeouts };
  const { cert, key } = certificate;
  return { https: { ...timeouts, cert, key: key.reveal() } };
}

const maxScopedStores = 100;

/** Creates a memoized function that returns a database handle limited to the data a caller may access. */
function createScopedStoreCache(store: Store): (caller: Caller) => Store {
  const cache = new LRUCache<string, Store>({ max: maxScopedStores });
  return (caller) => {
    if (isHubAdmin(caller)) return store;
    const scope = getAccessScope(caller);
    const key = JSON.stringify(scope);
    let scoped = cache.get(key);
    if (!scoped) cache.set(key, (scoped = createScopedStore(store, scope)));
    return scoped;
  };
}
