import type { ServerResponse } from 'node:http';
import { gzipSync } from 'node:zlib';
import { afterEach, describe, expect, test } from 'vitest';
import { listClusterResources } from '../../src/proxmox/endpoints/cluster-resources.ts';
import { cloneGuest } from '../../src/proxmox/endpoints/guest-tasks.ts';
import { getVersion } from '../../src/proxmox/endpoints/nodes.ts';
import { ProxmoxError } from '../../src/proxmox/errors.ts';
import { watchMemory } from '../support/watch-memory.ts';
import { connectTo, sendData, sendError, startRawServer, type Responder } from './support/raw-server.ts';

const mebibyte = 1024 ** 2;
const closers: (() => unknown)[] = [];

afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close();
});

const bomb = gzipSync(Buffer.alloc(500 * mebibyte, 32), { level: 9 });

/** Streams data until the client disconnects. */
function sendForever(response: ServerResponse): void {
  const piece = Buffer.alloc(mebibyte, 32);
  const more = () => {
    while (!response.destroyed && response.write(piece));
    response.once('drain', more);
  };
  more();
}

const floods: readonly (readonly [string, Responder])[] = [
  [
    'a gzip bomb of 0.5 MB',
    (_request, response) => response.writeHead(200, { 'content-encoding': 'gzip' }).end(bomb),
  ],
  ['an endless body', (_request, response) => sendForever(response)],
  [
    'an endless error body',
    (_request, response) => {
      response.writeHead(500, 'nonsense');
      sendForever(response);
    },
  ],
];

describe('a client connected to a malicious server', () => {
  test.each(floods)('rejects %s without exhausting memory', async (_name, responder) => {
    const { server, client } = await open(responder);
    const memory = watchMemory();
    const error = await failure(getVersion(client));
    expect(error).toMatchObject({ code: 'RESPONSE_TOO_LARGE', retryable: 'never' });
    expect(error.message).toMatch(/^Cluster lab, GET \/version: .*limit of 48 MiB/);
    expect(memory.stop()).toBeLessThan(400 * mebibyte);
    expect(server.seen).toHaveLength(1);
  });

  test('reports an unknown outcome if the response to a write is oversized', async () => {
    const { client } = await open((_request, response) => sendForever(response));
    const guest = { kind: 'qemu', node: 'pve1', vmid: 9000 } as const;
    expect(await failure(cloneGuest(client, guest, { newid: 101, name: 'copy', full: true }))).toMatchObject({
      code: 'OUTCOME_UNKNOWN',
      retryable: 'unknown-outcome',
    });
  });

  test('accepts a response with 100,000 rows but rejects a response with 100,001 rows', async () => {
    let rows = 100_001;
    const { client } = await open((_request, response) =>
      sendData(
        response,
        Array.from({ length: rows }, (_one, index) => ({
          type: 'node',
          node: `n${index}`,
          id: `node/n${index}`,
        })),
      ),
    );
    const error = await failure(listClusterResources(client));
    expect(error).toMatchObject({ code: 'RESPONSE_TOO_LARGE', retryable: 'never' });
    expect(error.message).toContain('100,001 rows');
    rows = 100_000;
    await expect(listClusterResources(client)).resolves.toBeDefined();
  });

  test('rejects a JSON response that contains more than 4,000,000 values', async () => {
    const { client } = await open((_request, response) =>
      response.end(`{"data":[${'{},'.repeat(5_000_000)}{}]}`),
    );
    const memory = watchMemory();
    expect((await failure(getVersion(client))).message).toContain('4,000,000 values');
    expect(memory.stop()).toBeLessThan(400 * mebibyte);
  });

  test('rejects deeply nested JSON as malformed', async () => {
    const { client } = await open((_request, response) =>
      response.end(`{"data":${'['.repeat(1_000_000)}${']'.repeat(1_000_000)}}`),
    );
    expect(await failure(getVersion(client))).toMatchObject({ code: 'MALFORMED_RESPONSE' });
  });

  test.each<[string, (text: string) => Responder]>([
    [
      'message',
      (message) => (_request, response) => void response.writeHead(400).end(JSON.stringify({ message })),
    ],
    [
      'errors',
      (vmid) => (_request, response) =>
        void response.writeHead(400).end(JSON.stringify({ errors: { vmid } })),
    ],
    ['plain text', (text) => (_request, response) => void response.writeHead(500).end(text)],
    ['reason phrase', (text) => (_request, response) => sendError(response, 500, text.slice(0, 12_000))],
  ])('truncates an overlong error message (source: %s)', async (_where, responder) => {
    const { client } = await open(responder('word '.repeat(10_000)));
    const error = await failure(getVersion(client));
    expect(error.message).toContain('word word');
    expect(error.message.length).toBeLessThan(2200);
  });

  test.each([
    ['br', 'unsupported encoding "br"'],
    ['gzip', 'cannot be decompressed'],
  ])('rejects a body that does not match its content encoding (%s)', async (encoding, expected) => {
    const { client } = await open((_request, response) =>
      response.writeHead(200, { 'content-encoding': encoding }).end('{"data":{}}'),
    );
    expect((await failure(getVersion(client))).message).toContain(expected);
  });

  test('decompresses a gzip response', async () => {
    const version = { version: '9.2.11', release: '9.2', repoid: 'ab12' };
    const { client } = await open((request, response) => {
      expect(request.headers['accept-encoding']).toBe('gzip');
      response
        .writeHead(200, { 'content-encoding': 'gzip' })
        .end(gzipSync(JSON.stringify({ data: version })));
    });
    expect(await getVersion(client)).toEqual(version);
  });

  test('rejects oversized headers', async () => {
    const { client } = await open((_request, response) => {
      response.socket?.write(`HTTP/1.1 200 OK\r\n${`x-more: ${'y'.repeat(1000)}\r\n`.repeat(100)}`);
    });
    expect(await failure(getVersion(client))).toMatchObject({ code: 'UNREACHABLE' });
  });
});

async function open(responder: Responder) {
  const server = await startRawServer(responder);
  const client = connectTo(server);
  closers.push(server.close, () => client.close());
  return { server, client };
}

async function failure(task: Promise<unknown>): Promise<ProxmoxError> {
  const error = await task.catch((thrown: unknown) => thrown);
  if (!(error instanceof ProxmoxError)) throw new TypeError(`Expected a ProxmoxError, got ${String(error)}`);
  return error;
}
