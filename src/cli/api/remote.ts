import { print } from '@0no-co/graphql.web';
import { z } from 'zod';
import { isLoopback } from '../../config/environment.ts';
import type { Secret } from '../../config/secret.ts';
import { formatEndpoint, parseEndpoint } from '../../lib/endpoint.ts';
import { describeError } from '../../lib/hub-error.ts';
import { toSingleLine } from '../../telemetry/printable.ts';
import { CommandFailed } from '../errors.ts';
import { readResult, type ApiClient } from './client.ts';
import { parseResponse } from './graphql.ts';

export interface RemoteApiOptions {
  /** The server URL, with or without `/graphql`. */
  readonly url: string;
  readonly apiToken?: Secret;
  /** Whether the API token may be sent over unencrypted HTTP. */
  readonly plainHttp?: boolean;
  readonly signal: AbortSignal;
}

/**
 * Creates an API client for a running server.
 *
 * @throws {CommandFailed} `SERVER_URL` or `TOKEN_IN_THE_CLEAR`.
 */
export function connectRemoteApi(options: RemoteApiOptions): ApiClient {
  const endpoint = resolveEndpoint(options.url);
  if (options.apiToken && !options.plainHttp) assertSecureTransport(endpoint);
  const headers = {
    'content-type': 'application/json',
    accept: 'application/graphql-response+json, application/json',
    ...(options.apiToken && { authorization: `Bearer ${options.apiToken.reveal()}` }),
  };
  return {
    request: async (document, variables) => {
      const query = print(document);
      const body = JSON.stringify({ query, variables });
      const isMutation = /^mutation\b/m.test(query);
      const request = { method: 'POST', headers, body, signal: options.signal };
      return readResult(readJson(await send(endpoint, request, isMutation), endpoint), document);
    },
    close: () => Promise.resolve(),
  };
}

const passwordInUrlMessage = `--server and TEMPLATE_HUB_URL must not contain credentials, because other users could see them.\nSet API_TOKEN or API_TOKEN_FILE instead.`;

function resolveEndpoint(url: string): string {
  const address = parseEndpoint(url);
  const absoluteUrl = url.includes('://') ? url : `http://${address ? formatEndpoint(address) : url}`;
  if (!URL.canParse(absoluteUrl))
    throw new CommandFailed('SERVER_URL', 'The value of --server or TEMPLATE_HUB_URL is not a valid URL');
  const endpoint = new URL(absoluteUrl);
  if (endpoint.password || endpoint.username) throw new CommandFailed('SERVER_URL', passwordInUrlMessage);
  endpoint.pathname = endpoint.pathname.replace(/(?:\/graphql)?\/?$/, '/graphql');
  return endpoint.href;
}

/** Rejects plain HTTP to remote hosts, because the token could be intercepted. */
function assertSecureTransport(endpoint: string): void {
  const { protocol, hostname } = new URL(endpoint);
  if (protocol === 'https:' || isLoopback(hostname.replace(/^\[|\]$/g, ''))) return;
  const message = `Cannot send the token to ${endpoint} because the connection is not encrypted.\nUse an https:// URL, or pass --plain-http on a trusted network.`;
  throw new CommandFailed('TOKEN_IN_THE_CLEAR', message);
}

interface Reply extends Pick<Response, 'status' | 'headers'> {
  readonly text: string;
}

/** Error codes of a connection that can have delivered the request before it failed or timed out. */
const lostResponse = /^(?:UND_ERR_(?:SOCKET|HEADERS_TIMEOUT|BODY_TIMEOUT)|ECONNRESET|ETIMEDOUT|EPIPE)$/;
const unknownOutcome =
  'The outcome is unknown: the change may still take effect. Check the result before you try again.';

async function send(endpoint: string, request: RequestInit, isMutation: boolean): Promise<Reply> {
  let response: Response | undefined;
  let reply: Reply;
  try {
    // Do not follow redirects: the token is intended for this server only.
    response = await fetch(endpoint, { ...request, redirect: 'manual' });
    reply = { status: response.status, headers: response.headers, text: await response.text() };
  } catch (error) {
    const options = { cause: error };
    if (request.signal?.aborted)
      throw new CommandFailed(
        'INTERRUPTED',
        `Interrupted.${isMutation ? ` ${unknownOutcome}` : ''}`,
        options,
      );
    const cause = error instanceof Error && error.cause ? error.cause : error;
    const code = cause instanceof Error && 'code' in cause ? String(cause.code) : '';
    const message = describeConnectionError(endpoint, cause, code);
    if (isMutation && (response !== undefined || lostResponse.test(code)))
      throw new CommandFailed('OUTCOME_UNKNOWN', `${message}\n${unknownOutcome}`, options);
    throw new CommandFailed('SERVER_UNREACHABLE', message, options);
  }
  if (!isMutation || (reply.status !== 502 && reply.status !== 504)) return reply;
  const message = `A proxy got no response from ${endpoint} (HTTP ${reply.status}).\n${unknownOutcome}`;
  throw new CommandFailed('OUTCOME_UNKNOWN', message);
}

function describeConnectionError(endpoint: string, cause: unknown, code: string): string {
  if (code === 'ERR_SSL_WRONG_VERSION_NUMBER')
    return `${endpoint} does not support HTTPS. Use an http:// URL.`;
  if (/SELF_SIGNED|ISSUER|LEAF_SIGNATURE/.test(code))
    return `The certificate of ${endpoint} is not trusted. Add the certificate or its CA with NODE_EXTRA_CA_CERTS=<file>.`;
  const mayRequireHttps = code === 'UND_ERR_SOCKET' && endpoint.startsWith('http:');
  const advice = mayRequireHttps
    ? 'If the server uses HTTPS, use an https:// URL.'
    : 'Check that the server is running.';
  return `Cannot connect to ${endpoint}: ${describeError(cause)}. ${advice}`;
}

function readJson(response: Reply, endpoint: string): unknown {
  const location = response.headers.get('location');
  if (response.status >= 300 && response.status < 400 && location !== null) {
    const message = `${endpoint} redirects to ${location}. If you trust that URL, pass it to --server.`;
    throw new CommandFailed('SERVER_REDIRECTS', message);
  }
  try {
    const body = parseResponse(response.text);
    const refusal = toRefusal(response.status, body, endpoint);
    if (refusal) throw refusal;
    return body;
  } catch (error) {
    if (error instanceof CommandFailed) throw error;
    // A proxy refuses a large request with a page of its own.
    if (response.status === 413)
      throw tooLargeError(endpoint, 'It is too large for the proxy in front of the server');
    if (unavailableStatuses.has(response.status))
      throw unavailableError(endpoint, response.status, 'Check that the server is running');
    const message = `${endpoint} returned a non-JSON response (HTTP ${response.status}). Check that the URL points to Template Hub.`;
    throw new CommandFailed('INVALID_RESPONSE', message, { cause: error });
  }
}

const refusalSchema = z.object({
  error: z.string().optional(),
  errors: z.array(z.object({ message: z.string() })).optional(),
});

/** Returns the error for a request that was refused before GraphQL saw it, including the server's reason. */
function toRefusal(status: number, body: unknown, endpoint: string): CommandFailed | undefined {
  if (status < 400) return undefined;
  const { error, errors } = refusalSchema.safeParse(body).data ?? {};
  const reason = toSingleLine(error ?? errors?.[0]?.message ?? 'no reason given').replace(/\.$/, '');
  if (status === 401 || status === 403) {
    const code = status === 401 ? 'UNAUTHENTICATED' : 'FORBIDDEN';
    return new CommandFailed(
      code,
      `Access to ${endpoint} denied: ${reason}. This command takes its token from API_TOKEN.`,
    );
  }
  if (status === 413) return tooLargeError(endpoint, reason);
  if (status === 429)
    return new CommandFailed('TOO_MANY_REQUESTS', `Rate limited by ${endpoint}: ${reason}.`);
  if (unavailableStatuses.has(status)) return unavailableError(endpoint, status, reason);
  if (error === undefined) return undefined;
  return new CommandFailed('INVALID_RESPONSE', `${endpoint} answered with HTTP ${status}: ${reason}.`);
}

/** The statuses of a server that is starting or stopping, and of a proxy that cannot reach it. */
const unavailableStatuses: ReadonlySet<number> = new Set([502, 503, 504]);

function unavailableError(endpoint: string, status: number, reason: string): CommandFailed {
  return new CommandFailed('SERVER_UNREACHABLE', `${endpoint} is unavailable (HTTP ${status}). ${reason}.`);
}

function tooLargeError(endpoint: string, reason: string): CommandFailed {
  return new CommandFailed('REQUEST_TOO_LARGE', `${endpoint} refused the request (HTTP 413): ${reason}.`);
}
