import got, { RequestError, type PlainResponse, type Request } from 'got';
import { defaultProxmoxPort } from '../../domain/defaults.ts';
import type { Clock } from '../../lib/clock.ts';
import { formatEndpoint } from '../../lib/endpoint.ts';
import { describeError } from '../../lib/hub-error.ts';
import type { ProxmoxConnection } from './connection.ts';
import { createFailover, FailoverNode, statusPath } from './failover.ts';
import { MemberDiscovery, type NodeConnection } from './member-discovery.ts';
import { decodeBody, responseLimits, responseTooLargeError } from './response.ts';
import { TrustedAgent, type TrustedAgentOptions } from './tls.ts';
import { TransportError, type Transport, type TransportRequest } from './transport.ts';

/** Wraps the transport of one host, so that it can refuse to use the host. */
export type HostGuard = (endpoint: string, transport: Transport) => Transport;

interface HttpsOptions extends Pick<TrustedAgentOptions, 'connectMs' | 'onCertificate'> {
  connection: ProxmoxConnection;
  clock: Clock;
  guardHost?: HostGuard;
}

/**
 * Creates an HTTPS transport for a cluster. If a node fails, the transport tries the other configured nodes
 * and then any automatically discovered nodes.
 */
export function createHttpsTransport({
  connection,
  clock,
  guardHost = (_endpoint, transport) => transport,
  ...options
}: HttpsOptions): HttpsTransport {
  const { alternatives = [], host, port = defaultProxmoxPort, tls } = connection;
  const open = (address: { host: string; port: number }, trust = tls): NodeConnection => ({
    endpoint: formatEndpoint(address),
    ...createHostTransport({ ...options, host: address.host, port: address.port, tls: trust }),
  });
  const guard = (node: NodeConnection) => ({ ...node, transport: guardHost(node.endpoint, node.transport) });
  const members = new MemberDiscovery({
    clock,
    tls,
    open: (ip, trust) => guard(open({ host: ip, port }, trust)),
  });
  const openConfigured = (address: { host: string; port: number }) => guard(members.watch(open(address)));
  const first = openConfigured({ host, port });
  const others = alternatives.map(openConfigured);
  const firstNode = new FailoverNode(first, clock);
  const otherNodes = others.map((node) => new FailoverNode(node, clock));
  const failover = createFailover(() => [firstNode, ...otherNodes, ...members.nodes]);
  return {
    transport: async (request) => {
      const response = await failover(request);
      // Discovery runs in the background. If it fails, the next status response triggers it again.
      if (request.path === statusPath) members.discover(request, response, failover).catch(() => undefined);
      return response;
    },
    close: () => {
      for (const node of [first, ...others, members]) node.close();
    },
  };
}

export interface HttpsTransport {
  transport: Transport;
  close: () => void;
}

/** Creates a keep-alive HTTPS transport for one host. */
function createHostTransport(options: TrustedAgentOptions): HttpsTransport {
  const agent = new TrustedAgent(options);
  const origin = `https://${formatEndpoint(options)}`;
  const client = got.extend({
    agent: { https: agent },
    headers: { 'user-agent': 'template-hub', accept: 'application/json', 'accept-encoding': 'gzip' },
    // The Proxmox client handles retries, redirects and status codes.
    retry: { limit: 0 },
    throwHttpErrors: false,
    followRedirect: false,
    // `decodeBody` decompresses instead, so that both the compressed and the decompressed size are limited.
    decompress: false,
  });

  async function transport({ method, path, headers, upload, body: form, signal }: TransportRequest) {
    const body = upload ?? form;
    try {
      const exchange = client.stream(`${origin}${path}`, { method, headers, body, signal });
      if (body === undefined && method !== 'GET') exchange.end();
      const { response, bytes } = await receive(exchange);
      const text = await decodeBody(bytes, response.headers['content-encoding']);
      return {
        status: response.statusCode,
        reason: response.statusMessage ?? '',
        body: text,
        address: response.ip,
        location: response.headers.location,
        retryAfter: response.headers['retry-after'],
      };
    } catch (error) {
      signal?.throwIfAborted();
      throw toTransportError(error);
    }
  }

  return { transport, close: () => agent.destroy() };
}

/** Collects a response, up to the size limit. A stream takes less CPU time than got's promise. */
function receive(exchange: Request): Promise<{ response: PlainResponse; bytes: Buffer }> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    let size = 0;
    exchange.on('error', reject);
    exchange.on('data', (chunk: Buffer) => {
      chunks.push(chunk);
      size += chunk.length;
      if (size > responseLimits.bytes) exchange.destroy(responseTooLargeError());
    });
    exchange.once('response', (response: PlainResponse) => {
      exchange.once('end', () => resolve({ response, bytes: Buffer.concat(chunks) }));
    });
  });
}

/**
 * Converts an error from the `got` library to a `TransportError`. Copies only the code and message, because
 * the original error contains the request and its credentials.
 */
function toTransportError(error: unknown): TransportError {
  if (error instanceof TransportError) return error;
  if (!(error instanceof RequestError)) {
    return new TransportError({ phase: 'exchange', code: 'BROKEN', message: describeError(error) });
  }
  if (error.cause instanceof TransportError) return error.cause;
  return new TransportError({ phase: 'exchange', code: error.code, message: error.message });
}
