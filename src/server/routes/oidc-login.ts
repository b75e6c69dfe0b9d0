import type { FastifyInstance, FastifyRequest } from 'fastify';
import {
  authorizationCodeGrant,
  AuthorizationResponseError,
  buildAuthorizationUrl,
  calculatePKCECodeChallenge,
  fetchUserInfo,
  randomNonce,
  randomPKCECodeVerifier,
  randomState,
  ResponseBodyError,
} from 'openid-client';
import { z } from 'zod';
import type { AuditLog } from '../../access/audit-log.ts';
import { anonymousCaller } from '../../access/caller.ts';
import type { Clock } from '../../lib/clock.ts';
import type { Logger } from '../../telemetry/logger.ts';
import { describeIssuerError, IssuerError } from '../auth/issuer.ts';
import { authorizeIdentity, identityFromClaims, type Oidc, type OidcClaims } from '../auth/oidc.ts';
import { createCookie, readCookie, type CookieCipher, type SessionService } from '../auth/sessions.ts';
import { rateLimitKey, tooManyRequests, type RateLimiter } from '../limits.ts';
import { splitUrl } from '../paths.ts';
import { noStore, replyError, type Reply } from '../response/reply.ts';
import { addReadOnlyRoute } from './methods.ts';

/** What a browser keeps while its user is at the issuer, so that only it can come back with the answer. */
export const pendingLoginSchema = z.strictObject({
  state: z.string(),
  nonce: z.string(),
  /** Of PKCE: who has the code alone gets nothing for it. */
  verifier: z.string(),
  /** Where to go on this server in the end. */
  to: z.string(),
  /** Epoch milliseconds. */
  until: z.number(),
});
export type PendingLogin = z.output<typeof pendingLoginSchema>;

/** How long somebody may take to sign in, milliseconds. */
const loginTimeoutMs = 10 * 60_000;

export interface LoginOptions {
  readonly oidc: Oidc;
  readonly logins: CookieCipher<PendingLogin>;
  /** What is asked of the issuer. */
  readonly scope: string;
  readonly clock: Clock;
}

/** /auth/login?to=/graphiql: sends a browser to the issuer, and with the answer back to `to`. */
export async function loginRoute(app: FastifyInstance, options: LoginOptions): Promise<void> {
  const { oidc, logins, scope, clock } = options;
  addReadOnlyRoute(app, '/auth/login', async (request, reply) => {
    const pending: PendingLogin = {
      state: randomState(),
      nonce: randomNonce(),
      verifier: randomPKCECodeVerifier(),
      to: sanitizeReturnPath(splitUrl(request.url).query.get('to') ?? undefined),
      until: clock.now() + loginTimeoutMs,
    };
    try {
      const { client } = await oidc.issuer.discover();
      const url = buildAuthorizationUrl(client, {
        scope,
        redirect_uri: `${request.protocol}://${request.host}/auth/callback`,
        state: pending.state,
        nonce: pending.nonce,
        code_challenge: await calculatePKCECodeChallenge(pending.verifier),
        code_challenge_method: 'S256',
      });
      const value = logins.encrypt(pending);
      const cookie = createCookie(request, { kind: 'login', value, life: loginTimeoutMs });
      void reply.setCookie(cookie.name, cookie.value, cookie.options);
      return replyRedirect(302, url.href);
    } catch (error) {
      if (error instanceof IssuerError) return issuerUnavailableReply;
      throw error;
    }
  });
}

/** Sends a browser elsewhere, this time. */
export function replyRedirect(status: 302 | 303, location: string): Reply {
  return { status, headers: { location, 'cache-control': 'no-store' }, body: '' };
}

/** Nobody can sign in at the moment. */
const issuerUnavailableReply: Reply = replyError(
  503,
  'the issuer of single sign-on does not answer: try again in a while, or use a token',
  { 'cache-control': 'no-store', 'retry-after': '5' },
);

export interface CallbackOptions {
  readonly oidc: Oidc;
  readonly sessions: SessionService;
  readonly logins: CookieCipher<PendingLogin>;
  readonly audit: AuditLog;
  /** Mutation rate limiter. A login counts as one mutation. */
  readonly mutations: RateLimiter;
  readonly clock: Clock;
  readonly logger: Pick<Logger, 'warn'>;
}

/** Browsers keep no larger cookie, characters. */
const maxCookieLength = 4000;

/** /auth/callback: where the issuer sends browsers back to. Who has a role here has a session from then on. */
export async function callbackRoute(app: FastifyInstance, options: CallbackOptions): Promise<void> {
  const { oidc, sessions, audit, mutations } = options;
  addReadOnlyRoute(app, '/auth/callback', async (request, reply) => {
    const pending = readPendingLogin(request, options);
    if (!pending) return invalidLoginReply;
    const used = createCookie(request, { kind: 'login', value: '', life: 0 });
    void reply.setCookie(used.name, used.value, used.options);
    const claims = await exchangeCode(request, pending, options);
    if ('body' in claims) return claims;
    const identity = identityFromClaims(claims.said, oidc.config);
    const standing = authorizeIdentity(identity, oidc.config);
    if ('reason' in standing) {
      request.caller = { ...anonymousCaller, name: identity.name };
      return replyError(403, standing.reason, noStore);
    }
    // Names the user in the audit log if the login is denied below.
    request.caller = standing.caller;
    const wait = mutations.take(rateLimitKey(standing.caller, request.ip), 1);
    if (wait !== undefined) return tooManyRequests(wait);
    const cookie = sessions.create(request, { by: 'issuer', issuer: oidc.config.issuer, identity });
    if (cookie.value.length > maxCookieLength) return replyError(403, tooManyClustersMessage, noStore);
    const asked = { caller: standing.caller, origin: request.ip, what: 'login', input: {} };
    await audit.record(
      asked,
      async () => void reply.setCookie(cookie.name, cookie.value, cookie.options),
      () => ({ outcome: 'DONE' }),
    );
    return replyRedirect(302, pending.to);
  });
}

const tooManyClustersMessage = 'your account names too many clusters for a browser: use a token';
const invalidLoginReply = replyError(
  400,
  'this login was not begun in this browser, or took too long: open /auth/login',
  noStore,
);

/** The login that this browser began, and no other: a link must not sign people in as somebody else. */
function readPendingLogin(
  request: FastifyRequest,
  { logins, clock }: Pick<CallbackOptions, 'logins' | 'clock'>,
): PendingLogin | undefined {
  const text = readCookie(request, 'login');
  const pending = text === undefined ? undefined : logins.decrypt(text);
  const state = requestUrl(request).searchParams.get('state');
  return pending && pending.state === state && clock.now() < pending.until ? pending : undefined;
}

function requestUrl({ protocol, host, url }: FastifyRequest): URL {
  return new URL(`${protocol}://${host}${url}`);
}

/** What the issuer says of who signed in: in the ID token, and where it is asked for more. */
async function exchangeCode(
  request: FastifyRequest,
  { state, nonce, verifier }: PendingLogin,
  { oidc, logger }: Pick<CallbackOptions, 'oidc' | 'logger'>,
): Promise<{ said: OidcClaims } | Reply> {
  try {
    const { client } = await oidc.issuer.discover();
    const tokens = await authorizationCodeGrant(client, requestUrl(request), {
      expectedState: state,
      expectedNonce: nonce,
      pkceCodeVerifier: verifier,
      idTokenExpected: true,
    });
    const claims = tokens.claims();
    if (!claims) throw new TypeError('it gave no ID token');
    if (client.serverMetadata().userinfo_endpoint === undefined) return { said: claims };
    return { said: { ...claims, ...(await fetchUserInfo(client, tokens.access_token, claims.sub)) } };
  } catch (error) {
    if (error instanceof AuthorizationResponseError)
      return replyError(403, 'the issuer of single sign-on did not let you in', noStore);
    if (error instanceof ResponseBodyError && error.error === 'invalid_grant') return invalidLoginReply;
    // A missing answer was told already.
    if (!(error instanceof IssuerError))
      logger.warn(
        { requestId: request.id, reason: describeIssuerError(error) },
        'The issuer does not finish a login',
      );
    return issuerUnavailableReply;
  }
}

/** Where a browser goes when it is signed in, unless told. */
const defaultReturnPath = '/';
/** Characters: the path waits in a cookie. */
const maxReturnPathLength = 2000;

/**
 * The place on this server that a login came from. Anything that leads elsewhere, or to a login again, is the start page:
 * a link to a login must not send people to another site.
 */
export function sanitizeReturnPath(wanted: unknown): string {
  const here = 'http://here.invalid';
  const url = typeof wanted === 'string' ? URL.parse(wanted, here) : null;
  // A blob: URL has the origin of the URL it wraps, and that whole URL as its path.
  if (url?.origin !== here || url.protocol !== 'http:') return defaultReturnPath;
  const path = `${url.pathname}${url.search}`;
  // `/.//elsewhere` has this origin, and its path alone is another's address.
  return path.length > maxReturnPathLength || /^\/(?:[/\\]|auth\/)/.test(path) ? defaultReturnPath : path;
}
