/**
 * 0.7.0 wrote `problems-0.7.0` in the world of `record.ts`. Replication was paused, template 9000 got more memory and
 * template 9100 lost its disk. Once the problems had been announced, they were acknowledged.
 */
import { expect, onTestFinished, test } from 'vitest';
import { listProblems } from '../../src/features/status/index.ts';
import { parseEventProblem } from '../../src/webhooks/notification.ts';
import { openTestStore } from '../support/database.ts';
import { loadRelease } from './support/load-release.ts';

test.each([
  ['DRIFTED', 'OUTDATED', 9000],
  ['DAMAGED', 'DISK_MISSING', 9100],
])('a problem that 0.7.0 called %s becomes %s, and stays acknowledged', async (_oldName, name, vmid) => {
  const { url } = await loadRelease('problems-0.7.0');
  const store = await openTestStore({ url, upgrade: true });
  onTestFinished(() => store.close());

  const key = `lab/templates/${name}/${vmid}`;
  const event = await store.prisma.hubEvent.findFirstOrThrow({ where: { code: name } });
  expect(parseEventProblem(event)).toMatchObject({ key, kind: name });
  const { details } = await store.prisma.problemRecord.findUniqueOrThrow({ where: { key } });
  expect(JSON.parse(details)).toMatchObject({ kind: name, code: name });
  expect(await listProblems(store, { now: () => event.at.getTime() })).toContainEqual(
    expect.objectContaining({ key, kind: name, code: name, acknowledged: true }),
  );
});
