import { afterEach, beforeEach, expect, test } from 'vitest';
import { enqueueDeliveries } from '../../src/webhooks/fan-out.ts';
import { claimNextDelivery } from '../../src/webhooks/outbox.ts';
import { openOutbox, type Outbox } from './support/outbox.ts';
import { startReceiver, type Receiver } from './support/receiver.ts';
import { sendToLoopback } from './support/send-to-loopback.ts';

let outbox: Outbox;
let receiver: Receiver;

beforeEach(async () => {
  outbox = await openOutbox();
  receiver = await startReceiver();
});

afterEach(async () => {
  await receiver.close();
  await outbox.close();
});

const intervals = { claimMs: 3_600_000 };

test('two servers that share a database deliver each change only once', async () => {
  let inFlight = 0;
  let peak = 0;
  receiver.react = async () => {
    inFlight += 1;
    peak = Math.max(peak, inFlight);
    await new Promise((resolve) => setImmediate(resolve));
    inFlight -= 1;
    return 200;
  };
  await outbox.createWebhook(receiver.url);
  outbox.startSender({ intervals });
  outbox.startSender({ intervals });
  for (let round = 0; round < 5; round += 1) {
    await outbox.addChanges({}, {}, {});
    await outbox.until(() => receiver.requests.length >= round * 3);
  }
  await outbox.until(
    async () => (await outbox.deliveries()).filter((delivery) => delivery.deliveredAt).length === 15,
  );
  expect(peak).toBe(1);
  const deliveries = receiver.requests.map(({ delivery }) => Number(delivery));
  expect(deliveries).toEqual([...new Set(deliveries)].sort((a, b) => a - b));
  expect(deliveries).toHaveLength(15);
});

test('only one server claims a webhook delivery if several servers try concurrently', async () => {
  const { store, clock } = outbox;
  const { id: webhookId } = await outbox.createWebhook(receiver.url);
  await outbox.addChanges({}, {});
  await Promise.all([enqueueDeliveries({ store, clock }), enqueueDeliveries({ store, clock })]);
  expect(await outbox.deliveries()).toHaveLength(2);
  const claim = { webhookId, now: clock.now(), claimMs: 30_000 };
  const claimed = await Promise.all(Array.from({ length: 10 }, () => claimNextDelivery(store, claim)));
  expect(claimed.filter((delivery) => delivery !== undefined)).toHaveLength(1);
});

test('a claim that is longer than any retry delay holds until it expires', async () => {
  const { store, clock } = outbox;
  const { id: webhookId } = await outbox.createWebhook(receiver.url);
  await outbox.addChanges({});
  await enqueueDeliveries({ store, clock });
  const claimAfter = (ms: number) =>
    claimNextDelivery(store, { webhookId, now: clock.now() + ms, ...intervals });
  expect(await claimAfter(0)).toMatchObject({ attempts: 1 });
  expect(await claimAfter(1)).toBeUndefined();
  expect(await claimAfter(intervals.claimMs)).toMatchObject({ attempts: 2 });
});

test('another server resends a webhook delivery if the sending server crashes', async () => {
  await outbox.createWebhook(receiver.url);
  const [first, second] = await outbox.addChanges({}, {});
  let die = () => {};
  const dead = new Promise<never>((_resolve, reject) => {
    die = () => reject(new Error('the process is gone'));
  });
  outbox.startSender({
    send: async (request) => {
      await sendToLoopback(request);
      return dead;
    },
  });
  await outbox.until(() => receiver.requests.length === 1);
  const before = outbox.clock.now();
  outbox.startSender({ intervals });
  await outbox.until(async () => (await outbox.deliveries()).every(({ deliveredAt }) => deliveredAt));
  expect(outbox.clock.now() - before).toBeGreaterThanOrEqual(29_000);
  const ids = receiver.requests.map(({ delivery }) => delivery);
  expect(ids).toHaveLength(3);
  expect(ids[1]).toBe(ids[0]);
  expect((await outbox.deliveries()).map(({ changeId }) => changeId)).toEqual([first, second]);
  die();
  await outbox.clock.advance(10_000);
  expect((await outbox.deliveries()).map(({ lastError }) => lastError)).toEqual([null, null]);
});

test('a server releases its unfinished webhook delivery on shutdown so another server can retry', async () => {
  receiver.react = (_request, before) => (before === 0 ? 'hang' : 200);
  await outbox.createWebhook(receiver.url);
  await outbox.addChanges({});
  const sender = outbox.startSender({ intervals });
  await outbox.until(() => receiver.requests.length === 1);
  await sender.stop();
  outbox.startSender({ intervals });
  await outbox.until(async () => (await outbox.deliveries()).every(({ deliveredAt }) => deliveredAt));
  expect(receiver.requests).toHaveLength(2);
});
