import type { FastifyInstance, FastifyRequest } from 'fastify';
import type { AuditBook } from '../../../access/audit/audit-book.ts';
import { bootstrapAdmin, type Caller } from '../../../access/caller.ts';
import { hashSecret, parseToken } from '../../../access/token-text.ts';
import { tooManyRequests, type Allowance } from '../../allowance.ts';
import { replyError, replyJson, type Reply } from '../../answers/reply.ts';
import { sendReply } from '../../answers/send-reply.ts';
import { nameAsker } from '../../name-asker.ts';
import { readAuthorization } from '../../read-authorization.ts';
import type { Proof, Sessions } from '../../sign-on/sessions.ts';
import { refuseOtherMethods } from '../read-route.ts';

export interface SessionOptions {
  readonly sessions: Sessions;
  readonly audit: AuditBook;
  /** Mutation rate limiter. A login counts as one mutation. */
  readonly mutations: Allowance;
}

/** /auth/session: GET tells who asks; POST with a token in `Authorization` gives a browser a cookie for it. */
export async function sessionRoute(
  app: FastifyInstance,
  { sessions, audit, mutations }: SessionOptions,
): Promise<void> {
  app.get('/auth/session', (request, reply) => sendReply(reply, describeCaller(request.caller)));
  app.post('/auth/session', async (request, reply) => {
    const proof = readProof(request);
    if (!proof) return sendReply(reply, replyError(400, wantsToken));
    const wait = mutations.take(nameAsker(request.caller, request.ip), 1);
    if (wait !== undefined) return sendReply(reply, tooManyRequests(wait));
    const { name, value, options } = sessions.begin(request, proof);
    await audit.follow(
      { caller: request.caller, origin: request.ip, what: 'login', input: {} },
      async () => void reply.setCookie(name, value, options),
      () => ({ outcome: 'DONE' }),
    );
    return sendReply(reply, describeCaller(request.caller));
  });
  const methods = ['PUT', 'PATCH', 'DELETE'];
  refuseOtherMethods(app, { url: '/auth/session', methods, allowed: 'GET, HEAD, POST, OPTIONS' });
}

const wantsToken = 'send a token of this server: the header "Authorization: Bearer <token>"';

function describeCaller({ name, role, clusters }: Caller): Reply {
  return replyJson(200, { name, role, clusterIds: clusters }, { 'cache-control': 'no-store' });
}

/** The token that let them in, which the session ends with; undefined where it was something else. */
function readProof({ headers, caller }: FastifyRequest): Proof | undefined {
  const given = readAuthorization(headers.authorization);
  if (given === undefined) return undefined;
  if (caller === bootstrapAdmin) return { by: 'token', id: null, hash: hashSecret(given) };
  const token = parseToken(given);
  return token && token.id === caller.tokenId
    ? { by: 'token', id: token.id, hash: hashSecret(token.secret) }
    : undefined;
}
