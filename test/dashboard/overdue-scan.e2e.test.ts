import { expect, onTestFinished, test } from 'vitest';
import { openDashboard } from './support/open-dashboard.ts';

test('the overview shows an overdue scan as a problem and on its cluster', async () => {
  const dashboard = await openDashboard({
    world: 'small',
    speed: 1,
    config: { replicateAtStart: false, scanInterval: 0 },
  });
  onTestFinished(() => dashboard.close());
  const { replicator, store } = dashboard.hub();
  await replicator?.scan();
  const lastScanAt = new Date(Date.now() - 5 * 3_600_000);
  await store.prisma.cluster.updateMany({ data: { lastScanAt, scanIntervalSeconds: 300 } });
  const page = await dashboard.open('/');
  await page.locator('.problems').getByText('Scan overdue').waitFor();
  expect(await page.locator('.tag.warn', { hasText: 'Last scanned' }).count()).toBe(1);
});
