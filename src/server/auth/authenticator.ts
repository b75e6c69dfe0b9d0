import type { FastifyRequest } from 'fastify';
import { bootstrapAdmin, localAdmin, type Caller } from '../../access/caller.ts';
import type { TokenCache, TokensById } from '../../access/token-cache.ts';
import { hashSecret, isSameHash, parseToken, validateToken } from '../../access/token.ts';
import type { Clock } from '../../lib/clock.ts';
import { replyError, type Reply } from '../response/reply.ts';
import { IssuerError } from './issuer.ts';
import { authorizeIdentity, isJwt, type Oidc, type OidcIdentity } from './oidc.ts';
import { checkLocalRequest, isSameOriginRequest } from './origin.ts';
import type { Session, SessionService } from './sessions.ts';

/** Who sends a request, or the answer that refuses it; `name` where it is known who is refused. */
export type AuthResult = { readonly caller: Caller } | { readonly refused: Reply; readonly name?: string };

/** What is looked at of a request to find out who sends it. */
export type AuthRequest = Pick<FastifyRequest, 'headers' | 'method' | 'url' | 'host' | 'protocol'>;

/** Finds out who sends a request; waits only where the store or the issuer of single sign-on has to be asked. */
export type Authenticator = (request: AuthRequest) => AuthResult | Promise<AuthResult>;

/** What requests are judged by. */
export interface AuthenticatorOptions {
  /** The token of the environment: its owner is an administrator. */
  readonly apiToken: string | undefined;
  /** Only this machine reaches the server: without any token it is open. */
  readonly isLocal: boolean;
  /** Whether `TRUST_PROXY` is set, which disables access without a token. */
  readonly isBehindProxy: boolean;
  readonly tokenCache: TokenCache;
  readonly clock: Clock;
  readonly sessions: SessionService;
  /** Absent where there is no single sign-on. */
  readonly oidc: Oidc | undefined;
}

/** A token's number, and the hash of the secret that was given for it. */
interface PresentedToken {
  readonly id: number;
  readonly hash: string;
}

/**
 * Makes the judge of all requests. A token is given as a bearer token, or (for browsers) as the password of basic
 * authentication; browsers that signed in have a cookie. As long as no token was ever made, there is none in the
 * environment and no single sign-on, the server is bound to loopback and answers whoever asks from this machine.
 * Proxied and cross-site requests are denied.
 */
export function createAuthenticator(options: AuthenticatorOptions): Authenticator {
  const { apiToken, isLocal, tokenCache, clock, sessions, oidc } = options;
  const expected = apiToken === undefined ? undefined : hashSecret(apiToken);
  const isClosed = expected !== undefined || oidc !== undefined;
  const refuse = (message: string, request: AuthRequest): AuthResult => ({
    refused: replyUnauthenticated(message, request, oidc?.config.client !== undefined),
  });
  const refuseStranger = (request: AuthRequest): AuthResult =>
    refuse(
      request.headers.authorization === undefined ? tokenRequiredMessage : invalidTokenMessages.UNKNOWN,
      request,
    );
  const judgeWith = (
    tokens: TokensById,
    given: PresentedToken | undefined,
    request: AuthRequest,
  ): AuthResult => {
    if (isLocal && !isClosed && tokens.size === 0) {
      const foreign = checkLocalRequest(request.headers, options.isBehindProxy);
      return foreign === undefined ? { caller: localAdmin } : { refused: replyError(403, foreign) };
    }
    if (!given) return refuseStranger(request);
    const verdict = validateToken(tokens.get(given.id), given.hash, clock.now());
    if ('refused' in verdict) return refuse(invalidTokenMessages[verdict.refused], request);
    tokenCache.recordUse(given.id);
    return verdict;
  };
  const judgeGiven = (
    given: PresentedToken | undefined,
    request: AuthRequest,
  ): AuthResult | Promise<AuthResult> => {
    const tokens = tokenCache.getIfFresh();
    if (tokens) return judgeWith(tokens, given, request);
    return tokenCache.read().then((read) => judgeWith(read, given, request));
  };
  const judgeSession = ({ proof }: Session, request: AuthRequest): AuthResult | Promise<AuthResult> => {
    if (!isSameOriginRequest(request)) return { refused: replyError(403, crossOriginMessage) };
    if (proof.by === 'issuer' && oidc?.config.issuer === proof.issuer)
      return authenticateIdentity(proof.identity, oidc);
    if (proof.by === 'issuer') return judgeGiven(undefined, request);
    if (proof.id !== null) return judgeGiven({ id: proof.id, hash: proof.hash }, request);
    const isGood = expected !== undefined && isSameHash(proof.hash, expected);
    return isGood ? { caller: bootstrapAdmin } : judgeGiven(undefined, request);
  };
  return (request) => {
    const { authorization, cookie } = request.headers;
    if (authorization === undefined && cookie !== undefined)
      return sessions
        .read(request)
        .then((session) => (session ? judgeSession(session, request) : judgeGiven(undefined, request)));
    const given = parseAuthorizationHeader(authorization);
    if (expected !== undefined) {
      if (given === undefined) return refuseStranger(request);
      if (isSameHash(hashSecret(given), expected)) return { caller: bootstrapAdmin };
    }
    if (oidc && oidc.config.audience.length > 0 && given !== undefined && isJwt(given))
      return authenticateJwt(given, oidc, (reason) => refuse(reason, request));
    const parsed = given === undefined ? undefined : parseToken(given);
    return judgeGiven(parsed && { id: parsed.id, hash: hashSecret(parsed.secret) }, request);
  };
}

const tokenRequiredMessage = 'this server asks for a token: send the header "Authorization: Bearer <token>"';
const crossOriginMessage = 'who is signed in by a cookie is served on pages of this server only';

const invalidTokenMessages = {
  UNKNOWN:
    'this server asks for a token, and what was sent is none of its tokens: send the header "Authorization: Bearer <token>"',
  EXPIRED: 'the token has expired: ask an administrator to rotate it (hub token rotate)',
  REVOKED: 'the token was revoked: ask an administrator for another (hub token create)',
} as const;

const issuerUnavailableMessage =
  'the issuer of single sign-on does not answer: its tokens cannot be checked now';

/** Judges a bearer token of the issuer; `refuse` answers where it is none. While the issuer is away others are served. */
async function authenticateJwt(
  jwt: string,
  oidc: Oidc,
  refuse: (reason: string) => AuthResult,
): Promise<AuthResult> {
  try {
    const read = await oidc.verifyJwt(jwt);
    return 'identity' in read ? authenticateIdentity(read.identity, oidc) : refuse(read.reason);
  } catch (error) {
    if (!(error instanceof IssuerError)) throw error;
    return { refused: replyError(503, issuerUnavailableMessage, { 'retry-after': '5' }) };
  }
}

/** Judges somebody whom the issuer knows. */
function authenticateIdentity(identity: OidcIdentity, { config }: Oidc): AuthResult {
  const standing = authorizeIdentity(identity, config);
  if ('caller' in standing) return standing;
  return { refused: replyError(403, standing.reason), name: identity.name };
}

/** The token of an `Authorization` header: a bearer token, or (for browsers) the password of basic authentication. */
export function parseAuthorizationHeader(authorization: string | undefined): string | undefined {
  if (authorization === undefined) return undefined;
  const [, scheme, value] = /^(Bearer|Basic) +(\S+) *$/i.exec(authorization) ?? [];
  if (scheme === undefined || value === undefined) return undefined;
  if (scheme.toLowerCase() === 'bearer') return value;
  const credentials = Buffer.from(value, 'base64').toString('utf8');
  return credentials.slice(credentials.indexOf(':') + 1);
}

/**
 * The answer to somebody who is not known. Browsers ask their user for a password only where nothing but that is wanted;
 * where people sign in at an issuer, a page that they open leads there and back.
 */
function replyUnauthenticated(
  message: string,
  request: Pick<FastifyRequest, 'headers' | 'method' | 'url'>,
  canSignIn: boolean,
): Reply {
  const wantsPage = (request.headers.accept ?? '').includes('text/html');
  if (canSignIn && wantsPage && request.method === 'GET') {
    const location = `/auth/login?to=${encodeURIComponent(request.url)}`;
    return {
      status: 302,
      headers: { location, 'cache-control': 'no-store', vary: 'Accept, Cookie' },
      body: '',
    };
  }
  const challenge = `${wantsPage ? 'Basic' : 'Bearer'} realm="Template Hub"`;
  // Pages of ours learn from it whether people sign in at an issuer.
  const where = canSignIn ? ', authorization_uri="/auth/login"' : '';
  return replyError(401, message, { 'www-authenticate': `${challenge}${where}` });
}
