/** Verifies at the byte level that the simulator handles connections like pveproxy. */
import { Socket } from 'node:net';
import { connect } from 'node:tls';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { ServedLab } from './https-client.ts';
import { createCluster } from './support.ts';

const token = 'Authorization: PVEAPIToken=root@pam!full=full-secret';

describe.each(['8.4.21', '9.2.11'])('the HTTP server of simulated Proxmox VE %s', (version) => {
  let lab: ServedLab;

  beforeEach(async () => {
    lab = await ServedLab.start(createCluster({ version }));
  });

  afterEach(() => lab.simulator.close());

  /** Sends raw requests sequentially over one connection and returns the responses. */
  async function exchange(...texts: string[]): Promise<string[]> {
    const { host, port, ca } = lab.address;
    const socket = connect({ host, port, ca, servername: 'localhost' });
    const responses: string[] = [];
    for (const text of texts) responses.push(await sendRaw(socket, text));
    socket.destroy();
    return responses;
  }

  test('closes the connection after 100 requests', async () => {
    const { host, port, ca } = lab.address;
    const socket = connect({ host, port, ca, servername: 'localhost' });
    const request = `GET /api2/json/version HTTP/1.1\r\n${token}\r\n\r\n`;
    for (let count = 1; count < 100; count += 1) {
      expect(await sendRaw(socket, request)).toContain('\r\nConnection: Keep-Alive\r\n');
    }
    expect(await sendRaw(socket, request)).toContain('\r\nConnection: close\r\n');
    expect(await isEnded(socket)).toBe(true);
  });

  test('closes an HTTP/1.0 connection unless keep-alive is requested', async () => {
    const [plain = ''] = await exchange(`GET /api2/json/version HTTP/1.0\r\n${token}\r\n\r\n`);
    expect(plain).toContain('\r\nConnection: close\r\n');
    const [keepAlive = ''] = await exchange(
      `GET /api2/json/version HTTP/1.0\r\n${token}\r\nConnection: keep-alive\r\n\r\n`,
    );
    expect(keepAlive).toContain('\r\nConnection: Keep-Alive\r\n');
  });

  test('ignores empty lines before a request', async () => {
    const [response = ''] = await exchange(`\r\n\r\nGET /api2/json/version HTTP/1.1\r\n${token}\r\n\r\n`);
    expect(response).toMatch(/^HTTP\/1\.1 200 OK\r\n/);
  });

  test('rejects an oversized Content-Length before reading the body', async () => {
    const [response = ''] = await exchange(
      `POST /api2/json/pools HTTP/1.1\r\n${token}\r\nContent-Length: 600000\r\n\r\n`,
    );
    expect(response).toMatch(/^HTTP\/1\.1 501 for data too large\r\n/);
    expect(response.endsWith('\r\n\r\nfor data too large')).toBe(true);
  });

  test('rejects an unauthenticated request before reading the body', async () => {
    const socket = connect({ ...lab.address, servername: 'localhost' });
    const pending = sendRaw(socket, 'POST /api2/json/pools HTTP/1.1\r\nContent-Length: 20\r\n\r\n');
    await lab.control({ do: 'pause', ms: 0 });
    await new Promise((resolve) => setTimeout(resolve, 200));
    await lab.control({ do: 'pause', ms: 3000 });
    const response = await pending;
    expect(response).toMatch(/^HTTP\/1\.1 401 No ticket\r\n/);
    expect(response).not.toContain('Content-Length');
    socket.destroy();
  });

  test.each(['HEAD', 'OPTIONS', 'PATCH'])(
    'rejects the %s method with an empty HTTP 501 response',
    async (method) => {
      const [response = ''] = await exchange(`${method} /api2/json/version HTTP/1.1\r\n${token}\r\n\r\n`);
      expect(response).toMatch(new RegExp(`^HTTP/1\\.1 501 method '${method}' not available\r\n`));
      expect(response).not.toMatch(/Content-Length|Content-Type/);
      expect(response.endsWith('\r\n\r\n')).toBe(true);
    },
  );

  test('reads fragmented and pipelined request bodies', async () => {
    const body = 'poolid=one';
    const head = (length: number) =>
      `POST /api2/json/pools HTTP/1.1\r\n${token}\r\nContent-Length: ${length}\r\n\r\n`;
    const socket = connect({ ...lab.address, servername: 'localhost' });
    socket.write(`${head(body.length)}poo`);
    await new Promise((resolve) => setTimeout(resolve, 20));
    expect(await sendRaw(socket, 'lid=one')).toMatch(/^HTTP\/1\.1 200 OK/);
    const both = `${head(10)}poolid=two${head(12)}poolid=three`;
    expect((await sendRaw(socket, both, 2)).match(/HTTP\/1\.1 200 OK/g)).toHaveLength(2);
    socket.destroy();
    expect((await lab.call('GET', '/pools')).data).toMatchObject([
      { poolid: 'one' },
      { poolid: 'three' },
      { poolid: 'two' },
    ]);
  });

  test('closes an idle connection after 5 seconds', async () => {
    const setIdleTimeout = vi.spyOn(Socket.prototype, 'setTimeout');
    onTestFinished(() => setIdleTimeout.mockRestore());
    const startedAt = performance.now();
    const socket = connect({ ...lab.address, servername: 'localhost' });
    await sendRaw(socket, `GET /api2/json/version HTTP/1.1\r\n${token}\r\n\r\n`);
    expect(await isEnded(socket)).toBe(true);
    expect(performance.now() - startedAt).toBeGreaterThan(4900);
    expect(Math.max(...setIdleTimeout.mock.calls.map(([ms]) => ms))).toBe(5000);
  });
});

/** Writes raw data and returns the output once enough responses have arrived or the connection ends. */
function sendRaw(socket: Socket, text: string, responseCount = 1): Promise<string> {
  return new Promise((resolve, reject) => {
    let received = '';
    const finish = (): void => {
      socket.off('data', take).off('end', finish).off('error', reject);
      resolve(received);
    };
    const take = (part: Buffer): void => {
      received += part.toString('latin1');
      if (countResponses(received) >= responseCount) finish();
    };
    socket.on('data', take).on('end', finish).on('error', reject);
    socket.write(text);
  });
}

function countResponses(text: string): number {
  let count = 0;
  for (let rest = text; rest !== '';) {
    const head = rest.indexOf('\r\n\r\n');
    if (head < 0) break;
    const length = Number(/\r\nContent-Length: (\d+)/.exec(rest.slice(0, head))?.[1] ?? 0);
    const end = head + 4 + length;
    if (rest.length < end) break;
    count += 1;
    rest = rest.slice(end);
  }
  return count;
}

function isEnded(socket: Socket): Promise<boolean> {
  return new Promise((resolve) => {
    if (socket.readableEnded) resolve(true);
    socket.resume();
    socket.on('end', () => resolve(true)).on('error', () => resolve(false));
  });
}
