import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { createAuditLog, type AuditLog } from '../../access/audit-log.ts';
import { anonymousCaller, accessScopeKey, type Caller } from '../../access/caller.ts';
import { createTokenCache } from '../../access/token-cache.ts';
import { isBehindProxy, isLoopback } from '../../config/environment.ts';
import type { Logger } from '../../telemetry/logger.ts';
import { rateLimitKey, tooManyRequests, type RateLimiter } from '../limits.ts';
import type { HubServerOptions } from '../options.ts';
import { isPublicPath, livePath, readyPath } from '../paths.ts';
import { wantsPage } from '../response/error-page.ts';
import { replyError, sendReply, type Reply } from '../response/reply.ts';
import { createAuthenticator, type Authenticator, type AuthResult } from './authenticator.ts';
import { createLocalUserLookup, systemSockets } from './local-user.ts';
import { createOidc } from './oidc.ts';
import { createSessionService } from './sessions.ts';

/**
 * Installs token, session and OIDC authentication. Pending audit and token writes are flushed on shutdown.
 */
export function installAuthentication(
  app: FastifyInstance,
  { settings, store, logger, clock, identifyLocalUser }: HubServerOptions,
  requests: RateLimiter,
) {
  const tokenCache = createTokenCache({ store, clock, logger });
  app.addHook('onClose', () => tokenCache.flush());
  const sessions = createSessionService({ store, clock });
  const oidc = createOidc(settings.oidc, { clock, logger });
  const { apiToken } = settings;
  const authenticate = createAuthenticator({
    apiToken,
    isLocal: isLoopback(settings.host),
    isBehindProxy: isBehindProxy(settings),
    corsOrigins: settings.corsOrigins ?? [],
    identifyLocalUser: identifyLocalUser ?? createLocalUserLookup(systemSockets),
    tokenCache,
    clock,
    sessions,
    oidc,
  });
  const audit = createAuditLog({ store, clock, logger });
  app.addHook('onClose', () => audit.flush());
  addAuthenticationHooks(app, { authenticate, audit }, requests, logger);
  return { authenticate, audit, sessions, oidc };
}

declare module 'fastify' {
  interface FastifyRequest {
    caller: Caller;
    /** Cache key shared by all callers with the same permissions. */
    scopeKey: string;
  }
}

/** Adds hooks that authenticate and rate-limit each request, set `request.caller`, and audit denials. */
function addAuthenticationHooks(
  app: FastifyInstance,
  { authenticate, audit }: { authenticate: Authenticator; audit: AuditLog },
  requests: RateLimiter,
  logger: Logger,
): void {
  app.decorateRequest('caller');
  app.decorateRequest('scopeKey', '');
  app.addHook('onResponse', (request, reply, done) => {
    const code = denialCodes[reply.raw.statusCode];
    if (code !== undefined && !isSessionCheck(request, code))
      audit.recordDenial({ ...describeRequest(request, code), code });
    done();
  });
  app.addHook('onRequest', (request, reply, next) => {
    const finish = (result: AuthResult): void => {
      const isAuthenticated = 'caller' in result;
      if (isAuthenticated) setCaller(request, result.caller);
      else if (result.name !== undefined) request.caller = { ...anonymousCaller, name: result.name };
      const wait = requests.take(
        rateLimitKey(isAuthenticated ? result.caller : anonymousCaller, request.ip),
        1,
      );
      if (wait !== undefined) sendDenial(request, reply, tooManyRequests(wait));
      else if (!isAuthenticated) sendDenial(request, reply, result.denied);
      else if (result.caller.role === 'TEACHER' && !teacherRoutes.has(request.routeOptions.url))
        sendDenial(request, reply, replyError(403, 'Teachers can use only the dashboard and /graphql.'));
      else next();
    };
    if (request.url === livePath || request.url === readyPath) {
      // Probes bypass the rate limit: a 429 would take a healthy server out of service.
      setCaller(request, anonymousCaller);
      next();
      return;
    }
    if (isPublicPath(request.url) || (request.is404 && wantsPage(request))) {
      finish({ caller: anonymousCaller });
      return;
    }
    const result = authenticate(request);
    if (!(result instanceof Promise)) {
      finish(result);
      return;
    }
    void result.then(finish, (error: unknown) => {
      logger.error({ requestId: request.id, err: error }, 'Failed to read credentials from the database');
      sendDenial(
        request,
        reply,
        replyError(503, 'Cannot authenticate because the database is unavailable. Try again later.'),
      );
    });
  });
}

/** The routes that teachers may use in addition to the public ones. */
const teacherRoutes: ReadonlySet<string | undefined> = new Set(['/graphql', '/auth/session']);

/** Maps an HTTP status to the error code that is recorded in the audit log. */
const denialCodes: Readonly<Record<number, string>> = {
  401: 'UNAUTHENTICATED',
  403: 'FORBIDDEN',
  429: 'TOO_MANY_REQUESTS',
};

/** The dashboard starts by checking whether it has a session. To have none yet is no attempt to get in. */
function isSessionCheck({ method, url, headers }: FastifyRequest, code: string): boolean {
  const isCheck = method === 'GET' && url === '/auth/session' && headers.authorization === undefined;
  return isCheck && code === 'UNAUTHENTICATED';
}

const maxAuditPathLength = 200;
/** Matches path segments that are long enough to be tokens and must be redacted. */
const tokenLikeSegment = /[^/]{32,}/g;

/**
 * Builds the audit log entry for a denied request. The path of a rate-limited request is omitted, so that
 * repeated denials are combined into one entry.
 */
function describeRequest({ caller, ip: clientAddress, method, url }: FastifyRequest, code: string) {
  if (code === 'TOO_MANY_REQUESTS') return { caller, clientAddress, action: 'requests' };
  const [path = ''] = url.split('?');
  return {
    caller,
    clientAddress,
    action: `${method} ${path.replaceAll(tokenLikeSegment, '***').slice(0, maxAuditPathLength)}`,
  };
}

function setCaller(request: FastifyRequest, caller: Caller): void {
  request.caller = caller;
  request.scopeKey = accessScopeKey(caller);
}

function sendDenial(request: FastifyRequest, reply: FastifyReply, denied: Reply): void {
  // The request body is left unread, so the connection cannot be reused.
  const headers: Record<string, string> = request.method === 'POST' ? { connection: 'close' } : {};
  sendReply(reply, { ...denied, headers: { ...denied.headers, ...headers } });
}
