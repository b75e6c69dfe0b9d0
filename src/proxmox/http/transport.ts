import type { Clock } from '../../lib/clock.ts';
import { HubError } from '../../lib/hub-error.ts';

export type HttpMethod = 'GET' | 'POST' | 'PUT' | 'DELETE';

/** A fully encoded HTTP request. */
export interface TransportRequest {
  method: HttpMethod;
  /** Percent-encoded path and query string, starting with `/api2/json`. */
  path: string;
  headers: Readonly<Record<string, string>>;
  /** The form-encoded body of a POST or PUT request. */
  body?: string;
  /** The multipart body of an upload, which is sent instead of `body`. */
  upload?: Uint8Array;
  signal?: AbortSignal;
  /** Called before each attempt to send the request to a node. Throwing cancels the request. */
  beforeSending?: () => void;
}

export interface TransportResponse {
  status: number;
  /** The reason phrase of the HTTP status line, which Proxmox uses for its error message. */
  reason: string;
  body: string;
  /** The server's IP address, if known. */
  address?: string;
  /** The Location header of a redirect. */
  location?: string;
  /** The Retry-After header: a number of seconds or an HTTP date. */
  retryAfter?: string;
}

/**
 * Sends a request to a cluster. Resolves for any HTTP status, and rejects with a `TransportError` if there is
 * no response.
 */
export type Transport = (request: TransportRequest) => Promise<TransportResponse>;

/**
 * The stage at which a request failed. The server cannot have received the request during `connect`, but may
 * have received it during `exchange`.
 */
export type TransportPhase = 'connect' | 'exchange';

/**
 * Thrown when a request receives no response. `code` is either TIMEOUT or a system error code such as
 * ECONNREFUSED. The error contains no request data and therefore no secrets.
 */
export class TransportError extends HubError {
  readonly phase: TransportPhase;
  /** Whether any of the hosts that were tried refused the connection. */
  readonly isConnectionRefused: boolean;
  /** The message of each host that was tried. */
  readonly hostMessages: readonly string[];

  constructor(options: {
    phase: TransportPhase;
    code: string;
    message: string;
    isConnectionRefused?: boolean;
    hostMessages?: readonly string[];
  }) {
    super(options.code, options.message);
    this.phase = options.phase;
    this.hostMessages = options.hostMessages ?? [options.message];
    this.isConnectionRefused = options.isConnectionRefused ?? options.code === 'ECONNREFUSED';
  }
}

/**
 * Runs `task` and aborts it after `ms` milliseconds. If `signal` aborts, rejects with its reason even if the
 * task ignores the signal.
 *
 * @throws {TransportError} `TIMEOUT` if the time limit is reached.
 */
export async function withTimeout<Result>(
  { clock, ms, signal }: { clock: Clock; ms: number; signal?: AbortSignal },
  task: (signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  signal?.throwIfAborted();
  const controller = new AbortController();
  // With `AbortSignal.any`, the server's long-lived signal would keep track of every request.
  const abort = () => controller.abort(signal?.reason);
  signal?.addEventListener('abort', abort);
  const limit = clock.sleep(ms, controller.signal).then(() => {
    throw new TransportError({
      phase: 'exchange',
      code: 'TIMEOUT',
      message: `no response within ${ms / 1000} s`,
    });
  });
  try {
    return await Promise.race([task(controller.signal), limit]);
  } finally {
    signal?.removeEventListener('abort', abort);
    controller.abort();
  }
}
