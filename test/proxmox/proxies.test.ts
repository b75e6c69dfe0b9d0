import { once } from 'node:events';
import { createServer } from 'node:http';
import { connect, type Socket } from 'node:net';
import { pipeline } from 'node:stream';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { z } from 'zod';
import { bypassProxyForLoopback, openProxyTunnel } from '../../src/lib/proxy.ts';
import { parseRetryAfter } from '../../src/lib/retry-after.ts';
import type { ProxmoxConnection } from '../../src/proxmox/http/connection.ts';
import { maxRetryAfterMs } from '../../src/proxmox/http/retry.ts';
import { fetchServerCertificate } from '../../src/proxmox/http/tls.ts';
import type { Transport } from '../../src/proxmox/http/transport.ts';
import { drive, ManualClock } from '../support/manual-clock.ts';
import {
  connectTo,
  secrets,
  sendData,
  sendError,
  startRawServer,
  type Responder,
} from './support/raw-server.ts';

const write = { method: 'POST', path: '/pools', schema: z.number() } as const;

afterEach(() => void vi.unstubAllEnvs());

async function openServer(respond: Responder = (_request, response) => sendData(response, 7)) {
  const server = await startRawServer(respond);
  onTestFinished(server.close);
  const send = (connection: Partial<ProxmoxConnection> = {}) => {
    const client = connectTo(server, { token: secrets.token, ...connection });
    return client.call(write).finally(() => client.close());
  };
  return { server, send };
}

/** Starts a proxy that requires a password and connects every tunnel to the same local server. */
async function openProxy(prefix = 'http://hub:p%40ss@') {
  const { server, send } = await openServer();
  const targets: unknown[] = [];
  const proxy = createServer().on('connect', ({ url, headers }, socket) => {
    targets.push(url);
    if (headers['proxy-authorization'] !== `Basic ${btoa('hub:p@ss')}`) {
      socket.end('HTTP/1.1 407 No\r\n\r\n');
      return;
    }
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    pipeline(socket, connect(server.port, '127.0.0.1'), socket, () => socket.destroy());
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void proxy.close());
  const { port } = z.object({ port: z.number() }).parse(proxy.address());
  for (const name of ['https_proxy', 'no_proxy', 'NO_PROXY']) vi.stubEnv(name, '');
  vi.stubEnv('HTTPS_PROXY', `${prefix}127.0.0.1:${port}`);
  return { server, send, targets, proxy };
}

describe('a forward proxy', () => {
  test.each(['http://hub:p%40ss@', 'hub:p%40ss@'])(
    'is used both to send API requests and to fetch certificates (%s)',
    async (prefix) => {
      const { server, send, targets } = await openProxy(prefix);
      expect(await send({ host: '::1', port: 1 })).toBe(7);
      expect((await fetchServerCertificate({ host: 'localhost', port: 1 })).sha256).toBe(server.sha256);
      expect(targets).toEqual(['[::1]:1', 'localhost:1']);
      expect(server.seen[0]?.headers).not.toHaveProperty('proxy-authorization');
    },
  );

  test('does not weaken the verification of fingerprints, certificate authorities or hostnames', async () => {
    const { server, send } = await openProxy();
    const tls = { mode: 'ca', ca: server.pem } as const;
    const untrusted: Partial<ProxmoxConnection>[] = [
      { tls: { mode: 'fingerprint', sha256: 'ab'.repeat(32) } },
      { tls: { mode: 'system' } },
      { tls, host: '127.0.0.2' },
      { tls, host: 'localhost' },
    ];
    for (const connection of untrusted)
      await expect(send(connection)).rejects.toMatchObject({ code: 'TLS_UNTRUSTED' });
    expect(server.seen).toEqual([]);
    expect(await send({ tls, port: 1 })).toBe(7);
  });

  test.each([
    ['http://hub:s3cret@', 'HTTP 407'],
    ['socks5://hub:s3cret@', 'HTTPS_PROXY must be'],
  ])('has its password omitted from connection errors (proxy URL: %s)', async (prefix, reason) => {
    const { send } = await openProxy(prefix);
    const error = await send().catch((error: unknown) => error);
    expect(error).toMatchObject({ code: 'UNREACHABLE', retryable: 'safe' });
    expect(String(error)).toContain(reason);
    expect(String(error)).not.toContain('s3cret');
  });

  test.each([
    ['*', 'pve.lab.test', false],
    ['other, lab.test', 'pve.lab.test', false],
    ['pve:8006', 'pve', false],
    ['127.0.0.0/8', '127.0.0.9', false],
    ['lab.test', 'otherlab.test', true],
    ['127.1.0.0/16', '127.0.0.9', true],
  ])(
    'is used or bypassed according to NO_PROXY=%s (host: %s, proxy used: %s)',
    async (value, host, isUsed) => {
      await openProxy();
      vi.stubEnv('NO_PROXY', value);
      const socket = await openProxyTunnel({ host, port: 8006 }, { timeoutMs: 10_000 });
      socket?.destroy();
      expect(socket !== undefined).toBe(isUsed);
    },
  );

  test('can reset a tunnel that is not yet in use without causing an uncaught error', async () => {
    const { proxy } = await openProxy();
    const accepted = new Promise<Socket>((resolve) => void proxy.once('connection', resolve));
    const tunnel = await openProxyTunnel({ host: 'localhost', port: 1 }, { timeoutMs: 10_000 });
    (await accepted).resetAndDestroy();
    // `once` from node:events would handle the error itself.
    await new Promise((resolve) => void tunnel?.once('close', resolve));
    expect(tunnel?.errored).toMatchObject({ code: 'ECONNRESET' });
  });

  test('can be bypassed for a local simulator', async () => {
    const { send, targets } = await openProxy();
    bypassProxyForLoopback();
    expect([await send(), targets]).toEqual([7, []]);
  });
});

describe('a client behind a reverse proxy', () => {
  test('reports the target URL of a redirect but omits the query string', async () => {
    const location = 'https://login.test/start?session=abc';
    const { send } = await openServer((_request, response) => response.writeHead(302, { location }).end());
    await expect(send()).rejects.toThrow(
      '302 the server redirected the request to https://login.test/start. If',
    );
  });

  test.each([{}, { token: undefined, user: 'root@pam', password: secrets.password }])(
    'redacts the values of secret headers from errors (case %#)',
    async (login) => {
      const { send } = await openServer(({ headers }, response) =>
        sendError(response, 403, `Bad key ${String(headers['x-key'])}`),
      );
      await expect(send({ ...login, headers: { 'x-key': 's3cret' } })).rejects.toThrow('Bad key [secret]');
    },
  );

  test.each([520, 522, 524, 530])('does not resend a write after HTTP %i', async (status) => {
    const { server, send } = await openServer((_request, response) => sendError(response, status, 'Error'));
    await expect(send()).rejects.toMatchObject({ code: 'OUTCOME_UNKNOWN' });
    expect(server.seen).toHaveLength(1);
  });

  test('resends a rate-limited write after the requested delay', async () => {
    const clock = new ManualClock();
    const allowedAt = clock.now() + 20_000;
    const transport: Transport = async () => ({
      status: clock.now() < allowedAt ? 429 : 200,
      reason: '',
      body: '{"data":7}',
      retryAfter: '20',
    });
    const client = connectTo({ port: 1, sha256: '' }, undefined, { clock, transport });
    expect(await drive(clock, client.call(write))).toBe(7);
  });

  test('returns a retryable error instead of waiting if Retry-After specifies a long delay', async () => {
    const { server, send } = await openServer((_request, response) =>
      response.writeHead(429, { 'retry-after': '300' }).end(),
    );
    await expect(send()).rejects.toMatchObject({ retryable: 'safe', retryAfterMs: 300_000 });
    expect(server.seen).toHaveLength(1);
  });

  test.each([
    ['Thu, 01 Jan 1970 00:00:30 GMT', 20_000],
    ['Thu, 01 Jan 1970 00:00:05 GMT', undefined],
    ['86400', 900_000],
    ['soon', undefined],
  ])('parses the Retry-After header "%s" as a delay of %s ms', (header, ms) => {
    expect(parseRetryAfter(header, 10_000, maxRetryAfterMs)).toBe(ms);
  });
});
