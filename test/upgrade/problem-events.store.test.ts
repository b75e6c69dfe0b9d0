/** The rows are those that 0.11.0 stored after an original with a tenant's namesake was deleted. They have no `remedy`. */
import { expect, onTestFinished, test } from 'vitest';
import { trackProblems } from '../../src/features/status/tracker.ts';
import { createEventMessage } from '../../src/webhooks/message.ts';
import { openTemporaryStore } from '../inventory/support/temporary-store.ts';
import { ManualClock } from '../support/manual-clock.ts';

const record = {
  key: 'lab/templates/SAME_NAME_OTHER_POOL/ubuntu',
  clusterId: 'lab',
  since: '2027-01-05T12:39:33.050+00:00',
  severity: 'WARNING',
  nodes: 'pve2',
  details:
    '{"kind":"CONFLICT","code":"SAME_NAME_OTHER_POOL","subject":"templates","vmid":null,"title":"Same name in several pools","message":"The pools differ: the deleted ubuntu (300) was in pool templates, but ubuntu (500) on pve2 is in pool tenant. The old copies therefore keep the name.","commands":["pveum pool modify templates --vms 500 --allow-move 1"]}',
  announced: true,
  acknowledged: false,
} as const;

const announcement = {
  at: '2027-01-05T23:45:18.230+00:00',
  kind: 'PROBLEM_OPENED',
  clusterId: 'lab',
  code: 'SAME_NAME_OTHER_POOL',
  message:
    'The pools differ: the deleted ubuntu (300) was in pool templates, but ubuntu (500) on pve2 is in pool tenant. The old copies therefore keep the name.',
  problem:
    '{"key":"lab/templates/SAME_NAME_OTHER_POOL/ubuntu","severity":"WARNING","since":"2027-01-05T12:39:33.050Z","nodes":["pve2"],"kind":"CONFLICT","subject":"templates","vmid":null,"title":"Same name in several pools","commands":["pveum pool modify templates --vms 500 --allow-move 1"]}',
} as const;

const delivery = { id: 1, webhookId: 1 };

async function openStore() {
  const { store, remove } = await openTemporaryStore();
  onTestFinished(remove);
  await store.prisma.cluster.create({
    data: { id: 'lab', name: 'Lab', host: '127.0.0.1', status: 'ONLINE' },
  });
  return store;
}

test('an undelivered announcement keeps its JSON, and its chat message omits the bare command', async () => {
  const { prisma } = await openStore();
  const event = await prisma.hubEvent.create({ data: announcement });
  expect(JSON.parse(createEventMessage(delivery, event).body)).toHaveProperty(
    'data.problem',
    JSON.parse(announcement.problem),
  );
  const { body } = createEventMessage({ ...delivery, format: 'NTFY' }, event);
  expect(body).toContain(announcement.message);
  expect(body).not.toContain('pveum');
});

test('the end of an announced problem is reported', async () => {
  const store = await openStore();
  await store.prisma.problemRecord.create({ data: record });
  await trackProblems(store, new ManualClock());
  const event = await store.prisma.hubEvent.findFirstOrThrow();
  expect(JSON.parse(createEventMessage(delivery, event).body)).toMatchObject({
    event: 'PROBLEM_RESOLVED',
    data: { problem: { key: record.key } },
  });
});
