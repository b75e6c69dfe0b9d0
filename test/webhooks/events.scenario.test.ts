/** Tests the delivery of cluster and run events to webhooks. */
import { afterEach, beforeEach, expect, test } from 'vitest';
import { createWebhookSender } from '../../src/webhooks/sender.ts';
import { createWebhookService } from '../../src/webhooks/service.ts';
import { buildWorld } from '../features/replication/support/small-world.ts';
import { createTestEnvironment, silentLogger } from '../support/environment/environment.ts';
import { openOutbox, secret, type Outbox } from './support/outbox.ts';
import { startReceiver, type Receiver } from './support/receiver.ts';
import { sendToLoopback } from './support/send-to-loopback.ts';

let receiver: Receiver;
let outbox: Outbox;

beforeEach(async () => {
  receiver = await startReceiver();
  outbox = await openOutbox();
});

afterEach(async () => {
  await outbox.close();
  await receiver.close();
});

const addEvent = (kind: 'RUN_FAILED' | 'CLUSTER_UNREACHABLE', clusterId = 'lab') =>
  outbox.store.prisma.hubEvent.create({
    data: { at: new Date(outbox.clock.now()), kind, clusterId, code: 'X' },
  });

test("a webhook receives the template changes of a run before that run's RUN_FINISHED event", async () => {
  const environment = await createTestEnvironment({ world: buildWorld({ nodes: 2, local: 1, shared: 0 }) });
  const { store, clock, random } = environment;
  await createWebhookService({ store, clock, send: sendToLoopback }).create({ url: receiver.url, secret });
  const sender = createWebhookSender({ store, clock, random, logger: silentLogger, send: sendToLoopback });
  try {
    await environment.settle(environment.boot());
    sender.start();
    await expect.poll(() => receiver.requests.map(({ event }) => event)).toContain('RUN_FINISHED');
    const received = receiver.requests.map(({ event }) => event);
    expect(received.indexOf('RUN_FINISHED')).toBeGreaterThan(received.lastIndexOf('REPLICATED'));
    const { body = '' } = receiver.requests.find(({ event }) => event === 'RUN_FINISHED') ?? {};
    expect(JSON.parse(body)).toMatchObject({
      change: null,
      data: { clusterId: 'lab', runId: 1, outcome: 'SUCCEEDED', code: null, message: null },
    });
  } finally {
    await sender.stop();
    await environment.close();
  }
});

test('a webhook receives each subscribed event exactly once, even if two webhook senders are running', async () => {
  const { service, store, until } = outbox;
  await store.prisma.cluster.create({ data: { id: 'lab', name: 'lab', host: 'lab.test' } });
  await service.create({ url: receiver.url, secret, events: ['RUN_FAILED'], clusterId: 'lab' });
  await outbox.addChanges({});
  await addEvent('RUN_FAILED');
  await addEvent('CLUSTER_UNREACHABLE');
  await addEvent('RUN_FAILED', 'other');
  await addEvent('RUN_FAILED');
  outbox.startSender();
  outbox.startSender();
  await until(() => receiver.requests.length >= 2);
  await outbox.clock.advance(60_000);
  expect(receiver.requests.map(({ event }) => event)).toEqual(['RUN_FAILED', 'RUN_FAILED']);
  expect(new Set(receiver.requests.map(({ delivery }) => delivery)).size).toBe(2);
});

test('a webhook without filters receives all new template changes and events', async () => {
  await addEvent('RUN_FAILED');
  await outbox.createWebhook(receiver.url);
  await outbox.addChanges({});
  await addEvent('CLUSTER_UNREACHABLE');
  outbox.startSender();
  await outbox.until(() => receiver.requests.length >= 2);
  expect(receiver.requests.map(({ event }) => event)).toEqual(['DISCOVERED', 'CLUSTER_UNREACHABLE']);
});

test('a webhook delivery is marked as failed if the event to be sent was deleted', async () => {
  await outbox.createWebhook(receiver.url);
  await addEvent('RUN_FAILED');
  receiver.react = () => 500;
  outbox.startSender();
  await outbox.until(() => receiver.requests.length === 1);
  await outbox.store.prisma.hubEvent.deleteMany();
  await outbox.until(async () => (await outbox.deliveries()).every(({ failedAt }) => failedAt));
  expect(await outbox.deliveries()).toMatchObject([{ lastError: expect.stringContaining('deleted') }]);
});
