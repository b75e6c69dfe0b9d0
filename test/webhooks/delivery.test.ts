import { afterEach, beforeEach, expect, test } from 'vitest';
import { z } from 'zod';
import { openOutbox, secret, type Outbox } from './support/outbox.ts';
import { isSigned, startReceiver, type ReceivedRequest, type Receiver } from './support/receiver.ts';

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

const messageSchema = z.strictObject({
  delivery: z.string(),
  webhook: z.int(),
  event: z.string(),
  change: z.strictObject({
    databaseId: z.int(),
    at: z.iso.datetime(),
    kind: z.string(),
    clusterId: z.string().nullable(),
    vmid: z.int(),
    name: z.string(),
    node: z.string().nullable(),
    fromNode: z.string().nullable(),
    runId: z.int().nullable(),
    detail: z.string().nullable(),
  }),
});

function readChanges(requests = receiver.requests): number[] {
  return requests.map(({ body }) => messageSchema.parse(JSON.parse(body)).change.databaseId);
}

async function allFinished(): Promise<boolean> {
  const deliveries = await outbox.deliveries();
  return deliveries.length > 0 && deliveries.every((delivery) => delivery.deliveredAt ?? delivery.failedAt);
}

test('the webhook sender delivers a template change as a signed request', async () => {
  await outbox.addChanges({ name: 'before the webhook' });
  const webhook = await outbox.createWebhook(receiver.url);
  const [id] = await outbox.addChanges({ kind: 'MOVED', vmid: 900, node: 'pve2', fromNode: 'pve1' });
  outbox.startSender();
  await outbox.until(allFinished);
  const [request, ...others] = receiver.requests;
  const [delivery] = await outbox.deliveries();
  expect(others).toEqual([]);
  expect(request).toMatchObject({
    method: 'POST',
    path: '/hook',
    event: 'MOVED',
    delivery: `${delivery?.id}`,
  });
  expect(request?.headers['content-type']).toBe('application/json');
  expect(request && isSigned(request, secret)).toBe(true);
  expect(messageSchema.parse(JSON.parse(request?.body ?? ''))).toMatchObject({
    delivery: `${delivery?.id}`,
    webhook: webhook.id,
    event: 'MOVED',
    change: { databaseId: id, kind: 'MOVED', vmid: 900, node: 'pve2', fromNode: 'pve1' },
  });
  expect(delivery).toMatchObject({ attempts: 1, lastStatus: 204, lastError: null, notBefore: null });
});

test('the webhook sender delivers template changes in order even if they are queued in several batches', async () => {
  await outbox.service.create({ url: receiver.url, secret, kinds: ['REMOVED'] });
  const at = new Date(outbox.clock.now());
  const data = Array.from({ length: 1100 }, (_, index) => ({
    at,
    kind: index % 100 === 7 ? ('REMOVED' as const) : ('DISCOVERED' as const),
    vmid: 100 + index,
    name: `template-${index}`,
  }));
  await outbox.store.prisma.templateChange.createMany({ data });
  outbox.startSender();
  await outbox.until(() => receiver.requests.length === 11);
  expect(readChanges()).toEqual(Array.from({ length: 11 }, (_, index) => 100 * index + 8));
});

test('a webhook receives only the template changes that match its filters', async () => {
  const { prisma } = outbox.store;
  await prisma.cluster.create({ data: { id: 'lab', name: 'Lab', host: '127.0.0.2', port: 8006 } });
  const input = { url: receiver.url, secret, kinds: ['MISSING' as const], clusterId: 'lab' };
  const { id } = await outbox.service.create(input);
  await outbox.addChanges({ kind: 'MOVED' }, { kind: 'MISSING', clusterId: 'school' });
  const [vanished] = await outbox.addChanges({ kind: 'MISSING' });
  await outbox.addChanges({ kind: 'REAPPEARED' });
  outbox.startSender();
  await outbox.until(allFinished);
  expect(readChanges()).toEqual([vanished]);
  expect((await prisma.webhook.findUniqueOrThrow({ where: { id } })).cursor).toBe(4);
});

test('the webhook sender retries a failed delivery before sending later changes', async () => {
  receiver.react = (_request, before) => (before < 3 ? 500 : 200);
  await outbox.createWebhook(receiver.url);
  const [first, second] = await outbox.addChanges({}, {});
  outbox.startSender();
  await outbox.until(allFinished);
  expect(readChanges()).toEqual([first, first, first, first, second]);
  expect(new Set(receiver.requests.slice(0, 4).map(({ delivery, body }) => delivery + body)).size).toBe(1);
  expect(receiver.requests.every((request) => isSigned(request, secret))).toBe(true);
  expect((await outbox.deliveries()).map(({ attempts }) => attempts)).toEqual([4, 1]);
});

test('the webhook sender delivers all pending changes when an unreachable receiver recovers', async () => {
  const { port } = new URL(receiver.url);
  await outbox.createWebhook(receiver.url);
  await receiver.close();
  const changes = await outbox.addChanges({}, {}, {});
  outbox.startSender();
  await outbox.until(async () => (await outbox.deliveries()).some(({ attempts }) => attempts >= 3));
  const [waiting] = await outbox.deliveries();
  expect(waiting).toMatchObject({ lastStatus: null, lastError: expect.stringContaining('ECONNREFUSED') });
  receiver = await startReceiver(Number(port));
  await outbox.until(allFinished);
  expect(readChanges()).toEqual(changes);
});

test('the webhook sender retries a delivery that times out', async () => {
  receiver.react = (_request, before) => (before === 0 ? 'hang' : 200);
  await outbox.createWebhook(receiver.url);
  await outbox.addChanges({});
  outbox.startSender({ intervals: { timeLimitMs: 300, claimMs: 3_600_000 } });
  await outbox.until(async () => (await outbox.deliveries()).some(({ lastError }) => lastError));
  const [slow] = await outbox.deliveries();
  expect(slow).toMatchObject({ attempts: 1, lastStatus: null, lastError: expect.stringContaining('within') });
  await outbox.until(allFinished);
  expect(new Set(readChanges()).size).toBe(1);
});

test('the webhook sender marks a delivery as failed after the last retry', async () => {
  receiver.react = ({ body }) => (body.includes('"poison"') ? 422 : 200);
  await outbox.createWebhook(receiver.url);
  const [bad, good] = await outbox.addChanges({ name: 'poison' }, {});
  outbox.startSender({ retry: { attempts: 3, firstMs: 1000, maxMs: 2000 } });
  await outbox.until(allFinished);
  expect(readChanges()).toEqual([bad, bad, bad, good]);
  const [failed, delivered] = await outbox.deliveries();
  expect(failed).toMatchObject({ attempts: 3, deliveredAt: null, lastStatus: 422 });
  expect(failed?.failedAt).not.toBeNull();
  expect(delivered?.deliveredAt).not.toBeNull();
});

test('the webhook sender treats an HTTP redirect as a failed delivery', async () => {
  const elsewhere = await startReceiver();
  receiver.react = () => ({ status: 307, location: elsewhere.url });
  await outbox.createWebhook(receiver.url);
  await outbox.addChanges({});
  outbox.startSender({ retry: { attempts: 1, firstMs: 1, maxMs: 1 } });
  await outbox.until(allFinished);
  expect(elsewhere.requests).toEqual([]);
  const [delivery] = await outbox.deliveries();
  expect(delivery).toMatchObject({ lastStatus: 307, lastError: expect.stringContaining('final URL') });
  await elsewhere.close();
});

test('a webhook is disabled when its receiver responds with HTTP 410', async () => {
  receiver.react = () => 410;
  const { id } = await outbox.createWebhook(receiver.url);
  await outbox.addChanges({}, {});
  outbox.startSender();
  await outbox.until(allFinished);
  await outbox.addChanges({});
  await outbox.clock.advance(60_000);
  expect(receiver.requests).toHaveLength(1);
  expect(await outbox.store.prisma.webhook.findUniqueOrThrow({ where: { id } })).toMatchObject({
    active: false,
  });
  expect(
    (await outbox.deliveries()).map(({ lastStatus, failedAt }) => [lastStatus, failedAt !== null]),
  ).toEqual([
    [410, true],
    [null, true],
  ]);
});

test('a slow webhook receiver does not delay deliveries to other receivers', async () => {
  const other = await startReceiver();
  receiver.react = () => 'hang';
  await outbox.createWebhook(receiver.url);
  await outbox.createWebhook(other.url);
  await outbox.addChanges({}, {}, {});
  outbox.startSender({ intervals: { claimMs: 3_600_000 } });
  await outbox.until(() => receiver.requests.length === 1 && other.requests.length === 3);
  await other.close();
});

test('wake() makes the webhook sender send pending deliveries immediately', async () => {
  await outbox.createWebhook(receiver.url);
  const sender = outbox.startSender({ intervals: { pollMs: 1e12 } });
  await outbox.clock.advance(1);
  await outbox.addChanges({});
  sender.wake();
  await outbox.until(allFinished);
  expect(receiver.requests).toHaveLength(1);
});

test('finished webhook deliveries are deleted after 30 days, but pending deliveries are kept', async () => {
  const day = 86_400_000;
  receiver.react = ({ body }) => (body.includes('"poison"') ? 500 : 200);
  await outbox.createWebhook(receiver.url);
  await outbox.addChanges({}, {}, { name: 'poison' });
  const sender = outbox.startSender();
  await outbox.until(async () => (await outbox.deliveries()).some(({ lastStatus }) => lastStatus === 500));
  await sender.stop();
  await outbox.clock.advance(31 * day);
  receiver.react = () => 'hang';
  outbox.startSender();
  await outbox.until(async () => (await outbox.deliveries()).length === 1);
  expect((await outbox.deliveries())[0]?.deliveredAt).toBeNull();
});

test('the webhook secret never appears in logs or stored error messages', async () => {
  receiver.react = (_request, before) => (before % 2 === 0 ? 500 : 200);
  await outbox.createWebhook(receiver.url);
  await outbox.addChanges({}, {});
  outbox.startSender({ retry: { attempts: 1, firstMs: 1, maxMs: 1 } });
  await outbox.until(allFinished);
  expect(outbox.log()).toContain('failed repeatedly');
  expect(outbox.log() + JSON.stringify(await outbox.deliveries())).not.toContain(secret);
});

test("an HTTP 410 response from a webhook's previous URL does not disable the webhook", async () => {
  const fresh = await startReceiver();
  const { id } = await outbox.createWebhook(receiver.url);
  const changes = await outbox.addChanges({}, {});
  receiver.react = async () => {
    await outbox.service.update(id, { url: fresh.url });
    return 410;
  };
  outbox.startSender();
  await outbox.until(allFinished);
  expect(receiver.requests).toHaveLength(1);
  expect(readChanges(fresh.requests)).toEqual(changes);
  expect(await outbox.store.prisma.webhook.findUniqueOrThrow({ where: { id } })).toMatchObject({
    active: true,
  });
  await fresh.close();
});

test.each(['url', 'secret'] as const)(
  "updating a webhook's %s triggers an immediate retry of a pending delivery",
  async (key) => {
    const right = { url: `${receiver.url}/right`, secret: `${secret}, a better one` };
    const isRight = (request: ReceivedRequest) =>
      request.path.endsWith('/right') || isSigned(request, right.secret);
    receiver.react = (request, before) => (isRight(request) ? (before === 1 ? 500 : 200) : 401);
    const { id } = await outbox.createWebhook(receiver.url);
    await outbox.addChanges({}, {});
    outbox.startSender({ retry: { attempts: 2, firstMs: 120_000, maxMs: 120_000 } });
    await outbox.until(async () => (await outbox.deliveries())[0]?.lastStatus === 401);
    const before = outbox.clock.now();
    await outbox.service.update(id, { [key]: right[key] });
    await outbox.until(() => receiver.requests.length > 1);
    expect(outbox.clock.now() - before).toBeLessThan(10_000);
    await outbox.until(allFinished);
    const deliveries = await outbox.deliveries();
    expect(deliveries.map(({ lastStatus, attempts }) => [lastStatus, attempts])).toEqual([
      [200, 2],
      [200, 1],
    ]);
  },
);
