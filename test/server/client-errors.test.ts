import { Agent, request, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startHub, type StartedHub } from './start-hub.ts';

let hub: StartedHub;
const agent = new Agent({ keepAlive: true, maxSockets: 1 });
beforeAll(async () => {
  hub = await startHub({ empty: true });
});
afterAll(async () => {
  agent.destroy();
  await hub.close();
});

function get(path: string): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    request(hub.url + path, { agent }, resolve)
      .on('error', reject)
      .end();
  });
}

test('the server responds to an oversized URL with HTTP 431', async () => {
  const rejected = await get(`/graphql?query=${'x'.repeat(17_000)}`);
  expect([rejected.statusCode, rejected.headers.connection]).toEqual([431, 'close']);
  expect(JSON.parse(await text(rejected))).toEqual({
    error: expect.stringMatching(/too long.*POST/),
  });
  const next = await get('/livez');
  expect([next.statusCode, await text(next)]).toEqual([200, expect.any(String)]);
});
