import { expect, onTestFinished, test } from 'vitest';
import { openTestStore } from '../support/database.ts';
import { loadRelease } from './support/load-release.ts';

test('the tags that 0.10.0 has applied stay recorded, and none counts as refused', async () => {
  const { url } = await loadRelease('0.10.0');
  const store = await openTestStore({ url, upgrade: true });
  onTestFinished(() => store.close());

  const records = await store.prisma.appliedTags.findMany();
  expect(records.map(({ channels }) => channels).join(';')).toContain('revoked-');
  expect(records.filter(({ refusedTags }) => refusedTags !== '')).toEqual([]);
});
