import { STATUS_CODES } from 'node:http';
import { defaultProxmoxPort } from '../../domain/defaults.ts';
import type { Clock } from '../../lib/clock.ts';
import { formatEndpoint } from '../../lib/endpoint.ts';
import { describeError } from '../../lib/hub-error.ts';
import type { ProxmoxConnection } from './connection.ts';
import { exchange } from './exchange.ts';
import { createFailover, FailoverNode, statusPath } from './failover.ts';
import { MemberDiscovery, type NodeConnection } from './member-discovery.ts';
import { decodeBody } from './response.ts';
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

const defaultHeaders = {
  'user-agent': 'template-hub',
  accept: 'application/json',
  'accept-encoding': 'gzip',
};

/** Creates a keep-alive HTTPS transport for one host. The Proxmox client handles retries, redirects and status codes. */
function createHostTransport(options: TrustedAgentOptions): HttpsTransport {
  const agent = new TrustedAgent(options);
  const origin = `https://${formatEndpoint(options)}`;

  async function transport({ method, path, headers, upload, body: form, signal }: TransportRequest) {
    const request = { agent, method, headers: { ...defaultHeaders, ...headers }, signal };
    try {
      const { message, body, address } = await exchange(`${origin}${path}`, request, upload ?? form);
      const { statusCode: status = 0, statusMessage } = message;
      return {
        status,
        reason: statusMessage || (STATUS_CODES[status] ?? ''),
        body: await decodeBody(body, message.headers['content-encoding']),
        address,
        location: message.headers.location,
        retryAfter: message.headers['retry-after'],
      };
    } catch (error) {
      signal?.throwIfAborted();
      throw toTransportError(error);
    }
  }

  return { transport, close: () => agent.destroy() };
}

/** Copies only the code and message of an error, because a parse error contains the bytes that the server sent. */
function toTransportError(error: unknown): TransportError {
  if (error instanceof TransportError) return error;
  const code = error instanceof Error && 'code' in error ? String(error.code) : 'BROKEN';
  return new TransportError({ phase: 'exchange', code, message: describeError(error) });
}
