import type { FastifyInstance, FastifyRequest } from 'fastify';
import {
  authorizationCodeGrant,
  buildAuthorizationUrl,
  calculatePKCECodeChallenge,
  fetchUserInfo,
  randomNonce,
  randomPKCECodeVerifier,
  randomState,
} from 'openid-client';
import { z } from 'zod';
import type { AuditLog } from '../../access/audit-log.ts';
import { anonymousCaller } from '../../access/caller.ts';
import type { Clock } from '../../lib/clock.ts';
import type { Logger } from '../../telemetry/logger.ts';
import { findLogoutUrl, IssuerError } from '../auth/issuer.ts';
import {
  expiredLogin,
  explainBrokenResponse,
  explainLoginError,
  unavailableIssuer,
  type LoginFailure,
} from '../auth/login-failures.ts';
import { authorizeIdentity, identityFromClaims, type Oidc, type OidcClaims } from '../auth/oidc.ts';
import { createCookie, readCookie, type CookieCipher, type SessionService } from '../auth/sessions.ts';
import { rateLimitKey, tooManyRequests, type RateLimiter } from '../limits.ts';
import { splitUrl } from '../paths.ts';
import { toPublicPath, toPublicUrl, toRoutePath } from '../public-url.ts';
import type { PageLink } from '../response/error-page.ts';
import { noStore, replyError, type Reply } from '../response/reply.ts';
import { addReadOnlyRoute } from './methods.ts';

/** The state of an OIDC login in progress. A cookie ties it to the browser that started the login. */
export const pendingLoginSchema = z.strictObject({
  state: z.string(),
  nonce: z.string(),
  /** PKCE code verifier, which makes a stolen authorization code useless. */
  verifier: z.string(),
  /** Local path to redirect to after login. */
  to: z.string(),
  /** The time at which the pending login expires, in epoch milliseconds. */
  until: z.number(),
});
export type PendingLogin = z.output<typeof pendingLoginSchema>;

const loginTimeoutMs = 10 * 60_000;

export interface LoginOptions {
  readonly oidc: Oidc;
  readonly logins: CookieCipher<PendingLogin>;
  /** Space-separated OAuth scopes to request. */
  readonly scope: string;
  readonly sessions: SessionService;
  readonly audit: AuditLog;
  /** Mutation rate limiter. A login counts as one mutation. */
  readonly mutations: RateLimiter;
  readonly clock: Clock;
  readonly logger: Pick<Logger, 'warn'>;
}

/**
 * Registers /auth/login, which redirects to the OIDC issuer. `to` is the path to open after login, and `prompt=login`
 * makes the issuer show its form to a user whom it remembers.
 */
export async function loginRoute(app: FastifyInstance, options: LoginOptions): Promise<void> {
  const { oidc, logins, scope, clock } = options;
  addReadOnlyRoute(app, '/auth/login', async (request, reply) => {
    const { query } = splitUrl(request.url);
    const pending: PendingLogin = {
      state: randomState(),
      nonce: randomNonce(),
      verifier: randomPKCECodeVerifier(),
      to: sanitizeReturnPath(toRoutePath(request, query.get('to') ?? '/')),
      until: clock.now() + loginTimeoutMs,
    };
    try {
      const { client } = await oidc.issuer.discover();
      const url = buildAuthorizationUrl(client, {
        scope,
        redirect_uri: toPublicUrl(request, '/auth/callback'),
        state: pending.state,
        nonce: pending.nonce,
        code_challenge: await calculatePKCECodeChallenge(pending.verifier),
        code_challenge_method: 'S256',
        ...(query.get('prompt') === 'login' && { prompt: 'login' }),
      });
      const value = logins.encrypt(pending);
      const cookie = createCookie(request, { kind: 'login', value, lifetimeMs: loginTimeoutMs });
      void reply.setCookie(cookie.name, cookie.value, cookie.options);
      return replyRedirect(302, url.href);
    } catch (error) {
      if (error instanceof IssuerError) return offerRetry(request, unavailableIssuer, pending.to);
      throw error;
    }
  });
}

export function replyRedirect(status: 302 | 303, location: string): Reply {
  return { status, headers: { location, 'cache-control': 'no-store' }, body: '' };
}

/** Builds the response to a failed login. */
function replyFailure({ status, message }: LoginFailure, links: readonly PageLink[]): Reply {
  const headers = status === 503 ? { ...noStore, 'retry-after': '5' } : noStore;
  return { ...replyError(status, message, headers), page: { title: 'Sign-in failed', message, links } };
}

function linkToLogin(request: FastifyRequest, label: string, query: Record<string, string>): PageLink {
  return { label, href: `${toPublicPath(request, '/auth/login')}?${new URLSearchParams(query)}` };
}

/** Responds to a failure after which the same account may still get in. `to` is the path to open then. */
function offerRetry(request: FastifyRequest, failure: LoginFailure, to = defaultReturnPath): Reply {
  return replyFailure(failure, [linkToLogin(request, 'Try again', { to: toPublicPath(request, to) })]);
}

/** Refuses an account. The issuer remembers it, so merely trying again would be refused too. */
async function refuseAccount(
  request: FastifyRequest,
  message: string,
  to: string,
  oidc: Oidc,
): Promise<Reply> {
  const href = await findLogoutUrl(oidc.issuer);
  return replyFailure({ status: 403, message }, [
    linkToLogin(request, 'Use another account', { to: toPublicPath(request, to), prompt: 'login' }),
    ...(href === undefined ? [] : [{ label: 'Sign out at the provider', href }]),
  ]);
}

/** Maximum cookie length that browsers accept. */
const maxCookieLength = 4000;

/** Registers /auth/callback, which completes an OIDC login and creates the user's session. */
export async function callbackRoute(app: FastifyInstance, options: LoginOptions): Promise<void> {
  const { oidc, sessions, audit, mutations, logger } = options;
  addReadOnlyRoute(app, '/auth/callback', async (request, reply) => {
    const pending = readPendingLogin(request, options);
    if (!pending) return offerRetry(request, expiredLogin);
    const used = createCookie(request, { kind: 'login', value: '', lifetimeMs: 0 });
    void reply.setCookie(used.name, used.value, used.options);
    const result = await exchangeCode(request, pending, oidc);
    if (!('claims' in result)) {
      if (result.reason) logger.warn({ requestId: request.id, reason: result.reason }, 'OIDC login failed');
      return offerRetry(request, result, pending.to);
    }
    const identity = identityFromClaims(result.claims, oidc.config);
    const access = authorizeIdentity(identity, oidc.config);
    if ('reason' in access) {
      request.caller = { ...anonymousCaller, name: identity.name };
      return refuseAccount(
        request,
        `${access.reason} You used the account ${identity.name}.`,
        pending.to,
        oidc,
      );
    }
    // Names the user in the audit log if the login is denied below.
    request.caller = access.caller;
    const wait = mutations.take(rateLimitKey(access.caller, request.ip), 1);
    if (wait !== undefined) return tooManyRequests(wait);
    const cookie = sessions.create(request, { by: 'issuer', issuer: oidc.config.issuer, identity });
    if (cookie.value.length > maxCookieLength)
      return refuseAccount(request, tooManyClustersMessage, pending.to, oidc);
    const event = { caller: access.caller, clientAddress: request.ip, action: 'login', input: {} };
    await audit.record(
      event,
      async () => void reply.setCookie(cookie.name, cookie.value, cookie.options),
      () => ({ outcome: 'DONE' }),
    );
    return replyRedirect(302, toPublicPath(request, pending.to));
  });
}

const tooManyClustersMessage =
  'Cannot sign in because the list of clusters that you can access is too large for a session cookie. Use an API token.';

/**
 * Returns this browser's pending login if it has not expired and its `state` matches the request. The `state`
 * check prevents login CSRF.
 */
function readPendingLogin(
  request: FastifyRequest,
  { logins, clock }: LoginOptions,
): PendingLogin | undefined {
  const text = readCookie(request, 'login');
  const pending = text === undefined ? undefined : logins.decrypt(text);
  const state = requestUrl(request).searchParams.get('state');
  return pending && pending.state === state && clock.now() < pending.until ? pending : undefined;
}

function requestUrl(request: FastifyRequest): URL {
  return new URL(toPublicUrl(request, request.url));
}

/** Exchanges the authorization code for the user's claims. */
async function exchangeCode(
  request: FastifyRequest,
  { state, nonce, verifier }: PendingLogin,
  { issuer }: Oidc,
): Promise<{ claims: OidcClaims } | LoginFailure> {
  try {
    const { client } = await issuer.discover();
    const tokens = await authorizationCodeGrant(client, requestUrl(request), {
      expectedState: state,
      expectedNonce: nonce,
      pkceCodeVerifier: verifier,
      idTokenExpected: true,
    });
    const claims = tokens.claims();
    if (!claims) throw new TypeError('The OIDC issuer did not return an ID token');
    if (client.serverMetadata().userinfo_endpoint === undefined) return { claims };
    return await fetchUserInfo(client, tokens.access_token, claims.sub).then(
      (details) => ({ claims: { ...claims, ...details } }),
      explainBrokenResponse,
    );
  } catch (error) {
    return explainLoginError(error);
  }
}

const defaultReturnPath = '/';
/** Maximum length of the post-login redirect path, which must fit into the login cookie. */
const maxReturnPathLength = 2000;

/**
 * Validates the path to return to after login. External URLs and /auth paths become `/`, which prevents open
 * redirects and login loops.
 */
export function sanitizeReturnPath(requested: unknown): string {
  const base = 'http://here.invalid';
  const url = typeof requested === 'string' ? URL.parse(requested, base) : null;
  // A blob: URL has the origin of the URL it wraps, and that whole URL as its path.
  if (url?.origin !== base || url.protocol !== 'http:') return defaultReturnPath;
  const path = `${url.pathname}${url.search}`;
  // `/.//example.org` has this origin, but its normalized path is a protocol-relative URL.
  return path.length > maxReturnPathLength || /^\/(?:[/\\]|auth\/)/.test(path) ? defaultReturnPath : path;
}
