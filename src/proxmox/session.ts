import { z } from 'zod';
import { formatToken, parseToken } from '../domain/account.ts';
import { computeBackoff, type Backoff } from '../lib/backoff.ts';
import { isInFuture, type Clock } from '../lib/clock.ts';
import { abortable } from '../lib/concurrency.ts';
import { HubError } from '../lib/hub-error.ts';
import { getCredentialsHint, isProxmoxError, ProxmoxError } from './errors.ts';
import type { Call } from './http/call.ts';
import type { HttpMethod } from './http/transport.ts';
import { maybeFlag } from './lenient-schemas.ts';

/** The credentials for one request. */
export interface Authorization {
  headers: Readonly<Record<string, string>>;
  /** Strings to redact from errors and logs. */
  secrets: readonly string[];
}

/** Authenticates requests with an API token or a ticket. */
export interface Session {
  /** Returns the authentication headers, logging in first if necessary. */
  authorize(method: HttpMethod, signal?: AbortSignal): Promise<Authorization>;
  /**
   * Reports that an authorization was rejected with HTTP 401. Returns true if the request should be retried
   * with a new one.
   */
  invalidate(authorization: Authorization): boolean;
}

/**
 * Creates a session that sends an API token with every request. A rejected token is not retried.
 *
 * @throws {HubError} `NO_CREDENTIALS` if the token is malformed.
 */
export function createTokenSession(text: string): Session {
  const token = parseToken(text);
  if (!token)
    throw new HubError('NO_CREDENTIALS', 'The API token must have the format user@realm!tokenid=secret.');
  const plain = formatToken(token);
  const authorization: Authorization = {
    headers: { authorization: `PVEAPIToken=${plain}` },
    secrets: [plain, token.secret],
  };
  return { authorize: async () => authorization, invalidate: () => false };
}

/** The age at which a ticket is renewed. Proxmox tickets expire after two hours. */
const renewAfterMs = 90 * 60_000;
const ticketLifetimeMs = 2 * 60 * 60_000;

interface Ticket {
  value: string;
  csrf: string;
  at: number;
  /** Whether Proxmox issued only a partial ticket because the user needs a second factor. */
  needsSecondFactor: boolean;
}

export interface TicketSessionOptions {
  clusterId: string;
  clock: Clock;
  user: string;
  password: string;
  /** Sends the unauthenticated login request to `/access/ticket`. */
  send: <Result>(call: Call<Result>, secrets: readonly string[]) => Promise<Result>;
}

/** Validates that a ticket contains only characters that need no encoding in a cookie. */
const ticket = z.string().regex(/^[!-:<-~]+$/, 'is not a valid ticket');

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
    // Send the ticket unencoded. Proxmox also accepts percent-encoding, but compatible servers do not.
    const cookie = { cookie: `PVEAuthCookie=${value}` };
    const headers = method === 'GET' ? cookie : { ...cookie, csrfpreventiontoken: csrf };
    return { headers, secrets: [value, csrf] };
  }

  invalidate({ secrets }: Authorization): boolean {
    // Keep the ticket if another request has already replaced the rejected one.
    if (secrets[0] === this.#ticket?.value) this.#ticket = undefined;
    return true;
  }

  async #fresh(signal?: AbortSignal): Promise<Ticket> {
    const fresh = this.#findYounger(renewAfterMs);
    if (fresh) return fresh;
    // Concurrent requests share one login. Aborting a request does not cancel that login.
    this.#login ??= this.#renewOrLogin(this.#findYounger(ticketLifetimeMs)).finally(() => {
      this.#login = undefined;
    });
    return abortable(this.#login, signal);
  }

  #findYounger(ms: number): Ticket | undefined {
    return this.#ticket && Math.abs(this.#options.clock.now() - this.#ticket.at) < ms
      ? this.#ticket
      : undefined;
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
    const response = await send(
      { method: 'POST', path: '/access/ticket', parameters, schema: ticketResponse },
      [password],
    );
    if (response.needsSecondFactor) throw secondFactorError(this.#options);
    this.#ticket = { ...response, at };
    return this.#ticket;
  }
}

function secondFactorError({ clusterId, user }: TicketSessionOptions): ProxmoxError {
  return new ProxmoxError({
    failure: { code: 'UNAUTHENTICATED', retryable: 'never' },
    clusterId,
    method: 'POST',
    path: '/access/ticket',
    serverMessage: `${user} requires two-factor authentication, which is not supported`,
    advice: 'Use an API token.',
  });
}

const authBackoff: Backoff = { firstMs: 5 * 60_000, maxMs: 60 * 60_000 };
const requestedRetryIntervalMs = 60_000;

/**
 * Suspends requests after Proxmox rejects the credentials, to avoid repeated failed logins. The delay starts
 * at 5 minutes and doubles up to an hour. Changing the credentials creates a new client, which resets the
 * delay.
 */
export class AuthBackoff {
  readonly #clock: Clock;
  readonly #clusterId: string;
  #since = 0;
  #until = 0;
  #failures = 0;
  #reason = '';
  #isRetryRequested = false;
  #earliestRetryAt = 0;

  constructor(clock: Clock, clusterId: string) {
    this.#clock = clock;
    this.#clusterId = clusterId;
  }

  #isSuspended(): boolean {
    const now = this.#clock.now();
    return now < this.#until && !isInFuture(this.#since, now);
  }

  recordFailure(reason: string): void {
    if (this.#isSuspended()) return;
    this.#since = this.#clock.now();
    this.#until = this.#since + computeBackoff(this.#failures + 1, authBackoff);
    this.#failures += 1;
    this.#reason = reason;
    this.#earliestRetryAt = this.#isRetryRequested ? this.#since + requestedRetryIntervalMs : 0;
    this.#isRetryRequested = false;
  }

  /**
   * Ends the delay, but no sooner than a minute after the last requested retry has failed. Returns whether there is a
   * rejection to retry.
   */
  requestRetry(): boolean {
    this.#until = Math.min(this.#until, this.#earliestRetryAt);
    this.#isRetryRequested = this.#failures > 0;
    return this.#isRetryRequested;
  }

  reset(): void {
    this.#failures = 0;
    this.#until = 0;
    this.#isRetryRequested = false;
  }

  /** Throws `UNAUTHENTICATED` while requests are suspended after an authentication failure. */
  check(method: HttpMethod, path: string): void {
    if (!this.#isSuspended()) return;
    throw new ProxmoxError({
      failure: { code: 'UNAUTHENTICATED', retryable: 'never' },
      clusterId: this.#clusterId,
      method,
      path,
      serverMessage: this.#reason,
      advice:
        `The credentials were rejected at ${iso(this.#since)} and will not be retried before ${iso(this.#until)}, ` +
        'except by a reload or a manual scan, at most once a minute. ' +
        getCredentialsHint(this.#clusterId),
    });
  }
}

function iso(ms: number): string {
  return new Date(ms).toISOString();
}
