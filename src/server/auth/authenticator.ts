import type { FastifyRequest } from 'fastify';
import { bootstrapAdmin, type Caller } from '../../access/caller.ts';
import type { TokenCache, TokensById } from '../../access/token-cache.ts';
import { hashSecret, isSameHash, parseToken, validateToken } from '../../access/token.ts';
import type { Clock } from '../../lib/clock.ts';
import { toPublicPath } from '../public-url.ts';
import { replyError, type Reply } from '../response/reply.ts';
import { IssuerError } from './issuer.ts';
import { authorizeLocalRequest, type LocalAccessOptions, type LocalRequest } from './local-access.ts';
import { authorizeIdentity, isJwt, type Oidc, type OidcIdentity } from './oidc.ts';
import { isSameOriginRequest } from './origin.ts';
import type { Session, SessionService } from './sessions.ts';

/** The authenticated caller, or the denial response. `name` identifies the denied user, if known. */
export type AuthResult = { readonly caller: Caller } | { readonly denied: Reply; readonly name?: string };

export type AuthRequest = LocalRequest &
  Pick<FastifyRequest, 'method' | 'url' | 'host' | 'protocol' | 'publicUrl'>;

/** Authenticates a request. Runs synchronously unless the database, the OIDC issuer or the system must be asked. */
export type Authenticator = (request: AuthRequest) => AuthResult | Promise<AuthResult>;

export interface AuthenticatorOptions extends LocalAccessOptions {
  /** Value of `API_TOKEN`, which grants the administrator role. */
  readonly apiToken: string | undefined;
  /**
   * Whether the server listens only on a loopback address. Such a server allows unauthenticated access until
   * the first token is created.
   */
  readonly isLocal: boolean;
  readonly tokenCache: TokenCache;
  readonly clock: Clock;
  readonly sessions: SessionService;
  /** The OIDC integration, or undefined if single sign-on is not configured. */
  readonly oidc: Oidc | undefined;
}

/** A token ID and the hash of the secret that the client sent. */
interface PresentedToken {
  readonly id: number;
  readonly hash: string;
}

/**
 * Creates an authenticator that accepts a bearer token, a token as the Basic password, or a session cookie.
 *
 * A loopback server with no stored token, `API_TOKEN` or OIDC leaves the decision to `authorizeLocalRequest`.
 */
export function createAuthenticator(options: AuthenticatorOptions): Authenticator {
  const { apiToken, isLocal, tokenCache, clock, sessions, oidc } = options;
  const expected = apiToken === undefined ? undefined : hashSecret(apiToken);
  const requiresAuth = expected !== undefined || oidc !== undefined;
  const deny = (message: string, request: AuthRequest): AuthResult => ({
    denied: replyUnauthenticated(message, request, oidc?.config.client !== undefined),
  });
  const denyUnknown = (request: AuthRequest): AuthResult =>
    deny(
      request.headers.authorization === undefined ? tokenRequiredMessage : invalidTokenMessages.UNKNOWN,
      request,
    );
  const checkToken = (
    tokens: TokensById,
    presented: PresentedToken | undefined,
    request: AuthRequest,
  ): AuthResult | Promise<AuthResult> => {
    if (isLocal && !requiresAuth && tokens.size === 0) return authorizeLocalRequest(request, options);
    if (!presented) return denyUnknown(request);
    const validation = validateToken(tokens.get(presented.id), presented.hash, clock.now());
    if ('denied' in validation) return deny(invalidTokenMessages[validation.denied], request);
    tokenCache.recordUse(presented.id);
    return validation;
  };
  const authenticateToken = (
    presented: PresentedToken | undefined,
    request: AuthRequest,
  ): AuthResult | Promise<AuthResult> => {
    const tokens = tokenCache.getIfFresh();
    if (tokens) return checkToken(tokens, presented, request);
    return tokenCache.read().then((result) => checkToken(result, presented, request));
  };
  const authenticateSession = (
    { proof }: Session,
    request: AuthRequest,
  ): AuthResult | Promise<AuthResult> => {
    if (!isSameOriginRequest(request)) return { denied: replyError(403, crossOriginMessage) };
    if (proof.by === 'issuer' && oidc?.config.issuer === proof.issuer)
      return authenticateIdentity(proof.identity, oidc);
    if (proof.by === 'issuer') return authenticateToken(undefined, request);
    if (proof.id !== null) return authenticateToken({ id: proof.id, hash: proof.hash }, request);
    const isValid = expected !== undefined && isSameHash(proof.hash, expected);
    return isValid ? { caller: bootstrapAdmin } : authenticateToken(undefined, request);
  };
  return (request) => {
    const { authorization, cookie } = request.headers;
    if (authorization === undefined && cookie !== undefined)
      return sessions
        .read(request)
        .then((session) =>
          session ? authenticateSession(session, request) : authenticateToken(undefined, request),
        );
    const presented = parseAuthorizationHeader(authorization);
    if (expected !== undefined) {
      if (presented === undefined) return denyUnknown(request);
      if (isSameHash(hashSecret(presented), expected)) return { caller: bootstrapAdmin };
    }
    if (oidc && oidc.config.audience.length > 0 && presented !== undefined && isJwt(presented))
      return authenticateJwt(presented, oidc, (reason) => deny(reason, request));
    const parsed = presented === undefined ? undefined : parseToken(presented);
    return authenticateToken(parsed && { id: parsed.id, hash: hashSecret(parsed.secret) }, request);
  };
}

const tokenRequiredMessage = 'Authentication required. Send the header "Authorization: Bearer <token>".';
const crossOriginMessage =
  'Session cookies are not accepted on cross-origin requests. Use an API token, or set PUBLIC_URL to the address of the dashboard.';

const invalidTokenMessages = {
  UNKNOWN: 'Invalid token. Send a valid API token in the header "Authorization: Bearer <token>".',
  EXPIRED: 'The token has expired. Ask an administrator to rotate it (template-hub token rotate).',
  REVOKED: 'The token was revoked. Ask an administrator for a new one (template-hub token create).',
} as const;

const issuerUnavailableMessage =
  'Cannot verify the token because the OIDC issuer is unavailable. Try again later.';

/** Authenticates an OIDC access token. Responds with 503 if the issuer is unavailable. */
async function authenticateJwt(
  jwt: string,
  oidc: Oidc,
  deny: (reason: string) => AuthResult,
): Promise<AuthResult> {
  try {
    const result = await oidc.verifyJwt(jwt);
    return 'identity' in result ? authenticateIdentity(result.identity, oidc) : deny(result.reason);
  } catch (error) {
    if (!(error instanceof IssuerError)) throw error;
    return { denied: replyError(503, issuerUnavailableMessage, { 'retry-after': '5' }) };
  }
}

/** Maps a verified OIDC identity to a caller, or to a 403 response if the user has no access. */
function authenticateIdentity(identity: OidcIdentity, { config }: Oidc): AuthResult {
  const access = authorizeIdentity(identity, config);
  if ('caller' in access) return access;
  return { denied: replyError(403, access.reason), name: identity.name };
}

/** Extracts the bearer token or Basic password from an `Authorization` header. */
export function parseAuthorizationHeader(authorization: string | undefined): string | undefined {
  if (authorization === undefined) return undefined;
  const [, scheme, value] = /^(Bearer|Basic) +(\S+) *$/i.exec(authorization) ?? [];
  if (scheme === undefined || value === undefined) return undefined;
  if (scheme.toLowerCase() === 'bearer') return value;
  const credentials = Buffer.from(value, 'base64').toString('utf8');
  return credentials.slice(credentials.indexOf(':') + 1);
}

/**
 * Builds the response to an unauthenticated request. Requests for HTML pages are redirected to the OIDC
 * login, or get a Basic challenge if OIDC is not configured. Other requests get a Bearer challenge, so that
 * browsers do not show a password prompt.
 */
function replyUnauthenticated(message: string, request: AuthRequest, canSignIn: boolean): Reply {
  const wantsPage = (request.headers.accept ?? '').includes('text/html');
  const loginPath = toPublicPath(request, '/auth/login');
  if (canSignIn && wantsPage && request.method === 'GET') {
    const location = `${loginPath}?to=${encodeURIComponent(toPublicPath(request, request.url))}`;
    return {
      status: 302,
      headers: { location, 'cache-control': 'no-store', vary: 'Accept, Cookie' },
      body: '',
    };
  }
  const challenge = `${wantsPage ? 'Basic' : 'Bearer'} realm="Template Hub"`;
  // The dashboard uses this parameter to detect single sign-on.
  const loginParameter = canSignIn ? `, authorization_uri="${loginPath}"` : '';
  return replyError(401, message, { 'www-authenticate': `${challenge}${loginParameter}` });
}
