import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import type { ServerMetrics } from '../metrics/server-metrics.ts';
import { applyIfNoneMatch } from '../response/reply.ts';
import { serializeReply, writeSerializedReply } from '../response/writer.ts';
import { responseCacheKey, type CachedResponse, type ResponseCache } from './response-cache.ts';

/**
 * Installs hooks that serve cached responses early, skipping the comparatively slow remainder of the Fastify
 * lifecycle. The cache is checked once the headers of a GET request or the body of a POST request have
 * arrived.
 */
export function installCacheHooks(app: FastifyInstance, cache: ResponseCache, metrics: ServerMetrics): void {
  app.addHook('onRequest', (request, reply, next) => {
    const { method } = request.raw;
    if (method === 'GET' || method === 'HEAD') serveFromCache(request, reply, next);
    else next();
  });
  app.addHook('preHandler', (request, reply, next) => {
    if (request.raw.method === 'POST') serveFromCache(request, reply, next);
    else next();
  });
  function serveFromCache(request: FastifyRequest, reply: FastifyReply, next: (error?: Error) => void): void {
    const cached = cache.find(responseCacheKey(request));
    metrics.countLookup(cached ? 'hit' : 'miss');
    if (cached) sendCachedResponse(cached, request, reply);
    else next();
  }
}

function sendCachedResponse(cached: CachedResponse, request: FastifyRequest, reply: FastifyReply): void {
  const { head, serialized } = cached.getVariant(request.headers['accept-encoding']);
  const condition = applyIfNoneMatch(head, request.headers);
  reply.hijack();
  writeSerializedReply(reply.raw, condition === head ? serialized : serializeReply(condition));
}
