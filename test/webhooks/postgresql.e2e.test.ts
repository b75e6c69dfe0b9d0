import pg from 'pg';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { systemClock } from '../../src/lib/clock.ts';
import { enqueueDeliveries } from '../../src/webhooks/fan-out.ts';
import { createWebhookService } from '../../src/webhooks/service.ts';
import { startHub } from '../server/start-hub.ts';
import { startPostgres, type PostgresServer } from '../support/postgres.ts';
import { openOutbox } from './support/outbox.ts';
import { startReceiver } from './support/receiver.ts';
import { sendToLoopback } from './support/send-to-loopback.ts';

let server: PostgresServer;

beforeAll(async () => {
  server = await startPostgres();
});

afterAll(() => server.stop());

test('two servers that share a PostgreSQL database deliver each template change only once', async () => {
  const url = await server.createDatabase('sending');
  const [first, second] = [await openOutbox(url), await openOutbox(url)];
  const receiver = await startReceiver();
  receiver.react = (_request, before) => (before === 1 ? 500 : 200);
  await first.createWebhook(receiver.url);
  const changes = await second.addChanges({}, {}, {}, {});
  first.startSender({ intervals: { claimMs: 3_600_000 } });
  second.startSender({ intervals: { claimMs: 3_600_000 } });
  const allDelivered = async () =>
    (await first.deliveries()).filter((delivery) => delivery.deliveredAt).length === 4;
  await Promise.all([first.until(allDelivered), second.until(allDelivered)]);
  const received = receiver.requests.map(({ body }) => Number(/"databaseId":(\d+)/.exec(body)?.[1]));
  expect([...new Set(received)]).toEqual(changes);
  expect(received).toHaveLength(5);
  await Promise.all([first.close(), second.close()]);
  await receiver.close();
});

test('webhooks miss no template changes if PostgreSQL transactions commit out of order', async () => {
  const url = await server.createDatabase('late');
  const outbox = await openOutbox(url);
  await outbox.createWebhook('http://127.0.0.1:9/');
  const writer = new pg.Client({ connectionString: url });
  await writer.connect();
  await writer.query('BEGIN');
  const row = `VALUES (now(), 'DISCOVERED', 100, 'late') RETURNING id`;
  const late = await writer.query<{ id: number }>(
    `INSERT INTO template_changes (at, kind, vmid, name) ${row}`,
  );
  const [early] = await outbox.addChanges({});
  expect(early).toBeGreaterThan(late.rows[0]?.id ?? 0);
  const queueing = enqueueDeliveries({ store: outbox.store, clock: outbox.clock });
  await expect.poll(() => isWaitingForLock(url)).toBe(true);
  await writer.query('COMMIT');
  await queueing;
  expect((await outbox.deliveries()).map(({ changeId }) => changeId)).toEqual([late.rows[0]?.id, early]);
  await writer.end();
  await outbox.close();
});

async function isWaitingForLock(url: string): Promise<boolean> {
  const client = new pg.Client({ connectionString: url });
  await client.connect();
  const { rows } = await client.query('SELECT 1 FROM pg_locks WHERE NOT granted');
  await client.end();
  return rows.length > 0;
}

test('createWebhook returns SECRET_KEY_MISSING on PostgreSQL if SECRET_KEY is not set', async () => {
  const hub = await startHub({
    databaseUrl: await server.createDatabase('without_key'),
    empty: true,
    createServices: (store) => ({
      webhooks: createWebhookService({ store, clock: systemClock, send: sendToLoopback }),
    }),
  });
  const document =
    'mutation ($input: CreateWebhookInput!) { createWebhook(input: $input) { userErrors { code field message } } }';
  const input = { url: 'https://example.org', secret: 'a secret of the receiver' };
  const { data } = await hub.query(document, { input });
  const error = { code: 'SECRET_KEY_MISSING', field: ['input', 'secret'] };
  expect(data).toMatchObject({ createWebhook: { userErrors: [error] } });
  expect(JSON.stringify(data)).toMatch(/Set SECRET_KEY/);
  expect(await hub.store.prisma.webhook.count()).toBe(0);
  await hub.close();
});
