/** Tests how the sender follows what a receiver responds. */
import { afterEach, beforeEach, expect, test } from 'vitest';
import { listProblems } from '../../src/features/status/index.ts';
import { openOutbox, secret, type Outbox } from './support/outbox.ts';
import { startReceiver, type Receiver } from './support/receiver.ts';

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

const readProblems = () => listProblems(outbox.store, outbox.clock);
const hasResponse = async () => (await outbox.deliveries()).some(({ lastStatus }) => lastStatus !== null);
const isLastDelivered = async () => Boolean((await outbox.deliveries()).at(-1)?.deliveredAt);

/** Refuses the first of two messages, and returns a function that lets the sender run some seconds later. */
async function refuseOnce(retryAfter: string, attempts = 24) {
  const webhook = await outbox.createWebhook(receiver.url);
  await outbox.addChanges({}, {});
  receiver.react = (_request, before) => (before === 0 ? { status: 429, 'retry-after': retryAfter } : 204);
  const start = outbox.clock.now();
  const options = { retry: { attempts, firstMs: 5000, maxMs: 600_000 }, intervals: { pollMs: 1e9 } };
  const sender = outbox.startSender(options);
  await expect.poll(hasResponse).toBe(true);
  const runAt = async (seconds: number) => {
    await outbox.clock.advance(start + seconds * 1000 - outbox.clock.now());
    sender.wake();
    const until = outbox.clock.now() + 2000;
    await outbox.until(() => outbox.clock.now() >= until);
  };
  return { webhook, runAt };
}

test.each([
  ['seconds', () => '1337', 1337, 24],
  ['a date', () => new Date(outbox.clock.now() + 7_200_000).toUTCString(), 7200, 24],
  ['more than a day', () => '99999999999999999999', 86_400, 24],
  ['seconds, after the last attempt', () => '90', 90, 1],
])('nothing is sent during a Retry-After of %s', async (_name, header, seconds, attempts) => {
  const { runAt } = await refuseOnce(header(), attempts);
  await runAt(30);
  await runAt(seconds - 10);
  expect(receiver.requests).toHaveLength(1);
  await runAt(seconds);
  await expect.poll(isLastDelivered).toBe(true);
});

test.each([
  ['30', []],
  ['3600', [{ code: 'WEBHOOK_FAILING' }]],
])(
  'a Retry-After of %s s causes the problems %j, until a new URL ends the wait',
  async (header, problems) => {
    const { webhook, runAt } = await refuseOnce(header);
    expect(await readProblems()).toMatchObject(problems);
    await outbox.service.update(webhook.id, { url: `${receiver.url}/other` });
    await runAt(1);
    await expect.poll(isLastDelivered).toBe(true);
    expect(await readProblems()).toEqual([]);
  },
);

test.each([
  ['DISCORD', false],
  ['JSON', true],
] as const)('after HTTP 404, a %s webhook has active: %s', async (format, active) => {
  const { id } = await outbox.service.create({ url: receiver.url, secret, format, kinds: ['DISCOVERED'] });
  await outbox.addChanges({});
  receiver.react = () => 404;
  outbox.startSender();
  await outbox.until(hasResponse);
  expect(await outbox.store.prisma.webhook.findFirst()).toMatchObject({ active });
  await outbox.service.update(id, { active: false });
  expect(await readProblems()).toHaveLength(active ? 0 : 1);
});

test.each([
  ['{"message": "Invalid Form Body", "code": 50035}', ': Invalid Form Body'],
  ['{"code":42908,"http":429,"error":"daily quota reached"}', ': daily quota reached'],
  ['{"error":"Unauthorized","errorDescription":"need a valid token"}', ': need a valid token'],
  ['invalid_payload\n', ': invalid_payload'],
  ['\u001B[31mred\u001B[0m\r\nINFO forged\u0000', ': red INFO forged'],
  ['x'.repeat(5000), `: ${'x'.repeat(199)}…`],
  ['No route for /hook/topic?key=abcd1234', ': No route for ***?key=***'],
  [`Wrong key ${secret}`, ': Wrong key ***'],
  ['<!doctype html><title>Bad Request</title>', '.'],
  ['{"request":{"headers":{}}}', '.'],
  ['', '.'],
])('the reason for a refusal is taken from the response (%#)', async (body, reason) => {
  const { id } = await outbox.createWebhook(`${receiver.url}/topic?key=abcd1234`);
  receiver.react = () => ({ status: 400, body });
  expect(await outbox.service.test(id)).toMatchObject({ error: `The receiver returned HTTP 400${reason}` });
});

test('a test message that gets HTTP 410 does not claim to have deactivated the webhook', async () => {
  const { id } = await outbox.createWebhook(receiver.url);
  receiver.react = () => 410;
  expect(await outbox.service.test(id)).toMatchObject({ error: 'The receiver returned HTTP 410.' });
});
