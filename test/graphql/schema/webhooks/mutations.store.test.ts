import { afterEach, beforeEach, expect, test } from 'vitest';
import { z } from 'zod';
import { systemClock } from '../../../../src/lib/clock.ts';
import { createLogger } from '../../../../src/telemetry/logger.ts';
import { enqueueDeliveries } from '../../../../src/webhooks/fan-out.ts';
import { createWebhookSender } from '../../../../src/webhooks/sender.ts';
import { createWebhookService } from '../../../../src/webhooks/service.ts';
import { startHub, type StartedHub } from '../../../server/start-hub.ts';
import { watchStatements } from '../../../support/watch-statements.ts';
import { isSigned, startReceiver, type Receiver } from '../../../webhooks/support/receiver.ts';
import { sendToLoopback } from '../../../webhooks/support/send-to-loopback.ts';

const secret = 'known to sender and receiver alone';

let hub: StartedHub;
let receiver: Receiver;

beforeEach(async () => {
  receiver = await startReceiver();
  hub = await startHub({
    createServices: (store) => ({
      webhooks: createWebhookService({ store, clock: systemClock, send: sendToLoopback }),
    }),
  });
});

afterEach(async () => {
  await hub.close();
  await receiver.close();
});

const fields = 'id databaseId url kinds clusterId active';
const userErrors = 'userErrors { code field message }';

/** Runs an operation, asserts that the response does not contain the secret, and parses its first field. */
async function sendQuery<Schema extends z.ZodType>(
  document: string,
  input: object | undefined,
  schema: Schema,
): Promise<z.output<Schema>> {
  const response = await hub.query(document, input && { input });
  expect(response.errors).toBeUndefined();
  expect(JSON.stringify(response)).not.toContain(secret);
  return schema.parse(Object.values(response.data ?? {})[0]);
}

const webhookSchema = z.object({
  id: z.string(),
  databaseId: z.int(),
  url: z.string(),
  kinds: z.array(z.string()),
  clusterId: z.string().nullable(),
  active: z.boolean(),
});

const payloadSchema = z.object({
  webhook: webhookSchema.nullable(),
  userErrors: z.array(
    z.object({ code: z.string(), field: z.array(z.string()).nullable(), message: z.string() }),
  ),
});

function create(input: object): Promise<z.output<typeof payloadSchema>> {
  const document = `mutation ($input: CreateWebhookInput!) { createWebhook(input: $input) { webhook { ${fields} } ${userErrors} } }`;
  return sendQuery(document, { url: receiver.url, secret, ...input }, payloadSchema);
}

function update(input: object): Promise<z.output<typeof payloadSchema>> {
  const document = `mutation ($input: UpdateWebhookInput!) { updateWebhook(input: $input) { webhook { ${fields} } ${userErrors} } }`;
  return sendQuery(document, input, payloadSchema);
}

async function createId(input: object = {}): Promise<string> {
  const { webhook } = await create(input);
  return webhook?.id ?? '';
}

function list() {
  return sendQuery(`{ webhooks { ${fields} } }`, undefined, z.array(webhookSchema));
}

test('a webhook can be created, listed, fetched, updated and deleted through the GraphQL API', async () => {
  const { webhook } = await create({ kinds: ['MOVED', 'DISCOVERED'], clusterId: 'cluster1' });
  expect(webhook).toMatchObject({
    url: receiver.url,
    kinds: ['DISCOVERED', 'MOVED'],
    clusterId: 'cluster1',
    active: true,
  });
  expect(await list()).toEqual([webhook]);
  const id = webhook?.id;
  const found = await sendQuery(
    `{ node(id: "${id}") { ... on Webhook { ${fields} } } }`,
    undefined,
    webhookSchema,
  );
  expect(found).toEqual(webhook);
  const changed = await update({ id, kinds: [], clusterId: null, active: false });
  expect(changed.webhook).toEqual({ ...webhook, kinds: [], clusterId: null, active: false });
  expect((await update({ id, active: true })).webhook).toMatchObject({ url: receiver.url, active: true });
  const gone = await sendQuery(
    `mutation ($input: DeleteWebhookInput!) { deleteWebhook(input: $input) { deletedId ${userErrors} } }`,
    { id },
    z.unknown(),
  );
  expect(gone).toEqual({ deletedId: id, userErrors: [] });
  expect(await list()).toEqual([]);
  expect((await update({ id, active: true })).userErrors).toMatchObject([
    { code: 'WEBHOOK_NOT_FOUND', field: ['input', 'id'] },
  ]);
});

test.each([
  [{ url: 'example.org' }, 'INVALID_INPUT', 'url'],
  [{ url: 'https://user:word@example.org' }, 'INVALID_INPUT', 'url'],
  [{ secret: 'short' }, 'INVALID_INPUT', 'secret'],
  [{ clusterId: 'nowhere' }, 'CLUSTER_NOT_FOUND', 'clusterId'],
])('createWebhook returns a user error for the invalid input %o', async (input, code, field) => {
  expect(await create(input)).toMatchObject({
    webhook: null,
    userErrors: [{ code, field: ['input', field] }],
  });
  expect(await list()).toEqual([]);
});

test('createWebhook creates only one webhook per idempotency key', async () => {
  const first = await create({ idempotencyKey: 'one' });
  expect(await create({ idempotencyKey: 'one' })).toEqual(first);
  expect(await list()).toHaveLength(1);
  expect((await create({ idempotencyKey: 'one', kinds: ['MOVED'] })).userErrors).toMatchObject([
    { code: 'IDEMPOTENCY_CONFLICT', field: ['input', 'idempotencyKey'] },
  ]);
});

const testDocument = `mutation ($input: TestWebhookInput!) { testWebhook(input: $input) { test { delivered status error } ${userErrors} } }`;

test('testWebhook sends a signed message immediately and reports the result', async () => {
  const id = await createId();
  const good = await sendQuery(testDocument, { id }, z.unknown());
  expect(good).toEqual({ test: { delivered: true, status: 204, error: null }, userErrors: [] });
  const [request] = receiver.requests;
  expect(request?.event).toBe('TEST');
  expect(request && isSigned(request, secret)).toBe(true);
  receiver.react = () => 503;
  expect(await sendQuery(testDocument, { id }, z.unknown())).toMatchObject({
    test: { delivered: false, status: 503, error: 'The receiver returned HTTP 503.' },
  });
  await receiver.close();
  expect(await sendQuery(testDocument, { id }, z.unknown())).toMatchObject({
    test: { delivered: false, status: null, error: expect.stringContaining('ECONNREFUSED') },
  });
  receiver = await startReceiver();
});

const deliveriesDocument = `{
  webhooks { deliveries(first: 2) {
    totalCount pageInfo { hasNextPage }
    nodes { changeId state attempts lastStatus lastError notBefore }
  } }
}`;

test('the API lists webhook deliveries newest first and counts them by state', async () => {
  await createId();
  receiver.react = ({ body }) => (body.includes('"poison"') ? 500 : 200);
  const { prisma } = hub.store;
  const change = { at: new Date(), kind: 'DISCOVERED' as const, vmid: 900, name: 'debian' };
  const [first, second, third] = await prisma.templateChange.createManyAndReturn({
    data: [change, { ...change, name: 'poison' }, change],
  });
  const logger = createLogger({ level: 'fatal', format: 'json' });
  const sender = createWebhookSender({
    store: hub.store,
    clock: systemClock,
    random: Math.random,
    logger,
    send: sendToLoopback,
  });
  sender.start();
  await expect.poll(() => prisma.webhookDelivery.count({ where: { lastStatus: 500 } })).toBe(1);
  await sender.stop();
  expect(await sendQuery(deliveriesDocument, undefined, z.unknown())).toEqual([
    {
      deliveries: {
        totalCount: 3,
        pageInfo: { hasNextPage: true },
        nodes: [
          {
            changeId: third?.id,
            state: 'PENDING',
            attempts: 0,
            lastStatus: null,
            lastError: null,
            notBefore: null,
          },
          {
            changeId: second?.id,
            state: 'PENDING',
            attempts: 1,
            lastStatus: 500,
            lastError: 'The receiver returned HTTP 500.',
            notBefore: expect.any(String),
          },
        ],
      },
    },
  ]);
  const counts = await sendQuery(
    `{ webhooks {
      delivered: deliveries(state: DELIVERED) { totalCount nodes { changeId state change { databaseId name template { name } } } }
      failed: deliveries(state: FAILED) { totalCount }
    } }`,
    undefined,
    z.unknown(),
  );
  expect(counts).toEqual([
    {
      delivered: {
        totalCount: 1,
        nodes: [
          {
            changeId: first?.id,
            state: 'DELIVERED',
            change: { databaseId: first?.id, name: 'debian', template: null },
          },
        ],
      },
      failed: { totalCount: 0 },
    },
  ]);
});

test('createWebhook rejects a 90 kB idempotency key without creating a webhook', async () => {
  const { webhook, userErrors: errors } = await create({ idempotencyKey: 'k'.repeat(90_000) });
  expect(webhook).toBeNull();
  expect(errors).toMatchObject([{ code: 'INVALID_INPUT', field: ['input', 'idempotencyKey'] }]);
  expect(errors[0]?.message.length).toBeLessThan(100);
  expect(await list()).toEqual([]);
});

test('the API returns the event that caused each webhook delivery', async () => {
  const id = await createId({ kinds: ['MOVED'], events: ['RUN_FAILED'] });
  const { prisma } = hub.store;
  const at = new Date('2026-01-01T00:00:00.000Z');
  const event = { at, clusterId: 'cluster1', runId: 5, outcome: 'FAILED' as const, code: 'NO_SPACE' };
  await prisma.hubEvent.create({ data: { ...event, kind: 'RUN_FINISHED' } });
  await prisma.hubEvent.create({ data: { ...event, kind: 'RUN_FAILED', message: 'no space' } });
  await enqueueDeliveries({ store: hub.store, clock: systemClock });
  const shown = `{ events kinds deliveries { nodes {
    changeId change { name } event { kind at clusterId runId outcome code message } } } }`;
  expect(await sendQuery(`{ webhooks ${shown} }`, undefined, z.unknown())).toEqual([
    {
      events: ['RUN_FAILED'],
      kinds: ['MOVED'],
      deliveries: {
        nodes: [
          {
            changeId: 0,
            change: null,
            event: { ...event, at: at.toISOString(), kind: 'RUN_FAILED', message: 'no space' },
          },
        ],
      },
    },
  ]);
  expect((await update({ id, events: [], kinds: [] })).webhook).toMatchObject({ kinds: [] });
});

test('the API loads the related records of webhook deliveries in batches', async () => {
  await createId();
  const { prisma } = hub.store;
  const templates = await prisma.template.findMany({ take: 20, orderBy: { id: 'asc' } });
  const at = new Date();
  await prisma.templateChange.createMany({
    data: templates.map(({ id: templateId, vmid, name }) => ({ at, kind: 'MOVED', templateId, vmid, name })),
  });
  await enqueueDeliveries({ store: hub.store, clock: systemClock });
  const statements: string[] = [];
  const end = watchStatements((sql) => statements.push(sql));
  const response = await sendQuery(
    '{ webhooks { deliveries { nodes { change { name template { name } } } } } }',
    undefined,
    z.tuple([z.object({ deliveries: z.object({ nodes: z.array(z.unknown()) }) })]),
  );
  end();
  // Ignore the statements for cache invalidation and authentication.
  const reads = statements.filter((sql) => /^\s*SELECT(?!.*(?:write_counts|api_tokens))/i.test(sql));
  const names = templates.map(({ name }) => ({ change: { name, template: { name } } }));
  expect(response[0].deliveries.nodes).toEqual(names.reverse());
  // Webhooks, deliveries, changes, their names, and two statements for the templates of the changes.
  expect(reads).toHaveLength(6);
});

test('the API treats invalid webhook and delivery IDs as not found', async () => {
  for (const inner of ['Webhook:x', 'Webhook:99999999999', 'WebhookDelivery:7', 'Webhook:-1']) {
    const id = Buffer.from(inner).toString('base64');
    const response = await hub.query(`{ node(id: "${id}") { id } }`);
    expect(response).toEqual({ data: { node: null } });
    if (!inner.startsWith('Webhook:')) continue;
    expect((await update({ id, active: true })).userErrors).toMatchObject([{ code: 'WEBHOOK_NOT_FOUND' }]);
  }
});

test('the API rejects a request for more than 100 webhook deliveries per page', async () => {
  await createId();
  const { errors } = await hub.query('{ webhooks { deliveries(first: 101) { totalCount } } }');
  expect(errors?.[0]?.extensions['code']).toBe('BAD_USER_INPUT');
});

test('a re-enabled webhook skips the changes that happened while it was disabled', async () => {
  const id = await createId();
  await update({ id, active: false });
  const { prisma } = hub.store;
  const data = { at: new Date(), kind: 'DISCOVERED' as const, vmid: 900, name: 'debian' };
  const missed = await prisma.templateChange.create({ data });
  await update({ id, active: true });
  const [webhook] = await prisma.webhook.findMany();
  expect(webhook?.cursor).toBe(missed.id);
});

test('createWebhook rejects invalid input without echoing the secret', async () => {
  const document =
    'mutation ($input: CreateWebhookInput!) { createWebhook(input: $input) { webhook { id } } }';
  for (const input of [{ secret }, { url: receiver.url, secret, more: 1 }, { url: 5, secret }, [secret]]) {
    const { errors } = await hub.query(document, { input });
    expect(errors).toHaveLength(1);
    expect(JSON.stringify(errors)).not.toContain(secret);
  }
  for (const input of [
    { url: receiver.url, secret: 5_123_987 },
    { url: receiver.url, secret: ['5123987'] },
    '5123987',
  ]) {
    const { errors } = await hub.query(document, { input });
    expect(errors).toHaveLength(1);
    expect(JSON.stringify(errors)).not.toContain('5123987');
  }
  for (const broken of [`secret "${secret}"`, `secret: ${secret.replaceAll(' ', '_')}`, 'secret: 5123987']) {
    const { errors } = await hub.query(
      `mutation { createWebhook(input: { url: "http://x", ${broken} }) { webhook { id } } }`,
    );
    expect(errors?.length).toBeGreaterThan(0);
    expect(JSON.stringify(errors)).not.toMatch(/5123987|known.to.sender/);
  }
  const literal = `mutation { createWebhook(input: { secret: "${secret}", mor: 1 }) { webhook { id } } }`;
  const { errors } = await hub.query(literal);
  expect(errors?.[0]?.message).toContain('required field "url"');
  expect(JSON.stringify(errors)).not.toContain(secret);
});
