import { afterAll, beforeAll, expect, test } from 'vitest';
import { createWebhookSender } from '../../src/webhooks/sender.ts';
import type { WebhookTransport } from '../../src/webhooks/transport.ts';
import { driveUntil } from '../support/environment/drive-until.ts';
import { ServerLifetime } from '../support/environment/server-lifetime.ts';
import { openOutbox, type Outbox } from './support/outbox.ts';

let outbox: Outbox;

beforeAll(async () => {
  outbox = await openOutbox();
});

afterAll(() => outbox.close());

const silent = () => undefined;

/** Starts a sender that crashes at the kill point of `lifetime`. */
function boot(lifetime: ServerLifetime, send: WebhookTransport) {
  const sender = createWebhookSender({
    store: lifetime.watchStore(outbox.store),
    clock: lifetime.watchClock(outbox.clock),
    random: () => 0.5,
    logger: { debug: silent, warn: silent },
    send: async (request) => {
      await lifetime.pass('before send');
      try {
        return await send(request);
      } finally {
        await lifetime.pass('after send');
      }
    },
  });
  sender.start();
  return sender;
}

async function waitUntilDelivered(webhookId: number, count: number): Promise<void> {
  const where = { webhookId, deliveredAt: { not: null } };
  while ((await outbox.store.prisma.webhookDelivery.count({ where })) < count) {
    await outbox.clock.sleep(1000);
  }
}

/**
 * Runs two senders and kills one at await number `point`. Returns the requests and whether the kill happened.
 */
async function killAt(point: number) {
  const sent: { delivery: string; change: number }[] = [];
  const send: WebhookTransport = async ({ headers, body }) => {
    const delivery = headers['webhook-id'] ?? '';
    sent.push({ delivery, change: Number(/"databaseId":(\d+)/.exec(body)?.[1]) });
    return { status: sent.length === 2 ? 500 : 200 };
  };
  const { id } = await outbox.createWebhook('http://127.0.0.1:9/');
  const changes = await outbox.addChanges({}, {}, {});
  const [first, second] = [new ServerLifetime({ point }), new ServerLifetime()];
  boot(first, send);
  const survivor = boot(second, send);
  await driveUntil(outbox.clock, [first, second], { promise: waitUntilDelivered(id, changes.length) });
  const { killed } = first;
  first.kill();
  await survivor.stop();
  await outbox.service.remove(id);
  return { sent, changes, killed };
}

test('a webhook receives all changes in order even if the server crashes', async () => {
  let point = 1;
  for (let died = true; died; point += 1) {
    const { sent, changes, killed } = await killAt(point);
    died = killed;
    const where = `killed at point ${point}`;
    expect([...new Set(sent.map(({ change }) => change))], where).toEqual(changes);
    expect(new Set(sent.map(({ delivery }) => delivery)).size, where).toBe(changes.length);
    // Allow one retry for the HTTP 500 response and one for the crash.
    expect(sent.length, where).toBeLessThanOrEqual(changes.length + 2);
    const order = sent.map(({ change }) => change);
    expect(order, where).toEqual([...order].sort((a, b) => a - b));
  }
  expect(point).toBeGreaterThan(15);
});
