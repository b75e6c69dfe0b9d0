import cors, { type FastifyCorsOptions } from '@fastify/cors';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { createRateLimiter } from '../limits.ts';
import type { HubServerOptions } from '../options.ts';

const apiUrl = /^\/(?:api\/|(?:graphql|openapi\.json)(?:\?|$))/;

/** Without `credentials`, browsers withhold the response to a request that carried a cookie. */
const allowed: FastifyCorsOptions = {
  origin: true,
  exposedHeaders: '*',
  maxAge: 600,
  strictPreflight: false,
};

/** Anyone can send a preflight with any origin, so all origins share this limit. */
const warningsPerMinute = 5;
const maxLoggedOriginLength = 200;

/**
 * Lets pages from `CORS_ORIGINS` call the API. Install it before authentication: preflights carry no token,
 * and a page must be able to read why it was denied.
 */
export function installCors(app: FastifyInstance, { settings, logger, clock }: HubServerOptions): void {
  const origins = new Set(settings.corsOrigins);
  const warnings = createRateLimiter(warningsPerMinute, clock);
  app.addHook('onRequest', ({ method, url, headers: { origin } }, _reply, next) => {
    // Every cross-origin call with a token begins with a preflight.
    const isRejected = method === 'OPTIONS' && origin && !origins.has(origin) && apiUrl.test(url);
    if (isRejected && warnings.take('all', 1) === undefined)
      logger.warn(
        { origin: origin.slice(0, maxLoggedOriginLength) },
        'Rejected a cross-origin request. If you trust this origin, add it to CORS_ORIGINS. Authentication must also be on, or its requests still get 403.',
      );
    next();
  });
  if (origins.size === 0) return;
  void app.register(cors, {
    delegator: async ({ url, headers: { origin = '' } }: FastifyRequest) =>
      origins.has(origin) && apiUrl.test(url) ? allowed : { origin: false },
  });
}
