/** Tests a running server whose SQLite database becomes full or read-only. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, it } from 'vitest';
import { systemClock } from '../../src/lib/clock.ts';
import { createWebhookService } from '../../src/webhooks/service.ts';
import { sendToLoopback } from '../webhooks/support/send-to-loopback.ts';
import { startHub, type StartedHub } from './start-hub.ts';

let hub: StartedHub;
const folder = mkdtempSync(join(tmpdir(), 'template-hub-unwritable-'));
afterEach(() => hub.close());
afterAll(() => rmSync(folder, { recursive: true }));

const read = async (path: string) => {
  const response = await fetch(`${hub.url}${path}`);
  return { status: response.status, text: (await response.text()).trim() };
};

const create =
  'mutation ($input: CreateWebhookInput!) { createWebhook(input: $input) { webhook { databaseId } } }';
const input = { url: `https://hooks.example.org/${'x'.repeat(1500)}`, secret: 'a secret of the tests' };

it.each([
  ['full', 'PRAGMA max_page_count = 1', 'PRAGMA max_page_count = 1000000'],
  ['read-only', 'PRAGMA query_only = 1', 'PRAGMA query_only = 0'],
])('the server keeps serving reads while the database is %s', async (state, begin, end) => {
  hub = await startHub({
    databaseUrl: `file:${join(folder, `${state}.db`)}`,
    createServices: (store) => ({
      webhooks: createWebhookService({ store, clock: systemClock, send: sendToLoopback }),
    }),
  });
  await hub.store.prisma.$queryRawUnsafe(begin);
  let errors: unknown;
  for (let tries = 0; tries < 20 && errors === undefined; tries += 1)
    ({ errors } = await hub.query(create, { input }));
  expect(errors).toMatchObject([{ extensions: { code: 'INTERNAL_SERVER_ERROR' } }]);
  expect(JSON.stringify(errors)).not.toMatch(/ at |prisma|node_modules/i);
  expect(await read('/readyz')).toEqual({ status: 200, text: '{"status":"degraded"}' });
  expect(await read('/health')).toMatchObject({ text: expect.stringContaining('not writable') });
  expect(await hub.query('{ problems { code severity } }')).toMatchObject({
    data: { problems: expect.arrayContaining([{ code: 'DATABASE_NOT_WRITABLE', severity: 'ERROR' }]) },
  });
  expect(await read('/api/templates?limit=3')).toMatchObject({ status: 200 });
  await hub.store.prisma.$queryRawUnsafe(end);
  expect(await read('/readyz')).toEqual({ status: 200, text: '{"status":"ok"}' });
  expect(await hub.query(create, { input })).toMatchObject({ data: { createWebhook: { webhook: {} } } });
});
