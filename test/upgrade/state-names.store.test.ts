import { expect, onTestFinished, test } from 'vitest';
import { listProblems } from '../../src/features/status/index.ts';
import { parseEventProblem } from '../../src/webhooks/notification.ts';
import { executeSql } from '../store/support/release-databases.ts';
import { openTestStore } from '../support/database.ts';
import { loadRelease } from './support/load-release.ts';

test.each([
  { integrity: 'DRIFTED', kind: 'DRIFTED', discriminator: 9000, name: 'OUTDATED' },
  { integrity: 'DISK_MISSING', kind: 'DAMAGED', discriminator: 90_000, name: 'DISK_MISSING' },
])(
  'a problem that 0.7.0 called $kind becomes $name, and stays acknowledged',
  async ({ integrity, kind, discriminator, name }) => {
    const { url } = await loadRelease('0.7.0');
    const formatKey = (code: string) => `lab/templates/${code}/${discriminator}`;
    const announced = { severity: 'ERROR', nodes: ['lab2'], title: 'Title', commands: [] };
    // The recording has no such problem, so a replica, the acknowledged record and the latest event are changed.
    await executeSql(
      url,
      `UPDATE templates SET integrity = '${integrity}' WHERE name = 'router-replica';
       UPDATE problem_records SET "key" = '${formatKey(integrity)}', severity = 'ERROR', nodes = 'lab2',
         details = replace(replace(details, 'PENDING', '${kind}'), 'IN_GRACE_PERIOD', '${integrity}')
       WHERE acknowledged;
       UPDATE hub_events SET kind = 'PROBLEM_OPENED', code = '${integrity}',
         problem = '${JSON.stringify({ key: formatKey(integrity), kind, ...announced })}'
       WHERE id = (SELECT max(id) FROM hub_events)`,
    );
    const store = await openTestStore({ url, upgrade: true });
    onTestFinished(() => store.close());

    const key = formatKey(name);
    const event = await store.prisma.hubEvent.findFirstOrThrow({ where: { code: name } });
    expect(parseEventProblem(event)).toEqual({ key, kind: name, ...announced });
    const { details } = await store.prisma.problemRecord.findUniqueOrThrow({ where: { key } });
    expect(JSON.parse(details)).toMatchObject({ kind: name, code: name });
    expect(await listProblems(store, { now: () => event.at.getTime() })).toContainEqual(
      expect.objectContaining({ key, kind: name, code: name, acknowledged: true }),
    );
  },
);
