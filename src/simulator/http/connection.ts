import { once } from 'node:events';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer } from 'node:https';
import type { Socket } from 'node:net';
import { finished, type Duplex } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { describeError } from '../../lib/hub-error.ts';
import { ConnectionDropped } from '../errors.ts';
import { handleControlRequest, type SimulatorBackend } from './control-routes.ts';
import type { RawRequest, SimulatorResponse } from './message.ts';

/** The cluster or node that a server answers for. */
interface Listener extends Pick<RawRequest, 'cluster' | 'node'> {
  readonly simulator: SimulatorBackend;
}

interface ServerOptions {
  readonly host: string;
  /** The port to listen on, or 0 to select a free port. */
  readonly port: number;
  /** The node certificate followed by the CA certificate, in PEM format. */
  readonly cert: string;
  readonly key: string;
}

const idleTimeoutMs = 5000;
const maxRequests = 100;

/** Starts an HTTPS server that closes a connection when pveproxy does: after an error, 100 requests or 5 idle seconds. */
export async function openServer(listener: Listener, { host, port, cert, key }: ServerOptions) {
  const server = createServer({
    cert,
    key,
    handshakeTimeout: idleTimeoutMs,
    keepAliveTimeout: 0,
    requireHostHeader: false,
  });
  const requestCounts = new WeakMap<Socket, number>();
  server.setTimeout(idleTimeoutMs).on('request', (incoming, outgoing) => {
    const { socket } = incoming;
    const count = (requestCounts.get(socket) ?? 0) + 1;
    requestCounts.set(socket, count);
    if (count >= maxRequests) outgoing.shouldKeepAlive = false;
    // Suspend the idle timeout while the request is being handled.
    socket.setTimeout(0);
    void handleRequest(listener, incoming).then((response) => {
      socket.setTimeout(idleTimeoutMs);
      return response ? sendResponse(outgoing, response) : socket.destroy();
    });
  });
  // `closeAllConnections` would miss the connections that have not finished their TLS handshake.
  const sockets = new Set<Duplex>();
  server.on('connection', (socket) => sockets.add(socket.on('close', () => sockets.delete(socket))));
  await once(server.listen(port, host), 'listening');
  const close = async (): Promise<void> => {
    const closed = new Promise<void>((resolve) => server.close(() => resolve()));
    for (const socket of sockets) socket.destroy();
    await closed;
  };
  const address = server.address();
  return { port: typeof address === 'object' && address !== null ? address.port : port, close };
}

/** Returns the response to a request, or undefined if the connection must be dropped. */
async function handleRequest(
  { simulator, ...receiver }: Listener,
  incoming: IncomingMessage,
): Promise<SimulatorResponse | undefined> {
  let body: Promise<Buffer> | undefined;
  const request = {
    ...receiver,
    method: incoming.method ?? '',
    path: incoming.url ?? '',
    headers: Object.fromEntries(
      Object.entries(incoming.headers).map(([name, value]) => [name, String(value)]),
    ),
    receive: () => (body ??= buffer(incoming)),
  };
  try {
    return (await handleControlRequest(simulator, request)) ?? (await simulator.handle(request));
  } catch (error) {
    if (error instanceof ConnectionDropped) return undefined;
    const text = `Internal simulator error: ${describeError(error)}\n`;
    return { status: 500, reason: 'simulator error', headers: [], body: text };
  }
}

function sendResponse(
  outgoing: ServerResponse,
  { status, reason, headers, body, encoded }: SimulatorResponse,
): void {
  for (const [name, value] of headers) outgoing.setHeader(name, value);
  outgoing.setHeader('Connection', outgoing.shouldKeepAlive && status < 400 ? 'Keep-Alive' : 'close');
  // Proxmox never uses chunks. A response without Content-Length ends with the connection.
  outgoing.removeHeader('Transfer-Encoding');
  // A reason phrase is a single line of printable Latin-1.
  outgoing.writeHead(status, reason.replace(/[^\x20-\x7e\xa0-\xff]/g, '?'));
  outgoing.write(encoded ?? Buffer.from(body));
  // Closing a connection with an unread request body would reset it, and the client could lose the response.
  finished(outgoing.req.resume(), () => outgoing.end());
}
