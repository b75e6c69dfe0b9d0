import { expect, onTestFinished, test } from 'vitest';
import { readProfile } from '../../src/inventory/lineage/profile.ts';
import { executeSql } from '../store/support/release-databases.ts';
import { openTestStore } from '../support/database.ts';
import { loadRelease } from './support/load-release.ts';

test('a template that 0.6.0 recorded is as old as its row, or as its last rebuild', async () => {
  const { url } = await loadRelease('0.6.0');
  // The release recorded no rebuild, so the latest entry in the history is turned into one.
  await executeSql(
    url,
    "UPDATE template_changes SET kind = 'REBUILT', template_id = 1 WHERE id = (SELECT max(id) FROM template_changes)",
  );
  const store = await openTestStore({ url, upgrade: true });
  onTestFinished(() => store.close());

  const rebuild = await store.prisma.templateChange.findFirstOrThrow({ where: { kind: 'REBUILT' } });
  const [rebuilt, other] = await store.prisma.template.findMany({ orderBy: { id: 'asc' }, take: 2 });
  expect(rebuild.at).not.toEqual(rebuilt?.createdAt);
  expect([rebuilt, other].map((row) => row && readProfile(row).discoveredAt)).toEqual([
    rebuild.at.getTime(),
    other?.createdAt.getTime(),
  ]);
});
