import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import type { AuditBook } from '../access/audit/audit-book.ts';
import { nobody, writeSight, type Caller } from '../access/caller.ts';
import type { Logger } from '../telemetry/logger.ts';
import { replyError, type Reply } from './answers/reply.ts';
import { sendReply } from './answers/send-reply.ts';
import { tooManyRequests, type Allowance } from './allowance.ts';
import type { JudgeRequest, Judged } from './judged.ts';
import { nameAsker } from './name-asker.ts';
import { isOpenPath, livePath, readyPath } from './open-paths.ts';

declare module 'fastify' {
  interface FastifyRequest {
    /** Who sent it. */
    caller: Caller;
    /** What they may see, as a text: equal for all who are answered the same. */
    sight: string;
  }
}

/** What authentication is made of. */
export interface AuthenticationOptions {
  readonly judge: JudgeRequest;
  readonly logger: Pick<Logger, 'error'>;
  readonly audit: AuditBook;
  /** Requests that callers may still send. */
  readonly requests: Allowance;
}

/** Lets in or refuses each request, before anything else is done for it, and writes on it who sent it. */
export function installAuthentication(
  app: FastifyInstance,
  { judge, logger, audit, requests }: AuthenticationOptions,
): void {
  app.decorateRequest('caller');
  app.decorateRequest('sight', '');
  app.addHook('onResponse', (request, reply, done) => {
    const code = refusals[reply.raw.statusCode];
    if (code !== undefined) audit.refuse({ ...describeRequest(request, code), code });
    done();
  });
  app.addHook('onRequest', (request, reply, next) => {
    const finish = (judged: Judged): void => {
      const isKnown = 'caller' in judged;
      if (isKnown) admit(request, judged.caller);
      else if (judged.name !== undefined) request.caller = { ...nobody, name: judged.name };
      const wait = requests.take(nameAsker(isKnown ? judged.caller : nobody, request.ip), 1);
      if (wait !== undefined) return refuse(request, reply, tooManyRequests(wait));
      if (!isKnown) return refuse(request, reply, judged.refused);
      next();
    };
    if (request.url === livePath || request.url === readyPath) {
      // Probes bypass the rate limit: a 429 would take a healthy server out of service.
      admit(request, nobody);
      return next();
    }
    if (isOpenPath(request.url)) return finish({ caller: nobody });
    const judged = judge(request);
    if (!(judged instanceof Promise)) return finish(judged);
    void judged.then(finish, (error: unknown) => {
      logger.error({ requestId: request.id, err: error }, 'Tokens cannot be read from the store');
      refuse(request, reply, replyError(503, 'the store does not answer: nobody can be let in'));
    });
  });
}

/** Statuses of refusals, as words for the books. */
const refusals: Readonly<Record<number, string>> = {
  401: 'UNAUTHENTICATED',
  403: 'FORBIDDEN',
  429: 'TOO_MANY_REQUESTS',
};

/** Characters of a path in the books. */
const longestPath = 200;
/** Parts of a path as long as a token is may be one that slipped in there. */
const likeToken = /[^/]{32,}/g;

/** What was one too many is not the point: whoever asks for another path each time is one row all the same. */
function describeRequest({ caller, ip: origin, method, url }: FastifyRequest, code: string) {
  if (code === 'TOO_MANY_REQUESTS') return { caller, origin, what: 'requests' };
  const [path = ''] = url.split('?');
  return { caller, origin, what: `${method} ${path.replaceAll(likeToken, '***').slice(0, longestPath)}` };
}

function admit(request: FastifyRequest, caller: Caller): void {
  request.caller = caller;
  request.sight = writeSight(caller);
}

function refuse(request: FastifyRequest, reply: FastifyReply, refused: Reply): void {
  // What is left of a body is not read: the connection can not be used again, and the client is told so.
  const headers: Record<string, string> = request.method === 'POST' ? { connection: 'close' } : {};
  sendReply(reply, { ...refused, headers: { ...refused.headers, ...headers } });
}
