import { randomUUID } from 'node:crypto';
import type { Server, ServerOptions } from 'node:http';
import { Server as SecureServer } from 'node:https';
import fastify, { type FastifyInstance, type FastifyRequest } from 'fastify';
import { LRUCache } from 'lru-cache';
import { Registry } from 'prom-client';
import { getAccessScope, isHubAdmin, type Caller } from '../access/caller.ts';
import { defaultLimits, type ServerTlsConfig } from '../config/config.ts';
import { createContext } from '../graphql/context.ts';
import { createExecutor } from '../graphql/execution/executor.ts';
import { createSchema } from '../graphql/schema/index.ts';
import { createServerState } from '../graphql/server-state.ts';
import { createMigrationCheck } from '../store/migrations.ts';
import { createScopedStore } from '../store/scoped-store.ts';
import type { Store } from '../store/store.ts';
import { installAuthentication } from './auth/hooks.ts';
import { createStreamGuard } from './auth/stream-guard.ts';
import { installCacheHooks } from './cache/hooks.ts';
import { createResponseCache, type ResponseCache } from './cache/response-cache.ts';
import { createTickCache } from './cache/tick-cache.ts';
import { handleClientError, handleFrameworkError, installErrorHandlers } from './error-handlers.ts';
import { validatePersistedOperations } from './graphql/persisted-operations.ts';
import { createHubYoga } from './graphql/yoga.ts';
import { createRateLimiter, createStreamLimiter } from './limits.ts';
import { createServerMetrics } from './metrics/server-metrics.ts';
import { createStoreMetrics } from './metrics/store-metrics.ts';
import type { HubServerOptions } from './options.ts';
import { toPublicPath, toRoutePath } from './public-url.ts';
import { authRoutes } from './routes/auth.ts';
import { dashboardRoute, findDashboard } from './routes/dashboard.ts';
import { graphiqlRoute } from './routes/graphiql.ts';
import { graphqlRoute } from './routes/graphql.ts';
import { healthRoutes, probeRoutes } from './routes/health.ts';
import { metricsRoute } from './routes/metrics.ts';
import { openapiRoute, restRoutes } from './routes/rest.ts';
import { traceRequests } from './tracing.ts';

const defaultCacheBytes = 8_000_000;
/** Maximum request body size, in bytes. */
const bodyLimit = 100_000;
/** Maximum length of a percent-encoded path parameter. */
const maxParamLength = 8000;

export interface HttpApp {
  readonly app: FastifyInstance;
  readonly cache: ResponseCache;
}

/**
 * Creates the Fastify application. Hooks run in the order they are installed. Aborting `closing` ends all
 * streams.
 */
export function createHttpApp(options: HubServerOptions, closing: AbortSignal): HttpApp {
  const { settings, store, services, logger, clock } = options;
  const { persistedOperations, cacheBytes = defaultCacheBytes } = settings;
  const app = createFastify(settings);
  const revision = createTickCache(() => store.revision.current());
  app.addHook('onRequest', (_request, _reply, done) => {
    revision.onRequest();
    done();
  });
  const cache = createResponseCache({ revision, tables: store.tables, maxBytes: cacheBytes });
  const registry = options.registry ?? new Registry();
  const storeMetrics = createStoreMetrics({ store, clock, logger, registry });
  const metrics = createServerMetrics(registry, storeMetrics.refresh);
  const probes = {
    store,
    services,
    clock,
    scanInterval: settings.scanInterval ?? 0,
    checkMigrations: createMigrationCheck(store),
  };
  installRawBodyParser(app);
  installErrorHandlers(app, logger);
  metrics.install(app);
  traceRequests(app);
  const limits = settings.perMinute ?? defaultLimits.perMinute;
  const mutations = createRateLimiter(limits.mutations, clock);
  const requests = createRateLimiter(limits.requests, clock);
  const { authenticate, audit, sessions, oidc } = installAuthentication(app, options, { revision, requests });
  installCacheHooks(app, cache, metrics);

  const schema = createSchema();
  validatePersistedOperations(schema, persistedOperations);
  const executor = createExecutor({
    schema,
    introspection: settings.introspection ?? true,
    logger,
    clock,
  });
  const graphiql = settings.graphiql ?? true;
  const server = createServerState({ store, clock, graphiql, settings: settings.displayedSettings });
  const storeFor = createScopedStoreCache(store);
  const createContextFor = (unlimited: boolean) => (request: FastifyRequest, signal: AbortSignal) =>
    createContext({
      caller: request.caller,
      clientAddress: request.ip,
      requestId: request.id,
      audit,
      unlimited,
      trigger: 'MUTATION',
      signal,
      store: storeFor(request.caller),
      services,
      clock,
      server,
    });

  const yoga = createHubYoga({ executor, persistedOperations, logger, mutations });
  void app.register(graphqlRoute, {
    clock,
    yoga,
    closing,
    createContext: createContextFor(false),
    streamGuard: createStreamGuard({ clock, authenticate }),
    streamLimiter: createStreamLimiter(settings.streams ?? defaultLimits.streams),
    graphiql,
  });
  void app.register(restRoutes, { cache, clock, executor, createContext: createContextFor(true) });
  void app.register(healthRoutes, probes);
  void app.register(probeRoutes, probes);
  void app.register(metricsRoute, { metrics });
  void app.register(openapiRoute);
  void app.register(authRoutes, { sessions, oidc, vault: store.vault, audit, mutations, clock, logger });
  if (graphiql) void app.register(graphiqlRoute, { storeFor });
  const dashboard = (settings.dashboard ?? true) ? findDashboard() : undefined;
  if (dashboard !== undefined) void app.register(dashboardRoute, { folder: dashboard });
  else app.get('/', (request, reply) => reply.redirect(toPublicPath(request, '/graphql')));
  return { app, cache };
}

function createFastify(settings: HubServerOptions['settings']): FastifyInstance {
  const publicUrl = settings.publicUrl === undefined ? undefined : new URL(settings.publicUrl);
  const app = fastify({
    rewriteUrl: publicUrl && (({ url = '/' }: { url?: string }) => toRoutePath({ publicUrl }, url)),
    bodyLimit,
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
    // Routes parse the query string themselves, so that cache hits skip the work.
    routerOptions: { maxParamLength, querystringParser: () => ({}) },
    frameworkErrors: handleFrameworkError,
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

/** Returns HTTPS options if a certificate is configured, and HTTP options otherwise. */
function transportOptions(
  certificate: ServerTlsConfig | undefined,
  timeouts: ServerOptions,
): { http: ServerOptions } | { https: ServerOptions & { cert: string; key: string } } {
  if (!certificate) return { http: timeouts };
  const { cert, key } = certificate;
  return { https: { ...timeouts, cert, key: key.reveal() } };
}

/** Replaces the TLS certificate without closing open connections. */
export function replaceCertificate({ server }: FastifyInstance, { cert, key }: ServerTlsConfig): void {
  const listening: Server | SecureServer = server;
  if (listening instanceof SecureServer) listening.setSecureContext({ cert, key: key.reveal() });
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
