import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { HubEventKind } from '../../prisma/types.ts';
import { createEventMessage, createChangeMessage } from '../../src/webhooks/message.ts';
import { captureHeaders } from './support/capture-headers.ts';

const page = ['guides', 'reference']
  .map((folder) => readFileSync(join(import.meta.dirname, '..', '..', 'docs', folder, 'webhooks.md'), 'utf8'))
  .join('\n');
const find = (pattern: RegExp) => pattern.exec(page)?.[1] ?? '';
const secret = find(/secret: "(.*?)"/);
const headers = Object.fromEntries(
  ['webhook-id', 'webhook-timestamp', 'webhook-signature'].map((name) => [
    name,
    find(new RegExp(`^${name}: (.*)$`, 'm')),
  ]),
);
const body = find(/^(\{"delivery".*\})$/m);

test('the example of a change notification in the docs matches the actual request', async () => {
  const at = new Date('2026-01-01T00:00:00.000Z');
  const nowhere = { templateId: null, runId: null, detail: null };
  const location = { clusterId: 'lab', vmid: 900, name: 'debian-12', node: 'pve2', fromNode: 'pve1' };
  const message = createChangeMessage(
    { id: 4711, webhookId: 1 },
    { id: 90210, at, kind: 'MOVED', ...location, ...nowhere },
  );
  expect(message).toEqual({ id: '4711', event: 'MOVED', body });
  expect(await captureHeaders(message, secret, at.getTime())).toMatchObject(headers);
});

test('the example of an event notification in the docs matches the actual request body', () => {
  const at = new Date('2026-01-01T00:05:00.000Z');
  const kind = 'CLUSTER_UNREACHABLE' as const;
  const event = { id: 7, at, kind, clusterId: 'lab', runId: null, outcome: null };
  const ofNoFamily = { family: null, version: null, channel: null, problem: null };
  const why = { code: 'UNREACHABLE', message: 'pve1 is unreachable' };
  const message = createEventMessage({ id: 4712, webhookId: 1 }, { ...event, ...why, ...ofNoFamily });
  expect(message.body).toBe(find(/^(\{"delivery":"4712".*\})$/m));
  for (const name of Object.keys(HubEventKind)) expect(page).toContain(`\`${name}\``);
});

test('the example webhook receiver in the docs accepts only recent, correctly signed messages', async () => {
  // A data: module cannot resolve package names.
  const library = pathToFileURL(createRequire(import.meta.url).resolve('standardwebhooks')).href;
  const code = find(/```js\n(.*?)```/s).replace('standardwebhooks', library);
  const { readMessage } = await import(`data:text/javascript,${encodeURIComponent(code)}`);
  const recent = await captureHeaders({ id: '4711', event: 'MOVED', body }, secret, Date.now());
  expect(readMessage(recent, Buffer.from(body), secret)).toEqual(JSON.parse(body));
  expect(() => readMessage(recent, body, `${secret}abcd`)).toThrow(/signature/);
  expect(() => readMessage(recent, `${body} `, secret)).toThrow(/signature/);
  expect(() => readMessage({}, body, secret)).toThrow(/headers/);
  expect(() => readMessage(headers, body, secret)).toThrow(/timestamp/);
});
