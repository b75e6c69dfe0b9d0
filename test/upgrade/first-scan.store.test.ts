import { expect, onTestFinished, test } from 'vitest';
import { executeSql } from '../store/support/release-databases.ts';
import { openTestStore } from '../support/database.ts';
import { loadRelease } from './support/load-release.ts';

test('the first scan of 0.9.0 is as old as the first row that was not imported', async () => {
  const { url } = await loadRelease('0.9.0');
  // The recording dated its clusters by the real clock, and imported nothing.
  await executeSql(url, "UPDATE clusters SET created_at = '2020-01-01T00:00:00.000+00:00'");
  await executeSql(url, "UPDATE templates SET created_at = '2019-01-01T00:00:00.000+00:00' WHERE id = 1");
  const store = await openTestStore({ url, upgrade: true });
  onTestFinished(() => store.close());

  const { firstScanAt, templates } = await store.prisma.cluster.findFirstOrThrow({
    where: { templates: { some: { id: 1 } } },
    include: { templates: { orderBy: { createdAt: 'asc' } } },
  });
  expect(firstScanAt).toEqual(templates[1]?.createdAt);
});
