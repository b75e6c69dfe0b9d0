import { createServer, type RequestListener, type Server } from 'node:http';
import { afterEach, expect, test } from 'vitest';
import { sendToLoopback } from './support/send-to-loopback.ts';

let server: Server | undefined;

afterEach(async () => {
  server?.closeAllConnections();
  await new Promise((resolve) => server?.close(resolve) ?? resolve(undefined));
  server = undefined;
});

/** Starts a server with the given listener and sends it a webhook request. */
async function sendTo(
  listener: RequestListener,
  options: { timeLimitMs?: number; signal?: AbortSignal } = {},
) {
  const listening = createServer(listener);
  server = listening;
  await new Promise<void>((resolve) => listening.listen(0, '127.0.0.1', resolve));
  const address = listening.address();
  const port = typeof address === 'object' ? address?.port : undefined;
  return sendToLoopback({
    url: `http://127.0.0.1:${port}/`,
    headers: {},
    body: '{}',
    timeLimitMs: 10_000,
    signal: new AbortController().signal,
    ...options,
  });
}

test.each([200, 204, 302, 404, 500, 503])(
  'the webhook transport returns HTTP status %i without retrying or following redirects',
  async (status) => {
    let requests = 0;
    const response = await sendTo((_request, response) => {
      requests += 1;
      response.writeHead(status, { location: '/elsewhere' }).end();
    });
    expect(response).toEqual({ status });
    expect(requests).toBe(1);
  },
);

test('the webhook transport stops reading an endless response body', async () => {
  const response = await sendTo((_request, response) => {
    const pour = () => {
      while (response.write('x'.repeat(16_384)));
    };
    response.on('drain', pour);
    pour();
  });
  expect(response).toEqual({ status: 200 });
});

test('a webhook request times out if the response body arrives too slowly', async () => {
  const sending = sendTo(
    (_request, response) => {
      const timer = setInterval(() => response.write('x'), 20);
      response.on('close', () => clearInterval(timer));
    },
    { timeLimitMs: 200 },
  );
  await expect(sending).rejects.toThrow('within 0.2 s');
});

test('a webhook request fails if the connection closes before the response is complete', async () => {
  await expect(sendTo((request) => request.socket.destroy())).rejects.toThrow('request failed');
  server?.close();
  const half = sendTo((request, response) => {
    response.writeHead(200, { 'content-length': 100 }).write('half');
    setImmediate(() => request.socket.destroy());
  });
  await expect(half).rejects.toThrow(/request failed|closed the connection/);
});

test('an aborted webhook request rejects with the abort reason', async () => {
  const end = new AbortController();
  const reason = new Error('the server stops');
  const sending = sendTo(() => end.abort(reason), { signal: end.signal });
  await expect(sending).rejects.toBe(reason);
});

test('a webhook request fails if the connection is refused', async () => {
  const { signal } = new AbortController();
  const request = { url: 'http://[::1]:1/', headers: {}, body: '', timeLimitMs: 10_000, signal };
  await expect(sendToLoopback(request)).rejects.toThrow('request failed');
});
