import { expect, onTestFinished, test } from 'vitest';
import { executeSql } from '../store/support/release-databases.ts';
import { openTestStore } from '../support/database.ts';
import { loadRelease } from './support/load-release.ts';

test('an orphan that 0.7.0 recorded has waited since its history says, or else since it was found', async () => {
  const { url } = await loadRelease('0.7.0');
  // The recording has no orphan, so two rows and the latest entry in the history are changed as a scan would.
  await executeSql(
    url,
    `UPDATE templates SET state = 'ORPHANED' WHERE id IN (SELECT id FROM templates WHERE is_replica ORDER BY id LIMIT 2);
     UPDATE template_changes SET kind = 'ORPHANED', template_id = (SELECT min(id) FROM templates WHERE is_replica)
     WHERE id = (SELECT max(id) FROM template_changes)`,
  );
  const store = await openTestStore({ url, upgrade: true });
  onTestFinished(() => store.close());

  const { at } = await store.prisma.templateChange.findFirstOrThrow({ where: { kind: 'ORPHANED' } });
  const rows = await store.prisma.template.findMany({
    where: { orphanedAt: { not: null } },
    orderBy: { id: 'asc' },
  });
  expect(rows.map(({ orphanedAt }) => orphanedAt)).toEqual([at, rows[1]?.createdAt]);
});
