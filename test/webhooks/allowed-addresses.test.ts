/** Tests the webhook address restrictions, which are checked for every connection. */
import type { LookupAddress } from 'node:dns';
import { createServer as createSocketServer } from 'node:net';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { createAddressRule } from '../../src/lib/address-rule.ts';
import { createVault } from '../../src/lib/vault.ts';
import { attemptDelivery } from '../../src/webhooks/delivery.ts';
import { createTestMessage } from '../../src/webhooks/message.ts';
import { createWebhookTransport } from '../../src/webhooks/transport.ts';
import { startReceiver, type Receiver } from './support/receiver.ts';
import { sendToLoopback } from './support/send-to-loopback.ts';

const request = { headers: {}, body: '{}', timeLimitMs: 5000, signal: new AbortController().signal };

let receiver: Receiver;

beforeEach(async () => {
  receiver = await startReceiver();
});

afterEach(() => receiver.close());

const port = () => new URL(receiver.url).port;

describe('the webhook sender without WEBHOOK_ALLOWED_HOSTS', () => {
  it.each(['127.0.0.1', 'localhost', '[::ffff:127.0.0.1]', '2130706433', '0x7f.1', '127.1', '0.0.0.0'])(
    'refuses to send a request to the local address %s',
    async (host) => {
      const send = createWebhookTransport(createAddressRule([]));
      await expect(send({ ...request, url: `http://${host}:${port()}/` })).rejects.toThrow(
        /is a private, loopback, link-local or reserved address, so nothing is sent.*WEBHOOK_ALLOWED_HOSTS/,
      );
      expect(receiver.requests).toHaveLength(0);
    },
  );
});

describe('the webhook sender', () => {
  /** Creates a fake DNS resolver that returns each result in turn and then repeats the last one. */
  function createResolver(...results: string[][]) {
    const lookups: string[] = [];
    const lookUp = (host: string): Promise<LookupAddress[]> => {
      lookups.push(host);
      const found = results[Math.min(lookups.length, results.length) - 1] ?? [];
      return Promise.resolve(found.map((address) => ({ address, family: 4 })));
    };
    return { lookups, lookUp };
  }

  const url = () => `http://rebound.example.org:${port()}/`;

  it('resolves a hostname only once per connection to prevent DNS rebinding', async () => {
    const rebinding = createResolver(['8.8.8.8'], ['127.0.0.1']);
    const checked: string[] = [];
    const rule = (address: string) => {
      checked.push(address);
      return false;
    };
    const send = createWebhookTransport(rule, rebinding.lookUp);
    await expect(send({ ...request, url: url() })).rejects.toThrow('rebound.example.org resolves to 8.8.8.8');
    expect(checked).toEqual(['8.8.8.8']);
    expect(rebinding.lookups).toEqual(['rebound.example.org']);
  });

  it('resolves and checks the hostname again for every connection', async () => {
    const rebinding = createResolver(['127.0.0.1'], ['127.0.0.1'], ['10.0.0.1']);
    const send = createWebhookTransport(createAddressRule(['127.0.0.1']), rebinding.lookUp);
    expect(await send({ ...request, url: url() })).toEqual({ status: 204 });
    expect(await send({ ...request, url: url() })).toEqual({ status: 204 });
    await expect(send({ ...request, url: url() })).rejects.toThrow('resolves to 10.0.0.1');
    expect(rebinding.lookups).toHaveLength(3);
    expect(receiver.requests).toHaveLength(2);
  });

  it('rejects a hostname that resolves to both a public and a private address', async () => {
    const { lookUp } = createResolver(['8.8.8.8', '127.0.0.1']);
    const send = createWebhookTransport(createAddressRule([]), lookUp);
    await expect(send({ ...request, url: url() })).rejects.toThrow('resolves to 127.0.0.1');
  });

  it('allows a hostname listed in WEBHOOK_ALLOWED_HOSTS to resolve to any address', async () => {
    const send = createWebhookTransport(
      createAddressRule(['Rebound.example.org']),
      createResolver(['127.0.0.1']).lookUp,
    );
    expect(await send({ ...request, url: url() })).toEqual({ status: 204 });
  });
});

it('the webhook sender does not follow redirects', async () => {
  receiver.react = () => ({ status: 307, location: `${receiver.url}/elsewhere` });
  expect(await sendToLoopback({ ...request, url: receiver.url })).toEqual({ status: 307 });
  expect(receiver.requests).toHaveLength(1);
});

describe('a failed webhook test', () => {
  const content = 'confidential swordfish';

  it.each([
    [
      'an HTTP error with a body',
      `HTTP/1.1 500 ${content}\r\nx-more: ${content}\r\ncontent-length: ${content.length}\r\n\r\n${content}`,
    ],
    ['data that is not HTTP', `220 ${content}\r\n`],
    ['a truncated header', `HTTP/1.1 200 OK\r\n${content}`],
    ['a malformed header', `HTTP/1.1 200 OK\r\n${content}\r\n\r\n`],
  ])('does not reveal the response content if the receiver sends %s', async (_name, response) => {
    const server = createSocketServer((socket) => {
      socket.on('error', () => undefined);
      socket.once('data', () => socket.end(response));
    }).listen(0, '127.0.0.1');
    await new Promise((resolve) => server.once('listening', resolve));
    const address = server.address();
    const ownPort = typeof address === 'object' ? address?.port : undefined;
    const outcome = await attemptDelivery({
      ...request,
      webhook: { url: `http://127.0.0.1:${ownPort}/`, secret: 'secret of the test' },
      vault: createVault(undefined),
      message: createTestMessage(1, 0),
      send: sendToLoopback,
      now: 0,
    });
    server.close();
    expect(outcome.delivered).toBe(false);
    expect(outcome.error).toBeTruthy();
    expect(JSON.stringify(outcome)).not.toContain('swordfish');
  });
});
