import { afterEach, beforeEach, expect, test } from 'vitest';
import { createWebhookSender } from '../../src/webhooks/sender.ts';
import { createWebhookService } from '../../src/webhooks/service.ts';
import { buildWorld } from '../features/replication/support/small-world.ts';
import { createTestEnvironment, silentLogger } from '../support/environment/environment.ts';
import { isSigned, startReceiver, type Receiver } from './support/receiver.ts';
import { sendToLoopback } from './support/send-to-loopback.ts';

const secret = 'webhook secret for tests';

let receiver: Receiver;

beforeEach(async () => {
  receiver = await startReceiver();
});

afterEach(() => receiver.close());

test('a webhook receives template changes in the order they were recorded', async () => {
  const environment = await createTestEnvironment({ world: buildWorld({ nodes: 2, local: 1, shared: 1 }) });
  const { store, clock, random } = environment;
  await createWebhookService({ store, clock, send: sendToLoopback }).create({ url: receiver.url, secret });
  const intervals = { pollMs: 3_600_000, claimMs: 1e9 };
  const sender = createWebhookSender({
    store,
    clock,
    random,
    logger: silentLogger,
    send: sendToLoopback,
    intervals,
  });
  try {
    sender.start();
    const server = environment.boot();
    server.jobs.events.on('template', () => sender.wake());
    await environment.settle(server);
    sender.wake();
    const changes = await store.prisma.templateChange.findMany({ orderBy: { id: 'asc' } });
    expect(new Set(changes.map(({ kind }) => kind))).toEqual(new Set(['DISCOVERED', 'REPLICATED']));
    const expected = [...changes.map(({ kind }) => kind), 'RUN_FINISHED'];
    await expect.poll(() => receiver.requests.map(({ event }) => event)).toEqual(expected);
    expect(receiver.requests.every((request) => isSigned(request, secret))).toBe(true);
  } finally {
    await sender.stop();
    await environment.close();
  }
});
