import cookie from '@fastify/cookie';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { buildEndSessionUrl } from 'openid-client';
import type { AuditLog } from '../../access/audit-log.ts';
import { bootstrapAdmin, type Caller } from '../../access/caller.ts';
import { hashSecret, parseToken } from '../../access/token.ts';
import type { Clock } from '../../lib/clock.ts';
import type { Vault } from '../../lib/vault.ts';
import type { Logger } from '../../telemetry/logger.ts';
import { parseAuthorizationHeader } from '../auth/authenticator.ts';
import { IssuerError } from '../auth/issuer.ts';
import type { Oidc } from '../auth/oidc.ts';
import { isSameOriginRequest } from '../auth/origin.ts';
import {
  createCookie,
  createCookieCipher,
  type Session,
  type SessionCredential,
  type SessionService,
} from '../auth/sessions.ts';
import { rateLimitKey, tooManyRequests, type RateLimiter } from '../limits.ts';
import { noStore, replyError, replyJson, type Reply } from '../response/reply.ts';
import { sendReply } from '../response/writer.ts';
import { rejectOtherMethods } from './methods.ts';
import { callbackRoute, loginRoute, pendingLoginSchema, replyRedirect } from './oidc-login.ts';

/** What the routes of signing in are made of. */
export interface AuthRouteOptions {
  readonly sessions: SessionService;
  readonly oidc: Oidc | undefined;
  readonly vault: Vault;
  readonly audit: AuditLog;
  /** Mutation rate limiter. A login counts as one mutation. */
  readonly mutations: RateLimiter;
  readonly clock: Clock;
  readonly logger: Pick<Logger, 'warn'>;
}

/** /auth: sessions of browsers. Logins at an issuer are there where one is configured for them. */
export async function authRoutes(app: FastifyInstance, options: AuthRouteOptions): Promise<void> {
  const { oidc, vault } = options;
  await app.register(cookie);
  await app.register(sessionRoute, options);
  await app.register(logoutRoute, options);
  if (!oidc?.config.client) return;
  const { scope } = oidc.config.client;
  const logins = createCookieCipher(vault.forPurpose('logins'), pendingLoginSchema);
  await app.register(loginRoute, { ...options, oidc, logins, scope });
  await app.register(callbackRoute, { ...options, oidc, logins });
}

/** /auth/session: GET tells who asks; POST with a token in `Authorization` gives a browser a cookie for it. */
async function sessionRoute(
  app: FastifyInstance,
  { sessions, audit, mutations }: AuthRouteOptions,
): Promise<void> {
  app.get('/auth/session', (request, reply) => sendReply(reply, replyCaller(request.caller)));
  app.post('/auth/session', async (request, reply) => {
    const proof = readTokenCredential(request);
    if (!proof) return sendReply(reply, replyError(400, tokenRequiredMessage));
    const wait = mutations.take(rateLimitKey(request.caller, request.ip), 1);
    if (wait !== undefined) return sendReply(reply, tooManyRequests(wait));
    const { name, value, options } = sessions.create(request, proof);
    await audit.record(
      { caller: request.caller, origin: request.ip, what: 'login', input: {} },
      async () => void reply.setCookie(name, value, options),
      () => ({ outcome: 'DONE' }),
    );
    return sendReply(reply, replyCaller(request.caller));
  });
  const methods = ['PUT', 'PATCH', 'DELETE'];
  rejectOtherMethods(app, { url: '/auth/session', methods, allowed: 'GET, HEAD, POST, OPTIONS' });
}

const tokenRequiredMessage = 'send a token of this server: the header "Authorization: Bearer <token>"';

function replyCaller({ name, role, clusters }: Caller): Reply {
  return replyJson(200, { name, role, clusterIds: clusters }, noStore);
}

/** The token that let them in, which the session ends with; undefined where it was something else. */
function readTokenCredential({ headers, caller }: FastifyRequest): SessionCredential | undefined {
  const given = parseAuthorizationHeader(headers.authorization);
  if (given === undefined) return undefined;
  if (caller === bootstrapAdmin) return { by: 'token', id: null, hash: hashSecret(given) };
  const token = parseToken(given);
  return token && token.id === caller.tokenId
    ? { by: 'token', id: token.id, hash: hashSecret(token.secret) }
    : undefined;
}

/**
 * POST /auth/logout: ends the session, here and at the issuer, which asks its user. Forms are led there; scripts, which can
 * not follow, are told where to go on.
 */
async function logoutRoute(app: FastifyInstance, { sessions, oidc }: AuthRouteOptions): Promise<void> {
  app.post('/auth/logout', async (request, reply) => {
    if (!isSameOriginRequest(request)) return sendReply(reply, replyError(403, crossOriginLogoutMessage));
    const session = await sessions.read(request);
    if (session) await sessions.revoke(session);
    const { name, value, options } = createCookie(request, { kind: 'session', value: '', life: 0 });
    void reply.setCookie(name, value, options);
    const next = await getLogoutRedirect(session, oidc);
    const wantsJson = request.headers.accept === 'application/json';
    return sendReply(reply, wantsJson ? replyJson(200, { next }, noStore) : replyRedirect(303, next));
  });
  const methods = ['GET', 'PUT', 'PATCH', 'DELETE'];
  rejectOtherMethods(app, { url: '/auth/logout', methods, allowed: 'POST, OPTIONS' });
}

const crossOriginLogoutMessage = 'pages of this server sign out, and no others';

/** Where the issuer ends its own session; without that the next login would ask nobody. */
async function getLogoutRedirect(session: Session | undefined, oidc: Oidc | undefined): Promise<string> {
  if (session?.proof.by !== 'issuer' || !oidc) return '/';
  try {
    const { client } = await oidc.issuer.discover();
    return client.serverMetadata().end_session_endpoint === undefined ? '/' : buildEndSessionUrl(client).href;
  } catch (error) {
    if (error instanceof IssuerError) return '/';
    throw error;
  }
}
