import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { createAuditLog, type AuditLog } from '../../access/audit-log.ts';
import { anonymousCaller, accessScopeKey, type Caller } from '../../access/caller.ts';
import { createTokenCache } from '../../access/token-cache.ts';
import { isLoopback } from '../../config/environment.ts';
import type { Store } from '../../store/store.ts';
import type { Logger } from '../../telemetry/logger.ts';
import { rateLimitKey, tooManyRequests, type RateLimiter } from '../limits.ts';
import type { HubServerOptions } from '../options.ts';
import { isPublicPath, livePath, readyPath } from '../paths.ts';
import { replyError, type Reply } from '../response/reply.ts';
import { sendReply } from '../response/writer.ts';
import { createAuthenticator, type Authenticator, type AuthResult } from './authenticator.ts';
import { createOidc, type Oidc } from './oidc.ts';
import { createSessionService, type SessionService } from './sessions.ts';

/** What finds out who sends a request, and what writes down what they do. */
export interface Authentication {
  readonly authenticate: Authenticator;
  readonly audit: AuditLog;
  readonly sessions: SessionService;
  readonly oidc: Oidc | undefined;
}

/** What the entrance needs besides the server's options. */
interface AuthenticationOptions {
  readonly revision: Store['revision'];
  /** Requests that callers may still send. */
  readonly requests: RateLimiter;
}

/** Lets in by tokens of the store and the environment, sessions and single sign-on; the books are closed with the server. */
export function installAuthentication(
  app: FastifyInstance,
  { settings, store, logger, clock }: HubServerOptions,
  { revision, requests }: AuthenticationOptions,
): Authentication {
  const tokenCache = createTokenCache({ store, revision, clock, logger });
  app.addHook('onClose', () => tokenCache.flush());
  const sessions = createSessionService({ store, clock });
  const oidc = createOidc(settings.signOn, { clock, logger });
  const { apiToken } = settings;
  const authenticate = createAuthenticator({
    apiToken,
    isLocal: isLoopback(settings.host),
    isBehindProxy: Boolean(settings.trustProxy?.length),
    tokenCache,
    clock,
    sessions,
    oidc,
  });
  const audit = createAuditLog({ store, clock, logger });
  app.addHook('onClose', () => audit.flush());
  addAuthenticationHooks(app, { authenticate, logger, audit, requests });
  return { authenticate, audit, sessions, oidc };
}

declare module 'fastify' {
  interface FastifyRequest {
    /** Who sent it. */
    caller: Caller;
    /** What they may see, as a text: equal for all who are answered the same. */
    scopeKey: string;
  }
}

/** What authentication is made of. */
export interface HookOptions {
  readonly authenticate: Authenticator;
  readonly logger: Pick<Logger, 'error'>;
  readonly audit: AuditLog;
  /** Requests that callers may still send. */
  readonly requests: RateLimiter;
}

/** Lets in or refuses each request, before anything else is done for it, and writes on it who sent it. */
function addAuthenticationHooks(
  app: FastifyInstance,
  { authenticate, logger, audit, requests }: HookOptions,
): void {
  app.decorateRequest('caller');
  app.decorateRequest('scopeKey', '');
  app.addHook('onResponse', (request, reply, done) => {
    const code = denialCodes[reply.raw.statusCode];
    if (code !== undefined) audit.recordDenial({ ...describeRequest(request, code), code });
    done();
  });
  app.addHook('onRequest', (request, reply, next) => {
    const finish = (judged: AuthResult): void => {
      const isKnown = 'caller' in judged;
      if (isKnown) setCaller(request, judged.caller);
      else if (judged.name !== undefined) request.caller = { ...anonymousCaller, name: judged.name };
      const wait = requests.take(rateLimitKey(isKnown ? judged.caller : anonymousCaller, request.ip), 1);
      if (wait !== undefined) return sendDenial(request, reply, tooManyRequests(wait));
      if (!isKnown) return sendDenial(request, reply, judged.refused);
      next();
    };
    if (request.url === livePath || request.url === readyPath) {
      // Probes bypass the rate limit: a 429 would take a healthy server out of service.
      setCaller(request, anonymousCaller);
      return next();
    }
    if (isPublicPath(request.url)) return finish({ caller: anonymousCaller });
    const judged = authenticate(request);
    if (!(judged instanceof Promise)) return finish(judged);
    void judged.then(finish, (error: unknown) => {
      logger.error({ requestId: request.id, err: error }, 'Tokens cannot be read from the store');
      sendDenial(request, reply, replyError(503, 'the store does not answer: nobody can be let in'));
    });
  });
}

/** Statuses of refusals, as words for the books. */
const denialCodes: Readonly<Record<number, string>> = {
  401: 'UNAUTHENTICATED',
  403: 'FORBIDDEN',
  429: 'TOO_MANY_REQUESTS',
};

/** Characters of a path in the books. */
const maxAuditPathLength = 200;
/** Parts of a path as long as a token is may be one that slipped in there. */
const tokenLikeSegment = /[^/]{32,}/g;

/** What was one too many is not the point: whoever asks for another path each time is one row all the same. */
function describeRequest({ caller, ip: origin, method, url }: FastifyRequest, code: string) {
  if (code === 'TOO_MANY_REQUESTS') return { caller, origin, what: 'requests' };
  const [path = ''] = url.split('?');
  return {
    caller,
    origin,
    what: `${method} ${path.replaceAll(tokenLikeSegment, '***').slice(0, maxAuditPathLength)}`,
  };
}

function setCaller(request: FastifyRequest, caller: Caller): void {
  request.caller = caller;
  request.scopeKey = accessScopeKey(caller);
}

function sendDenial(request: FastifyRequest, reply: FastifyReply, refused: Reply): void {
  // What is left of a body is not read: the connection can not be used again, and the client is told so.
  const headers: Record<string, string> = request.method === 'POST' ? { connection: 'close' } : {};
  sendReply(reply, { ...refused, headers: { ...refused.headers, ...headers } });
}
