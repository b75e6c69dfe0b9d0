import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import type { ServerMetrics } from '../metrics/server-metrics.ts';
import { applyIfNoneMatch } from '../response/reply.ts';
import { serializeReply, writeSerializedReply } from '../response/writer.ts';
import { responseCacheKey, type CachedResponse, type ResponseCache } from './response-cache.ts';

/**
 * Answers what is known before any route is asked: a GET when its head is there, a POST when its body is. What Fastify
 * and a route do for a request costs several times what a known answer does.
 */
export function installCacheHooks(app: FastifyInstance, cache: ResponseCache, metrics: ServerMetrics): void {
  app.addHook('onRequest', (request, reply, next) => {
    const { method } = request.raw;
    if (method === 'GET' || method === 'HEAD') answer(request, reply, next);
    else next();
  });
  app.addHook('preHandler', (request, reply, next) => {
    if (request.raw.method === 'POST') answer(request, reply, next);
    else next();
  });
  function answer(request: FastifyRequest, reply: FastifyReply, next: (error?: Error) => void): void {
    const known = cache.find(responseCacheKey(request));
    metrics.countLookup(known ? 'hit' : 'miss');
    if (known) sendCachedResponse(known, request, reply);
    else next();
  }
}

function sendCachedResponse(known: CachedResponse, request: FastifyRequest, reply: FastifyReply): void {
  const { head, serialized } = known.getVariant(request.headers['accept-encoding']);
  const condition = applyIfNoneMatch(head, request.headers);
  reply.hijack();
  writeSerializedReply(reply.raw, condition === head ? serialized : serializeReply(condition));
}
