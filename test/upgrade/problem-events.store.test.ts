/** The rows are those that 0.11.0 stored after an original with a tenant's namesake was deleted. They have no `remedy`. */
import { expect, onTestFinished, test } from 'vitest';
import { trackProblems } from '../../src/features/status/tracker.ts';
import { createEventMessage } from '../../src/webhooks/message.ts';
import { executeSql } from '../store/support/release-databases.ts';
import { openTestStore } from '../support/database.ts';
import { ManualClock } from '../support/manual-clock.ts';
import { loadRelease } from './support/load-release.ts';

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

/** Adds the rows to the database of that release, and upgrades it. */
async function openStore() {
  const { url } = await loadRelease('0.11.0');
  const list = (row: object) =>
    Object.values(row)
      .map((value) => (typeof value === 'string' ? `'${value}'` : String(value)))
      .join();
  await executeSql(
    url,
    `INSERT INTO problem_records (key, cluster_id, since, severity, nodes, details, announced, acknowledged) VALUES (${list(record)});
     INSERT INTO hub_events (at, kind, cluster_id, code, message, problem) VALUES (${list(announcement)})`,
  );
  const store = await openTestStore({ url, upgrade: true });
  onTestFinished(() => store.close());
  return store;
}

test('an undelivered announcement keeps its JSON, and its chat message omits the bare command', async () => {
  const { prisma } = await openStore();
  const event = await prisma.hubEvent.findFirstOrThrow({ where: { code: announcement.code } });
  expect(JSON.parse(createEventMessage(delivery, event).body)).toMatchObject({
    data: { problem: JSON.parse(announcement.problem) as unknown },
  });
  const { body } = createEventMessage({ ...delivery, format: 'NTFY' }, event);
  expect(body).toContain(announcement.message);
  expect(body).not.toContain('pveum');
});

test('the end of an announced problem is reported', async () => {
  const store = await openStore();
  // Only the end of a run shows whether a problem has ended.
  await store.prisma.replicationRun.updateMany({ data: { status: 'FINISHED' } });
  await trackProblems(store, new ManualClock());
  const event = await store.prisma.hubEvent.findFirstOrThrow({
    where: { code: announcement.code },
    orderBy: { id: 'desc' },
  });
  expect(JSON.parse(createEventMessage(delivery, event).body)).toMatchObject({
    event: 'PROBLEM_RESOLVED',
    data: { problem: { key: record.key } },
  });
});
