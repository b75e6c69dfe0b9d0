import { formatTokenId, parseToken } from '../domain/account.ts';
import type { Clock, Random } from '../lib/clock.ts';
import { createLimiter, type Limiter } from '../lib/concurrency.ts';
import { HubError } from '../lib/hub-error.ts';
import type { Log } from '../lib/log.ts';
import { isProxmoxError, type ProxmoxErrorCode } from './errors.ts';
import type { Call } from './http/call.ts';
import type { ProxmoxConnection } from './http/connection.ts';
import { createHttpsTransport, type HostGuard } from './http/https-transport.ts';
import { Requester, type ClientTimeouts, type ObservedCall } from './http/requester.ts';
import { withRetries } from './http/retry.ts';
import type { Transport } from './http/transport.ts';
import {
  AuthBackoff,
  TicketSession,
  createTokenSession,
  type Authorization,
  type Session,
  type TicketSessionOptions,
} from './session.ts';

export interface ProxmoxClientOptions {
  connection: ProxmoxConnection;
  clock: Clock;
  random: Random;
  logger?: Log<'debug' | 'warn'>;
  /** Called after each request finishes. */
  observe?: (call: ObservedCall) => void;
  /** Maximum concurrent requests to this cluster. Default: 5. */
  maxInFlight?: number;
  /** Limits concurrent requests across all clusters. */
  limiter?: Limiter;
  timeouts?: Partial<ClientTimeouts>;
  /** Maximum number of attempts for a retryable request, including the first attempt. Default: 3. */
  attempts?: number;
  /** Applies to each host, unless `transport` is set. */
  guardHost?: HostGuard;
  /** A transport to use instead of HTTPS, such as an in-process simulator. */
  transport?: Transport;
}

/**
 * API client for one cluster. Endpoint functions take it as their first argument, as in `listPools(client)`.
 * Calls reject with a `ProxmoxError`, or with the signal's reason on abort.
 */
export interface ProxmoxClient {
  readonly clusterId: string;
  /** Whether the client logs in as `root@pam` with a password, which some Proxmox operations require. */
  readonly isRoot: boolean;
  /** The user or token ID, without any secret. */
  readonly account?: string;
  readonly clock: Clock;
  readonly random: Random;
  call<Result>(call: Call<Result>): Promise<Result>;
  /**
   * Returns the expiry time, in epoch milliseconds, of the certificate that Proxmox presented on the most
   * recent connection. Returns undefined before the first connection.
   */
  certificateEnd(): number | undefined;
  /** Lets the next request try rejected credentials again, at most once a minute. Returns whether they were rejected. */
  retryCredentials(): boolean;
  /** Closes the client's connections. */
  close(): void;
}

const defaultTimeouts: ClientTimeouts = { connectMs: 10_000, responseMs: 60_000 };

/**
 * Error codes after which a request is retried, provided that resending it is safe. Timeouts are excluded to
 * avoid adding load to a slow server.
 */
const transientCodes: readonly ProxmoxErrorCode[] = ['UNREACHABLE', 'NODE_UNREACHABLE', 'MALFORMED_RESPONSE'];

/**
 * Creates a client for one cluster without connecting to it.
 *
 * @throws {HubError} `NO_CREDENTIALS` if credentials are missing or the token is malformed.
 */
export function createProxmoxClient(options: ProxmoxClientOptions): ProxmoxClient {
  const { connection, clock, random, logger, observe, attempts = 3, maxInFlight = 5, limiter } = options;
  const { clusterId, host, headers } = connection;
  if (connection.tls.mode === 'insecure')
    logger?.warn({ clusterId, host }, 'TLS verification is disabled, so credentials can be intercepted');
  const timeouts = { ...defaultTimeouts, ...options.timeouts };
  const limiters = [createLimiter(maxInFlight), ...(limiter ? [limiter] : [])];
  let certificateEnd: number | undefined;
  const onCertificate = (end: number | undefined) => {
    certificateEnd = end;
  };
  const https = { connection, clock, connectMs: timeouts.connectMs, guardHost: options.guardHost };
  const { transport, close } = options.transport
    ? { transport: options.transport, close: () => {} }
    : createHttpsTransport({ ...https, onCertificate });
  const requester = new Requester({
    clusterId,
    clock,
    logger,
    observe,
    transport,
    timeouts,
    limiters,
    headers,
  });
  const authBackoff = new AuthBackoff(clock, clusterId);
  const session = openSession(connection, { clock, send: login });
  const token = parseToken(connection.token ?? '');
  return {
    clusterId,
    isRoot: connection.token === undefined && connection.user === 'root@pam',
    account: token ? formatTokenId(token) : connection.user,
    clock,
    random,
    close,
    retryCredentials: () => authBackoff.requestRetry(),
    certificateEnd: () => certificateEnd,
    call: async (call) => {
      const { signal, retryOn = [] } = call;
      const repeatable = (error: unknown) =>
        isProxmoxError(error, ...retryOn, ...transientCodes) &&
        (error.retryable === 'safe' || retryOn.includes(error.code));
      return withRetries({ clock, random, signal, attempts, repeatable }, () => send(call));
    },
  };

  /**
   * Sends a request, and resends it once with a new ticket on HTTP 401. This is safe because the server
   * executed nothing.
   */
  async function send<Result>(call: Call<Result>): Promise<Result> {
    authBackoff.check(call.method, call.path);
    const authorization = await authorize(call);
    try {
      const result = await requester.send(call, authorization);
      authBackoff.reset();
      return result;
    } catch (error) {
      if (!isProxmoxError(error, 'UNAUTHENTICATED')) throw error;
      if (!session.invalidate(authorization)) {
        authBackoff.recordFailure(error.serverMessage);
        throw error;
      }
    }
    return requester.send(call, await authorize(call));
  }

  async function authorize({ method, signal }: Call<unknown>): Promise<Authorization> {
    try {
      return await session.authorize(method, signal);
    } catch (error) {
      if (isProxmoxError(error, 'UNAUTHENTICATED')) authBackoff.recordFailure(error.serverMessage);
      throw error;
    }
  }

  /** Sends a login request, which is safe to retry even if its outcome is unknown. */
  function login<Result>(call: Call<Result>, secrets: readonly string[]): Promise<Result> {
    const repeatable = (error: unknown) => isProxmoxError(error, 'UNREACHABLE', 'OUTCOME_UNKNOWN');
    const attempt = () => requester.send(call, { headers: {}, secrets });
    return withRetries({ clock, random, attempts, repeatable }, attempt);
  }
}

function openSession(
  { clusterId, user, password, token }: ProxmoxConnection,
  options: Pick<TicketSessionOptions, 'clock' | 'send'>,
): Session {
  if (token !== undefined) return createTokenSession(token);
  if (user === undefined || password === undefined) {
    throw new HubError(
      'NO_CREDENTIALS',
      `Cluster ${clusterId} has no credentials. Configure an API token, or a user and password.`,
    );
  }
  return new TicketSession({ clusterId, user, password, ...options });
}
