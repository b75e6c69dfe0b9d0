import { print } from '@0no-co/graphql.web';
import { z } from 'zod';
import { isLoopback } from '../../config/environment.ts';
import type { Secret } from '../../config/secret.ts';
import { formatEndpoint, parseEndpoint } from '../../lib/endpoint.ts';
import { describeError } from '../../lib/hub-error.ts';
import { CommandFailed } from '../errors.ts';
import { readResult, type ApiClient } from './client.ts';
import { parseResponse } from './graphql.ts';

/** Which server is asked, and as whom. */
export interface RemoteApiOptions {
  /** What it said it listens on, with or without `/graphql`. */
  readonly url: string;
  readonly apiToken?: Secret;
  /** A token may be sent over plain HTTP, where whoever is on the way can read it. */
  readonly plainHttp?: boolean;
  readonly signal: AbortSignal;
}

/**
 * The API of a running server.
 *
 * @throws {CommandFailed} SERVER_URL | TOKEN_IN_THE_CLEAR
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
      const body = JSON.stringify({ query: print(document), variables });
      const response = await send(endpoint, { method: 'POST', headers, body, signal: options.signal });
      return readResult(await readJson(response, endpoint), document);
    },
    close: () => Promise.resolve(),
  };
}

const passwordInUrlMessage = `--server must hold no password: the list of processes shows it to everybody.
Set API_TOKEN instead, or API_TOKEN_FILE to a file with the token.`;

function resolveEndpoint(url: string): string {
  const place = parseEndpoint(url);
  const given = url.includes('://') ? url : `http://${place ? formatEndpoint(place) : url}`;
  if (!URL.canParse(given)) throw new CommandFailed('SERVER_URL', `--server ${url} is no address`);
  const endpoint = new URL(given);
  if (endpoint.password || endpoint.username) throw new CommandFailed('SERVER_URL', passwordInUrlMessage);
  if (endpoint.pathname === '/') endpoint.pathname = '/graphql';
  return endpoint.href;
}

/** A token that is sent to another machine in the clear is everybody's on the way. */
function assertSecureTransport(endpoint: string): void {
  const { protocol, hostname } = new URL(endpoint);
  if (protocol === 'https:' || isLoopback(hostname.replace(/^\[|\]$/g, ''))) return;
  const message = `The token is not sent to ${endpoint}: without HTTPS whoever is on the way can read it. Give an https:// address, or --plain-http if the way is safe.`;
  throw new CommandFailed('TOKEN_IN_THE_CLEAR', message);
}

async function send(endpoint: string, request: RequestInit): Promise<Response> {
  try {
    // Whoever it leads to is to be asked by name: the token is for this server.
    return await fetch(endpoint, { ...request, redirect: 'manual' });
  } catch (error) {
    if (request.signal?.aborted) throw new CommandFailed('INTERRUPTED', 'Interrupted.', { cause: error });
    const cause = error instanceof Error && error.cause ? error.cause : error;
    throw new CommandFailed('SERVER_UNREACHABLE', describeConnectionError(endpoint, cause), { cause: error });
  }
}

function describeConnectionError(endpoint: string, cause: unknown): string {
  const code = cause instanceof Error && 'code' in cause ? String(cause.code) : '';
  if (code === 'ERR_SSL_WRONG_VERSION_NUMBER') return `${endpoint} speaks no HTTPS: give an http:// address.`;
  if (/SELF_SIGNED|ISSUER|LEAF_SIGNATURE/.test(code))
    return `The certificate of ${endpoint} is not trusted here: name it, or its authority, by NODE_EXTRA_CA_CERTS=<file>.`;
  const isHalfHeard = code === 'UND_ERR_SOCKET' && endpoint.startsWith('http:');
  const advice = isHalfHeard
    ? 'If it speaks HTTPS, give an https:// address.'
    : 'Is the server running there?';
  return `${endpoint} does not answer: ${describeError(cause)}. ${advice}`;
}

async function readJson(response: Response, endpoint: string): Promise<unknown> {
  const elsewhere = response.headers.get('location');
  if (response.status >= 300 && response.status < 400 && elsewhere !== null) {
    const message = `${endpoint} sends its clients to ${elsewhere}: if that is the server, name it with --server`;
    throw new CommandFailed('SERVER_REDIRECTS', message);
  }
  const text = await response.text();
  try {
    const answer = parseResponse(text);
    if (response.status === 401 || response.status === 403)
      throw authError(response.status, answer, endpoint);
    if (response.status === 429) throw rateLimitError(answer, endpoint);
    return answer;
  } catch (error) {
    if (error instanceof CommandFailed) throw error;
    const message = `${endpoint} answers ${response.status} and no JSON: is it Template Hub?`;
    throw new CommandFailed('SERVER_ANSWER', message, { cause: error });
  }
}

const authErrorSchema = z.object({ error: z.string() });

/** It was asked too much; when to ask again is a part of its words. */
function rateLimitError(answer: unknown, endpoint: string): CommandFailed {
  const { error, errors } = rateLimitSchema.parse(answer);
  const told = error ?? errors?.[0]?.message ?? 'ask again later';
  return new CommandFailed('TOO_MANY_REQUESTS', `${endpoint} answers no more for now: ${told}`);
}

const rateLimitSchema = z.object({
  error: z.string().optional(),
  errors: z.array(z.object({ message: z.string() })).optional(),
});

/** In the server's own words: the token may have expired, for example. */
function authError(status: 401 | 403, answer: unknown, endpoint: string): CommandFailed {
  const told = authErrorSchema.safeParse(answer).data?.error ?? 'it gives no reason';
  const code = status === 401 ? 'UNAUTHENTICATED' : 'FORBIDDEN';
  return new CommandFailed(code, `${endpoint} lets nobody in: ${told}. A command sends API_TOKEN.`);
}
