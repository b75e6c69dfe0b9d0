import { expect, onTestFinished, test } from 'vitest';
import { readRemovalNotices, writeRemovalNotices } from '../../../src/features/families/state-writer.ts';
import { openTestStore } from '../../support/database.ts';
import { loadRelease } from '../../upgrade/support/load-release.ts';

test('saves the other removal notices if one template has been deleted meanwhile', async () => {
  const { url } = await loadRelease('0.10.0');
  const store = await openTestStore({ url, upgrade: true });
  onTestFinished(() => store.close());
  const notice = { name: 'router', generation: 'a', since: new Date(0) };
  const added = [1, 9999].map((templateId) => ({ templateId, ...notice }));

  await store.transaction((database) => writeRemovalNotices(database, { added, removed: [] }));

  const notices = await readRemovalNotices(store.prisma);
  expect([notices.get(1), notices.get(9999)]).toEqual([notice, undefined]);
});
