import { expect, onTestFinished, test } from 'vitest';
import { parseProfile } from '../../src/inventory/lineage/profile.ts';
import { openTestStore } from '../support/database.ts';
import { loadRelease } from './support/load-release.ts';

test('the profiles that 0.9.0 stored are read unchanged, without storages', async () => {
  const { url } = await loadRelease('0.9.0');
  const store = await openTestStore({ url, upgrade: true });
  onTestFinished(() => store.close());

  const rows = await store.prisma.template.findMany();
  const stored = rows
    .flatMap((row) => [row.sourceProfile, row.previousProfile])
    .filter((json) => json !== null);
  expect(stored).not.toEqual([]);
  for (const json of stored) expect(parseProfile(json)).toEqual({ ...JSON.parse(json), storages: undefined });
});
