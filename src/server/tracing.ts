import { AsyncLocalStorage } from 'node:async_hooks';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import type { AnnotateSpan, Tracing } from '../telemetry/tracing.ts';
import { classifyRoute } from './paths.ts';

/** Classes of routes whose requests are followed: probes and pages would only hide them. */
const tracedRouteClasses = new Set(['graphql', 'rest']);

/** Follows requests from their headers to the end of their answers. Who does not trace pays nothing. */
export function traceRequests(app: FastifyInstance, tracing: Tracing): void {
  if (!tracing.isEnabled) return;
  /** Calls something within a request's span: Node reads bodies outside of it. */
  const within = new WeakMap<FastifyRequest, (work: () => void) => void>();
  app.addHook('onRequest', (request, reply, next) => {
    const { method, headers } = request;
    const route = request.routeOptions.url;
    const kind = classifyRoute(route);
    if (!tracedRouteClasses.has(kind)) return next();
    const details = { 'http.request.method': method, 'http.route': route, 'template_hub.route_class': kind };
    void tracing.withSpan({ name: `${method} ${route}`, kind: 'SERVER', headers, details }, async (tell) => {
      within.set(request, AsyncLocalStorage.snapshot());
      next();
      await waitForEnd(reply, tell);
    });
  });
  app.addHook('preHandler', (request, _reply, next) => {
    const enter = within.get(request);
    if (enter) enter(() => next());
    else next();
  });
}

function waitForEnd({ raw }: FastifyReply, tell: AnnotateSpan): Promise<void> {
  return new Promise((resolve) => {
    raw.once('close', () => {
      tell({ details: { 'http.response.status_code': raw.statusCode } });
      resolve();
    });
  });
}
