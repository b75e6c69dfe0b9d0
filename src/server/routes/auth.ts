import cookie from '@fastify/cookie';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { bootstrapAdmin, type Caller } from '../../access/caller.ts';
import { hashSecret, parseToken } from '../../access/token.ts';
import type { Vault } from '../../lib/vault.ts';
import { parseAuthorizationHeader, type Authenticator } from '../auth/authenticator.ts';
import { findLogoutUrl } from '../auth/issuer.ts';
import type { Oidc } from '../auth/oidc.ts';
import { isSameOriginRequest } from '../auth/origin.ts';
import { createCookie, createCookieCipher, type SessionCredential } from '../auth/sessions.ts';
import { rateLimitKey, tooManyRequests } from '../limits.ts';
import { toPublicPath } from '../public-url.ts';
import { noStore, replyError, replyJson, sendReply, type Reply } from '../response/reply.ts';
import { rejectOtherMethods } from './methods.ts';
import {
  callbackRoute,
  loginRoute,
  pendingLoginSchema,
  replyRedirect,
  type LoginOptions,
} from './oidc-login.ts';

export interface AuthRouteOptions extends Omit<LoginOptions, 'oidc' | 'logins' | 'scope'> {
  readonly authenticate: Authenticator;
  readonly oidc: Oidc | undefined;
  readonly vault: Vault;
}

/** Registers the session routes under /auth and, if OIDC login is configured, the login routes. */
export async function authRoutes(app: FastifyInstance, options: AuthRouteOptions): Promise<void> {
  const { oidc, vault } = options;
  await app.register(cookie);
  await app.register(sessionRoute, options);
  await app.register(logoutRoute, options);
  if (!oidc?.config.client) return;
  const { scope } = oidc.config.client;
  const logins = createCookieCipher(vault.forPurpose('logins'), pendingLoginSchema);
  await app.register(loginRoute, { ...options, oidc, logins, scope });
  await app.register(callbackRoute, { ...options, oidc, logins, scope });
}

/** Registers /auth/session. GET returns the caller; POST exchanges an API token for a session cookie. */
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
      { caller: request.caller, clientAddress: request.ip, action: 'login', input: {} },
      async () => void reply.setCookie(name, value, options),
      () => ({ outcome: 'DONE' }),
    );
    return sendReply(reply, replyCaller(request.caller));
  });
  const methods = ['PUT', 'PATCH', 'DELETE'];
  rejectOtherMethods(app, { url: '/auth/session', methods, allowed: 'GET, HEAD, POST, OPTIONS' });
}

const tokenRequiredMessage =
  'An API token is required to create a session. Send the header "Authorization: Bearer <token>".';

function replyCaller({ name, role, clusters }: Caller): Reply {
  return replyJson(200, { name, role, clusterIds: clusters }, noStore);
}

/**
 * Returns the API token credential to bind the session to, or undefined if the caller did not use a token.
 */
function readTokenCredential({ headers, caller }: FastifyRequest): SessionCredential | undefined {
  const presented = parseAuthorizationHeader(headers.authorization);
  if (presented === undefined) return undefined;
  if (caller === bootstrapAdmin) return { by: 'token', id: null, hash: hashSecret(presented) };
  const token = parseToken(presented);
  return token && token.id === caller.tokenId
    ? { by: 'token', id: token.id, hash: hashSecret(token.secret) }
    : undefined;
}

/**
 * Registers POST /auth/logout, which revokes the session and redirects to the issuer's logout page, if any.
 * JSON clients cannot follow that redirect, so they receive the URL in the body.
 */
async function logoutRoute(
  app: FastifyInstance,
  { authenticate, sessions, oidc, audit }: AuthRouteOptions,
): Promise<void> {
  app.post('/auth/logout', async (request, reply) => {
    if (!isSameOriginRequest(request)) return sendReply(reply, replyError(403, crossOriginLogoutMessage));
    const session = await sessions.read(request);
    if (session) {
      const revoke = () => sessions.revoke(session);
      // The route is public, so that a session can be ended after its token has become invalid.
      const result = await authenticate(request);
      if ('caller' in result) {
        const event = { caller: result.caller, clientAddress: request.ip, action: 'logout', input: {} };
        await audit.record(event, revoke, (settled) => ({ outcome: 'error' in settled ? 'FAILED' : 'DONE' }));
      } else await revoke();
    }
    const { name, value, options } = createCookie(request, { kind: 'session', value: '', lifetimeMs: 0 });
    void reply.setCookie(name, value, options);
    // Logging out at the issuer ensures that the next login prompts for credentials.
    const issuer = session?.proof.by === 'issuer' ? oidc?.issuer : undefined;
    const next = (issuer && (await findLogoutUrl(issuer))) ?? toPublicPath(request, '/');
    const wantsJson = request.headers.accept === 'application/json';
    return sendReply(reply, wantsJson ? replyJson(200, { next }, noStore) : replyRedirect(303, next));
  });
  const methods = ['GET', 'PUT', 'PATCH', 'DELETE'];
  rejectOtherMethods(app, { url: '/auth/logout', methods, allowed: 'POST, OPTIONS' });
}

const crossOriginLogoutMessage = 'Cross-origin logout requests are not allowed.';
