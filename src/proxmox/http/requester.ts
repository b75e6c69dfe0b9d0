import type { Clock } from '../../lib/clock.ts';
import type { Limiter } from '../../lib/concurrency.ts';
import type { Log } from '../../lib/log.ts';
import { parseRetryAfter } from '../../lib/retry-after.ts';
import { withSpan, type SpanOptions } from '../../telemetry/tracing.ts';
import {
  classifyFailure,
  classifyMalformedResponse,
  classifyTransportError,
  classifyOversizedResponse,
} from '../error-classification.ts';
import {
  getConnectionHint,
  getCredentialsHint,
  isProxmoxError,
  ProxmoxError,
  type FailureClass,
  type ProxmoxErrorCode,
  type ProxmoxErrorOptions,
} from '../errors.ts';
import type { Authorization } from '../session.ts';
import { isUpid } from '../tasks/upid.ts';
import { encodeForm, encodeUpload, type Call } from './call.ts';
import { checkRowLimit, checkValueLimit, parseEnvelope, parseErrorBody, truncate } from './response.ts';
import { maxRetryAfterMs } from './retry.ts';
import {
  TransportError,
  withTimeout,
  type Transport,
  type TransportRequest,
  type TransportResponse,
} from './transport.ts';

export interface RequesterOptions {
  clusterId: string;
  clock: Clock;
  logger?: Log<'debug' | 'warn'>;
  /** Called after each request finishes. */
  observe?: (call: ObservedCall) => void;
  transport: Transport;
  timeouts: ClientTimeouts;
  /** Secret headers to add to every request. */
  headers?: Authorization['headers'];
  /** The concurrency limiters to acquire, in order: first the cluster's, then the global limiter. */
  limiters: readonly Limiter[];
}

/**
 * Sends requests without retrying and validates the responses. Rejects with a `ProxmoxError` or the abort
 * reason.
 */
export class Requester {
  readonly #options: RequesterOptions;

  constructor(options: RequesterOptions) {
    this.#options = options;
  }

  send<Result>(call: Call<Result>, authorization: Authorization): Promise<Result> {
    const { clusterId } = this.#options;
    return withSpan(describeCallSpan(clusterId, call.method, call.path), async (report) => {
      const result = await this.#observe(call, authorization);
      if (typeof result === 'string' && isUpid(result)) report({ about: { upid: result } });
      return result;
    });
  }

  async #observe<Result>(call: Call<Result>, authorization: Authorization): Promise<Result> {
    const { clusterId, clock, observe } = this.#options;
    const { method, path } = call;
    const started = clock.now();
    const report = (code: ObservedCall['code']) =>
      observe?.({ clusterId, method, path, code, seconds: (clock.now() - started) / 1000 });
    try {
      const result = await this.#send(call, authorization);
      report('OK');
      return result;
    } catch (error) {
      if (isProxmoxError(error)) report(error.code);
      throw error;
    }
  }

  async #send<Result>(call: Call<Result>, { headers, secrets: own }: Authorization): Promise<Result> {
    const { headers: extra = {} } = this.#options;
    const secrets = [...own, ...(call.secrets ?? []), ...Object.values(extra)];
    const response = await this.#exchange(call, { ...extra, ...headers }, secrets);
    if (response.status >= 400) throw this.#toError(call, response, secrets);
    if (response.status >= 300) throw this.#toRedirectError(call, response, secrets);
    return this.#read(call, response);
  }

  async #exchange(call: Call<unknown>, headers: Authorization['headers'], secrets: readonly string[]) {
    const { clock, transport, timeouts, limiters, logger, clusterId } = this.#options;
    const { method, path, signal, timeoutMs: ms = timeouts.responseMs } = call;
    const request = call.file ? await buildUpload(call, call.file, headers) : buildRequest(call, headers);
    const exchange = () =>
      withTimeout({ clock, ms, signal }, async (limit) => {
        call.beforeSending?.();
        return transport({ ...request, signal: limit, beforeSending: call.beforeSending });
      });
    const started = clock.now();
    try {
      const response = await throughLimiters(limiters, exchange, signal);
      logger?.debug(
        { clusterId, method, path, status: response.status, ms: clock.now() - started },
        'Proxmox request',
      );
      return response;
    } catch (error) {
      if (!(error instanceof TransportError)) throw error;
      const failure = classifyTransportError(method, error);
      logger?.debug(
        { clusterId, method, path, code: error.code, ms: clock.now() - started },
        'Proxmox request failed',
      );
      throw this.#error(call, failure, {
        serverMessage: redact(error.message, secrets),
        hostMessages: error.hostMessages.map((message) => redact(message, secrets)),
        advice: getConnectionHint(error.code, clusterId),
        isConnectionRefused: error.isConnectionRefused,
      });
    }
  }

  #toError(
    call: Call<unknown>,
    { status, reason, body, retryAfter }: TransportResponse,
    secrets: readonly string[],
  ) {
    const { message, parameterErrors } = parseErrorBody({ reason, body });
    const failure = classifyFailure({ method: call.method, status, message, parameterErrors });
    return this.#error(call, failure, {
      status,
      advice: failure.code === 'UNAUTHENTICATED' ? getCredentialsHint(this.#options.clusterId) : undefined,
      serverMessage: redact(message, secrets),
      retryAfterMs: parseRetryAfter(retryAfter, this.#options.clock.now(), maxRetryAfterMs),
    });
  }

  #toRedirectError(
    call: Call<unknown>,
    { status, location = '' }: TransportResponse,
    secrets: readonly string[],
  ) {
    // The query string of a login URL can contain a session token.
    const target = location.replace(/[?#;].*/, '').replace(/\/\/[^/]*@/, '//') || 'another address';
    return this.#error(call, classifyMalformedResponse(call.method), {
      status,
      serverMessage: truncate(redact(`the server redirected the request to ${target}`, secrets), 200),
      advice: `If a proxy requires authentication, set "headers" for cluster ${this.#options.clusterId}. Otherwise, correct the host and port.`,
    });
  }

  #read<Result>(call: Call<Result>, { status, body }: TransportResponse): Result {
    const tooLarge = (serverMessage: string) =>
      this.#error(call, classifyOversizedResponse(call.method), { status, serverMessage });
    const excess = checkValueLimit(body);
    if (excess !== undefined) throw tooLarge(excess);
    const envelope = parseEnvelope(body);
    const malformed = (serverMessage: string) =>
      this.#error(call, classifyMalformedResponse(call.method), { status, serverMessage });
    if (envelope === undefined) {
      throw malformed(
        'the response is not Proxmox API JSON. Check that the host and port belong to a Proxmox VE node',
      );
    }
    const rows = checkRowLimit(envelope.data);
    if (rows !== undefined) throw tooLarge(rows);
    const parsed = call.schema.safeParse(envelope.data);
    if (parsed.success) return parsed.data;
    const issues = parsed.error.issues
      .slice(0, 3)
      .map(({ path, message }) => `${path.join('.') || 'data'}: ${message}`);
    throw malformed(truncate(`the response has an unexpected format (${issues.join('; ')})`));
  }

  #error(
    { method, path }: Call<unknown>,
    failure: FailureClass,
    rest: Pick<
      ProxmoxErrorOptions,
      'status' | 'serverMessage' | 'hostMessages' | 'advice' | 'retryAfterMs' | 'isConnectionRefused'
    >,
  ): ProxmoxError {
    return new ProxmoxError({ failure, clusterId: this.#options.clusterId, method, path, ...rest });
  }
}

/**
 * Builds the HTTP request. GET and DELETE send their parameters in the query string. Other methods send a
 * form body with a Content-Length header.
 */
function buildRequest(call: Call<unknown>, authorization: Authorization['headers']): TransportRequest {
  const { method, path, parameters } = call;
  const form = encodeForm(parameters);
  if (method === 'GET' || method === 'DELETE') {
    const query = form === '' ? '' : `?${form}`;
    return { method, path: `/api2/json${path}${query}`, headers: authorization };
  }
  const headers = {
    ...authorization,
    'content-type': 'application/x-www-form-urlencoded',
    'content-length': String(Buffer.byteLength(form)),
  };
  return { method, path: `/api2/json${path}`, headers, body: form };
}

async function buildUpload(
  { method, path, parameters = {} }: Call<unknown>,
  file: File,
  authorization: Authorization['headers'],
): Promise<TransportRequest> {
  const { type, body } = await encodeUpload(parameters, file);
  const headers = { ...authorization, 'content-type': type, 'content-length': String(body.length) };
  return { method, path: `/api2/json${path}`, headers, upload: body };
}

function throughLimiters<Result>(
  limiters: readonly Limiter[],
  task: () => Promise<Result>,
  signal?: AbortSignal,
): Promise<Result> {
  const [outer, ...inner] = limiters;
  return outer ? outer.run(() => throughLimiters(inner, task, signal), signal) : task();
}

/** The outcome of a request, for metrics. */
export interface ObservedCall {
  readonly clusterId: string;
  readonly method: string;
  /** The request path, without the query string. */
  readonly path: string;
  readonly code: 'OK' | ProxmoxErrorCode;
  readonly seconds: number;
}

export interface ClientTimeouts {
  /** Timeout for connecting, including the TLS handshake. Default: 10 s. */
  connectMs: number;
  /** Timeout for the complete response. Default: 60 s, because Proxmox allows 30 s per proxy hop. */
  responseMs: number;
}

/** Builds the tracing span for a request. The span name has placeholders instead of resource IDs. */
export function describeCallSpan(clusterId: string, method: string, path: string): SpanOptions {
  const parts = path.split('/').map((part) => decodeURIComponent(part));
  const upid = parts.find(isUpid);
  const vmid = /\/(?:qemu|lxc)\/(\d+)/.exec(path)?.[1];
  const route = parts.map((part, index) => routePlaceholders[String(parts[index - 1])] ?? part).join('/');
  return {
    name: `${method} ${route}`,
    kind: 'CLIENT',
    about: { cluster: clusterId, ...(vmid && { vmid: Number(vmid) }), ...(upid && { upid }) },
    details: { 'http.request.method': method },
  };
}

/** Maps a collection name in an API path to the placeholder that replaces the resource ID after it. */
const routePlaceholders: Readonly<Record<string, string>> = {
  nodes: '{node}',
  qemu: '{vmid}',
  lxc: '{vmid}',
  tasks: '{upid}',
  storage: '{storage}',
  content: '{volume}',
};

/** Replaces each secret in `text`, plain or percent-encoded, by `[secret]`. */
export function redact(text: string, secrets: readonly string[]): string {
  return secrets
    .filter((secret) => secret !== '')
    .flatMap((secret) => [secret, encodeURIComponent(secret)])
    .reduce((clean, secret) => clean.replaceAll(secret, '[secret]'), text);
}
