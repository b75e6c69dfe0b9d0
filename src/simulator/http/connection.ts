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

/** Which listener a connection came in at. */
export interface Listener {
  readonly simulator: SimulatorBackend;
  readonly cluster: Cluster;
  readonly node: string | undefined;
}

/** Milliseconds without a byte after which a connection is closed, and how many requests it takes. */
export const idleTime = 5000;
const maxRequests = 100;

/** Answers the requests of one connection, one after another, until one side has enough. */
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
      const answer = await handleNextRequest({ listener, socket, reader, isSecure }, line);
      // A head that is too large gets no answer: the connection idles until its time is over.
      if (answer === 'nothing') return;
      const keepAlive = answer.keepAlive && left > 0;
      socket.write(renderResponse(answer.response, { protocol: answer.protocol, keepAlive }));
      if (!keepAlive || answer.isLast) break;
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

/** An answer, in which protocol, and whether the connection may go on: as it says, and as it is. */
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
  if (result.kind === 'over') throw new ConnectionDropped('ECONNRESET');
  if (result.kind === 'too large') return 'nothing';
  if (result.kind === 'refused') {
    const { refusal, protocol } = result;
    return { response: wrapHttpError(refusal, behaviour, clock.now()), protocol, keepAlive: false };
  }
  const { head } = result;
  const { protocol } = head;
  if (!isSecure) {
    const response = redirectToHttps(head, behaviour, clock.now());
    return response ? { response, protocol, keepAlive: response.status < 400, isLast: true } : 'nothing';
  }
  const body = new IncomingBody(reader, socket, head);
  // Whoever waits for an answer is not idle.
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
    const text = `The simulator failed: ${describeError(error)}\n`;
    return {
      status: 500,
      reason: 'simulator error',
      headers: [['Content-Length', String(Buffer.byteLength(text))]],
      body: text,
    };
  }
}

/** Ends a connection in good order; one that does not end for that is cut. */
function closeGracefully(socket: Socket): void {
  if (socket.writableEnded) socket.destroy();
  else socket.end();
}

/** The bytes of an answer. Whether the connection stays is said in every one. */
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

/** Headers in the order in which the real server writes them: general ones, those of an answer, those of its body. */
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
  const place = headerOrder.indexOf(line.slice(0, line.indexOf(':')));
  return place < 0 ? headerOrder.length : place;
}

/** A reason phrase must be one line of Latin-1. */
function sanitise(reason: string): string {
  return reason.replace(/[^\x20-\x7e\xa0-\xff]/g, '?');
}

/** What plain HTTP gets on the port of HTTPS: the way there. Undefined when the request does not say to which host. */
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
