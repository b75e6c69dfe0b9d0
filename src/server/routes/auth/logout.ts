import type { FastifyInstance } from 'fastify';
import { buildEndSessionUrl } from 'openid-client';
import { replyError, replyJson } from '../../answers/reply.ts';
import { sendReply } from '../../answers/send-reply.ts';
import { IssuerError } from '../../sign-on/issuer.ts';
import { isFromOwnPage } from '../../sign-on/own-page.ts';
import { makeCookie, type Session, type Sessions } from '../../sign-on/sessions.ts';
import type { SignOn } from '../../sign-on/sign-on.ts';
import { refuseOtherMethods } from '../read-route.ts';
import { redirect } from './login.ts';

export interface LogoutOptions {
  readonly sessions: Sessions;
  readonly signOn: SignOn | undefined;
}

/**
 * POST /auth/logout: ends the session, here and at the issuer, which asks its user. Forms are led there; scripts, which can
 * not follow, are told where to go on.
 */
export async function logoutRoute(app: FastifyInstance, { sessions, signOn }: LogoutOptions): Promise<void> {
  app.post('/auth/logout', async (request, reply) => {
    if (!isFromOwnPage(request)) return sendReply(reply, replyError(403, foreignPage));
    const session = await sessions.read(request);
    if (session) await sessions.end(session);
    const { name, value, options } = makeCookie(request, { kind: 'session', value: '', life: 0 });
    void reply.setCookie(name, value, options);
    const next = await findNext(session, signOn);
    const wantsJson = request.headers.accept === 'application/json';
    return sendReply(reply, wantsJson ? replyJson(200, { next }, noStore) : redirect(303, next));
  });
  const methods = ['GET', 'PUT', 'PATCH', 'DELETE'];
  refuseOtherMethods(app, { url: '/auth/logout', methods, allowed: 'POST, OPTIONS' });
}

const noStore = { 'cache-control': 'no-store' };
const foreignPage = 'pages of this server sign out, and no others';

/** Where the issuer ends its own session; without that the next login would ask nobody. */
async function findNext(session: Session | undefined, signOn: SignOn | undefined): Promise<string> {
  if (session?.proof.by !== 'issuer' || !signOn) return '/';
  try {
    const { client } = await signOn.issuer.discover();
    return client.serverMetadata().end_session_endpoint === undefined ? '/' : buildEndSessionUrl(client).href;
  } catch (error) {
    if (error instanceof IssuerError) return '/';
    throw error;
  }
}
