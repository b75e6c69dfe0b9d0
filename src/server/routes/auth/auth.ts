import cookie from '@fastify/cookie';
import type { FastifyInstance } from 'fastify';
import type { AuditBook } from '../../../access/audit/audit-book.ts';
import type { Logger } from '../../../telemetry/logger.ts';
import type { Vault } from '../../../lib/vault.ts';
import type { Clock } from '../../../lib/clock.ts';
import type { Allowance } from '../../allowance.ts';
import { pendingLoginSchema } from '../../sign-on/pending-login.ts';
import { createSealed } from '../../sign-on/sealed.ts';
import type { Sessions } from '../../sign-on/sessions.ts';
import type { SignOn } from '../../sign-on/sign-on.ts';
import { callbackRoute } from './callback.ts';
import { loginRoute } from './login.ts';
import { logoutRoute } from './logout.ts';
import { sessionRoute } from './session.ts';

/** What the routes of signing in are made of. */
export interface AuthOptions {
  readonly sessions: Sessions;
  readonly signOn: SignOn | undefined;
  readonly vault: Vault;
  readonly audit: AuditBook;
  /** Mutation rate limiter. A login counts as one mutation. */
  readonly mutations: Allowance;
  readonly clock: Clock;
  readonly logger: Pick<Logger, 'warn'>;
}

/** /auth: sessions of browsers. Logins at an issuer are there where one is configured for them. */
export async function authRoutes(app: FastifyInstance, options: AuthOptions): Promise<void> {
  const { signOn, vault } = options;
  await app.register(cookie);
  await app.register(sessionRoute, options);
  await app.register(logoutRoute, options);
  if (!signOn?.config.client) return;
  const { scope } = signOn.config.client;
  const logins = createSealed(vault.forPurpose('logins'), pendingLoginSchema);
  await app.register(loginRoute, { ...options, signOn, logins, scope });
  await app.register(callbackRoute, { ...options, signOn, logins });
}
