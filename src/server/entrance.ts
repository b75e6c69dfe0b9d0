import type { FastifyInstance } from 'fastify';
import { createAuditBook, type AuditBook } from '../access/audit/audit-book.ts';
import { createTokenBook } from '../access/token-book.ts';
import { isLoopback } from '../config/environment.ts';
import type { Store } from '../store/store.ts';
import type { Allowance } from './allowance.ts';
import { installAuthentication } from './authenticate.ts';
import { createJudge } from './judge-request.ts';
import type { JudgeRequest } from './judged.ts';
import type { HubServerOptions } from './options.ts';
import { createSessions, type Sessions } from './sign-on/sessions.ts';
import { createSignOn, type SignOn } from './sign-on/sign-on.ts';

/** What finds out who sends a request, and what writes down what they do. */
export interface Entrance {
  readonly judge: JudgeRequest;
  readonly audit: AuditBook;
  readonly sessions: Sessions;
  readonly signOn: SignOn | undefined;
}

/** What the entrance needs besides the server's options. */
interface EntranceOptions {
  readonly revision: Store['revision'];
  /** Requests that callers may still send. */
  readonly requests: Allowance;
}

/** Lets in by tokens of the store and the environment, sessions and single sign-on; the books are closed with the server. */
export function installEntrance(
  app: FastifyInstance,
  { settings, store, logger, clock }: HubServerOptions,
  { revision, requests }: EntranceOptions,
): Entrance {
  const book = createTokenBook({ store, revision, clock, logger });
  app.addHook('onClose', () => book.settle());
  const sessions = createSessions({ store, clock });
  const signOn = createSignOn(settings.signOn, { clock, logger });
  const { apiToken } = settings;
  const judge = createJudge({
    apiToken,
    isLocal: isLoopback(settings.host),
    isBehindProxy: Boolean(settings.trustProxy?.length),
    book,
    clock,
    sessions,
    signOn,
  });
  const audit = createAuditBook({ store, clock, logger });
  app.addHook('onClose', () => audit.settle());
  installAuthentication(app, { judge, logger, audit, requests });
  return { judge, audit, sessions, signOn };
}
