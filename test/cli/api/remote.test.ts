import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import { describe, expect, it, vi } from 'vitest';
import { graphql } from '../../../src/cli/api/graphql.ts';
import { connectRemoteApi } from '../../../src/cli/api/remote.ts';
import { Secret } from '../../../src/config/secret.ts';

const apiToken = new Secret('secret-token');
const { signal } = new AbortController();

async function withServer(handler: RequestListener, work: (url: string) => Promise<void>): Promise<void> {
  const server = createServer(handler).listen(0, '127.0.0.1');
  await once(server, 'listening');
  try {
    const address = server.address();
    if (typeof address !== 'object' || address === null) throw new TypeError('no port');
    await work(`http://127.0.0.1:${address.port}`);
  } finally {
    server.closeAllConnections();
    server.close();
  }
}

describe('the API token', () => {
  it.each(['http://hub.example', 'hub.example:8080', 'http://10.0.0.1:8080/graphql'])(
    'is not sent unencrypted to %s',
    (url) => {
      expect(() => connectRemoteApi({ url, apiToken, signal })).toThrow(
        expect.objectContaining({
          code: 'TOKEN_IN_THE_CLEAR',
          message: expect.not.stringContaining('secret-token'),
        }),
      );
    },
  );

  it.each([
    ['to the IPv4 loopback address', { url: 'http://127.0.0.1:8080' }],
    ['to the IPv6 loopback address', { url: 'http://[::1]:8080' }],
    ['to localhost', { url: 'localhost:8080' }],
    ['over HTTPS', { url: 'https://hub.example' }],
    ['over HTTP with --plain-http', { url: 'http://hub.example', plainHttp: true }],
  ])('is sent %s', async (_name, options) => {
    using fetch = vi
      .spyOn(globalThis, 'fetch')
      .mockResolvedValue(Response.json({ data: { __typename: 'Query' } }));
    await connectRemoteApi({ ...options, apiToken, signal }).request(graphql('{ __typename }'), {});
    expect(fetch).toHaveBeenCalledExactlyOnceWith(
      expect.stringContaining(`${options.url}/graphql`),
      expect.objectContaining({ headers: expect.objectContaining({ authorization: 'Bearer secret-token' }) }),
    );
  });

  it('is not required for a plain HTTP connection to a remote host', () => {
    expect(connectRemoteApi({ url: 'http://hub.example', signal })).toBeDefined();
  });

  it('is not forwarded to a redirect target', async () => {
    const requested: (string | undefined)[] = [];
    await withServer(
      ({ url }, response) => {
        requested.push(url);
        response.writeHead(307, { location: 'http://127.0.0.1:9/elsewhere' }).end();
      },
      async (url) => {
        const api = connectRemoteApi({ url, apiToken, signal });
        await expect(api.request(graphql('{ __typename }'), {})).rejects.toMatchObject({
          code: 'SERVER_REDIRECTS',
          message: expect.stringContaining('http://127.0.0.1:9/elsewhere'),
        });
      },
    );
    expect(requested).toEqual(['/graphql']);
  });
});

it('the remote API client suggests an http:// URL if the server does not support HTTPS', async () => {
  await withServer(
    (_request, response) => response.end(),
    async (url) => {
      const api = connectRemoteApi({ url: url.replace('http:', 'https:'), signal });
      await expect(api.request(graphql('{ __typename }'), {})).rejects.toThrow('Use an http:// URL');
    },
  );
});

it.each(['{}', '[]', '{"data":null}'])(
  'the remote API client rejects the response %s because it contains no data',
  async (body) => {
    await withServer(
      (_request, response) => response.end(body),
      async (url) => {
        const request = connectRemoteApi({ url, signal }).request(graphql('{ __typename }'), {});
        await expect(request).rejects.toMatchObject({ code: 'INVALID_RESPONSE' });
      },
    );
  },
);

it.each<[string, RequestListener]>([
  ['the connection is closed', ({ socket }) => socket.destroy()],
  ['the response is cut off', ({ socket }, response) => response.write('{', () => socket.destroy())],
  [
    'the last response of a connection is cut off',
    ({ socket }) => socket.end('HTTP/1.1 200 OK\r\nconnection: close\r\ncontent-length: 9\r\n\r\n{'),
  ],
  [
    'the body is malformed',
    ({ socket }) => socket.end('HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\nnonsense'),
  ],
  ['a proxy times out', (_request, response) => response.writeHead(504).end('Gateway Timeout')],
])('only the outcome of a mutation is unknown if %s', async (_name, handler) => {
  await withServer(handler, async (url) => {
    const api = connectRemoteApi({ url, signal });
    const unknown = { code: 'OUTCOME_UNKNOWN' };
    await expect(api.request(graphql('mutation { __typename }'), {})).rejects.toMatchObject(unknown);
    await expect(api.request(graphql('{ __typename }'), {})).rejects.not.toMatchObject(unknown);
  });
});

it.each([
  [413, '{"error":"The body exceeds 3 MB."}', 'REQUEST_TOO_LARGE', 'The body exceeds 3 MB.'],
  [413, '<html>Request Entity Too Large</html>', 'REQUEST_TOO_LARGE', 'proxy'],
  [503, '{"error":"The database is not available yet."}', 'SERVER_UNREACHABLE', 'not available yet'],
  [502, '<html>Bad Gateway</html>', 'SERVER_UNREACHABLE', 'HTTP 502'],
])('the remote API client shows the reason for HTTP %i with %s', async (status, body, code, reason) => {
  await withServer(
    (_request, response) => response.writeHead(status).end(body),
    async (url) => {
      const request = connectRemoteApi({ url, signal }).request(graphql('{ __typename }'), {});
      await expect(request).rejects.toMatchObject({ code, message: expect.stringContaining(reason) });
    },
  );
});
