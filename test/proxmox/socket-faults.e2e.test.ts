/** Socket faults while calls wait for the client's limiter. Vitest fails the run on any uncaught error. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { connect } from 'node:net';
import { pipeline } from 'node:stream';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { z } from 'zod';
import { systemClock } from '../../src/lib/clock.ts';
import { isProxmoxError } from '../../src/proxmox/errors.ts';
import { socketFaults, startTcpProxy } from '../support/tcp-proxy.ts';
import { waitFor } from '../support/time-limit.ts';
import { connectTo, sendData, startRawServer } from './support/raw-server.ts';

const read = { method: 'GET', path: '/version', schema: z.number() } as const;

afterEach(() => void vi.unstubAllEnvs());

/** Starts a forward proxy that connects every tunnel to one port, and puts the TCP proxy in front of it. */
async function startTunnel(to: number) {
  const server = createServer().on('connect', (_request, socket) => {
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    pipeline(socket, connect(to, '127.0.0.1'), socket, () => socket.destroy());
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const proxy = await startTcpProxy(z.object({ port: z.number() }).parse(server.address()).port);
  for (const name of ['https_proxy', 'no_proxy', 'NO_PROXY']) vi.stubEnv(name, '');
  vi.stubEnv('HTTPS_PROXY', `127.0.0.1:${proxy.port}`);
  return proxy;
}

describe.each([
  ['directly', startTcpProxy],
  ['through a tunnel', startTunnel],
])('a busy client that connects %s', (_route, startProxy) => {
  test.each(socketFaults)('fails its calls on %s, and works again afterwards', async (fault) => {
    const server = await startRawServer((_request, response) => {
      sendData(response, 7);
      if (server.seen.length === 12) proxy.fail(fault);
    });
    onTestFinished(server.close);
    const proxy = await startProxy(server.port);
    onTestFinished(() => proxy.die());
    const client = connectTo({ ...server, port: proxy.port }, undefined, {
      clock: systemClock,
      attempts: 1,
      // The connection fails after its request has timed out, when nobody waits for it any more.
      ...(fault === 'stall' && { timeouts: { responseMs: 1_000, connectMs: 1_200 } }),
    });
    onTestFinished(() => client.close());

    const results = await Promise.all(
      Array.from({ length: 25 }, () => client.call(read).catch((error: unknown) => error)),
    );
    const codes = results
      .filter((result) => result !== 7)
      .map((error) => isProxmoxError(error) && error.code);
    expect(new Set(codes)).toEqual(new Set([fault === 'stall' ? 'TIMEOUT' : 'UNREACHABLE']));

    await proxy.recover();
    expect(await waitFor(() => client.call(read))).toBe(7);
  });
});
