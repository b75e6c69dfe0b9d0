/** A TCP proxy on loopback that fails as networks do. It works below TLS, so it fits any protocol. */
import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { reservePort } from './reserve-port.ts';

/**
 * Each fault lasts until `recover`. The first three also close the open connections, so that clients make new ones.
 *
 * - `refuse`: nothing listens on the port.
 * - `reset-handshake`: a client's first bytes get a TCP reset.
 * - `plain-text`: a client's first bytes get a line of text, which is neither TLS nor HTTP.
 * - `cut-response`: requests arrive, but the connection ends before the last bytes of the response.
 * - `stall`: connections stay open, and their data is held back.
 * - `close-all`: all connections are closed at once, and again whenever a response begins.
 */
export const socketFaults = [
  'refuse',
  'reset-handshake',
  'plain-text',
  'cut-response',
  'stall',
  'close-all',
] as const;

export type SocketFault = (typeof socketFaults)[number];

export interface TcpProxy {
  readonly port: number;
  /** Starts a fault at once. Call `recover` before the next one. */
  fail(fault: SocketFault): void;
  /** How often the latest fault has closed a connection or held data back. Refused connections cannot be counted. */
  hits(): number;
  /** Ends the fault, and delivers what a stall held back. */
  recover(): Promise<void>;
  /** Stops listening and drops all open connections. */
  die(): Promise<void>;
}

const tlsHandshakeRecord = 0x16;
/** A response counts as complete when the server has sent nothing for this long. */
const responseGapMs = 20;
const cutBytes = 2;

/** Forwards a free loopback port to the given port. */
export async function startTcpProxy(to: number): Promise<TcpProxy> {
  const proxy = new FaultyProxy(await reservePort(), to);
  await proxy.recover();
  return proxy;
}

class FaultyProxy implements TcpProxy {
  readonly port: number;
  readonly #to: number;
  readonly #server = createServer({ noDelay: true }, (client) => this.#accept(client));
  readonly #clients = new Set<Socket>();
  readonly #stalled: (() => void)[] = [];
  #fault: SocketFault | undefined;
  #hits = 0;

  constructor(port: number, to: number) {
    this.port = port;
    this.#to = to;
  }

  fail(fault: SocketFault): void {
    this.#fault = fault;
    this.#hits = 0;
    if (fault === 'refuse') this.#server.close();
    if (fault !== 'stall' && fault !== 'cut-response') this.#closeAll();
  }

  hits(): number {
    return this.#hits;
  }

  async recover(): Promise<void> {
    this.#fault = undefined;
    for (const deliver of this.#stalled.splice(0)) deliver();
    if (!this.#server.listening) await once(this.#server.listen(this.port, '127.0.0.1'), 'listening');
  }

  async die(): Promise<void> {
    if (!this.#server.listening) return;
    const closed = once(this.#server, 'close');
    this.fail('refuse');
    await closed;
  }

  #closeAll(): void {
    this.#hits += this.#clients.size;
    for (const client of this.#clients) client.destroy();
    this.#clients.clear();
  }

  #accept(client: Socket): void {
    this.#clients.add(client);
    client.on('error', () => undefined);
    client.on('close', () => this.#clients.delete(client));
    const fault = this.#fault;
    if (fault !== 'reset-handshake' && fault !== 'plain-text') {
      this.#forward(client);
      return;
    }
    client.once('data', () => {
      this.#hits += 1;
      if (fault === 'reset-handshake') client.resetAndDestroy();
      else client.end('This service is not available.\r\n');
    });
  }

  #forward(client: Socket): void {
    const upstream = connect({ port: this.#to, host: '127.0.0.1', noDelay: true });
    let phase: 'new' | 'handshake' | 'requests' = 'new';
    const responseToCut: Buffer[] = [];
    let cutTimer: NodeJS.Timeout | undefined;
    const endClient = () => {
      clearTimeout(cutTimer);
      if (!client.writable) return;
      if (responseToCut.length > 0) this.#hits += 1;
      client.end(Buffer.concat(responseToCut).subarray(0, -cutBytes));
    };

    client.on('data', (chunk: Buffer) => {
      phase = phase === 'new' && chunk[0] === tlsHandshakeRecord ? 'handshake' : 'requests';
      this.#deliver(() => upstream.write(chunk));
    });
    upstream.on('data', (chunk: Buffer) => {
      const fault = phase === 'requests' ? this.#fault : undefined;
      if (fault === 'close-all') {
        this.#closeAll();
      } else if (fault === 'cut-response' || responseToCut.length > 0) {
        responseToCut.push(chunk);
        clearTimeout(cutTimer);
        cutTimer = setTimeout(endClient, responseGapMs);
      } else {
        this.#deliver(() => client.write(chunk));
      }
    });
    client.on('close', () => upstream.destroy());
    upstream.on('error', () => undefined);
    upstream.on('close', () => this.#deliver(endClient));
  }

  #deliver(send: () => void): void {
    if (this.#fault !== 'stall') {
      send();
      return;
    }
    this.#hits += 1;
    this.#stalled.push(send);
  }
}
