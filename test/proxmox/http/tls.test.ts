import { createServer, type Server } from 'node:net';
import { afterEach, expect, test } from 'vitest';
import { fetchServerCertificate } from '../../../src/proxmox/http/tls.ts';
import { startRawServer } from '../support/raw-server.ts';

const closers: (() => unknown)[] = [];

afterEach(async () => {
  for (const close of closers.splice(0)) await close();
});

test('fetchServerCertificate returns the certificate without sending an HTTP request', async () => {
  const server = await startRawServer(() => {});
  closers.push(server.close);
  const certificate = await fetchServerCertificate({ host: '127.0.0.1', port: server.port });
  expect(certificate).toMatchObject({
    subject: 'CN=Test',
    issuer: 'CN=Test',
    sha256: server.sha256,
  });
  expect(certificate.pem).toContain('BEGIN CERTIFICATE');
  expect(Date.parse(certificate.validTo)).toBeGreaterThan(Date.parse(certificate.validFrom));
  expect(server.seen).toEqual([]);
});

test('fetchServerCertificate fails if the connection is refused', async () => {
  const port = await listen(createServer());
  await closers.pop()?.();
  await expect(fetchServerCertificate({ host: '127.0.0.1', port })).rejects.toMatchObject({
    phase: 'connect',
    code: 'ECONNREFUSED',
  });
});

test('fetchServerCertificate stops waiting for the TLS handshake on timeout or abort', async () => {
  const port = await listen(createServer());
  const silent = { host: '127.0.0.1', port };
  await expect(fetchServerCertificate({ ...silent, timeoutMs: 50 })).rejects.toMatchObject({
    code: 'ETIMEDOUT',
  });
  const controller = new AbortController();
  const pending = fetchServerCertificate({ ...silent, signal: controller.signal });
  controller.abort(new Error('enough'));
  await expect(pending).rejects.toThrow('enough');
});

test('fetchServerCertificate fails if the server does not support TLS', async () => {
  const port = await listen(createServer((socket) => socket.end('hello\n')));
  await expect(fetchServerCertificate({ host: '127.0.0.1', port })).rejects.toMatchObject({
    phase: 'connect',
  });
});

function listen(server: Server): Promise<number> {
  // Drain the socket, or it would never detect that the peer closed.
  server.on('connection', (socket) => socket.on('error', () => socket.destroy()).resume());
  closers.push(() => new Promise((resolve) => server.close(resolve)));
  return new Promise((resolve) => {
    server.listen(0, '127.0.0.1', () => {
      const address = server.address();
      resolve(typeof address === 'object' ? (address?.port ?? 0) : 0);
    });
  });
}
