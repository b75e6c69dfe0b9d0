import { request as sendRequest, type IncomingHttpHeaders } from 'node:http';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startHub, type StartedHub } from '../start-hub.ts';

let hub: StartedHub;
beforeAll(async () => {
  hub = await startHub();
});
afterAll(() => hub.close());

const large = '{ templates(first: 36) { nodes { id name vmid node state clusterIp createdAt updatedAt } } }';

/** Sends a query and returns the response without decompressing it. */
function send(query: string, headers: Record<string, string> = {}) {
  return new Promise<{ status: number; headers: IncomingHttpHeaders; body: Buffer }>((resolve, reject) => {
    const url = `${hub.url}/graphql?query=${encodeURIComponent(query)}`;
    const sent = sendRequest(url, { headers }, (response) => {
      const pieces: Buffer[] = [];
      response.on('data', (piece: Buffer) => pieces.push(piece));
      response.once('end', () =>
        resolve({
          status: response.statusCode ?? 0,
          headers: response.headers,
          body: Buffer.concat(pieces),
        }),
      );
    });
    sent.once('error', reject);
    sent.end();
  });
}

test.each([
  ['br', 'gzip, deflate, br', brotliDecompressSync],
  ['gzip', 'gzip;q=1.0, br;q=0', gunzipSync],
])('the server uses %s to compress large responses', async (encoding, accepted, decode) => {
  const query = `${large} # ${encoding}`;
  const plain = await send(query);
  expect(plain.headers['content-encoding']).toBeUndefined();
  const sent = await send(query, { 'accept-encoding': accepted });
  expect(sent.headers).toMatchObject({
    'content-encoding': encoding,
    vary: 'accept-encoding',
    etag: plain.headers.etag,
    'content-type': plain.headers['content-type'],
  });
  expect(decode(sent.body)).toEqual(plain.body);
  expect(sent.body.length).toBeLessThan(plain.body.length / 4);
  const { etag = '' } = sent.headers;
  for (const taken of [accepted, 'identity']) {
    const cached = await send(query, { 'accept-encoding': taken, 'if-none-match': etag });
    expect(cached.status).toBe(304);
    expect(cached.headers['content-encoding']).toBeUndefined();
    expect(cached.body).toHaveLength(0);
  }
});

test('the server does not compress small responses or event streams', async () => {
  const headers = { 'accept-encoding': 'br, gzip' };
  const small = await send('{ stats { totalTemplates } }', headers);
  expect(small.headers['content-encoding']).toBeUndefined();
  expect(small.headers.vary).toBeUndefined();
  const stream = await send(large, { ...headers, accept: 'text/event-stream' });
  expect(stream.headers['content-encoding'] ?? 'none').toBe('none');
  expect(stream.body.toString()).toMatch(/^:\n\nevent: next\ndata: \{"data"/);
});
