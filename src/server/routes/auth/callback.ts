import type { FastifyInstance, FastifyRequest } from 'fastify';
import {
  authorizationCodeGrant,
  AuthorizationResponseError,
  fetchUserInfo,
  ResponseBodyError,
} from 'openid-client';
import type { AuditBook } from '../../../access/audit/audit-book.ts';
import { nobody } from '../../../access/caller.ts';
import type { Logger } from '../../../telemetry/logger.ts';
import type { Clock } from '../../../lib/clock.ts';
import { tooManyRequests, type Allowance } from '../../allowance.ts';
import { replyError, type Reply } from '../../answers/reply.ts';
import { nameAsker } from '../../name-asker.ts';
import { judgeIdentity, readIdentity, type Claims } from '../../sign-on/identity.ts';
import { findReason, IssuerError } from '../../sign-on/issuer.ts';
import type { PendingLogin } from '../../sign-on/pending-login.ts';
import type { Sealed } from '../../sign-on/sealed.ts';
import { makeCookie, readCookie, type Sessions } from '../../sign-on/sessions.ts';
import type { SignOn } from '../../sign-on/sign-on.ts';
import { readRoute } from '../read-route.ts';
import { issuerAway, redirect } from './login.ts';

export interface CallbackOptions {
  readonly signOn: SignOn;
  readonly sessions: Sessions;
  readonly logins: Sealed<PendingLogin>;
  readonly audit: AuditBook;
  /** Mutation rate limiter. A login counts as one mutation. */
  readonly mutations: Allowance;
  readonly clock: Clock;
  readonly logger: Pick<Logger, 'warn'>;
}

/** Browsers keep no larger cookie, characters. */
const largestCookie = 4000;

/** /auth/callback: where the issuer sends browsers back to. Who has a role here has a session from then on. */
export async function callbackRoute(app: FastifyInstance, options: CallbackOptions): Promise<void> {
  const { signOn, sessions, audit, mutations } = options;
  readRoute(app, '/auth/callback', async (request, reply) => {
    const pending = readPending(request, options);
    if (!pending) return begunElsewhere;
    const used = makeCookie(request, { kind: 'login', value: '', life: 0 });
    void reply.setCookie(used.name, used.value, used.options);
    const claims = await askIssuer(request, pending, options);
    if ('body' in claims) return claims;
    const identity = readIdentity(claims.said, signOn.config);
    const standing = judgeIdentity(identity, signOn.config);
    if ('reason' in standing) {
      request.caller = { ...nobody, name: identity.name };
      return replyError(403, standing.reason, noStore);
    }
    // Names the user in the audit log if the login is denied below.
    request.caller = standing.caller;
    const wait = mutations.take(nameAsker(standing.caller, request.ip), 1);
    if (wait !== undefined) return tooManyRequests(wait);
    const cookie = sessions.begin(request, { by: 'issuer', issuer: signOn.config.issuer, identity });
    if (cookie.value.length > largestCookie) return replyError(403, tooManyClusters, noStore);
    const asked = { caller: standing.caller, origin: request.ip, what: 'login', input: {} };
    await audit.follow(
      asked,
      async () => void reply.setCookie(cookie.name, cookie.value, cookie.options),
      () => ({ outcome: 'DONE' }),
    );
    return redirect(302, pending.to);
  });
}

const noStore = { 'cache-control': 'no-store' };
const tooManyClusters = 'your account names too many clusters for a browser: use a token';
const begunElsewhere = replyError(
  400,
  'this login was not begun in this browser, or took too long: open /auth/login',
  noStore,
);

/** The login that this browser began, and no other: a link must not sign people in as somebody else. */
function readPending(
  request: FastifyRequest,
  { logins, clock }: Pick<CallbackOptions, 'logins' | 'clock'>,
): PendingLogin | undefined {
  const text = readCookie(request, 'login');
  const pending = text === undefined ? undefined : logins.open(text);
  const state = findHere(request).searchParams.get('state');
  return pending && pending.state === state && clock.now() < pending.until ? pending : undefined;
}

function findHere({ protocol, host, url }: FastifyRequest): URL {
  return new URL(`${protocol}://${host}${url}`);
}

/** What the issuer says of who signed in: in the ID token, and where it is asked for more. */
async function askIssuer(
  request: FastifyRequest,
  { state, nonce, verifier }: PendingLogin,
  { signOn, logger }: Pick<CallbackOptions, 'signOn' | 'logger'>,
): Promise<{ said: Claims } | Reply> {
  try {
    const { client } = await signOn.issuer.discover();
    const tokens = await authorizationCodeGrant(client, findHere(request), {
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
    if (error instanceof ResponseBodyError && error.error === 'invalid_grant') return begunElsewhere;
    // A missing answer was told already.
    if (!(error instanceof IssuerError))
      logger.warn({ requestId: request.id, reason: findReason(error) }, 'The issuer does not finish a login');
    return issuerAway;
  }
}
