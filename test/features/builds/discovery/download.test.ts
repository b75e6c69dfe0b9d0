import { once } from 'node:events';
import { createServer, type RequestListener, type Server } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { connect } from 'node:net';
import { pipeline } from 'node:stream';
import { getCACertificates, setDefaultCACertificates } from 'node:tls';
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { z } from 'zod';
import { createDownloader, maxFileBytes } from '../../../../src/features/builds/discovery/download.ts';
import { createKeyPair } from '../../../support/certificates.ts';

const download = createDownloader();
const unreachable = { code: 'MIRROR_UNREACHABLE' };
const { cert, key } = await createKeyPair([
  { type: 'ip', value: '127.0.0.1' },
  { type: 'dns', value: 'mirror.test' },
]);

const authorities = getCACertificates();
beforeAll(() => setDefaultCACertificates([cert]));
afterAll(() => setDefaultCACertificates(authorities));
beforeEach(() => {
  for (const name of ['https_proxy', 'HTTPS_PROXY', 'no_proxy', 'NO_PROXY']) vi.stubEnv(name, '');
});

async function listen(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return z.object({ port: z.number() }).parse(server.address()).port;
}

const serve = async (respond: RequestListener) => `http://127.0.0.1:${await listen(createServer(respond))}`;
const serveTls = async (respond: RequestListener, identity = { cert, key }) =>
  `https://127.0.0.1:${await listen(createTlsServer(identity, respond))}`;
const sendHost: RequestListener = (request, response) => void response.end(request.headers.host);
const redirectTo =
  (location: string): RequestListener =>
  (_request, response) =>
    void response.writeHead(302, { location }).end();
const readText = async (url: string) => Buffer.from(await download(url)).toString();

test('redirects are followed unless they weaken the transport', async () => {
  const [plain, secure] = [await serve(sendHost), await serveTls(sendHost)];
  expect(await readText(await serve(redirectTo(secure)))).toBe(new URL(secure).host);
  expect(await readText(await serve(redirectTo(plain)))).toBe(new URL(plain).host);
  const downgrade = await serveTls(redirectTo(`${plain}/?token=s3cret`));
  await expect(download(downgrade)).rejects.toMatchObject(unreachable);
  await expect(download(downgrade)).rejects.not.toThrow('s3cret');
  for (const location of ['file:///etc/passwd', '/loop'])
    await expect(download(await serve(redirectTo(location)))).rejects.toMatchObject(unreachable);
});

test('an untrusted certificate is rejected', async () => {
  await expect(download(await serveTls(sendHost, await createKeyPair()))).rejects.toMatchObject({
    ...unreachable,
    cause: { code: 'DEPTH_ZERO_SELF_SIGNED_CERT' },
  });
});

test.each([
  [404, 'IMAGE_NOT_FOUND'],
  [410, 'IMAGE_NOT_FOUND'],
  [206, 'MIRROR_UNREACHABLE'],
  [302, 'MIRROR_UNREACHABLE'],
  [500, 'MIRROR_UNREACHABLE'],
])('HTTP %i is reported as %s', async (status, code) => {
  const url = await serve((_request, response) => void response.writeHead(status).end('body'));
  await expect(download(url)).rejects.toMatchObject({ code });
});

test('an oversized or truncated file is rejected', async () => {
  const oversized = await serve((_request, response) => void response.end(Buffer.alloc(maxFileBytes + 1)));
  await expect(download(oversized)).rejects.toMatchObject(unreachable);
  const truncated = await serve((_request, response) => {
    response.writeHead(200, { 'content-length': 100 }).write('start', () => response.destroy());
  });
  await expect(download(truncated)).rejects.toMatchObject(unreachable);
});

test.each([
  ['an invalid chunk', '200 OK\r\ntransfer-encoding: chunked\r\n\r\nnonsense'],
  ['an invalid chunk in an error page', '503 Unavailable\r\ntransfer-encoding: chunked\r\n\r\nnonsense'],
  ['more bytes than announced', '200 OK\r\ncontent-length: 1\r\n\r\nnonsense'],
])('a response with %s is rejected without an uncaught error', async (_name, response) => {
  const url = await serveTls(({ socket }) => void socket.end(`HTTP/1.1 ${response}`));
  await expect(download(url)).rejects.toMatchObject(unreachable);
});

test('a response that never ends is stopped by the time limit or the caller', async () => {
  const endless = await serve((_request, response) => void response.write('start'));
  await expect(createDownloader({ timeoutMs: 20 })(endless)).rejects.toMatchObject(unreachable);
  const controller = new AbortController();
  const reason = new Error('canceled');
  const silent = await serve(() => controller.abort(reason));
  await expect(download(silent, controller.signal)).rejects.toBe(reason);
});

test('HTTPS_PROXY and NO_PROXY apply, and the certificate must match the host behind the proxy', async () => {
  const direct = new URL(await serveTls(sendHost));
  const targets: unknown[] = [];
  const proxy = createServer().on('connect', ({ url }, socket) => {
    targets.push(url);
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    pipeline(socket, connect(Number(direct.port), '127.0.0.1'), socket, () => socket.destroy());
  });
  vi.stubEnv('HTTPS_PROXY', `http://127.0.0.1:${await listen(proxy)}`);
  vi.stubEnv('NO_PROXY', '127.0.0.1');
  expect(await readText('https://mirror.test/file')).toBe('mirror.test');
  for (const host of ['other.test', '127.0.0.2'])
    await expect(download(`https://${host}/file`)).rejects.toMatchObject({
      cause: { code: 'ERR_TLS_CERT_ALTNAME_INVALID' },
    });
  expect(await readText(direct.href)).toBe(direct.host);
  expect(targets).toEqual(['mirror.test:443', 'other.test:443', '127.0.0.2:443']);
});
