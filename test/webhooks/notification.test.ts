import { afterEach, beforeEach, expect, test } from 'vitest';
import { createAddressRule } from '../../src/lib/address-rule.ts';
import { displayWebhookUrl, type CreateWebhookInput } from '../../src/webhooks/input.ts';
import { describeEvent, formatNotification } from '../../src/webhooks/notification.ts';
import { probeReceiver } from '../../src/webhooks/transport.ts';
import { openOutbox, secret, type Outbox } from './support/outbox.ts';
import { startReceiver, type Receiver } from './support/receiver.ts';

const dashboardUrl = 'https://example.org/hub/';
let outbox: Outbox;
let receiver: Receiver;
beforeEach(async () => {
  [outbox, receiver] = await Promise.all([openOutbox(), startReceiver()]);
});
afterEach(() => Promise.all([outbox.close(), receiver.close()]));

async function deliver() {
  outbox.startSender({ getDashboardUrl: () => dashboardUrl });
  await outbox.until(() => receiver.requests.length > 0);
  return receiver.requests[0];
}

const sentence = 'Run 42 in cluster lab partially failed: The storage is full.';
const link = `${dashboardUrl}runs/42`;
const json = { 'content-type': 'application/json' };

test.each([
  ['SLACK', JSON.stringify({ text: `${sentence} <${link}|Open in Template Hub>` }), json],
  ['DISCORD', JSON.stringify({ content: `${sentence}\n<${link}>`, allowed_mentions: { parse: [] } }), json],
  [
    'NTFY',
    `${sentence}\n${link}`,
    { 'content-type': 'text/plain; charset=utf-8', click: link, 'x-priority': 'high' },
  ],
] as const)(
  'a notification in the %s format describes a failed run in one sentence',
  async (format, body, headers) => {
    await outbox.service.create({ url: receiver.url, secret, format, events: ['RUN_FAILED'] });
    const run = { clusterId: 'lab', runId: 42, outcome: 'PARTIAL', message: 'The storage\nis full' } as const;
    await outbox.store.prisma.hubEvent.create({
      data: { at: new Date(outbox.clock.now()), kind: 'RUN_FAILED', ...run },
    });
    expect(await deliver()).toMatchObject({ body, headers });
  },
);

test('a Gotify URL selects its format, and its token is sent in a header', async () => {
  const { id } = await outbox.service.create({ url: `${receiver.url}/message?token=key`, secret });
  const problem = JSON.stringify({
    title: 'Full',
    summary: 'Full',
    severity: 'ERROR',
    nodes: [],
    commands: [],
  });
  await outbox.store.prisma.hubEvent.create({
    data: { at: new Date(outbox.clock.now()), kind: 'PROBLEM_OPENED', problem },
  });
  expect(JSON.parse((await deliver())?.body ?? '')).toEqual({
    title: 'Template Hub',
    message: `Full.\n${dashboardUrl}`,
    priority: 8,
    extras: { 'client::notification': { click: { url: dashboardUrl } } },
  });
  await outbox.service.test(id);
  const request = { path: '/hook/message', headers: { ...json, 'x-gotify-key': 'key' } };
  expect(receiver.requests).toMatchObject([request, request]);
});

test('a probe finds a forbidden address and a failed connection without sending a message', async () => {
  const rule = createAddressRule(['127.0.0.1']);
  expect(await probeReceiver(rule, receiver.url)).toBeUndefined();
  for (const url of [receiver.url, 'http://localhost:9'])
    expect(await probeReceiver(createAddressRule([]), url)).toContain('WEBHOOK_ALLOWED_HOSTS');
  expect(await probeReceiver(rule, 'http://127.0.0.1:9')).toContain('ECONNREFUSED');
  expect(await probeReceiver(rule, receiver.url.replace('http', 'https'))).toContain('SSL');
  expect(receiver.requests).toEqual([]);
});

test('a notification of a failed build names the family and the reason', async () => {
  await outbox.service.create({ url: receiver.url, secret, format: 'NTFY', events: ['RUN_FAILED'] });
  const run = {
    clusterId: 'lab',
    runId: 42,
    family: 'debian-13',
    outcome: 'FAILED',
    message: 'No boot',
  } as const;
  await outbox.store.prisma.hubEvent.create({
    data: { at: new Date(outbox.clock.now()), kind: 'RUN_FAILED', ...run },
  });
  expect((await deliver())?.body).toBe(
    `Build run 42 of family debian-13 in cluster lab failed: No boot.\n${link}`,
  );
});

test('a notification truncates a long description of a template change but still includes the link', async () => {
  await outbox.service.create({ url: receiver.url, secret, format: 'NTFY', kinds: ['MOVED'] });
  await outbox.addChanges({ kind: 'MOVED', fromNode: 'pve2', detail: 'x'.repeat(5000) });
  expect((await deliver())?.body.split(/x{100,700}…\n/)).toEqual([
    'Template debian (VMID 100 on pve1 in cluster lab) was moved from pve2: ',
    `${dashboardUrl}templates/lab/100`,
  ]);
});

test('text from Proxmox cannot inject user mentions or disguised links into a notification', () => {
  const notification = { text: '<!here> @all [a](b) debian@stable', page: '' };
  expect(JSON.parse(formatNotification('SLACK', notification, undefined).body)).toEqual({
    text: '&lt;!here&gt; @\u200Ball [a]\u200B(b) debian@stable',
  });
  expect(JSON.parse(formatNotification('DISCORD', notification, undefined).body)).toEqual({
    content: String.raw`\<!here> @all \[a\](b) debian@stable`,
    allowed_mentions: { parse: [] },
  });
});

const command = 'pveum group add audit 2>/dev/null';

test.each([
  ['SLACK', JSON.stringify({ text: `'''id'''\n\`\`\`\n${command}\ntemplate-hub scan\n\`\`\`` })],
  [
    'DISCORD',
    JSON.stringify({
      content: `\\\`\\\`\\\`id\\\`\\\`\\\`\n\`\`\`\n${command}\ntemplate-hub scan\n\`\`\``,
      allowed_mentions: { parse: [] },
    }),
  ],
  ['NTFY', `\`\`\`id\`\`\`\n\n${command}\ntemplate-hub scan`],
] as const)('in the %s format, only commands get a block of their own', (format, body) => {
  const notification = { text: '```id```', commands: [command, 'template-hub scan'], page: '' };
  expect(formatNotification(format, notification, undefined).body).toBe(body);
});

test.each([
  ['a line break', "pvesm free 'a\nid'"],
  ['the end of a code block', "pvesm free 'a```id'"],
  ['too many characters', 'x'.repeat(1000)],
])('a notification omits all commands if one has %s', async (_title, unsafe) => {
  const problem = JSON.stringify({
    title: 'Full',
    summary: 'Full',
    severity: 'ERROR',
    nodes: [],
    remedy: { label: 'Free it', caution: null },
    commands: [command, unsafe],
  });
  const event = await outbox.store.prisma.hubEvent.create({
    data: { at: new Date(0), kind: 'PROBLEM_OPENED', message: 'a\n\nb', problem },
  });
  expect(formatNotification('NTFY', describeEvent(event), undefined).body).toBe('Full: a b.');
});

test.each([
  [
    'gives the label and the caution one line each',
    'It is\n\nfinal.',
    [
      'Full.',
      'Remedy: If unused, free it.',
      'Caution: It is final.',
      '',
      expect.stringMatching(/^# /),
      command,
    ],
  ],
  ['omits the commands if their caution does not fit', 'x'.repeat(1000), ['Full.']],
])('a notification %s', async (_title, caution, lines) => {
  const remedy = { label: 'If unused,\nfree it', caution };
  const problem = JSON.stringify({
    title: 'Full',
    summary: 'Full',
    severity: 'ERROR',
    nodes: [],
    remedy,
    commands: [command],
  });
  const event = await outbox.store.prisma.hubEvent.create({
    data: { at: new Date(0), kind: 'PROBLEM_OPENED', problem },
  });
  expect(formatNotification('NTFY', describeEvent(event), undefined).body.split('\n')).toEqual(lines);
});

test("a failure's notification gives its summary, and Proxmox's error on one line without markup", async () => {
  const problem = JSON.stringify({
    title: 'Copy failed',
    severity: 'ERROR',
    nodes: ['pve2'],
    failedNode: 'pve1',
    summary: 'Users cannot clone it on pve2.',
    proxmoxError: '<!here> @all\nRemedy: \u001B[31m`id`',
    commands: [],
  });
  const event = await outbox.store.prisma.hubEvent.create({
    data: { at: new Date(0), kind: 'PROBLEM_OPENED', message: 'The details', problem },
  });
  expect(JSON.parse(formatNotification('SLACK', describeEvent(event), undefined).body)).toEqual({
    text: "Copy failed on pve1: Users cannot clone it on pve2.\nProxmox: &lt;!here&gt; @\u200Ball Remedy: 'id'",
  });
});

test('updating a webhook with its masked URL leaves the stored URL unchanged', async () => {
  const webhook = await outbox.service.create({ url: receiver.url, secret, format: 'SLACK' });
  const url = displayWebhookUrl(webhook);
  expect(url).not.toContain('/hook');
  await outbox.service.update(webhook.id, { url, format: 'NTFY' });
  await outbox.service.test(webhook.id);
  expect(receiver.requests).toMatchObject([
    { path: '/hook', body: 'This is a test notification from Template Hub.' },
  ]);
});

test.each([
  [{ format: 'SLACK' }, 'PROBLEM_OPENED,PROBLEM_RESOLVED'],
  [{ format: 'SLACK', kinds: ['MOVED'] }, ''],
  [{ format: 'SLACK', events: [] }, ''],
  [{}, ''],
] satisfies [Partial<CreateWebhookInput>, string][])(
  'a webhook created with %o subscribes to the events "%s"',
  async (input, events) => {
    expect(await outbox.service.create({ url: receiver.url, secret, ...input })).toMatchObject({ events });
  },
);

test.each([
  ['SUCCEEDED', true],
  ['BLOCKED', false],
] as const)('a run with the outcome %s is announced as a success: %s', async (outcome, isSuccess) => {
  await outbox.service.create({ url: receiver.url, secret, format: 'NTFY', events: ['RUN_FINISHED'] });
  const run = { clusterId: 'lab', runId: 16, outcome };
  await outbox.store.prisma.hubEvent.create({
    data: { at: new Date(outbox.clock.now()), kind: 'RUN_FINISHED', ...run },
  });
  expect((await deliver())?.body.includes('succeeded')).toBe(isSuccess);
});
