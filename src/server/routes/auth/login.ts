import type { FastifyInstance } from 'fastify';
import {
  buildAuthorizationUrl,
  calculatePKCECodeChallenge,
  randomNonce,
  randomPKCECodeVerifier,
  randomState,
} from 'openid-client';
import type { Clock } from '../../../lib/clock.ts';
import { replyError, type Reply } from '../../answers/reply.ts';
import { IssuerError } from '../../sign-on/issuer.ts';
import { loginLimit, type PendingLogin } from '../../sign-on/pending-login.ts';
import { chooseReturnPath } from '../../sign-on/return-path.ts';
import type { Sealed } from '../../sign-on/sealed.ts';
import { makeCookie } from '../../sign-on/sessions.ts';
import type { SignOn } from '../../sign-on/sign-on.ts';
import { splitUrl } from '../../split-url.ts';
import { readRoute } from '../read-route.ts';

export interface LoginOptions {
  readonly signOn: SignOn;
  readonly logins: Sealed<PendingLogin>;
  /** What is asked of the issuer. */
  readonly scope: string;
  readonly clock: Clock;
}

/** /auth/login?to=/graphiql: sends a browser to the issuer, and with the answer back to `to`. */
export async function loginRoute(app: FastifyInstance, options: LoginOptions): Promise<void> {
  const { signOn, logins, scope, clock } = options;
  readRoute(app, '/auth/login', async (request, reply) => {
    const pending: PendingLogin = {
      state: randomState(),
      nonce: randomNonce(),
      verifier: randomPKCECodeVerifier(),
      to: chooseReturnPath(splitUrl(request.url).query.get('to') ?? undefined),
      until: clock.now() + loginLimit,
    };
    try {
      const { client } = await signOn.issuer.discover();
      const url = buildAuthorizationUrl(client, {
        scope,
        redirect_uri: `${request.protocol}://${request.host}/auth/callback`,
        state: pending.state,
        nonce: pending.nonce,
        code_challenge: await calculatePKCECodeChallenge(pending.verifier),
        code_challenge_method: 'S256',
      });
      const value = logins.seal(pending);
      const cookie = makeCookie(request, { kind: 'login', value, life: loginLimit });
      void reply.setCookie(cookie.name, cookie.value, cookie.options);
      return redirect(302, url.href);
    } catch (error) {
      if (error instanceof IssuerError) return issuerAway;
      throw error;
    }
  });
}

/** Sends a browser elsewhere, this time. */
export function redirect(status: 302 | 303, location: string): Reply {
  return { status, headers: { location, 'cache-control': 'no-store' }, body: '' };
}

/** Nobody can sign in at the moment. */
export const issuerAway: Reply = replyError(
  503,
  'the issuer of single sign-on does not answer: try again in a while, or use a token',
  { 'cache-control': 'no-store', 'retry-after': '5' },
);
