import { context, type Context } from '@opentelemetry/api';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { withSpan, type AnnotateSpan } from '../telemetry/tracing.ts';
import { classifyRoute } from './paths.ts';

/** The route classes to trace. Health probes and dashboard pages are excluded to reduce noise. */
const tracedRouteClasses = new Set(['graphql', 'rest']);

/** Creates a span for each API request. */
export function traceRequests(app: FastifyInstance): void {
  /** The span context of each request, which is lost while Node reads the body. */
  const spanContexts = new WeakMap<FastifyRequest, Context>();
  app.addHook('onRequest', (request, reply, next) => {
    const { method, headers } = request;
    const route = request.routeOptions.url;
    const kind = classifyRoute(route);
    if (!tracedRouteClasses.has(kind)) {
      next();
      return;
    }
    const details = { 'http.request.method': method, 'http.route': route, 'template_hub.route_class': kind };
    void withSpan({ name: `${method} ${route}`, kind: 'SERVER', headers, details }, async (annotate) => {
      spanContexts.set(request, context.active());
      next();
      await waitForEnd(reply, annotate);
    });
  });
  app.addHook('preHandler', (request, _reply, next) => {
    context.with(spanContexts.get(request) ?? context.active(), () => next());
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
