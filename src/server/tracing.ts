import { AsyncLocalStorage } from 'node:async_hooks';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import type { AnnotateSpan, Tracing } from '../telemetry/tracing.ts';
import { classifyRoute } from './paths.ts';

/** The route classes to trace. Health probes and dashboard pages are excluded to reduce noise. */
const tracedRouteClasses = new Set(['graphql', 'rest']);

/** Creates a span for each API request. Installs no hooks if tracing is disabled. */
export function traceRequests(app: FastifyInstance, tracing: Tracing): void {
  if (!tracing.isEnabled) return;
  /** Per-request functions that restore the span context, which is lost while Node reads the body. */
  const spanContexts = new WeakMap<FastifyRequest, (work: () => void) => void>();
  app.addHook('onRequest', (request, reply, next) => {
    const { method, headers } = request;
    const route = request.routeOptions.url;
    const kind = classifyRoute(route);
    if (!tracedRouteClasses.has(kind)) return next();
    const details = { 'http.request.method': method, 'http.route': route, 'template_hub.route_class': kind };
    void tracing.withSpan(
      { name: `${method} ${route}`, kind: 'SERVER', headers, details },
      async (annotate) => {
        spanContexts.set(request, AsyncLocalStorage.snapshot());
        next();
        await waitForEnd(reply, annotate);
      },
    );
  });
  app.addHook('preHandler', (request, _reply, next) => {
    const enter = spanContexts.get(request);
    if (enter) enter(() => next());
    else next();
  });
}

function waitForEnd({ raw }: FastifyReply, annotate: AnnotateSpan): Promise<void> {
  return new Promise((resolve) => {
    raw.once('close', () => {
      annotate({ details: { 'http.response.status_code': raw.statusCode } });
      resolve();
    });
  });
}
