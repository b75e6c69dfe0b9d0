import { z } from 'zod';
import { formatToken, parseToken } from '../lib/account.ts';
import { computeBackoff, type Backoff } from '../lib/backoff.ts';
import type { Clock } from '../lib/clock.ts';
import { abortable } from '../lib/concurrency.ts';
import { HubError } from '../lib/hub-error.ts';
import { getCredentialsHint, isProxmoxError, ProxmoxError } from './errors.ts';
import type { Call } from './http/call.ts';
import type { HttpMethod } from './http/transport.ts';
import { maybeFlag } from './lenient-schemas.ts';

/** What identifies one request. */
export interface Authorization {
  headers: Readonly<Record<string, string>>;
  /** Texts that must not appear in errors or logs. */
  secrets: readonly string[];
}

/** Proves who we are, with a token or with tickets. */
export interface Session {
  /** Headers for a request; logs in first where that is needed. */
  authorize(method: HttpMethod, signal?: AbortSignal): Promise<Authorization>;
  /**
   * Tells that the server answered 401 to a request with this authorization. True when the request should be sent once
   * more with a new one.
   */
  invalidate(authorization: Authorization): boolean;
}

/**
 * Every request carries the API token. There is nothing to renew: refused is refused.
 * Throws a HubError (NO_CREDENTIALS) when the text is no token.
 */
export function createTokenSession(text: string): Session {
  const token = parseToken(text);
  if (!token) throw new HubError('NO_CREDENTIALS', 'The API token must be user@realm!tokenid=secret.');
  const plain = formatToken(token);
  const authorization: Authorization = {
    headers: { authorization: `PVEAPIToken=${plain}` },
    secrets: [plain, token.secret],
  };
  return { authorize: async () => authorization, invalidate: () => false };
}

/** A ticket lives two hours; it is renewed by itself after an hour and a half. */
const renewAfterMs = 90 * 60_000;
const ticketLifetimeMs = 2 * 60 * 60_000;

interface Ticket {
  value: string;
  csrf: string;
  at: number;
  /** A user with a second factor gets half a ticket, which opens nothing. */
  needsSecondFactor: boolean;
}

export interface TicketSessionOptions {
  clusterId: string;
  clock: Clock;
  user: string;
  password: string;
  /** Posts to /access/ticket without authorization. */
  send: <Result>(call: Call<Result>, secrets: readonly string[]) => Promise<Result>;
}

/** Anything else would not come through a cookie as it is. */
const ticket = z.string().regex(/^[!-:<-~]+$/, 'is no ticket');

const ticketResponse = z
  .object({ ticket, CSRFPreventionToken: z.string().nullish(), NeedTFA: maybeFlag })
  .transform(({ ticket, CSRFPreventionToken, NeedTFA }) => ({
    value: ticket,
    csrf: CSRFPreventionToken ?? '',
    needsSecondFactor: NeedTFA || ticket.includes(':!tfa!'),
  }));

/** Logs in with user and password on the first request, and renews the ticket before it expires. */
export class TicketSession implements Session {
  readonly #options: TicketSessionOptions;
  #ticket: Ticket | undefined;
  #login: Promise<Ticket> | undefined;

  constructor(options: TicketSessionOptions) {
    this.#options = options;
  }

  async authorize(method: string, signal?: AbortSignal): Promise<Authorization> {
    const { value, csrf } = await this.#fresh(signal);
    // As it came: Proxmox takes it percent-encoded as well, servers that only resemble it do not.
    const cookie = { cookie: `PVEAuthCookie=${value}` };
    const headers = method === 'GET' ? cookie : { ...cookie, csrfpreventiontoken: csrf };
    return { headers, secrets: [value, csrf] };
  }

  invalidate({ secrets }: Authorization): boolean {
    // When another request has logged in meanwhile, its ticket is good for this one too.
    if (secrets[0] === this.#ticket?.value) this.#ticket = undefined;
    return true;
  }

  async #fresh(signal?: AbortSignal): Promise<Ticket> {
    const fresh = this.#findYounger(renewAfterMs);
    if (fresh) return fresh;
    // One login for all who wait; an abort gives up the waiting, not the login that others wait for.
    this.#login ??= this.#renewOrLogin(this.#findYounger(ticketLifetimeMs)).finally(() => {
      this.#login = undefined;
    });
    return abortable(this.#login, signal);
  }

  #findYounger(ms: number): Ticket | undefined {
    return this.#ticket && this.#options.clock.now() - this.#ticket.at < ms ? this.#ticket : undefined;
  }

  async #renewOrLogin(old: Ticket | undefined): Promise<Ticket> {
    if (old === undefined) return this.#post(this.#options.password);
    try {
      return await this.#post(old.value);
    } catch (error) {
      if (!isProxmoxError(error, 'UNAUTHENTICATED')) throw error;
      return this.#post(this.#options.password);
    }
  }

  async #post(password: string): Promise<Ticket> {
    const { clock, user, send } = this.#options;
    const at = clock.now();
    const parameters = { username: user, password };
    const got = await send({ method: 'POST', path: '/access/ticket', parameters, schema: ticketResponse }, [
      password,
    ]);
    if (got.needsSecondFactor) throw secondFactorError(this.#options);
    this.#ticket = { ...got, at };
    return this.#ticket;
  }
}

function secondFactorError({ clusterId, user }: TicketSessionOptions): ProxmoxError {
  return new ProxmoxError({
    failure: { code: 'UNAUTHENTICATED', retryable: 'never' },
    clusterId,
    method: 'POST',
    path: '/access/ticket',
    serverMessage: `${user} has a second factor, which a program cannot give`,
    advice: 'Use an API token.',
  });
}

const authBackoff: Backoff = { firstMs: 5 * 60_000, maxMs: 60 * 60_000 };

/**
 * Remembers that the server refused our credential. It is not sent again for 5 minutes, doubling up to an hour, so that
 * a wrong password does not knock for ever. A changed credential comes with a new client, which has no such memory.
 */
export class AuthBackoff {
  readonly #clock: Clock;
  readonly #clusterId: string;
  #since = 0;
  #until = 0;
  #failures = 0;
  #reason = '';

  constructor(clock: Clock, clusterId: string) {
    this.#clock = clock;
    this.#clusterId = clusterId;
  }

  recordFailure(reason: string): void {
    if (this.#until > this.#clock.now()) return;
    this.#since = this.#clock.now();
    this.#until = this.#since + computeBackoff(this.#failures + 1, authBackoff);
    this.#failures += 1;
    this.#reason = reason;
  }

  reset(): void {
    this.#failures = 0;
    this.#until = 0;
  }

  /** Throws while the credential must not be sent. */
  check(method: HttpMethod, path: string): void {
    if (this.#until <= this.#clock.now()) return;
    throw new ProxmoxError({
      failure: { code: 'UNAUTHENTICATED', retryable: 'never' },
      clusterId: this.#clusterId,
      method,
      path,
      serverMessage: this.#reason,
      advice:
        `The credential was refused at ${iso(this.#since)} and is not sent again before ${iso(this.#until)}. ` +
        getCredentialsHint(this.#clusterId),
    });
  }
}

function iso(ms: number): string {
  return new Date(ms).toISOString();
}
