import got, { RequestError } from 'got';
import type { Clock } from '../../lib/clock.ts';
import { formatEndpoint } from '../../lib/endpoint.ts';
import { describeError } from '../../lib/hub-error.ts';
import { defaultPort, type ProxmoxConnection } from './connection.ts';
import { createFailover, FailoverNode, statusPath } from './failover.ts';
import { MemberDiscovery, type NodeConnection } from './member-discovery.ts';
import { decodeBody, responseLimits, responseTooLargeError } from './response.ts';
import { TrustedAgent, type TrustedAgentOptions } from './tls.ts';
import { TransportError, type Transport, type TransportRequest } from './transport.ts';

interface HttpsOptions extends Pick<TrustedAgentOptions, 'connectMs' | 'maxSockets' | 'onCertificate'> {
  connection: ProxmoxConnection;
  clock: Clock;
}

/**
 * Carries requests to a cluster: to the first of the connection's nodes that serves, and where none of them does, to those that
 * the cluster has told of.
 */
export function createHttpsTransport({ connection, clock, ...options }: HttpsOptions): HttpsTransport {
  const { alternatives = [], host, port = defaultPort, tls } = connection;
  const open = (place: { host: string; port: number }, trust = tls): NodeConnection => ({
    endpoint: formatEndpoint(place),
    ...createHostTransport({ ...options, host: place.host, port: place.port, tls: trust }),
  });
  const members = new MemberDiscovery({ clock, tls, open: (ip, trust) => open({ host: ip, port }, trust) });
  const first = members.watch(open({ host, port }));
  const others = alternatives.map((place) => members.watch(open(place)));
  const firstWay = new FailoverNode(first, clock);
  const otherWays = others.map((road) => new FailoverNode(road, clock));
  const failover = createFailover(() => [firstWay, ...otherWays, ...members.nodes]);
  return {
    transport: async (request) => {
      const answer = await failover(request);
      // Nobody waits for what it learns; where that fails, the next answer teaches the same.
      if (request.path === statusPath) members.discover(request, answer, failover).catch(() => undefined);
      return answer;
    },
    close: () => {
      for (const road of [first, ...others, members]) road.close();
    },
  };
}

export interface HttpsTransport {
  transport: Transport;
  /** Closes idle connections. */
  close: () => void;
}

/** Carries requests to one host by got over HTTPS, with kept connections and the trust that is given. */
function createHostTransport(options: TrustedAgentOptions): HttpsTransport {
  const agent = new TrustedAgent(options);
  const origin = `https://${formatEndpoint(options)}`;
  const client = got.extend({
    agent: { https: agent },
    headers: { 'user-agent': 'template-hub', accept: 'application/json', 'accept-encoding': 'gzip' },
    // Repeats, redirects and the meaning of a status are the client's business.
    retry: { limit: 0 },
    throwHttpErrors: false,
    followRedirect: false,
    // Both sizes of a body are limited, so it is decompressed here.
    decompress: false,
    responseType: 'buffer',
  });

  async function transport({ method, path, headers, body, signal }: TransportRequest) {
    const excess = new AbortController();
    const either = signal ? AbortSignal.any([signal, excess.signal]) : excess.signal;
    try {
      const exchange = client(`${origin}${path}`, { method, headers: { ...headers }, body, signal: either });
      void exchange.on('downloadProgress', ({ transferred }) => {
        if (transferred > responseLimits.bytes) excess.abort();
      });
      const answer = await exchange;
      const text = await decodeBody(answer.body, answer.headers['content-encoding']);
      return {
        status: answer.statusCode,
        reason: answer.statusMessage ?? '',
        body: text,
        address: answer.ip,
      };
    } catch (error) {
      signal?.throwIfAborted();
      throw excess.signal.aborted ? responseTooLargeError() : toTransportError(error);
    }
  }

  return { transport, close: () => agent.destroy() };
}

/** Keeps only words: got's errors hold the whole request, credentials included. */
function toTransportError(error: unknown): TransportError {
  if (error instanceof TransportError) return error;
  if (!(error instanceof RequestError)) {
    return new TransportError({ phase: 'exchange', code: 'BROKEN', message: describeError(error) });
  }
  if (error.cause instanceof TransportError) return error.cause;
  const code = error.code === 'ERR_BODY_PARSE_FAILURE' ? 'ECONNRESET' : error.code;
  return new TransportError({ phase: 'exchange', code, message: error.message });
}
