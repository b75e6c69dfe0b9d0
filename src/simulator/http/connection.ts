import type { Socket } from 'node:net';
import { describeError } from '../../lib/hub-error.ts';
import type { Behaviour } from '../behaviour.ts';
import type { Cluster } from '../engine/cluster.ts';
import { ConnectionDropped, HttpError } from '../errors.ts';
import { handleControlRequest, type SimulatorBackend } from './control-routes.ts';
import { checkMethod } from './decode.ts';
import { wrapHttpError } from './envelope.ts';
import type { SimulatorResponse } from './message.ts';
import { ByteReader, IncomingBody, readHead, wantsKeepAlive, type RequestHead } from './request-reader.ts';

/** The listener that accepted a connection. */
export interface Listener {
  readonly simulator: SimulatorBackend;
  readonly cluster: Cluster;
  readonly node: string | undefined;
}

/** Idle connection timeout in milliseconds. */
export const idleTime = 5000;
const maxRequests = 100;

/** Serves the requests on a connection sequentially until either side closes it. */
export async function serveConnection(listener: Listener, socket: Socket, isSecure: boolean): Promise<void> {
  const reader = new ByteReader(socket);
  socket.on('timeout', () => closeGracefully(socket)).setTimeout(idleTime);
  try {
    for (let left = maxRequests; ;) {
      const line = await reader.readLine();
      if (line === undefined) break;
      left -= 1;
      // Browsers send empty lines between requests.
      if (line === '') continue;
      const result = await handleNextRequest({ listener, socket, reader, isSecure }, line);
      // Proxmox does not respond to oversized headers. The connection stays open until the idle timeout.
      if (result === 'nothing') return;
      const keepAlive = result.keepAlive && left > 0;
      socket.write(renderResponse(result.response, { protocol: result.protocol, keepAlive }));
      if (!keepAlive || result.isLast) break;
    }
    closeGracefully(socket);
  } catch (error) {
    socket.destroy();
    if (!(error instanceof ConnectionDropped)) throw error;
  }
}

interface Connection {
  readonly listener: Listener;
  readonly socket: Socket;
  readonly reader: ByteReader;
  readonly isSecure: boolean;
}

/** A response to send. If `isLast` is true, the connection closes even if `keepAlive` is true. */
interface RequestResult {
  readonly response: SimulatorResponse;
  readonly protocol: string;
  readonly keepAlive: boolean;
  readonly isLast?: boolean;
}

async function handleNextRequest(connection: Connection, line: string): Promise<RequestResult | 'nothing'> {
  const { listener, socket, reader, isSecure } = connection;
  const { behaviour, clock } = listener.cluster;
  const result = await readHead(reader, line);
  if (result.kind === 'closed') throw new ConnectionDropped('ECONNRESET');
  if (result.kind === 'too large') return 'nothing';
  if (result.kind === 'rejected') {
    const { error, protocol } = result;
    return { response: wrapHttpError(error, behaviour, clock.now()), protocol, keepAlive: false };
  }
  const { head } = result;
  const { protocol } = head;
  if (!isSecure) {
    const response = redirectToHttps(head, behaviour, clock.now());
    return response ? { response, protocol, keepAlive: response.status < 400, isLast: true } : 'nothing';
  }
  const body = new IncomingBody(reader, socket, head);
  // Suspend the idle timeout while the request is being handled.
  socket.setTimeout(0);
  const response = await handleHead(listener, head, body);
  socket.setTimeout(idleTime);
  const keepAlive = response.status < 400 && wantsKeepAlive(head);
  if (keepAlive) await body.receive();
  return { response, protocol, keepAlive };
}

async function handleHead(
  { simulator, cluster, node }: Listener,
  head: RequestHead,
  body: IncomingBody,
): Promise<SimulatorResponse> {
  const request = {
    cluster: cluster.id,
    node,
    method: head.method,
    path: head.target,
    headers: head.headers,
    receive: () => body.receive(),
  };
  try {
    const control = await handleControlRequest(simulator, request);
    return control ?? (await simulator.handle(request));
  } catch (error) {
    if (error instanceof ConnectionDropped) throw error;
    const text = `Internal simulator error: ${describeError(error)}\n`;
    return {
      status: 500,
      reason: 'simulator error',
      headers: [['Content-Length', String(Buffer.byteLength(text))]],
      body: text,
    };
  }
}

/** Ends the connection, or destroys it if a graceful close was already attempted. */
function closeGracefully(socket: Socket): void {
  if (socket.writableEnded) socket.destroy();
  else socket.end();
}

/** Serializes a response, always including a Connection header. */
function renderResponse(
  { status, reason, headers, body, encoded }: SimulatorResponse,
  { protocol, keepAlive }: { readonly protocol: string; readonly keepAlive: boolean },
): Buffer {
  const others = headers
    .filter(([name]) => name !== 'Connection')
    .map(([name, value]) => `${name}: ${value}\r\n`);
  const connection = `Connection: ${keepAlive ? 'Keep-Alive' : 'close'}\r\n`;
  const lines = [...others, connection].toSorted(compareHeaders).join('');
  const head = `${protocol} ${status} ${sanitise(reason)}\r\n${lines}\r\n`;
  return Buffer.concat([Buffer.from(head, 'latin1'), encoded ?? Buffer.from(body)]);
}

/** The order in which pveproxy sends headers: general headers, response headers, then entity headers. */
const headerOrder = [
  'Cache-Control',
  'Connection',
  'Date',
  'Pragma',
  'Location',
  'Server',
  'Content-Encoding',
  'Content-Length',
  'Content-Type',
  'Expires',
];

function compareHeaders(left: string, right: string): number {
  return getHeaderRank(left) - getHeaderRank(right);
}

function getHeaderRank(line: string): number {
  const position = headerOrder.indexOf(line.slice(0, line.indexOf(':')));
  return position < 0 ? headerOrder.length : position;
}

/** Restricts a reason phrase to a single line of printable Latin-1. */
function sanitise(reason: string): string {
  return reason.replace(/[^\x20-\x7e\xa0-\xff]/g, '?');
}

/** Redirects a plain HTTP request to HTTPS. Returns undefined if it has no Host header. */
function redirectToHttps(
  { method, target, headers }: RequestHead,
  behaviour: Behaviour,
  now: number,
): SimulatorResponse | undefined {
  try {
    checkMethod(method);
  } catch (error) {
    if (error instanceof HttpError) return wrapHttpError(error, behaviour, now);
    throw error;
  }
  const host = headers['host'];
  if (host === undefined || host === '') return undefined;
  const [status, text] =
    method === 'GET' ? ([301, 'Moved Permanently'] as const) : ([308, 'Permanent Redirect'] as const);
  const response = wrapHttpError(new HttpError(status, text, text), behaviour, now);
  const location = `https://${host.replace(/^https?:\/\//, '')}${target}`;
  return { ...response, headers: [...response.headers, ['Location', location]] };
}
