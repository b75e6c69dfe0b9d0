import { afterEach, beforeEach, expect, test } from 'vitest';
import { listProblems } from '../../src/features/status/index.ts';
import { createScopedStore } from '../../src/store/scoped-store.ts';
import { waitUntil } from '../support/time-limit.ts';
import { openOutbox, type Outbox } from './support/outbox.ts';

let outbox: Outbox;
let webhookId: number;

beforeEach(async () => {
  outbox = await openOutbox();
  ({ id: webhookId } = await outbox.createWebhook('http://127.0.0.1:9/'));
});
afterEach(() => outbox.close());

const readProblems = (store = outbox.store) => listProblems(store, outbox.clock);
const readDelivered = async () => (await outbox.deliveries()).map(({ deliveredAt }) => deliveredAt !== null);

async function addEvent(kind: 'PROBLEM_OPENED' | 'PROBLEM_RESOLVED', key: string): Promise<void> {
  const problem = JSON.stringify({
    key,
    title: key,
    summary: key,
    severity: 'ERROR',
    nodes: [],
    commands: [],
  });
  await outbox.store.prisma.hubEvent.create({ data: { at: new Date(outbox.clock.now()), kind, problem } });
}

/** Starts a sender that retries without delay. Returns a function that lets time pass and waits for an empty queue. */
function startSender(respond: (body: string) => number) {
  outbox.startSender({
    send: async ({ body }) => ({ status: respond(body) }),
    retry: { attempts: 8, firstMs: 0, maxMs: 0 },
    intervals: { pollMs: 600_000 },
  });
  const isIdle = async () =>
    outbox.clock.sleeping === 1 &&
    (await outbox.deliveries()).every(({ deliveredAt, failedAt }) => deliveredAt ?? failedAt);
  return async (minutes: number) => {
    await outbox.clock.advance(minutes * 60_000);
    await waitUntil(isIdle);
  };
}

test('after an outage, the receiver hears of the open problem, and the warning ends without a new event', async () => {
  await addEvent('PROBLEM_OPENED', 'open');
  await addEvent('PROBLEM_OPENED', 'over');
  await addEvent('PROBLEM_RESOLVED', 'over');
  let status = 503;
  const pass = startSender(() => status);
  await pass(0);
  expect(await readProblems()).toMatchObject([{ code: 'WEBHOOK_FAILING', severity: 'WARNING' }]);
  expect(await readProblems(createScopedStore(outbox.store, { clusters: ['lab'], hub: false }))).toEqual([]);
  // The events are older than their retention.
  await outbox.store.prisma.hubEvent.updateMany({ data: { at: new Date(0) } });
  await pass(10);
  status = 200;
  await outbox.until(async () => {
    await pass(10);
    return (await readProblems()).length === 0;
  });
  expect(await readDelivered()).toEqual([true, false, true]);
});

test('a message that the receiver rejects neither blocks later ones nor leaves a warning', async () => {
  await addEvent('PROBLEM_OPENED', 'poison');
  await addEvent('PROBLEM_OPENED', 'other');
  await startSender((body) => (body.includes('poison') ? 422 : 200))(0);
  expect(await readDelivered()).toEqual([false, true]);
  expect(await readProblems()).toEqual([]);
});

test.each([
  [401, false],
  [410, true],
])('the warning about HTTP %i ends when active is set to %s', async (status, active) => {
  await outbox.addChanges({});
  await startSender(() => status)(0);
  expect(await readProblems()).toMatchObject([{ code: 'WEBHOOK_FAILING' }]);
  await outbox.service.update(webhookId, { active });
  expect(await readProblems()).toEqual([]);
});

test('a retry that was scheduled while the clock was ahead is due', async () => {
  const [changeId = 0] = await outbox.addChanges({});
  const { webhook, webhookDelivery } = outbox.store.prisma;
  await webhook.updateMany({ data: { cursor: changeId } });
  await webhookDelivery.create({
    data: { webhookId, changeId, notBefore: new Date(outbox.clock.now() + 7_200_000) },
  });
  await startSender(() => 200)(0);
  expect(await readDelivered()).toEqual([true]);
});
