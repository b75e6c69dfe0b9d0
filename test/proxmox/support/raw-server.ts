import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer, type Server } from 'node:https';
import { setImmediate } from 'node:timers/promises';
import { systemClock, type Clock } from '../../../src/lib/clock.ts';
import {
  createProxmoxClient,
  type ProxmoxClient,
  type ProxmoxClientOptions,
} from '../../../src/proxmox/client.ts';
import type { ProxmoxConnection } from '../../../src/proxmox/http/connection.ts';
import { fetchServerCertificate } from '../../../src/proxmox/http/tls.ts';
import { createKeyPair } from '../../support/certificates.ts';

export interface ReceivedRequest {
  method: string;
  path: string;
  headers: IncomingMessage['headers'];
  body: string;
}

/** A server that records requests and sends test-defined responses. */
export interface RawServer {
  port: number;
  pem: string;
  sha256: string;
  seen: ReceivedRequest[];
  /** Returns the number of TLS connections accepted. */
  connections: () => number;
  close: () => Promise<void>;
}

export type Responder = (request: ReceivedRequest, response: ServerResponse) => void;

export const secrets = {
  password: 'pa55word/with+signs',
  token: 'hub@pve!hub=70ken-5ecret',
  ticket: 'PVE:root@pam:68A1B2C3::AbC/d+e==',
  csrf: '68A1B2C3:Zx+y/z',
};

/** Starts an HTTPS server on 127.0.0.1 with a self-signed certificate. */
export async function startRawServer(respond: Responder): Promise<RawServer> {
  const { key, cert } = await createKeyPair([{ type: 'ip', value: '127.0.0.1' }]);
  const seen: ReceivedRequest[] = [];
  let connections = 0;
  const server = createServer({ key, cert }, (request, response) => void serve(request, response));
  async function serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { method = '', url = '', headers } = request;
    const received = { method, path: url, headers, body: await readAll(request) };
    seen.push(received);
    respond(received, response);
  }
  server.on('secureConnection', () => {
    connections += 1;
  });
  const port = await listen(server);
  const { sha256, pem } = await fetchServerCertificate({ host: '127.0.0.1', port });
  connections = 0;
  return { port, pem, sha256, seen, connections: () => connections, close: () => closeServer(server) };
}

/** Sends data in the Proxmox envelope, `{"data": …}`. */
export function sendData(response: ServerResponse, data: unknown): void {
  response.setHeader('content-type', 'application/json;charset=UTF-8');
  response.end(JSON.stringify({ data }));
}

/** Sends an error as Proxmox does: puts the message in the reason phrase and closes the connection. */
export function sendError(response: ServerResponse, status: number, reason: string, body = ''): void {
  response.writeHead(status, reason, { connection: 'close' });
  response.end(body);
}

/** A system clock that skips sleeps of up to 20 s. Request timeouts are longer and still apply. */
export const fastClock: Clock = {
  now: systemClock.now,
  sleep: async (ms, signal) => {
    if (ms > 20_000) {
      await systemClock.sleep(ms, signal);
      return;
    }
    signal?.throwIfAborted();
    await setImmediate();
  },
};

/** Creates a client that pins the server's certificate and uses a token by default. */
export function connectTo(
  { port, sha256 }: Pick<RawServer, 'port' | 'sha256'>,
  connection: Partial<ProxmoxConnection> = { token: secrets.token },
  options: Partial<ProxmoxClientOptions> = {},
): ProxmoxClient {
  const tls = { mode: 'fingerprint', sha256 } as const;
  return createProxmoxClient({
    connection: { clusterId: 'lab', host: '127.0.0.1', port, tls, ...connection },
    clock: fastClock,
    random: () => 0.5,
    ...options,
  });
}

async function readAll(request: IncomingMessage): Promise<string> {
  let body = '';
  for await (const chunk of request) body += String(chunk);
  return body;
}

function listen(server: Server): Promise<number> {
  return new Promise((resolve) => {
    server.listen(0, '127.0.0.1', () => {
      const address = server.address();
      resolve(typeof address === 'object' && address !== null ? address.port : 0);
    });
  });
}

function closeServer(server: Server): Promise<void> {
  server.closeAllConnections();
  return new Promise((resolve) => {
    server.close(() => resolve());
  });
}
