import { expect, onTestFinished, test } from 'vitest';
import { openTestStore } from '../support/database.ts';
import { loadRelease } from './support/load-release.ts';

test('the templates that 0.7.0 recorded have an unknown history, and keep their data disks', async () => {
  const { url } = await loadRelease('0.7.0');
  const store = await openTestStore({ url, upgrade: true });
  onTestFinished(() => store.close());

  const groups = await store.prisma.template.groupBy({ by: ['history', 'dataDisks', 'mayBeNewer'] });
  expect(groups).toEqual([{ history: 'UNKNOWN', dataDisks: 1, mayBeNewer: false }]);
});
