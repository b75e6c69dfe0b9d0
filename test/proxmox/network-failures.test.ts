import { createServer } from 'node:net';
import { inspect } from 'node:util';
import { afterEach, describe, expect, test } from 'vitest';
import { systemClock } from '../../src/lib/clock.ts';
import type { ProxmoxClient } from '../../src/proxmox/client.ts';
import { updateGuestConfig } from '../../src/proxmox/endpoints/guest-config.ts';
import { cloneGuest } from '../../src/proxmox/endpoints/guest-tasks.ts';
import { getVersion } from '../../src/proxmox/endpoints/nodes.ts';
import { ProxmoxError } from '../../src/proxmox/errors.ts';
import type { GuestAddress } from '../../src/proxmox/guests/address.ts';
import { nothing } from '../../src/proxmox/lenient-schemas.ts';
import {
  connectTo,
  secrets,
  sendData,
  sendError,
  startRawServer,
  type Responder,
  type RawServer,
} from './support/raw-server.ts';

const version = { version: '9.2.11', release: '9.2', repoid: 'ab12' };
const upid = 'UPID:pve1:0035D677:03AB00C3:66DC5987:qmclone:9000:hub@pve!t:';
const guest: GuestAddress = { kind: 'qemu', node: 'pve1', vmid: 9000 };
const closers: (() => unknown)[] = [];

afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close();
});

describe('a client with a failing connection', () => {
  const cut: Responder = (_request, response) => response.socket?.destroy();
  const cutInside: Responder = (_request, response) => {
    response.setHeader('content-length', '1000');
    response.write('{"data":');
    setTimeout(() => response.socket?.destroy(), 20);
  };

  test('marks a write as retryable if the connection is refused', async () => {
    const { server, client } = await open((_request, response) => sendData(response, version));
    await server.close();
    expect(await failure(clone(client))).toMatchObject({
      code: 'UNREACHABLE',
      retryable: 'safe',
      status: undefined,
    });
  });

  test.each([
    ['before the response', cut],
    ['during the response', cutInside],
  ])('retries a read if the connection drops %s', async (_when, fault) => {
    const { server, client } = await open(first(fault, (_request, response) => sendData(response, version)));
    expect(await getVersion(client)).toEqual(version);
    expect(server.seen).toHaveLength(2);
  });

  test.each([
    ['before the response', cut],
    ['during the response', cutInside],
  ])('reports the outcome of a write as unknown if the connection drops %s', async (_when, fault) => {
    const { server, client } = await open(fault);
    expect(await failure(clone(client))).toMatchObject({
      code: 'OUTCOME_UNKNOWN',
      retryable: 'unknown-outcome',
    });
    expect(server.seen).toHaveLength(1);
  });

  test.each([
    [{ 'content-length': '1000' }, 'Content-Length mismatch: expected 1000 bytes, received 8 bytes'],
    [{ 'transfer-encoding': 'chunked' }, 'The server aborted pending request'],
  ])('says that a response with %j is incomplete', async (headers, serverMessage) => {
    const { client } = await open((_request, response) => {
      response.writeHead(200, headers).write('{"data":', () => response.socket?.end());
    });
    expect(await failure(getVersion(client))).toMatchObject({ code: 'UNREACHABLE', serverMessage });
  });

  test('fails a read request once its retries are exhausted', async () => {
    const { server, client } = await open(cut);
    expect(await failure(getVersion(client))).toMatchObject({ code: 'UNREACHABLE', retryable: 'safe' });
    expect(server.seen).toHaveLength(3);
  });

  test('times out if the server never responds', async () => {
    const { server } = await open(() => {});
    // Long enough to connect on a busy host.
    const timeouts = { responseMs: 1_000 };
    const client = keep(connectTo(server, undefined, { clock: systemClock, timeouts }));
    expect(await failure(getVersion(client))).toMatchObject({ code: 'TIMEOUT', retryable: 'safe' });
    expect(await failure(clone(client))).toMatchObject({
      code: 'OUTCOME_UNKNOWN',
      retryable: 'unknown-outcome',
    });
    expect(server.seen).toHaveLength(2);
  });

  test('marks a write as retryable if the TLS handshake times out', async () => {
    const silent = createServer().listen(0, '127.0.0.1');
    await new Promise((resolve) => silent.once('listening', resolve));
    closers.push(() => silent.close());
    const address = silent.address();
    const port = typeof address === 'object' ? (address?.port ?? 0) : 0;
    const client = keep(
      connectTo({ port, sha256: '' }, undefined, { attempts: 1, timeouts: { connectMs: 50 } }),
    );
    expect(await failure(clone(client))).toMatchObject({ code: 'UNREACHABLE', retryable: 'safe' });
  });

  test('rejects an aborted request with the abort reason', async () => {
    const controller = new AbortController();
    const { client } = await open(() => controller.abort(new Error('enough')));
    await expect(getVersion(client, { signal: controller.signal })).rejects.toThrow('enough');
  });
});

describe('a client that receives an invalid response', () => {
  const nonsense: readonly (readonly [string, Responder])[] = [
    ['invalid JSON', (_request, response) => response.end('{"data":')],
    ['an HTML page', (_request, response) => response.end('<html>Welcome</html>')],
    ['a schema mismatch', (_request, response) => sendData(response, { release: 9 })],
    [
      'a redirect',
      (_request, response) => response.writeHead(301, { location: 'https://127.0.0.1:1/' }).end(),
    ],
  ];

  test.each(nonsense)('reports %s as a malformed response', async (_name, responder) => {
    const { client } = await open(responder);
    expect(await failure(getVersion(client))).toMatchObject({
      code: 'MALFORMED_RESPONSE',
      retryable: 'safe',
    });
    expect(await failure(clone(client))).toMatchObject({
      code: 'MALFORMED_RESPONSE',
      retryable: 'unknown-outcome',
    });
  });

  test.each([595, 596, 597, 599, 502, 504])('retries a read after HTTP %i', async (status) => {
    const fault: Responder = (_request, response) => sendError(response, status, 'Connection timed out');
    const { server, client } = await open(first(fault, (_request, response) => sendData(response, version)));
    expect(await getVersion(client)).toEqual(version);
    expect(server.seen).toHaveLength(2);
  });

  test.each([596, 597, 599, 504])(
    'reports the outcome of a write as unknown after HTTP %i',
    async (status) => {
      const { server, client } = await open((_request, response) =>
        sendError(response, status, 'Connection timed out'),
      );
      expect(await failure(clone(client))).toMatchObject({
        code: 'OUTCOME_UNKNOWN',
        status,
        serverMessage: 'Connection timed out',
        node: 'pve1',
      });
      expect(server.seen).toHaveLength(1);
    },
  );

  test('retries a write request after HTTP 595 (target node unreachable)', async () => {
    const fault: Responder = (_request, response) => sendError(response, 595, 'No route to host');
    const { server, client } = await open(first(fault, (_request, response) => sendData(response, upid)));
    expect(await clone(client)).toBe(upid);
    expect(server.seen).toHaveLength(2);
  });
});

describe('the Proxmox client', () => {
  test('sends the parameters of a DELETE request in the query string', async () => {
    const { server, client } = await open((_request, response) => sendData(response, upid));
    await cloneGuest(client, guest, {
      newid: 101,
      name: 'a b',
      description: 'ü&=\n',
      full: true,
      target: 'pve2',
    });
    const path = '/nodes/pve1/qemu/9000';
    await client.call({ method: 'DELETE', path, parameters: { purge: true }, schema: nothing });
    const [posted, deleted] = server.seen;
    expect(posted).toMatchObject({
      method: 'POST',
      path: '/api2/json/nodes/pve1/qemu/9000/clone',
      body: 'newid=101&description=%C3%BC%26%3D%0A&full=1&target=pve2&name=a%20b',
      headers: {
        'content-type': 'application/x-www-form-urlencoded',
        authorization: `PVEAPIToken=${secrets.token}`,
      },
    });
    expect(posted?.headers['content-length']).toBe(String(Buffer.byteLength(posted?.body ?? '')));
    expect(deleted).toMatchObject({
      method: 'DELETE',
      path: '/api2/json/nodes/pve1/qemu/9000?purge=1',
      body: '',
    });
    for (const { headers } of server.seen) expect(headers).not.toHaveProperty('transfer-encoding');
    expect(deleted?.headers).not.toHaveProperty('content-length');
  });

  test('omits the `delete` parameter from a configuration update that removes no options', async () => {
    const { server, client } = await open((_request, response) => sendData(response, null));
    await updateGuestConfig(client, guest, { set: { tags: 'a;b' }, remove: [], digest: 'ab' });
    await updateGuestConfig(client, guest, { remove: ['ide2', 'tags'] });
    expect(server.seen.map(({ body }) => body)).toEqual(['tags=a%3Bb&digest=ab', 'delete=ide2%2Ctags']);
  });

  test('reuses one connection for sequential requests', async () => {
    const { server, client } = await open((_request, response) => sendData(response, version));
    for (let count = 0; count < 5; count += 1) await getVersion(client);
    expect(server.connections()).toBe(1);
  });
});

describe('the Proxmox client', () => {
  test.each([
    ['a mismatched fingerprint', { mode: 'fingerprint', sha256: 'AB'.repeat(32) }],
    ['an empty fingerprint', { mode: 'fingerprint', sha256: '' }],
    ['an unknown CA', { mode: 'system' }],
  ] as const)('sends no request if TLS verification fails because of %s', async (_name, tls) => {
    const { server } = await open((_request, response) => sendData(response, version));
    for (const credentials of [{ token: secrets.token }, { user: 'root@pam', password: secrets.password }]) {
      const client = keep(connectTo(server, { ...credentials, tls }));
      expect(await failure(getVersion(client))).toMatchObject({ code: 'TLS_UNTRUSTED', retryable: 'never' });
    }
    expect(server.seen).toEqual([]);
  });

  test('rejects a certificate signed by a different CA', async () => {
    const { server } = await open((_request, response) => sendData(response, version));
    const { server: other } = await open((_request, response) => sendData(response, version));
    const client = keep(connectTo(server, { token: secrets.token, tls: { mode: 'ca', ca: other.pem } }));
    const error = await failure(getVersion(client));
    expect(error).toMatchObject({ code: 'TLS_UNTRUSTED', retryable: 'never' });
    expect(error.message).toContain('fingerprint');
    expect(server.seen).toEqual([]);
  });

  test('connects with each supported TLS verification setting', async () => {
    const { server } = await open((_request, response) => sendData(response, version));
    const warnings: object[] = [];
    const logger = { debug: () => {}, warn: (fields: object) => warnings.push(fields) };
    for (const tls of [
      { mode: 'ca', ca: server.pem },
      { mode: 'fingerprint', sha256: server.sha256.replaceAll(':', '').toLowerCase() },
      { mode: 'insecure' },
    ] as const) {
      expect(await getVersion(keep(connectTo(server, { token: secrets.token, tls }, { logger })))).toEqual(
        version,
      );
    }
    expect(warnings).toEqual([{ clusterId: 'lab', host: '127.0.0.1' }]);
  });
});

describe('secret redaction', () => {
  /** Echoes the request's credentials and body in an error response. */
  const echo: Responder = ({ headers, body }, response) => {
    const echoed = decodeURIComponent(
      `${headers.authorization} ${headers.cookie} ${String(headers['csrfpreventiontoken'])} ${body}`,
    );
    const message = JSON.stringify({ data: null, message: echoed, errors: { password: echoed } });
    sendError(response, 500, 'VM is locked (backup)', message);
  };
  const login: Responder = (_request, response) =>
    sendData(response, { ticket: secrets.ticket, CSRFPreventionToken: secrets.csrf });
  const cut: Responder = (_request, response) => response.socket?.destroy();
  const byPassword = { user: 'root@pam', password: secrets.password };

  test.each([
    ['a token echoed by the server', echo, { token: secrets.token }],
    ['a password echoed by the server', echo, byPassword],
    ['a ticket echoed by the server', first(login, echo), byPassword],
    ['a token after a dropped connection', cut, { token: secrets.token }],
    ['a password after a dropped connection', cut, byPassword],
    ['a ticket after a dropped connection', first(login, cut), byPassword],
    [
      'credentials after a malformed login response',
      (_request, response) => response.end(`{"data": "${secrets.ticket}`),
      byPassword,
    ],
  ] as readonly (readonly [string, Responder, object])[])(
    'errors and logs do not expose %s',
    async (_name, responder, credentials) => {
      const { server } = await open(responder);
      const logged: unknown[] = [];
      const log = (...entry: unknown[]) => logged.push(entry);
      const client = keep(connectTo(server, credentials, { logger: { debug: log, warn: log }, attempts: 1 }));
      const error = await failure(clone(client));
      const output = inspect([error, error.cause, error.stack, logged, client], {
        depth: 20,
        showHidden: true,
      });
      for (const secret of [...Object.values(secrets), '70ken-5ecret']) {
        expect(output).not.toContain(secret);
        expect(output).not.toContain(encodeURIComponent(secret));
      }
      for (const { path } of server.seen) expect(path).not.toContain('word');
    },
  );
});

async function open(responder: Responder): Promise<{ server: RawServer; client: ProxmoxClient }> {
  const server = await startRawServer(responder);
  closers.push(server.close);
  return { server, client: keep(connectTo(server)) };
}

function keep(client: ProxmoxClient): ProxmoxClient {
  closers.push(client.close);
  return client;
}

/** Uses one responder for the first request and another for the rest. */
function first(responder: Responder, others: Responder): Responder {
  let count = 0;
  return (request, response) => {
    count += 1;
    return (count === 1 ? responder : others)(request, response);
  };
}

function clone(client: ProxmoxClient): Promise<string> {
  return cloneGuest(client, guest, { newid: 101 });
}

async function failure(promise: Promise<unknown>): Promise<ProxmoxError> {
  const error: unknown = await promise.then(
    () => new Error('Expected the call to fail'),
    (thrown: unknown) => thrown,
  );
  if (error instanceof ProxmoxError) return error;
  throw error;
}
