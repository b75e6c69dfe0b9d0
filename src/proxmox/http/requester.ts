import type { Clock } from '../../lib/clock.ts';
import type { Limiter } from '../../lib/concurrency.ts';
import { noTracing, type SpanOptions, type Tracing } from '../../telemetry/tracing.ts';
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
} from '../errors.ts';
import type { Authorization } from '../session.ts';
import { isUpid } from '../tasks/upid.ts';
import { encodeForm, type Call } from './call.ts';
import { checkRowLimit, checkValueLimit, parseEnvelope, parseErrorBody, truncate } from './response.ts';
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
  logger?: ClientLogger;
  /** Told of each request when it is over. */
  observe?: (call: ObservedCall) => void;
  /** Follows each request. */
  tracing?: Tracing;
  transport: Transport;
  timeouts: ClientTimeouts;
  /** Entered in this order: the cluster's own, then the one that all clusters share. */
  limiters: readonly Limiter[];
}

/** Sends one call once and reads its answer. Throws ProxmoxError; an abort rejects with its reason. */
export class Requester {
  readonly #options: RequesterOptions;

  constructor(options: RequesterOptions) {
    this.#options = options;
  }

  send<Result>(call: Call<Result>, authorization: Authorization): Promise<Result> {
    const { clusterId, tracing = noTracing } = this.#options;
    if (!tracing.isEnabled) return this.#observe(call, authorization);
    return tracing.withSpan(describeCallSpan(clusterId, call.method, call.path), async (tell) => {
      const result = await this.#observe(call, authorization);
      if (typeof result === 'string' && isUpid(result)) tell({ about: { upid: result } });
      return result;
    });
  }

  async #observe<Result>(call: Call<Result>, authorization: Authorization): Promise<Result> {
    const { clusterId, clock, observe } = this.#options;
    const { method, path } = call;
    const started = clock.now();
    const tell = (code: ObservedCall['code']) =>
      observe?.({ clusterId, method, path, code, seconds: (clock.now() - started) / 1000 });
    try {
      const result = await this.#send(call, authorization);
      tell('OK');
      return result;
    } catch (error) {
      if (isProxmoxError(error)) tell(error.code);
      throw error;
    }
  }

  async #send<Result>(call: Call<Result>, { headers, secrets: own }: Authorization): Promise<Result> {
    const secrets = [...own, ...(call.secrets ?? [])];
    const response = await this.#exchange(call, headers, secrets);
    if (response.status >= 400) throw this.#toError(call, response, secrets);
    return this.#read(call, response);
  }

  async #exchange(call: Call<unknown>, headers: Authorization['headers'], secrets: readonly string[]) {
    const { clock, transport, timeouts, limiters, logger, clusterId } = this.#options;
    const { method, path, signal, timeoutMs: ms = timeouts.responseMs } = call;
    const request = buildRequest(call, headers);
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
        advice: getConnectionHint(error.code, clusterId),
      });
    }
  }

  #toError(call: Call<unknown>, { status, reason, body }: TransportResponse, secrets: readonly string[]) {
    const { message, parameterErrors } = parseErrorBody({ reason, body });
    const failure = classifyFailure({ method: call.method, status, message, parameterErrors });
    const clean = Object.entries(parameterErrors).map(([key, why]) => [key, redact(why, secrets)]);
    return this.#error(call, failure, {
      status,
      advice: failure.code === 'UNAUTHENTICATED' ? getCredentialsHint(this.#options.clusterId) : undefined,
      serverMessage: redact(message, secrets),
      parameterErrors: Object.fromEntries(clean),
    });
  }

  #read<Result>(call: Call<Result>, { status, body }: TransportResponse): Result {
    const tooMuch = (serverMessage: string) =>
      this.#error(call, classifyOversizedResponse(call.method), { status, serverMessage });
    const excess = checkValueLimit(body);
    if (excess !== undefined) throw tooMuch(excess);
    const envelope = parseEnvelope(body);
    const malformed = (serverMessage: string) =>
      this.#error(call, classifyMalformedResponse(call.method), { status, serverMessage });
    if (envelope === undefined || status >= 300) {
      throw malformed('the answer is not the JSON of Proxmox; is host and port that of a Proxmox VE node?');
    }
    const rows = checkRowLimit(envelope.data);
    if (rows !== undefined) throw tooMuch(rows);
    const parsed = call.schema.safeParse(envelope.data);
    if (parsed.success) return parsed.data;
    const issues = parsed.error.issues
      .slice(0, 3)
      .map(({ path, message }) => `${path.join('.') || 'data'}: ${message}`);
    throw malformed(truncate(`the answer has an unexpected shape (${issues.join('; ')})`));
  }

  #error(
    { method, path }: Call<unknown>,
    failure: FailureClass,
    rest: {
      status?: number;
      serverMessage: string;
      parameterErrors?: Record<string, string>;
      advice?: string;
    },
  ): ProxmoxError {
    return new ProxmoxError({ failure, clusterId: this.#options.clusterId, method, path, ...rest });
  }
}

/** Parameters go into the query of GET and DELETE and into a form otherwise; a body's length is always said. */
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

function throughLimiters<Result>(
  limiters: readonly Limiter[],
  task: () => Promise<Result>,
  signal?: AbortSignal,
): Promise<Result> {
  const [outer, ...inner] = limiters;
  return outer ? outer.run(() => throughLimiters(inner, task, signal), signal) : task();
}

/** What the client tells; a pino logger fits. */
export interface ClientLogger {
  debug(fields: object, message: string): void;
  warn(fields: object, message: string): void;
}

/** How one request ended, for who counts them. */
export interface ObservedCall {
  readonly clusterId: string;
  readonly method: string;
  /** Without the query. */
  readonly path: string;
  /** `OK`, or what it failed with. */
  readonly code: 'OK' | ProxmoxErrorCode;
  readonly seconds: number;
}

/** Time limits in milliseconds. */
export interface ClientTimeouts {
  /** From the first packet to a trusted TLS connection. Default 10 000. */
  connectMs: number;
  /** From sending to the end of the answer. Default 60 000: the server itself gives up after 30 s a hop. */
  responseMs: number;
}

/** What a request to Proxmox is called in a trace: its path with the kinds of things in place of their names. Pure. */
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

/** What stands behind a part of a path. */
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
