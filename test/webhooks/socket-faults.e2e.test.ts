/** Concurrent deliveries over TLS while the connections to the receiver fail. An uncaught error fails the run. */
import { getCACertificates, setDefaultCACertificates } from 'node:tls';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { createKeyPair } from '../support/certificates.ts';
import { socketFaults, startTcpProxy } from '../support/tcp-proxy.ts';
import { openOutbox } from './support/outbox.ts';
import { startReceiver } from './support/receiver.ts';
import { sendToLoopback } from './support/send-to-loopback.ts';

/** More webhooks than the sender serves at once. */
const paths = Array.from({ length: 20 }, (_, index) => `/hook-${index}`);

const identity = await createKeyPair([{ type: 'ip', value: '127.0.0.1' }]);
const authorities = getCACertificates();
beforeAll(() => setDefaultCACertificates([identity.cert]));
afterAll(() => setDefaultCACertificates(authorities));

test.each(socketFaults)('every webhook gets its messages in order after the fault %s', async (fault) => {
  const receiver = await startReceiver(0, identity);
  const proxy = await startTcpProxy(Number(new URL(receiver.url).port));
  const outbox = await openOutbox();
  onTestFinished(async () => {
    await outbox.close();
    await proxy.die();
    await receiver.close();
  });
  for (const path of paths) await outbox.createWebhook(`https://127.0.0.1:${proxy.port}${path}`);
  await outbox.addChanges({ name: 'first' }, { name: 'second' });

  // The fault begins while one request waits for its response and others are connecting.
  receiver.react = (_request, before) => {
    if (before === 0) proxy.fail(fault);
    // Otherwise TLS's closing message would follow the response, and be cut in its place.
    return { status: 200, connection: 'keep-alive' };
  };
  let isStalling = fault === 'stall';
  const failedUrls = new Set<string>();
  outbox.startSender({
    send: (request) =>
      sendToLoopback(isStalling ? { ...request, timeLimitMs: 300 } : request).catch((error: unknown) => {
        failedUrls.add(request.url);
        throw error;
      }),
  });
  const countDelivered = () =>
    outbox.store.prisma.webhookDelivery.count({ where: { deliveredAt: { not: null } } });
  await outbox.until(() => failedUrls.size === paths.length);
  expect(await countDelivered()).toBe(0);

  receiver.react = () => 200;
  isStalling = false;
  await proxy.recover();
  await outbox.until(async () => (await countDelivered()) === 2 * paths.length);
  for (const path of paths) {
    const requests = receiver.requests.filter((request) => request.path === path);
    // A message whose response was lost arrives again.
    const names = new Set(requests.map(({ body }) => /"name":"(\w+)"/.exec(body)?.[1]));
    expect([...names]).toEqual(['first', 'second']);
  }
});
